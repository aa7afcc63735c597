import { Film, FRAMES, showFigures } from "./film";

const SPEEDS = [0.05, 0.1, 0.25, 0.5, 1, 2, 5, 10, 25];

/** At the speed that a panel opens with, its run takes at least so long. */
const WATCHED_MILLIS = 20_000;

/** A longer gap between two pictures was no time for the reader: the tab was hidden. */
const LONGEST_GAP_MILLIS = 100;

/** Figures that change more often can not be read, and each change lays the page out anew. */
const FIGURES_MILLIS = 100;

const KEYS: Record<string, number> = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 };

/** The time of a panel of flows: plays, pauses, steps. Out of sight it does no work. */
export class Projector {
  at: number;
  playing = false;
  private millis = 0;
  private films: Film[] = [];
  private readonly stage: Element;
  /** Of the stage and the graphs. */
  private readonly inSight = new Set<Element>();
  private readonly eye = new IntersectionObserver((entries) => entries.forEach((it) => this.seen(it)));
  private request = 0;
  private figuresAt = 0;
  private shown = -1;
  private readonly button: HTMLElement;
  private readonly scrubber: HTMLInputElement;
  private readonly speed: HTMLSelectElement;
  private readonly time: HTMLElement;

  /** @param moved hears when the reader has changed the time, or whether it runs */
  constructor(
    private readonly panel: HTMLElement,
    private readonly moved: () => void,
  ) {
    this.button = panel.querySelector(".flow-play")!;
    this.scrubber = panel.querySelector(".flow-transport input")!;
    this.speed = panel.querySelector(".flow-transport select")!;
    this.time = panel.querySelector(".flow-time")!;
    this.stage = panel.querySelector(".flow-stage")!;
    this.at = Number(panel.dataset["at"]);
    this.reload(Number(panel.dataset["millis"]));
    panel.querySelectorAll(".flow-stage, [data-piece]").forEach((it) => this.follow(it));
    this.speed.append(...SPEEDS.map((speed) => new Option(`${speed}×`, String(speed))));
    this.speed.selectedIndex = Math.max(0, SPEEDS.findLastIndex((it) => it * WATCHED_MILLIS <= this.millis));
    this.listen();
    if (panel.dataset["pinned"] !== "true" && !matchMedia("(prefers-reduced-motion: reduce)").matches) {
      this.at = 0;
      this.play(true);
      this.show();
    }
  }

  get frame(): number {
    return Math.floor((this.at * FRAMES) / this.millis);
  }

  get showsGraphs(): boolean {
    return [...this.inSight].some((it) => it !== this.stage);
  }

  /** The figures of `piece` keep the time from now on. */
  follow(piece: Element): void {
    this.eye.observe(piece);
  }

  /** The panel has new pictures, of a run that is so long. The time stays. */
  reload(millis: number): void {
    this.millis = millis;
    this.films = [...this.panel.querySelectorAll(".flow-picture")].map((it) => new Film(it));
    this.scrubber.max = String(millis);
    this.at = Math.min(this.at, millis);
    this.show();
  }

  private listen(): void {
    this.button.addEventListener("click", () => {
      this.play(!this.playing);
      this.show();
      this.moved();
    });
    this.scrubber.addEventListener("input", () => this.seek(this.scrubber.valueAsNumber));
    this.scrubber.addEventListener("keydown", (event) => {
      const step = KEYS[event.key];
      if (step && !event.altKey && !event.metaKey) {
        event.preventDefault();
        this.step(step);
      } else if (event.key === " ") {
        event.preventDefault();
        this.button.click();
      }
    });
    this.panel.addEventListener("click", (event) => this.clicked(event));
  }

  private seen({ target, isIntersecting }: IntersectionObserverEntry): void {
    if (isIntersecting) {
      this.inSight.add(target);
      showFigures(target, this.frame);
    } else {
      this.inSight.delete(target);
    }
    if (target === this.stage) {
      this.play(this.playing);
    }
  }

  private clicked(event: MouseEvent): void {
    const target = event.target as HTMLElement;
    const { stepBy, go } = target.dataset;
    const plot = target.closest(".flow-plot")?.getBoundingClientRect();
    if (stepBy) {
      this.step(Number(stepBy));
    } else if (go && !event.ctrlKey && !event.metaKey) {
      event.preventDefault();
      this.seek(Number(go));
    } else if (plot) {
      this.seek(((event.clientX - plot.left) / plot.width) * this.millis);
    }
  }

  private step(frames: number): void {
    this.seek(this.at + (frames * this.millis) / FRAMES);
  }

  private seek(millis: number): void {
    this.at = Math.max(0, Math.min(Math.round(millis), this.millis));
    this.play(false);
    this.show();
    this.moved();
  }

  private play(playing: boolean): void {
    this.playing = playing;
    this.stage.classList.toggle("flow-playing", playing);
    this.button.textContent = this.button.dataset[playing ? "pause" : "play"] ?? "";
    cancelAnimationFrame(this.request);
    if (playing && this.inSight.has(this.stage)) {
      this.request = requestAnimationFrame((now) => this.tick(now, now));
    }
  }

  private tick(before: number, now: number): void {
    const passed = Math.min(now - before, LONGEST_GAP_MILLIS) * Number(this.speed.value);
    this.at = (this.at + passed) % this.millis;
    this.films.forEach((film) => film.move(this.at));
    if (this.frame !== this.shown && now - this.figuresAt >= FIGURES_MILLIS) {
      this.show();
    }
    this.request = requestAnimationFrame((next) => this.tick(now, next));
  }

  private show(): void {
    this.shown = this.frame;
    this.figuresAt = performance.now();
    if (this.playing) {
      this.inSight.forEach((it) => showFigures(it, this.frame));
    } else {
      this.films.forEach((film) => film.rest(this.at));
      showFigures(this.panel, this.frame);
    }
    const seconds = (this.at / 1000).toFixed(this.playing ? 1 : 2);
    const says = (this.time.dataset["says"] ?? "").replace("#", seconds);
    this.time.textContent = says;
    this.scrubber.value = String(Math.round(this.at));
    this.scrubber.setAttribute("aria-valuetext", says);
  }
}
