import { detail } from "./panel";

/** Keeps a quiz's status line true when the selection changes, or the server refuses an answer. */
export function quizStatus(): void {
  document.addEventListener("change", (event) => {
    if ((event.target as Element).closest(".quiz [method=post]")) {
      showUnsent(event);
    }
  });
  for (const name of ["htmx:responseError", "htmx:sendError"]) {
    document.addEventListener(name, (event) => {
      const { xhr } = (event as CustomEvent<{ xhr: XMLHttpRequest }>).detail;
      if ((event.target as Element).closest("form")) {
        showUnsent(event, detail(xhr.responseText));
      }
    });
  }
}

function statusOf(event: Event): HTMLElement | null | undefined {
  return (event.target as Element).closest(".quiz")?.querySelector<HTMLElement>("[role=status]");
}

function showUnsent(event: Event, reason?: string): void {
  const status = statusOf(event);
  if (status) {
    status.dataset.result = "unsent";
    status.textContent = reason ?? status.closest<HTMLElement>(".quiz")?.dataset.unsent ?? "";
  }
}
