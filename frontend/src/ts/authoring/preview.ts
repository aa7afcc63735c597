import { element, page } from "./server";

const MATCHED_LETTERS = 24;

/** Removes the site's frame from a page in an iframe, and makes its links open in a new tab. */
export function trim(framed: Document): void {
  for (const part of framed.querySelectorAll(".site-header, .site-footer, .skip, .lesson-bar, .lesson-head .back")) {
    part.remove();
  }
  framed.addEventListener("click", (event) => {
    (event.target as Element).closest("a[href]:not([href^='#'])")?.setAttribute("target", "_blank");
  });
}

/** The learner's page for the draft. Each version loads in a hidden frame, which then replaces the visible one. */
export class Preview {
  private shown: HTMLIFrameElement | undefined;
  private loading: HTMLIFrameElement | undefined;
  private anchor = page.dataset.anchor;
  private words = "";

  constructor(private readonly pane: HTMLElement) {}

  /** @param hasErrors whether the lesson cannot be shown, so that the last preview stays */
  refresh(hasErrors: boolean): void {
    element("p", this.pane).hidden = !hasErrors;
    this.loading?.remove();
    if (!hasErrors) {
      const frame = Object.assign(document.createElement("iframe"), {
        className: "loading",
        title: this.pane.ariaLabel,
        src: page.dataset.preview,
      });
      frame.addEventListener("load", () => this.swap(frame), { once: true });
      this.loading = frame;
      this.pane.append(frame);
    }
  }

  /** Scrolls the next preview to the element whose id ends with `suffix`. */
  reveal(suffix: string): void {
    this.anchor = suffix;
  }

  /** Scrolls to the paragraph that a line of Markdown became, unless it is in view. */
  follow(line: string): void {
    this.words = letters(line.replace(/\]\(.*?\)|\{#.*\}|^\W*(?:\[.\]|\d+\.)/g, "")).slice(0, MATCHED_LETTERS);
    this.showWords();
  }

  private showWords(): void {
    const blocks = this.shown?.contentDocument?.querySelectorAll("article :is(h1, h2, h3, h4, p, li, label)") ?? [];
    const block = [...blocks].find((it) => this.words.length > 3 && letters(it.textContent ?? "").includes(this.words));
    const box = block?.getBoundingClientRect();
    if (box && box.height > 0 && (box.bottom < 0 || box.top > this.pane.clientHeight - 40)) {
      scrollTo(block);
    }
  }

  private swap(frame: HTMLIFrameElement): void {
    const framed = frame.contentDocument;
    if (!framed?.querySelector("main.lesson")) {
      frame.remove();
      element("p", this.pane).hidden = false;
      return;
    }
    trim(framed);
    frame.contentWindow?.scrollTo({ top: this.shown?.contentWindow?.scrollY ?? 0, behavior: "instant" });
    if (this.anchor) {
      scrollTo(framed.querySelector(`[id$="${CSS.escape(this.anchor)}"]`));
      this.anchor = undefined;
    }
    this.shown?.remove();
    this.shown = frame;
    this.loading = undefined;
    frame.className = "";
    this.showWords();
  }
}

/** Unlike `scrollIntoView`, this leaves the editor's own page where it is. */
function scrollTo(target: Element | null | undefined): void {
  target?.ownerDocument.defaultView?.scrollBy({ top: target.getBoundingClientRect().top - 16, behavior: "instant" });
}

function letters(text: string): string {
  return text.replace(/[^\p{L}\p{N}]/gu, "");
}
