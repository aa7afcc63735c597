import { accountHeader, reportStatus } from "./account";
import { runFields } from "./debugger/run";
import type { Timeline } from "./debugger/timeline";
import { DebuggerView } from "./debugger/view";
import { detail } from "./panel";
import { required } from "./stateview/dom";
import { csrfToken } from "./store";

type Fields = Record<string, string>;

let session: Session | undefined;
let styles: Promise<unknown> | undefined;

/** Opens the debugger for the run that `button` belongs to, in place of any other. */
export function openDebugger(button: HTMLElement, launcher: HTMLElement, enhance: (root: ParentNode) => void): void {
  session?.close();
  session = new Session(button, launcher, enhance);
  session.start();
}

function loadStyles(href: string): Promise<unknown> {
  return new Promise((resolve) => {
    document.head.append(Object.assign(document.createElement("link"), { rel: "stylesheet", href, onload: resolve, onerror: resolve }));
  });
}

/** Fetches the recordings of one run, and puts them into the page. */
class Session {
  private readonly workspace: HTMLElement | null;
  private readonly panel: HTMLElement | null;
  private readonly editor: HTMLElement | null;
  /** What the debugger takes the place of. */
  private readonly covered: HTMLElement | null;
  private readonly lifetime = new AbortController();
  private viewLifetime = new AbortController();
  private section: HTMLElement | undefined;
  private view: DebuggerView | undefined;
  /** The preset layout to return to. Panes that the learner has resized stay as they are. */
  private previousLayout: HTMLElement | null = null;
  private isLoading = false;

  constructor(
    private readonly button: HTMLElement,
    private readonly launcher: HTMLElement,
    private readonly enhance: (root: ParentNode) => void,
  ) {
    this.workspace = button.closest(".panel, .inspection");
    this.panel = button.closest(".explore");
    this.editor = this.workspace?.querySelector<HTMLElement>(".editor") ?? null;
    this.covered = button.closest<HTMLElement>(".verdict") ?? button.closest(".submission");
  }

  start(): void {
    const { signal } = this.lifetime;
    this.workspace?.querySelector("form.solve")?.addEventListener("htmx:before:request", () => this.close(), { signal });
    document.addEventListener("panel-replaced", ({ target }) => this.onPanelAction(target as HTMLElement), { signal });
    const run = runFields(this.launcher);
    void this.load(this.button.dataset.debug === "fix" ? this.withEditedCode(run) : run, this.anchor());
  }

  close(): void {
    this.lifetime.abort();
    this.removeView();
    this.covered?.removeAttribute("hidden");
    this.previousLayout?.click();
    this.previousLayout = null;
  }

  private onPanelAction(next: HTMLElement): void {
    if (this.panel && !this.panel.isConnected) {
      this.close();
      next.querySelector<HTMLElement>("[data-debug]")?.click();
    }
  }

  private anchor(): Fields {
    if (this.launcher.dataset.run) {
      const { call, event } = this.button.dataset;
      return call ? { call } : event ? { event } : {};
    }
    return this.panel ? { event: this.panel.dataset.at ?? "" } : { millis: required<HTMLInputElement>(document, ".flow [name=t]").value };
  }

  private withEditedCode(run: Fields): Fields {
    return { ...run, source: this.editor?.querySelector("textarea")?.value ?? "" };
  }

  private async load(run: Fields, anchor: Fields): Promise<void> {
    if (this.isLoading) {
      return;
    }
    const { url = "", styles: href = "", loading = "", offline = "" } = this.launcher.dataset;
    const notice = required(this.section ?? this.launcher, ".debug-notice");
    const { signal } = this.lifetime;
    this.isLoading = true;
    notice.textContent = loading;
    notice.scrollIntoView({ block: "nearest" });
    styles ??= loadStyles(href);
    const headers = { "X-XSRF-TOKEN": csrfToken(), Accept: "text/html", ...accountHeader() };
    const body = new URLSearchParams({ ...run, ...anchor });
    const response = await fetch(url, { method: "POST", headers, body, signal }).catch(() => undefined);
    reportStatus(response?.status);
    const html = (await response?.text().catch(() => "")) ?? "";
    await styles;
    this.isLoading = false;
    const section = new DOMParser().parseFromString(html, "text/html").querySelector<HTMLElement>(".debugger");
    if (!signal.aborted) {
      notice.textContent = section ? "" : (detail(html) ?? offline);
      if (this.view && section?.dataset.outcome === "rejected") {
        // The recording stays, so that a typing error does not cost the learner's place.
        notice.textContent = [...section.querySelectorAll(".debug-outcome, .error:first-child")].map((it) => it.textContent).join(" ");
        this.section?.querySelector(".debug-outcome > b")?.remove();
      } else if (section) {
        this.show(document.adoptNode(section), run, Object.keys(anchor).length === 0 ? this.view : undefined);
      }
    }
  }

  private show(section: HTMLElement, run: Fields, previous: DebuggerView | undefined): void {
    const line = this.section ? undefined : Number(this.button.dataset.location) || undefined;
    if (!this.section) {
      this.previousLayout = this.workspace?.querySelector("[data-layout][aria-pressed=true]") ?? null;
      if (this.previousLayout) {
        this.workspace?.querySelector<HTMLElement>("[data-layout=result]")?.click();
      }
    }
    this.removeView();
    this.section = section;
    this.viewLifetime = new AbortController();
    (this.covered ?? this.panel ?? this.launcher).after(section);
    this.covered?.setAttribute("hidden", "");
    // A replay is not stored, so it has no page that could unfold it.
    section.querySelector(".unfold")?.remove();
    this.enhance(section);
    section.querySelector(".debug-views")?.addEventListener("change", () => {
      section.querySelector(".spacetime-run")?.dispatchEvent(new Event("reveal"));
    });
    const fix = required(section, ".debug-fix");
    fix.hidden = !this.editor;
    fix.addEventListener("click", () => void this.load(this.withEditedCode(run), {}));
    required(section, ".debug-close").addEventListener("click", () => {
      this.close();
      this.button.focus();
    });
    if (section.dataset.timeline) {
      this.view = new DebuggerView(section, JSON.parse(section.dataset.timeline) as Timeline, {
        editor: this.editor,
        run: (this.panel ?? section).querySelector(".spacetime-run"),
        load: (anchor) => void this.load(run, anchor),
        signal: this.viewLifetime.signal,
      });
      this.view.start(previous, line);
    }
    // A page that has opened the debugger by itself cancels this, and keeps its focus.
    if (section.dispatchEvent(new CustomEvent("debug-shown", { bubbles: true, cancelable: true, detail: run }))) {
      required(section, ".debug-outcome").focus({ preventScroll: true });
      section.scrollIntoView({ block: "nearest" });
    }
  }

  private removeView(): void {
    this.viewLifetime.abort();
    this.section?.remove();
    this.view = undefined;
  }
}
