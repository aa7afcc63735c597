import { appendSvg } from "./dom";
import { directionAt, link, pointAt, svgPath } from "./geometry";
import type { WidgetData } from "./widgetdata";

const GRAPH = { width: 260, height: 140 };
const VERTEX_HEIGHT = 30;
const CHARACTER_WIDTH = 8;
const EDGE_BEND = 44;
const CHART = { width: 480, height: 150, margin: 18 };

/** Draws the vertices on an ellipse. Edges bend to their left, so those of a cycle of two stay apart. */
export function drawGraph(parent: HTMLElement, { vertices, edges }: WidgetData["graph"]): void {
  if (vertices.length === 0) {
    return;
  }
  const svg = appendSvg(parent, "svg", { viewBox: `0 0 ${GRAPH.width} ${GRAPH.height}` });
  const boxes = vertices.map(({ text }, index) => {
    const angle = Math.PI + (2 * Math.PI * index) / vertices.length;
    const width = Math.max(VERTEX_HEIGHT, CHARACTER_WIDTH * (text.length + 2));
    const x = (GRAPH.width + Math.cos(angle) * (GRAPH.width - width - 20)) / 2;
    return { x, y: (GRAPH.height + Math.sin(angle) * (GRAPH.height - VERTEX_HEIGHT - 4)) / 2, width, height: VERTEX_HEIGHT };
  });
  for (const { from, to, label } of edges) {
    const [start, end] = [boxes[from], boxes[to]];
    if (start && end && start !== end) {
      const curve = link(start, end, -EDGE_BEND);
      const edge = appendSvg(svg, "g", { class: `state-edge ${label.look}` });
      const turn = `translate(${curve[3].x} ${curve[3].y}) rotate(${(directionAt(curve, 0.95) * 180) / Math.PI})`;
      appendSvg(edge, "path", { d: svgPath(curve) });
      appendSvg(edge, "path", { d: "M-8-5L0 0-8 5", transform: turn });
      appendSvg(edge, "text", { ...pointAt(curve, 0.5) }, label.text);
    }
  }
  boxes.forEach(({ x, y, width, height }, index) => {
    const vertex = appendSvg(svg, "g", { class: `state-vertex ${vertices[index]?.look}` });
    appendSvg(vertex, "rect", { x: x - width / 2, y: y - height / 2, width, height, rx: height / 2 });
    appendSvg(vertex, "text", { x, y }, vertices[index]?.text);
  });
}

/** Draws `chart` on the scale of `largest`, so that the axes do not change during a run. */
export function drawChart(parent: HTMLElement, { values, limit }: WidgetData["chart"], largest: WidgetData["chart"]): void {
  const { width, height, margin } = CHART;
  const svg = appendSvg(parent, "svg", { viewBox: `0 0 ${width} ${height}` });
  const max = Math.max(1, limit.value, ...values, ...largest.values);
  const x = (index: number) => margin + ((width - 2 * margin) * index) / Math.max(1, largest.values.length - 1, values.length - 1);
  const y = (value: number) => height - 4 - ((height - 4 - margin) * value) / max;
  appendSvg(svg, "path", { class: "state-axes", d: `M${margin} 0V${y(0)}H${width}` });
  appendSvg(svg, "text", { x: margin / 2, y: y(0) - 3 }, "0");
  appendSvg(svg, "path", { class: "state-limit", d: `M${margin} ${y(limit.value)}H${width}` });
  appendSvg(svg, "polyline", { points: values.map((value, index) => `${x(index)},${y(value)}`).join(" ") });
  appendSvg(svg, "text", { class: "state-limit", x: width, y: y(limit.value) - 9 }, limit.label.text);
  const last = values.at(-1);
  if (last !== undefined) {
    appendSvg(svg, "circle", { cx: x(values.length - 1), cy: y(last), r: 4 });
    appendSvg(svg, "text", { x: x(values.length - 1), y: y(last) + (last < max / 4 ? -14 : 14) }, String(last));
  }
}
