// A proof by contracts: who relies on whom, its premises, and the run that breaks one.

interface PremiseData {
  subject: string;
  copies: string[];
  assumes: string[];
  guarantees: string[];
  verdict: string;
  states?: number;
}

interface ContractsData {
  premises: PremiseData[];
  reliances: { part: string; assumes: string; on: string }[];
  run?: string[];
  real?: boolean | null;
  refused_by?: string[];
}

/** A box for each part with what it guarantees, and an arrow from each assumption to the parts that can break it. */
function relianceGraph({ premises, reliances }: ContractsData) {
  const names = [...new Set([...premises.flatMap(({ copies }) => copies), ...reliances.flatMap(({ part, on }) => [part, on])])];
  const idOf = (name: string) => `c${names.indexOf(name)}`;
  const nodes = names.map((name) => {
    const promises = premises.filter(({ copies }) => copies.includes(name))
      .map(({ verdict, guarantees }) => (verdict === "violated" ? "✗ breaks its contract" : `guarantees ${guarantees.join(", ")}`));
    const lines = [name, ...promises].map((line) => shorten(line, 40));
    return { id: idOf(name), lines, kind: "component", title: [name, ...promises].join("\n"),
      width: Math.max(70, ...lines.map((line) => measureText(line, nodeFont) + 24)), height: 18 + lineHeight * lines.length };
  });
  const edges = reliances.map(({ part, assumes, on }) =>
    ({ from: idOf(part), to: idOf(on), lines: [assumes], width: measureText(assumes, edgeFont), title: `${part} relies on ${on} for ${assumes}` }));
  return { nodes, edges: mergeParallel(edges), options: { rankdir: "LR", more: "" } };
}

function premiseRow({ subject, copies, assumes, guarantees, verdict, states }: PremiseData): HTMLElement {
  const statement = copies.length
    ? [make("b", {}, subject), assumes.length ? [" assumes ", nameList(assumes), " and"] : null, " guarantees ", nameList(guarantees)]
    : "The guarantees imply the assumptions and the goal";
  const size = [states === undefined ? "" : count(states, "state"), copies.length > 1 ? `for ${copies.length} copies` : ""];
  return make("tr", {}, make("td", {}, verdictBadge(verdict)), make("td", {}, statement), make("td", {}, size.filter(Boolean).join(", ")));
}

function brokenPremiseBlock({ run, real, refused_by: refusing }: ContractsData): HTMLElement[] {
  if (!run) return [];
  const finding = real ? "The system can do this run."
    : real === null ? "A short search did not decide whether the system can do this run."
    : `The run is not real: ${refusing?.join(", ") || "the system"} cannot do it.`;
  return [make("h3", {}, "The run that breaks the premise"), make("p", {}, finding),
    make("ol", {}, run.map((action) => make("li", {}, make("code", {}, action))))];
}

function contractsBlock(contracts: ContractsData): HTMLElement {
  const view = new GraphView("Who relies on whom"), graph = relianceGraph(contracts);
  if (graph.nodes.length <= 400) view.show(graph);
  else view.say(`${count(graph.nodes.length, "part")} are too many for a drawing.`);
  return make("section", { class: "structure contracts" }, make("h3", {}, "Who relies on whom"), view.element,
    make("p", { class: "legend" }, "An arrow leads from a part that assumes something to a part that takes part in those actions."),
    make("h3", {}, "Premises"), make("table", { class: "verdicts", "aria-label": "Premises" }, make("tbody", {}, contracts.premises.map(premiseRow))),
    brokenPremiseBlock(contracts));
}
