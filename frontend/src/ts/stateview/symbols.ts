import { appendSvg } from "./dom";

/** The outline of each kind of node, on a square of 20 units. */
const OUTLINES: Record<string, string> = {
  client: "M3 4h14v10H3zM1 17h18",
  phone: "M6 2h8v16H6zM9 15h2",
  person: "M7 6a3 3 0 106 0 3 3 0 10-6 0M3 18c0-8 14-8 14 0",
  attacker: "M2 8h16M5 8l2-6h6l2 6M6 11c0 4 8 4 8 0M3 19c1-4 13-4 14 0",
  service: "M3 3h14v6H3zM3 11h14v6H3zM6 6h1M6 14h1",
  proxy: "M1 10h7l6-6h5M8 10l6 6h5M16 1l3 3-3 3M16 13l3 3-3 3",
  database: "M3 5c0-4 14-4 14 0s-14 4-14 0v10c0 4 14 4 14 0V5M3 10c0 4 14 4 14 0",
  cache: "M5 5h10v10H5zM8 2v3M12 2v3M8 15v3M12 15v3M2 8h3M2 12h3M15 8h3M15 12h3",
  queue: "M1 6h18v8H1M7 6v8M11 6v8M15 6v8",
  controller: "M7 2h6v5H7zM10 7v10M3 17v-5h14v5M1 17h4M8 17h4M15 17h4",
};

/** Appends the symbol of `kind`. It repeats what the name beside it says, so screen readers skip it. */
export function appendSymbol(parent: Element, kind: string): void {
  const symbol = appendSvg(parent, "svg", { class: "state-symbol", viewBox: "0 0 20 20", "aria-hidden": "true" });
  appendSvg(symbol, "path", { d: OUTLINES[kind] ?? "" });
}
