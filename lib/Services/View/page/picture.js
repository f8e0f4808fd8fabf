// Drawings that leave the screen: as files and on paper. They are whole there, whatever part is in sight.

const shapeStyles = ["display", "fill", "stroke", "stroke-width", "stroke-opacity", "stroke-dasharray", "vector-effect"];
const textStyles = ["display", "fill", "font-family", "font-size", "font-weight", "font-style", "text-anchor"];

function wholeFrame(view) {
  const { x, y, width, height } = view.content.getBBox(), margin = 8;
  return [x - margin, y - margin, width + 2 * margin, height + 2 * margin].map(Math.round);
}

/** Programs for slides know neither the style sheet nor the order of painting, so styles become attributes and labels lose their halo. */
function pictureOf(view) {
  const restore = view.whole(), frame = wholeFrame(view), [x, y, width, height] = frame;
  const copy = view.content.cloneNode(true), originals = view.content.querySelectorAll("*");
  copy.querySelectorAll("*").forEach((element, i) => {
    if (element.matches("g, title")) return;
    const style = getComputedStyle(originals[i]);
    for (const name of element.matches("text, tspan") ? textStyles : shapeStyles) element.setAttribute(name, style.getPropertyValue(name));
    if (element.matches("circle")) element.setAttribute("r", style.r);
  });
  restore();
  const scale = view.isMap ? view.scale : 1; // The dots and lines of a map are made for its size on the screen.
  const svg = draw("svg", { width: width * scale, height: height * scale, viewBox: frame.join(" ") },
    draw("rect", { x, y, width, height, fill: getComputedStyle(view.element).backgroundColor }), [...copy.children]);
  return new Blob([new XMLSerializer().serializeToString(svg)], { type: "image/svg+xml" });
}

async function rasterOf(picture) {
  const image = make("img", { src: URL.createObjectURL(picture) }), longestSide = 4096;
  await image.decode();
  const scale = Math.min(4, longestSide / Math.max(image.width, image.height));
  const canvas = make("canvas", { width: Math.ceil(image.width * scale), height: Math.ceil(image.height * scale) });
  canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
  URL.revokeObjectURL(image.src);
  return new Promise((resolve) => canvas.toBlob(resolve));
}

async function savePicture(view, format) {
  if (!view.isDrawn) return;
  const picture = pictureOf(view), href = URL.createObjectURL(format === "png" ? await rasterOf(picture) : picture);
  make("a", { href, download: `${view.name.match(/\w+/g).join("-").slice(0, 100)}.${format}` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60000);
}

window.addEventListener("beforeprint", () => {
  const views = [...document.querySelectorAll(".graph, .chart")].map(({ view }) => view).filter((view) => view.isDrawn);
  const closed = [...document.querySelectorAll("details:is(.card, .names, .statement):not([open])")];
  for (const details of closed) details.open = true;
  const restores = views.map((view) => view.whole());
  for (const view of views) {
    const frame = wholeFrame(view);
    view.svg.setAttribute("viewBox", frame.join(" "));
    view.svg.style.setProperty("--whole", `${frame[2]}px`);
  }
  window.addEventListener("afterprint", () => {
    for (const details of closed) details.open = false;
    for (const view of views) view.svg.removeAttribute("viewBox");
    for (const restore of restores) restore();
  }, { once: true });
});
