import type { Editor } from "./files";
import { keepOwn, recallOwn } from "./store";

/**
 * The way back to the starter, and the way back from there: what was replaced is kept in this browser until it is
 * back, so that nobody need be asked.
 */
export class Starter {
  private readonly key: string;
  private readonly back: HTMLButtonElement | null;
  private readonly mine: HTMLButtonElement | null;

  constructor(
    panel: HTMLElement,
    private readonly editor: Editor,
    private readonly starter: string,
    private readonly wasReset: () => void,
  ) {
    this.key = "reset:" + (panel.dataset.exercise ?? "");
    this.back = panel.querySelector<HTMLButtonElement>(".restore");
    this.mine = panel.querySelector<HTMLButtonElement>(".mine");
  }

  start(): void {
    this.back?.addEventListener("click", () => this.reset());
    this.mine?.addEventListener("click", () => this.putBack());
    addEventListener("account-known", () => this.offer());
    this.offer();
  }

  /** Each way is offered only where it leads somewhere. */
  offer(): void {
    const text = this.text();
    const aside = recallOwn(this.key);
    if (this.back && this.mine) {
      this.mine.hidden = aside === null || aside === text;
      this.back.hidden = text === this.starter;
    }
  }

  private reset(): void {
    const isKept = keepOwn(this.key, this.text());
    this.replace(this.starter);
    // Where this browser keeps nothing, undo is the way back, and nothing else is promised.
    if (isKept) {
      this.wasReset();
    }
  }

  private putBack(): void {
    const aside = recallOwn(this.key);
    if (aside !== null) {
      const text = this.text();
      keepOwn(this.key, text === this.starter ? null : text);
      this.replace(aside);
      this.editor.buffers.view.focus();
    }
  }

  private text(): string {
    return this.editor.text();
  }

  private replace(source: string): void {
    this.editor.reset(source);
    this.editor.buffers.view.dispatch({ selection: { anchor: 0 } });
    this.offer();
  }
}
