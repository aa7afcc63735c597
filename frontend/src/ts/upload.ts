import { element, request } from "./authoring/server";

const form = element<HTMLFormElement>("#upload");
const status = element("[role=status]", form);

/** Sends the chosen file, and lists what the import has to say about it. */
async function upload(file: File): Promise<void> {
  const query = { name: file.name, tree: form.dataset.tree ?? "" };
  const { notices, replaced } = await request<{ notices: string[]; replaced: string[] }>("upload", query, file);
  const lines = [...replaced, ...notices];
  const link = element<HTMLAnchorElement>("a", form);
  if (lines.length === 0) {
    location.assign(link.href);
    return;
  }
  status.textContent = (replaced.length > 0 ? form.dataset.replaced : form.dataset.done) ?? "";
  element("ul", form).replaceChildren(
    ...lines.map((line) => Object.assign(document.createElement("li"), { textContent: line })),
  );
  link.hidden = false;
}

form.addEventListener("submit", (event) => {
  event.preventDefault();
  const file = element<HTMLInputElement>("input", form).files?.[0];
  const button = element<HTMLButtonElement>("button", form);
  if (file) {
    status.className = "";
    status.textContent = form.dataset.busy ?? "";
    button.disabled = true;
    upload(file)
      .catch((error: Error) => {
        status.className = "form-problem";
        status.textContent = error.message;
      })
      .finally(() => {
        button.disabled = false;
      });
  }
});
