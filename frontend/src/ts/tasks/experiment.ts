import { offlineText } from "../offline/connection";
import { detail } from "../panel";
import { append, required, setText } from "../stateview/dom";
import type { Driver, DriverFactory, Script } from "./driver";
import { reveal } from "./reveal";
import { focusTarget, mark, watch } from "./targets";

/** Leads the learner through one experiment: predict, act, then see the answer. */
export class Experiment {
  private readonly script: Script;
  private readonly status: HTMLElement;
  private readonly answer: HTMLDetailsElement;
  private readonly options: HTMLButtonElement[];
  private readonly steps: HTMLElement[];
  private attempt = new AbortController();
  /** The number of actions that the learner has got through. After a lost connection, they are replayed. */
  private reached = 0;

  constructor(
    private readonly page: HTMLElement,
    private readonly band: HTMLElement,
    private readonly factory: DriverFactory,
  ) {
    this.status = required(page, ".experiment-status");
    this.answer = required<HTMLDetailsElement>(page, ":scope > .answer");
    this.steps = [...page.querySelectorAll<HTMLElement>(".experiment-steps > li")];
    this.script = { ...JSON.parse(page.dataset.script ?? ""), instructed: this.steps.map(({ dataset }) => Number(dataset.index)) };
    this.options = [...page.querySelectorAll(".experiment-options > li")].map((item, index) => {
      const words = [...item.childNodes];
      const button = append(item, "button", "");
      button.type = "button";
      button.append(...words);
      button.addEventListener("click", () => this.restart((driver, signal) => this.run(index, driver, signal)));
      return button;
    });
    required(page, ".experiment-buttons").hidden = false;
    required(page, ".experiment-again").addEventListener("click", () => this.begin(true, this.options[0]));
  }

  /** Asks for the prediction. If it `opens` the scenario, `focused` gets the focus afterwards. */
  begin(opens: boolean, focused?: HTMLElement): void {
    this.reached = 0;
    this.choose(undefined);
    this.show("predict");
    this.restart(async (driver, signal) => {
      if (opens) {
        await driver.open();
        signal.throwIfAborted();
        focused?.focus();
      }
      const [step] = this.steps;
      if (step) {
        watch(this.band, signal, () => mark(this.band, driver.targets(Number(step.dataset.index))));
      }
    });
  }

  leave(): void {
    this.attempt.abort();
    mark(this.band, []);
  }

  private restart(work: (driver: Driver, signal: AbortSignal) => Promise<void>): void {
    this.leave();
    this.attempt = new AbortController();
    const { signal } = this.attempt;
    work(this.factory(this.band, this.script, signal), signal).catch(async (error: unknown) => {
      const isBack = !signal.aborted && (await window.connection.whenBack(this.status));
      if (signal.aborted) {
        return;
      }
      if (isBack) {
        this.show("predict");
        this.restart(work);
      } else {
        console.warn(error);
        this.show("failed");
      }
    });
  }

  private async run(prediction: number, driver: Driver, signal: AbortSignal): Promise<void> {
    this.show("play");
    this.status.focus({ preventScroll: true });
    this.choose(prediction);
    await driver.open();
    for (const index of this.script.actions.keys()) {
      signal.throwIfAborted();
      const step = this.steps.find(({ dataset }) => dataset.index === String(index));
      const isDone = step && index >= this.reached && (await this.waitForLearner(step, driver, signal));
      this.reached = Math.max(this.reached, index + 1);
      if (!isDone) {
        await driver.perform(index);
      }
    }
    signal.throwIfAborted();
    await driver.finish();
    signal.throwIfAborted();
    const result = this.options[prediction]?.closest("[data-correct]") ? "right" : "wrong";
    this.show("done", result);
    // A reader who has moved on keeps their place.
    if (document.activeElement === document.body || this.band.contains(document.activeElement)) {
      const { top, bottom } = this.band.getBoundingClientRect();
      this.status.focus({ preventScroll: true });
      if (bottom > 0 && top < innerHeight) {
        reveal(this.answer, this.status, driver.evidence());
      }
    }
    this.save(result);
  }

  /** Resolves to true when the learner has performed `step`, and to false after "Show me". */
  private async waitForLearner(step: HTMLElement, driver: Driver, attempt: AbortSignal): Promise<boolean> {
    const index = Number(step.dataset.index);
    await driver.prepare?.(index);
    attempt.throwIfAborted();
    const waiting = new AbortController();
    const signal = AbortSignal.any([attempt, waiting.signal]);
    step.ariaCurrent = "step";
    const isDone = await new Promise<boolean>((resolve) => {
      required(this.page, ".experiment-show").addEventListener("click", () => resolve(false), { signal });
      watch(this.band, signal, () => {
        if (driver.isDone(index)) {
          resolve(true);
        } else {
          const targets = driver.targets(index);
          mark(this.band, targets);
          this.show("act", targets.length > 0 ? "act" : "astray");
        }
      });
      focusTarget(driver.targets(index), step, signal);
    });
    waiting.abort();
    step.ariaCurrent = null;
    mark(this.band, []);
    this.show("play");
    return isDone;
  }

  private choose(prediction: number | undefined): void {
    this.options.forEach((button, index) => {
      button.disabled = prediction !== undefined;
      button.parentElement?.classList.toggle("chosen", index === prediction);
      this.answer.querySelector(`[data-option="${index}"]`)?.toggleAttribute("hidden", index !== prediction);
    });
    for (const step of this.steps) {
      step.ariaCurrent = null;
    }
  }

  private show(phase: "predict" | "act" | "play" | "done" | "failed", message: string = phase): void {
    this.page.dataset.phase = phase;
    this.answer.open = phase === "done";
    setText(this.status, this.status.dataset[message] ?? "");
  }

  private save(result: string): void {
    const note = required(this.page, ".experiment-saved");
    const slot = this.page.dataset.save ?? "";
    window.connection.send({ slot, url: `${slot}?prediction=${result}`, body: "" }, async (response) => {
      if (!response) {
        note.textContent = offlineText("queued");
      } else if (response.ok) {
        note.textContent = "";
        document.dispatchEvent(new Event("progress-changed"));
      } else {
        note.textContent = `${note.dataset.unsaved} ${detail(await response.text()) ?? ""}`;
      }
    });
  }
}
