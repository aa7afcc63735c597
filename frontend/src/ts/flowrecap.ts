import { required, setText } from "./stateview/dom";

const SENTENCE_END = /\. |。/;

/** Compares a flow panel with how it opened: which settings differ, and the outcome before and now. */
export class FlowRecap {
  private readonly element: HTMLElement;
  private readonly initial: Map<string, Setting>;
  private readonly initialFaults: string[];
  private readonly initialOutcomes: string[];

  constructor(panel: HTMLElement) {
    this.element = required(panel, ".flow-recap");
    this.initial = settingsOf(panel);
    this.initialFaults = faultsOf(panel);
    this.initialOutcomes = outcomesOf(panel);
  }

  /** `fresh` is the panel as the server has just rendered it. */
  show(fresh: HTMLElement): void {
    const faults = faultsOf(fresh);
    const changes = [...settingsOf(fresh)].flatMap(([name, { label, value }]) => {
      const before = this.initial.get(name)?.value ?? value;
      return before === value ? [] : `${label}: ${before} → ${value}`;
    });
    this.element.hidden = changes.length === 0 && faults.join() === this.initialFaults.join();
    this.set("faults", faults.join(" · "));
    this.set("changed", changes.join(" · "));
    const outcomes = outcomesOf(fresh);
    // A side that the change did not affect is listed once.
    this.set("before", this.initialOutcomes.filter((it, side) => it !== outcomes[side]).join("\n"));
    this.set("now", outcomes.join("\n"));
  }

  private set(row: string, text: string): void {
    setText(required(this.element, `[data-row=${row}]`), text || "–");
  }
}

interface Setting {
  readonly label: string;
  readonly value: string;
}

function settingsOf(panel: HTMLElement): Map<string, Setting> {
  const fields = [...panel.querySelectorAll<HTMLInputElement>(".flow-field > [name]:not(.flow-trouble *)")];
  return new Map(
    fields.map((field) => {
      const value = field.ariaValueText ?? field.querySelector("[selected]")?.textContent ?? "";
      return [field.name, { label: field.previousElementSibling?.textContent ?? "", value }];
    }),
  );
}

function faultsOf(panel: HTMLElement): string[] {
  return [...panel.querySelectorAll(".flow-trouble")].map((fault) => fault.ariaLabel ?? "");
}

function outcomesOf(panel: HTMLElement): string[] {
  return [...panel.querySelectorAll<HTMLElement>(".flow-side")].map(({ dataset }) =>
    [dataset.outcome, dataset.ending?.split(SENTENCE_END)[0] ?? []].flat().join(" · "),
  );
}
