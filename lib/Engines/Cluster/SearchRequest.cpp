//===- SearchRequest.cpp - The search request that rank 0 broadcasts ------===//

#include "SearchRequest.h"

#include "tenon/Core/Program/TermTransfer.h"

#include "llvm/ADT/STLExtras.h"

#include <array>
#include <bit>

namespace tenon::detail {

namespace {

using SerializedStepPasses = std::array<uint8_t, sizeof(StepPasses)>;

struct RequestWriter {
  std::vector<uint64_t> words;
  /// The expressions (terms) that the request contains. They are sent separately as text, and `words` refers to them by
  /// their position here, counted from 1.
  std::vector<Term> terms = {};

  template <typename... Numbers> void put(Numbers... numbers) { (words.push_back(numbers), ...); }
  template <typename List> void putList(const List &list) {
    put(list.size());
    llvm::append_range(words, list);
  }
  void putLabel(const LabelParts &label) {
    put(label.path.size(), label.tags.size());
    for (const PathPart &part : label.path)
      putList(part.text());
    for (const LabelTag &tag : label.tags) {
      put(static_cast<uint64_t>(tag.kind), tag.number, tag.position);
      putList(tag.purpose);
    }
  }
  void putHeader(bool hasPrograms, const SafetyOptions &options, const LabelTable &table) {
    put(hasPrograms, options.wantError, options.wantDeadlock, options.stopAtFirst, options.maxStates, table.size());
    for (LabelId label = 0; label < table.size(); ++label)
      putLabel(table.parts(label));
  }
  void putMatcher(const LabelMatcher &matcher, const LabelTable &table) {
    std::vector<LabelId> matched;
    for (LabelId label = 0; label < table.size(); ++label)
      if (matcher.matches(label))
        matched.push_back(label);
    putList(matched);
  }
  void putRestProfile(const RestProfile &profile) {
    const auto &[hasEnd, hasIdle, needsIdleState, endCounts, labels, awaited, inner, offersOutside] = profile;
    put(hasEnd, hasIdle, needsIdleState, endCounts);
    for (const std::vector<LabelId> *list : {&labels, &awaited, &inner})
      putList(*list);
    putList(offersOutside);
  }
  void putLts(const Lts &lts) {
    putList(lts.alphabet().labels());
    put(lts.stateCount());
    for (StateId s = 0; s < lts.stateCount(); ++s) {
      put(lts.end() == s, lts.isIdle(s), lts.successors(s).size());
      for (const Transition &t : lts.successors(s))
        put(t.action, t.target);
    }
  }
  void putTerm(Term term) {
    if (term)
      terms.push_back(term);
    put(term ? terms.size() : 0);
  }
  void putBounds(const std::optional<Rational> &low, const std::optional<Rational> &high, TermContext &context) {
    for (const std::optional<Rational> *bound : {&low, &high})
      putTerm(*bound ? context.number(Sort::real(), **bound) : nullptr);
  }
  void putAction(const ProgramAction &action, TermContext &context) {
    put(static_cast<uint64_t>(action.kind), action.label, action.isCompound, action.acceptsUndefined,
        action.blocksOutOfRange, action.message != nullptr, action.isOperation());
    for (Term term : {action.guard, action.defined, action.guardAfter, action.definedAfter, action.staysInRange,
                      action.blindWriteCondition})
      putTerm(term);
    put(action.sentValues.size());
    for (Term term : action.sentValues)
      putTerm(term);
    put(action.inputs.size());
    for (const StepInput &input : action.inputs) {
      putTerm(input.name);
      putBounds(input.low, input.high, context);
    }
    put(action.stores.size());
    for (const ProgramAction::Store &store : action.stores) {
      put(store.variable);
      putTerm(store.index);
      putTerm(store.value);
    }
    put(action.choices.size());
    for (const StepChoice &choice : action.choices)
      for (Term term : {choice.index, choice.low, choice.high})
        putTerm(term);
    put(action.fairnessDuties.size());
    for (const FairnessDuty &duty : action.fairnessDuties) {
      put(duty.values.size());
      for (Term term : duty.values)
        putTerm(term);
    }
    put(action.halves.size());
    for (const ProgramAction &half : action.halves)
      putAction(half, context);
  }
  void putProgram(const Program &program, TermContext &context) {
    put(program.initial, program.isLibrary, program.isBuffer, program.isShared, program.isSpawned,
        !program.sourceLtsName.empty());
    putList(program.name);
    putList(program.channels);
    putList(program.events);
    put(program.locations.size());
    for (const ProgramLocation &location : program.locations)
      put(location.accepting, location.end, location.idle);
    put(program.transitions.size());
    for (const ProgramTransition &transition : program.transitions) {
      put(transition.from, transition.to, transition.onlyPassesValue, transition.testsCutSteps);
      putList(transition.sharedVariableOwners);
      putTerm(transition.stepViolation);
      putAction(transition.action, context);
    }
  }
  void putSystem(const ProgramSystem &system) {
    // This binding stops compiling when ProgramSystem gains a member, as a reminder to serialize it.
    const auto &[context, labels, variables, components, hidden, monitor, reading, seenAs, buffered, servers, initially,
                 initialRows, bound, cuts, observed] = system;
    putTerm(initially);
    putTerm(bound);
    putList(observed);
    put(static_cast<uint64_t>(cuts), initialRows ? initialRows->rows.size() : 0);
    if (initialRows) {
      putList(initialRows->variables);
      for (const std::vector<int64_t> &row : initialRows->rows)
        putList(row);
    }
    put(variables.size());
    for (auto [id, variable] : llvm::enumerate(variables)) {
      put(variable.component, variable.isShared, variable.isScratch, variable.linksThreads);
      putTerm(context->variable(id, variable.sort));
      putTerm(variable.initial);
      putBounds(variable.low, variable.high, *context);
    }
    put(components.size());
    for (const Program &component : components)
      putProgram(component, *context);
    putList(hidden);
    put(static_cast<uint64_t>(reading), monitor.has_value());
    if (monitor) {
      const auto &[program, partial, role, explain] = *monitor; // `explain` is only needed for reports.
      putProgram(program, *context);
      put(partial, static_cast<uint64_t>(role));
    }
    put(seenAs.size());
    for (auto [rule, label] : seenAs)
      put(rule, label);
    putList(buffered);
    put(servers.size());
    for (const auto &[component, profile] : servers) {
      put(component);
      putRestProfile(profile);
    }
  }
};

struct RequestReader {
  const uint64_t *nextWord;
  std::shared_ptr<LabelTable> table = std::make_shared<LabelTable>();

  std::vector<Term> terms{nullptr};

  uint64_t get() { return *nextWord++; }
  bool getFlag() { return get() != 0; }
  template <typename List = std::vector<LabelId>> List getList() {
    size_t size = get();
    nextWord += size;
    return List(nextWord - size, nextWord);
  }
  std::shared_ptr<const RestProfile> getRestProfile() {
    return std::make_shared<const RestProfile>(RestProfile{getFlag(), getFlag(), getFlag(), getFlag(), getList(),
                                                           getList(), getList(), getList<std::vector<bool>>()});
  }
  LtsRef getLts() {
    LtsBuilder builder(Alphabet(table, getList()));
    builder.reserveStates(get());
    for (StateId s = 0; s < builder.stateCount(); ++s) {
      if (getFlag())
        builder.setEnd(s);
      if (getFlag())
        builder.setIdle(s);
      for (size_t left = get(); left > 0; --left) {
        Action action = get();
        builder.addAction(s, action, get());
      }
    }
    return std::make_shared<const Lts>(builder.build("", LtsBuilder::Keep::All));
  }
  Term getTerm() { return terms[get()]; }
  void getBounds(std::optional<Rational> &low, std::optional<Rational> &high) {
    for (std::optional<Rational> *bound : {&low, &high})
      if (Term term = getTerm())
        *bound = term->constant();
  }
  void getAction(ProgramAction &action) {
    action.kind = static_cast<ActionKind>(get());
    action.label = get();
    for (bool *flag : {&action.isCompound, &action.acceptsUndefined, &action.blocksOutOfRange})
      *flag = getFlag();
    bool hasMessage = getFlag();
    auto message = std::make_shared<MessageType>(getFlag(), std::vector<DataType>(), std::nullopt);
    action.message = hasMessage ? message : nullptr;
    for (Term *term : {&action.guard, &action.defined, &action.guardAfter, &action.definedAfter, &action.staysInRange,
                       &action.blindWriteCondition})
      *term = getTerm();
    action.sentValues.resize(get());
    for (Term &term : action.sentValues)
      term = getTerm();
    action.inputs.resize(get());
    for (StepInput &input : action.inputs) {
      input.name = getTerm();
      getBounds(input.low, input.high);
    }
    action.stores.resize(get());
    for (ProgramAction::Store &store : action.stores)
      store = {static_cast<VariableId>(get()), getTerm(), getTerm()};
    action.choices.resize(get());
    for (StepChoice &choice : action.choices)
      choice = {getTerm(), getTerm(), getTerm()};
    action.fairnessDuties.resize(get());
    for (FairnessDuty &duty : action.fairnessDuties) {
      duty.values.resize(get());
      for (Term &term : duty.values)
        term = getTerm();
    }
    action.halves.resize(get());
    for (ProgramAction &half : action.halves)
      getAction(half);
  }
  void getProgram(Program &program) {
    program.initial = get();
    for (bool *flag : {&program.isLibrary, &program.isBuffer, &program.isShared, &program.isSpawned})
      *flag = getFlag();
    program.sourceLtsName = getFlag() ? "process" : ""; // A search only tests whether this name is empty.
    program.name = getList<std::string>();
    program.channels = getList();
    program.events = getList();
    program.locations.resize(get());
    for (ProgramLocation &location : program.locations)
      for (bool *flag : {&location.accepting, &location.end, &location.idle})
        *flag = getFlag();
    program.transitions.resize(get());
    for (ProgramTransition &transition : program.transitions) {
      transition.from = get();
      transition.to = get();
      transition.onlyPassesValue = getFlag();
      transition.testsCutSteps = getFlag();
      llvm::append_range(transition.sharedVariableOwners, getList());
      transition.stepViolation = getTerm();
      getAction(transition.action);
    }
  }
  ProgramSystem getSystem() {
    ProgramSystem system;
    system.labels = table;
    system.terms = std::make_shared<TermContext>();
    auto text = getList<std::string>();
    for (TermReader reader(*system.terms, text); !reader.rest().empty();)
      terms.push_back(reader.term());
    system.initially = getTerm();
    system.bound = getTerm();
    system.observed = getList();
    system.cuts = static_cast<CutSteps>(get());
    if (size_t count = get()) {
      InitialRows listed{getList(), {}};
      while (listed.rows.size() < count)
        listed.rows.push_back(getList<std::vector<int64_t>>());
      system.initialRows = std::make_shared<const InitialRows>(std::move(listed));
    }
    system.variables.resize(get());
    for (ProgramVariable &variable : system.variables) {
      variable.component = get();
      variable.isShared = getFlag();
      variable.isScratch = getFlag();
      variable.linksThreads = getFlag();
      variable.sort = getTerm()->sort();
      variable.initial = getTerm();
      getBounds(variable.low, variable.high);
    }
    system.components.resize(get());
    for (Program &component : system.components)
      getProgram(component);
    system.hidden = getList();
    system.reading = static_cast<ConstraintReading>(get());
    if (getFlag()) {
      getProgram(system.monitor.emplace().program);
      system.monitor->isObserver = getFlag();
      system.monitor->role = static_cast<Monitor::Role>(get());
    }
    for (size_t left = get(); left > 0; --left) {
      LabelId rule = get();
      system.seenAs[rule] = get();
    }
    for (LabelId label : getList())
      system.buffered.insert(label);
    for (size_t left = get(); left > 0; --left) {
      uint32_t component = get();
      system.servers[component] = *getRestProfile();
    }
    return system;
  }
};

} // namespace

std::vector<uint64_t> encodeRequest(const Network &network, const SafetyOptions &options) {
  // This binding stops compiling when Network gains a member, as a reminder to serialize it.
  const auto &[name, table, components, priority, hiding, ltsaEndRule, observer, seenAs] = network;
  RequestWriter out;
  out.putHeader(/*hasPrograms=*/false, options, *table);
  out.put(ltsaEndRule);
  out.put(components.size());
  for (const Component &component : components) {
    out.putLts(*component.lts);
    out.putRestProfile(component.restProfile ? *component.restProfile : restProfileOf(*component.lts));
  }
  out.put(seenAs.size());
  for (auto [rule, label] : seenAs)
    out.put(rule, label);
  out.put(priority.has_value());
  if (priority) {
    out.putMatcher(priority->matcher, *table);
    out.put(priority->listedAreLow);
  }
  out.put(hiding.has_value());
  if (hiding) {
    out.putMatcher(hiding->matcher, *table);
    out.put(hiding->expose);
  }
  out.put(observer.has_value());
  if (observer) {
    out.putLts(*observer->lts);
    out.put(observer->stutters);
  }
  return std::move(out.words);
}

std::vector<uint64_t> encodeRequest(const ProgramSystem &system, const StepPasses &passes,
                                    const SafetyOptions &options) {
  RequestWriter head, body;
  body.putSystem(system);
  std::string text;
  llvm::raw_string_ostream os(text);
  TermWriter writer(os);
  for (Term term : body.terms)
    writer.write(term);
  head.putHeader(/*hasPrograms=*/true, options, *system.labels);
  head.putList(std::bit_cast<SerializedStepPasses>(passes));
  head.putList(text);
  llvm::append_range(head.words, body.words);
  return std::move(head.words);
}

static void readLabel(RequestReader &in) {
  std::vector<std::string> parts(in.get());
  std::vector<std::string> purposes(in.get());
  for (std::string &part : parts)
    part = in.getList<std::string>();
  std::vector<LabelTag> tags;
  for (std::string &purpose : purposes) {
    LabelTag tag{static_cast<LabelTag::Kind>(in.get()), static_cast<uint32_t>(in.get()),
                 static_cast<uint32_t>(in.get())};
    tag.purpose = purpose = in.getList<std::string>();
    tags.push_back(tag);
  }
  in.table->intern(LabelParts{PathBuffer(parts.begin(), parts.end()), tags});
}

SearchRequest decodeRequest(llvm::ArrayRef<uint64_t> words) {
  RequestReader in{words.data()};
  bool hasPrograms = in.getFlag();
  SafetyOptions options{
      .wantError = in.getFlag(), .wantDeadlock = in.getFlag(), .stopAtFirst = in.getFlag(), .maxStates = in.get()};
  for (size_t left = in.get(); left > 0; --left)
    readLabel(in);
  if (hasPrograms) {
    SerializedStepPasses passes;
    llvm::copy(in.getList<std::vector<uint8_t>>(), passes.begin());
    return {{}, options, in.getSystem(), std::bit_cast<StepPasses>(passes)};
  }
  Network network;
  network.table = in.table;
  network.ltsaEndRule = in.getFlag();
  for (size_t left = in.get(); left > 0; --left)
    network.components.push_back({"", in.getLts(), in.getRestProfile()});
  for (size_t left = in.get(); left > 0; --left) {
    LabelId rule = in.get();
    network.labelOfRenamedRule[rule] = in.get();
  }
  if (in.getFlag())
    network.priority = Priority{LabelMatcher(in.table, in.getList()), in.getFlag()};
  if (in.getFlag())
    network.hiding = Hiding{LabelMatcher(in.table, in.getList()), in.getFlag()};
  if (in.getFlag())
    network.observer = Observer{"", in.getLts(), in.getFlag()};
  return {std::move(network), options};
}

} // namespace tenon::detail
