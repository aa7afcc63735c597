// Shows a learner's PDF beside the rubric. Pages are only drawn: a PDF's scripts, links and forms are never run.
import { GlobalWorkerOptions, getDocument, type PDFPageProxy, VerbosityLevel } from "pdfjs-dist/legacy/build/pdf.mjs";

/** The rest of a longer file is in its download. */
const MAX_PAGES = 300;

/** Phones refuse a larger canvas. */
const MAX_CANVAS_PIXELS = 2 ** 23;

async function show(viewer: HTMLElement, status: HTMLElement): Promise<void> {
  const { url = "", worker = "" } = viewer.dataset;
  const files = new URL(".", new URL(worker, location.href)).href;
  GlobalWorkerOptions.workerSrc = worker;
  // The content security policy forbids WebAssembly, so scans use the decoders that are plain scripts.
  const pdf = await getDocument({
    url,
    BinaryDataFactory: loaderOf(files, () => showProblem(status)),
    cMapUrl: files,
    standardFontDataUrl: files,
    wasmUrl: files,
    useWasm: false,
    verbosity: VerbosityLevel.ERRORS,
  }).promise;
  for (let number = 1; number <= Math.min(pdf.numPages, MAX_PAGES); number++) {
    const canvas = addPage(viewer, number);
    drawWhenNear(await pdf.getPage(number), canvas, viewer, () => showProblem(status));
  }
  if (pdf.numPages > MAX_PAGES) {
    showProblem(status);
  }
  status.hidden = !status.matches(".form-problem");
}

/** Loads the files that PDF.js asks for. Without a character map it would leave text out, and report no error. */
function loaderOf(files: string, onMissingMap: () => void) {
  return class {
    async fetch({ kind, filename }: { kind: string; filename: string }): Promise<Uint8Array> {
      try {
        const response = await fetch(files + filename);
        if (!response.ok) {
          throw new Error(`${filename}: ${response.status}`);
        }
        return new Uint8Array(await response.arrayBuffer());
      } catch (error) {
        if (kind === "cMapUrl") {
          onMissingMap();
        }
        throw error;
      }
    }
  };
}

/** A page is like a line of an answer: its number opens a comment. A saved comment moves below its page. */
function addPage(viewer: HTMLElement, number: number): HTMLCanvasElement {
  const value = String(number);
  const ariaLabel = viewer.dataset.comment?.replace("#", value) ?? "";
  const line = Object.assign(document.createElement("div"), { className: "marking-line" });
  const canvas = document.createElement("canvas");
  const button = { type: "button", className: "quiet", tabIndex: -1, value, textContent: value, ariaLabel };
  line.append(Object.assign(document.createElement("button"), button), canvas);
  const at = document.querySelector<HTMLInputElement>(`.marking-row [name=at][value="${value}"]`);
  const row = at?.closest(".marking-row");
  const comment = row?.querySelector("textarea");
  if (at?.value === value && comment && !row?.contains(document.activeElement)) {
    line.append(Object.assign(at, { type: "hidden" }), Object.assign(comment, { ariaLabel }));
    row?.remove();
  }
  viewer.append(line);
  return canvas;
}

/** Only the pages near the visible part have pixels, so a long scan needs little memory. */
function drawWhenNear(page: PDFPageProxy, canvas: HTMLCanvasElement, viewer: HTMLElement, onError: () => void): void {
  const { width, height } = page.getViewport({ scale: 1 });
  canvas.style.aspectRatio = `${width} / ${height}`;
  let drawn = Promise.resolve();
  const draw = async (isNear: boolean) => {
    // Scaling a larger picture down would drop the thin strokes of Chinese characters.
    const wanted = (canvas.clientWidth * devicePixelRatio) / width;
    const viewport = page.getViewport({ scale: Math.min(wanted, Math.sqrt(MAX_CANVAS_PIXELS / (width * height))) });
    canvas.width = isNear ? viewport.width : 0;
    canvas.height = isNear ? viewport.height : 0;
    if (isNear) {
      await page.render({ canvas, viewport }).promise;
      page.cleanup();
    }
    canvas.toggleAttribute("data-drawn", isNear);
  };
  const observer = new IntersectionObserver(
    (changes) => {
      drawn = drawn.then(() => draw(changes.at(-1)?.isIntersecting === true)).catch(onError);
    },
    { root: viewer, rootMargin: "100% 0px" },
  );
  observer.observe(canvas);
  // Observing again draws again, after the marker has zoomed or turned the phone. Its keyboard changes only the height.
  let windowWidth = innerWidth;
  addEventListener("resize", () => {
    if (windowWidth !== innerWidth) {
      windowWidth = innerWidth;
      observer.unobserve(canvas);
      observer.observe(canvas);
    }
  });
}

function showProblem(status: HTMLElement): void {
  status.hidden = false;
  status.className = "form-problem";
  status.textContent = status.dataset.failed ?? "";
}

const viewer = document.querySelector<HTMLElement>("#pdf");
const status = document.querySelector<HTMLElement>("#pdf-status");
if (viewer && status) {
  status.hidden = false;
  show(viewer, status).catch(() => showProblem(status));
}
