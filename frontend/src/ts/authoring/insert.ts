import type { EditorView } from "@codemirror/view";
import type { Autosave } from "./autosave";
import { type Preview, trim } from "./preview";
import { element, page, request } from "./server";

/** The Insert menu of a lesson's text, and pasted or dropped images. */
export class InsertMenu {
  constructor(
    private readonly view: EditorView,
    private readonly autosave: Autosave,
    private readonly preview: Preview,
  ) {}

  start(): void {
    for (const button of page.querySelectorAll<HTMLElement>("[data-opens]")) {
      button.addEventListener("click", () => element<HTMLDialogElement>(`#${button.dataset.opens}`).showModal());
    }
    for (const button of page.querySelectorAll("[data-closes]")) {
      button.addEventListener("click", () => button.closest("dialog")?.close());
    }
    element("#insert-quiz").addEventListener("click", () => this.quiz());
    const roles = element<HTMLDialogElement>("#exercise-dialog");
    element("#insert-exercise").addEventListener("click", () => {
      const template = element<HTMLSelectElement>("select", roles).value;
      void this.fromServer(roles, "exercise", { template, name: element<HTMLInputElement>("input", roles).value.trim() });
    });
    this.scenarios();
    this.images();
  }

  private quiz(): void {
    const text = this.view.state.doc.toString();
    let number = 2;
    while (text.includes(`:::quiz question-${number}`)) {
      number++;
    }
    this.insertBlock((element("#insert-quiz").dataset.text ?? "").replace("NAME", `question-${number}`));
  }

  private scenarios(): void {
    const dialog = element<HTMLDialogElement>("#scenario-dialog");
    const select = element<HTMLSelectElement>("select", dialog);
    const frame = element<HTMLIFrameElement>("iframe", dialog);
    const load = () => {
      element("[role=alert]", dialog).textContent = "";
      frame.src = `${page.dataset.base}/panel?${select.value}`;
    };
    frame.addEventListener("load", () => {
      if (frame.contentDocument) {
        trim(frame.contentDocument);
      }
    });
    select.value = [...select.options].find((option) => !option.value.includes("&strategy="))?.value ?? "";
    select.addEventListener("change", load);
    element("[data-opens=scenario-dialog]").addEventListener("click", () => frame.src || load());
    for (const button of dialog.querySelectorAll<HTMLElement>("[data-inserts]")) {
      button.addEventListener("click", () => {
        const kind = button.dataset.inserts ?? "";
        const query = new URLSearchParams(select.value);
        const { url = "", at = "0" } = frame.contentDocument?.querySelector<HTMLElement>(".explore")?.dataset ?? {};
        if (kind === "panel") {
          const strategy = query.has("named") ? ` strategy=${query.get("named")}` : "";
          dialog.close();
          this.insertBlock(`:::sandbox engine=${query.get("written") ?? query.get("engine")} preset=${query.get("preset")}${strategy}`);
        } else {
          void this.fromServer(dialog, kind, { token: url.slice(url.lastIndexOf("/") + 1), at });
        }
      });
    }
  }

  private images(): void {
    const input = element<HTMLInputElement>("#image");
    element("#choose-image").addEventListener("click", () => input.click());
    input.addEventListener("change", () => {
      void this.upload([...(input.files ?? [])]);
      // Otherwise choosing the same file again would not be a change.
      input.value = "";
    });
    const take = (event: Event, data: DataTransfer | null) => {
      // Word processors put a picture of the text beside the text.
      if (data?.files.length && !data.getData("text/plain").includes("\n") && !data.types.includes("text/rtf")) {
        event.preventDefault();
        event.stopPropagation();
        void this.upload([...data.files]);
      }
    };
    element("#source").addEventListener("paste", (event) => take(event, event.clipboardData), true);
    element("#source").addEventListener("drop", (event) => take(event, event.dataTransfer), true);
  }

  private async upload(images: File[]): Promise<void> {
    try {
      for (const image of images) {
        const query = { file: page.dataset.file ?? "", type: image.type };
        this.insertBlock((await request<{ text: string }>("image", query, image)).text);
      }
    } catch (error) {
      this.autosave.showError((error as Error).message);
    }
  }

  /** Inserts a directive that the server writes. If that adds files, the page reloads to show their tabs. */
  private async fromServer(dialog: HTMLDialogElement, route: string, query: Record<string, string>): Promise<void> {
    const alert = element("[role=alert]", dialog);
    alert.textContent = "";
    dialog.inert = true;
    try {
      if (!(await this.autosave.flush())) {
        dialog.close();
        return;
      }
      const { text } = await request<{ text: string }>(route, { file: page.dataset.file ?? "", ...query }, "");
      dialog.close();
      if (route === "experiment") {
        this.insertExperiment(text);
      } else {
        this.insertBlock(text);
      }
      if ((await this.autosave.flush()) && (route === "exercise" || route === "puzzle")) {
        location.hash = `L${this.view.state.doc.lineAt(this.view.state.selection.main.head).number}`;
        location.reload();
      }
    } catch (error) {
      alert.textContent = (error as Error).message;
    } finally {
      dialog.inert = false;
    }
  }

  /** Inserts a panel with its experiment. If the lesson has that panel already, the experiment joins it. */
  private insertExperiment(text: string): void {
    const [panel = "", , ...experiment] = text.split("\n");
    const { doc } = this.view.state;
    const index = [...doc.iterLines()].findIndex((line) => line.trim() === panel);
    if (index < 0) {
      this.insertBlock(text);
    } else {
      this.insertBlock(experiment.join("\n"), doc.line(index + 1).to);
    }
  }

  /** Inserts below the paragraph at `position`, outside any directive or code block, and after a panel's experiments. */
  private insertBlock(block: string, position = this.view.state.selection.main.head): void {
    const { doc } = this.view.state;
    let at = doc.length;
    let isInside = false;
    for (let number = 1; number <= doc.lines; number++) {
      const line = doc.line(number);
      if (/^(```|---$)/.test(line.text) && (number === 1 || isInside || line.text !== "---")) {
        isInside = !isInside;
      } else if (line.text.startsWith(":::")) {
        isInside = /^:::(quiz|experiment|explain|trace|flow|note|tip|warning|misbelief|try|answer)\b/.test(line.text);
      } else if (!isInside && line.text.trim() === "" && line.to >= position && !/^\s*:::experiment/.test(doc.sliceString(line.to))) {
        at = line.from;
        break;
      }
    }
    const insert = `${doc.lineAt(at).text.trim() === "" ? "" : "\n"}\n${block.trimEnd()}\n`;
    const name = /^:::(?:quiz|trace|exercise|experiment) (\S+)|preset=(.+)$/.exec(block.split("\n")[0] ?? "");
    if (name) {
      this.preview.reveal(`-${name[1] ?? name[2]?.replace(/ strategy=|\//g, "-")}`);
    }
    this.view.dispatch({ changes: { from: at, insert }, selection: { anchor: at + insert.length - 1 }, scrollIntoView: true });
    this.view.focus();
  }
}
