import { Board } from "./board";
import { append, required } from "./dom";
import { ActionMenu } from "./menu";

const STEP_MILLIS = 350;
/** A jump over more steps than this is not animated. */
const MAX_ANIMATED_STEPS = 3;
const STEPPING_KEYS = ["ArrowLeft", "ArrowRight", "Home", "End"];

/** The animated state view of a panel. It follows the panel's stepper, and acts through the panel's form. */
export class StateView {
  private readonly board: Board;
  private readonly stage: HTMLElement;
  private readonly menu: ActionMenu;
  private step = -1;

  constructor(
    private readonly panel: HTMLElement,
    view: HTMLElement,
  ) {
    this.menu = new ActionMenu(view, panel);
    this.board = new Board(required(view, ".state-picture"), (send) => this.menu.messageRow(send)?.matches(".held") ?? false);
    this.stage = this.board.stage;
  }

  start(): void {
    // The panel's own listener was added first, so the form is already at the new step.
    this.panel.addEventListener("moment", () => this.show(true));
    this.stage.addEventListener("keydown", (event) => this.onKey(event));
    this.stage.addEventListener("pointerdown", () => this.pause());
    this.stage.addEventListener("click", ({ target }) => {
      const subject = (target as Element).closest<HTMLElement>(".state-node, .state-message");
      if (subject) {
        this.pause();
        this.menu.toggle(subject);
      }
    });
    this.board.start(() => this.show(false));
  }

  private show(animated: boolean): void {
    const line = this.panel.querySelector<HTMLElement>(`.moment[data-event="${this.panel.dataset.at}"]`);
    const step = Number(line?.dataset.moment);
    if (!line || (animated && step === this.step)) {
      return;
    }
    const millis = animated && Math.abs(step - this.step) <= MAX_ANIMATED_STEPS ? this.stepMillis() : 0;
    this.step = step;
    this.menu.close();
    this.showCaption(line);
    if (this.panel.dataset.view === "state") {
      this.board.show(step, Number(line.dataset.lane), millis);
    }
  }

  /** During playback a movement lasts until the next step, so that messages move continuously. */
  private stepMillis(): number {
    if (matchMedia("(prefers-reduced-motion: reduce)").matches) {
      return 0;
    }
    return this.playButton() ? Number(required<HTMLSelectElement>(this.panel, ".speed").value) : STEP_MILLIS;
  }

  /** Repeats the step's line of the transcript, without routine disk and timer events, and without broadcasts. */
  private showCaption(line: HTMLElement): void {
    const caption = required(this.panel, ".state-caption");
    const [first, ...rest] = line.querySelectorAll(".what > [data-event]");
    const broadcast = rest.filter((event) => event.matches(".send")).length > 1;
    const effects = rest.filter((event) => !event.matches(".write, .sync, .set-timer") && !(broadcast && event.matches(".send")));
    // A screen reader cannot keep up with playback.
    caption.ariaLive = this.playButton() ? "off" : "polite";
    caption.replaceChildren();
    append(caption, "span", "state-time", line.querySelector(".time")?.textContent ?? "");
    append(caption, "strong", "", ` ${first?.textContent}`);
    caption.append(effects.map((event) => ` · ${event.textContent}`).join(""));
  }

  private onKey(event: KeyboardEvent): void {
    const target = event.target as HTMLElement;
    if (STEPPING_KEYS.includes(event.key) || (event.key === " " && target === this.stage)) {
      // The stepper listens on the transcript.
      if (!required(this.panel, ".transcript").dispatchEvent(new KeyboardEvent("keydown", event))) {
        event.preventDefault();
      }
    } else if (target !== this.stage) {
      this.menu.shortcut(target, event);
    }
  }

  /** The play button, if the run is playing. */
  private playButton(): HTMLElement | null {
    return this.panel.querySelector(".play[aria-pressed=true]");
  }

  private pause(): void {
    this.playButton()?.click();
  }
}
