import { append, required } from "./dom";
import { duration, type RecapEntry, type Timeline } from "./timeline";

const MAX_ITEMS = 6;
/** Of these, so many are kept for the latest faults, actions and retries. */
const MAX_CAUSES = 4;

/** Lists what led to the picture: the latest faults, actions and results, in order. */
export class Recap {
  /** The sentences of one step and kind are one item. */
  private readonly items: RecapEntry[] = [];
  private readonly list: HTMLElement;
  private pastCount = 0;

  constructor(
    private readonly element: HTMLElement,
    private readonly timeline: Timeline,
  ) {
    this.list = required(element, "ol");
    for (const entry of timeline.recap) {
      const last = this.items.at(-1);
      const continues = last?.step === entry.step && last.kind === entry.kind;
      this.items.push(continues ? { ...entry, text: `${this.items.pop()?.text} · ${entry.text}` } : entry);
    }
  }

  show(step: number): void {
    const past = this.items.filter((it) => it.step <= step);
    if (past.length === this.pastCount) {
      return;
    }
    this.pastCount = past.length;
    const merged = mergeRepeats(past);
    const ofKind = (...kinds: string[]) => merged.filter(({ kind }) => kinds.includes(kind));
    // In rising order of importance.
    const shown = [...ofKind("request"), ...ofKind("result"), ...ofKind("cause", "retry").slice(-MAX_CAUSES)].slice(-MAX_ITEMS);
    const { timesMicros, firstStep } = this.timeline;
    this.element.hidden = past.length === 0;
    this.list.replaceChildren();
    for (const entry of merged.filter((it) => shown.includes(it))) {
      const item = append(this.list, "li", "");
      item.dataset.kind = entry.kind;
      append(item, "span", "state-time", `${duration(timesMicros[entry.step - firstStep] ?? 0)} `);
      append(item, "span", "", entry.text);
    }
  }
}

/** Of equal items with no cause between them, keeps the last, with their number. */
function mergeRepeats(items: RecapEntry[]): RecapEntry[] {
  const latest = new Map<string, { item: RecapEntry; count: number }>();
  let causes = 0;
  for (const item of items) {
    causes += item.kind === "cause" ? 1 : 0;
    const key = `${causes} ${item.text}`;
    const count = (latest.get(key)?.count ?? 0) + 1;
    latest.delete(key);
    latest.set(key, { item, count });
  }
  return [...latest.values()].map(({ item, count }) => (count > 1 ? { ...item, text: `${item.text} (×${count})` } : item));
}
