// The files that PDF.js loads on demand, which are copied unchanged.
import { copyFile, mkdir, readdir } from "node:fs/promises";
import path from "node:path";

/**
 * The character maps of the encodings that Chinese PDFs use: a PDF without embedded fonts shows no text without them.
 * Embedded Japanese and Korean fonts need one map each. The other maps would add about a megabyte.
 */
const CMAPS = /^(Adobe-(GB1|CNS1|Japan1|Korea1)-UCS2|Uni(GB|CNS)-(UCS2|UTF16)-.|GB(K|Kp|pc)?-EUC-.|GBK2K-.|(B5pc|(ETen|ETenms|HKscs)-B5)-.)\.bcmap$/;

/** By their name in `pdf/`. The system has fonts for all standard ones but these two. */
const FILES = {
  "worker.js": "legacy/build/pdf.worker.min.mjs",
  "jbig2_nowasm_fallback.js": "wasm/jbig2_nowasm_fallback.js",
  "openjpeg_nowasm_fallback.js": "wasm/openjpeg_nowasm_fallback.js",
  "FoxitDingbats.pfb": "standard_fonts/FoxitDingbats.pfb",
  "FoxitSymbol.pfb": "standard_fonts/FoxitSymbol.pfb",
  LICENSE_CMAPS: "cmaps/LICENSE",
  LICENSE_FOXIT: "standard_fonts/LICENSE_FOXIT",
  LICENSE_JBIG2: "wasm/LICENSE_JBIG2",
  LICENSE_OPENJPEG: "wasm/LICENSE_OPENJPEG",
  LICENSE_PDFJS_JBIG2: "wasm/LICENSE_PDFJS_JBIG2",
  LICENSE_PDFJS_OPENJPEG: "wasm/LICENSE_PDFJS_OPENJPEG",
};

export async function copyPdfFiles(root, out) {
  const source = path.join(root, "node_modules/pdfjs-dist");
  const cmaps = (await readdir(path.join(source, "cmaps"))).filter((name) => CMAPS.test(name));
  await mkdir(path.join(out, "pdf"), { recursive: true });
  for (const [name, file] of [...Object.entries(FILES), ...cmaps.map((name) => [name, `cmaps/${name}`])]) {
    await copyFile(path.join(source, file), path.join(out, "pdf", name));
  }
}
