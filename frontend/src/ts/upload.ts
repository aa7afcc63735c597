import { element, request } from "./authoring/server";

const form = element<HTMLFormElement>("#upload");
const status = element("[role=status]", form);

/** Sends the chosen file, and lists what the import has to say about it. */
async function upload(file: File): Promise<void> {
  const { notices } = await request<{ notices: string[] }>("upload", { name: file.name }, file);
  const link = element<HTMLAnchorElement>("a", form);
  if (notices.length === 0) {
    location.assign(link.href);
    return;
  }
  status.textContent = form.dataset.done ?? "";
  element("ul", form).replaceChildren(
    ...notices.map((notice) => Object.assign(document.createElement("li"), { textContent: notice })),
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
