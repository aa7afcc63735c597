import { append } from "./stateview/dom";

/**
 * Moves the lesson's "things to try", which follow `panel`, to their place beside its picture, and shows one at a time.
 * If `panel` replaces an earlier one, the tasks come from there and keep their state.
 */
export function showTasks(panel: HTMLElement, previous?: HTMLElement): void {
  const place = panel.querySelector<HTMLElement>(".panel-tasks");
  const tasks = previous
    ? previous.querySelector(".panel-tasks > *")
    : panel.closest(".band")?.nextElementSibling?.querySelector(":scope > aside.try:first-child:not(:has(form))");
  if (place && tasks) {
    place.append(tasks);
    place.hidden = false;
    if (!previous) {
      paginate(tasks, place.dataset.task ?? "");
    }
  }
}

/** Each numbered list starts a task, and its answer follows it. `label` names a task's button, with `{0}` for its number. */
function paginate(tasks: Element, label: string): void {
  const pages: HTMLElement[] = [];
  for (const child of [...tasks.children]) {
    if (child.matches("ol")) {
      pages.push(append(tasks, "div", "try-task"));
    }
    pages.at(-1)?.append(child);
  }
  const title = tasks.querySelector(".aside-title");
  if (!title || pages.length < 2) {
    return;
  }
  const select = (selected: number) => {
    pages.forEach((page, index) => {
      page.classList.toggle("current", index === selected);
      buttons[index]?.setAttribute("aria-pressed", String(index === selected));
    });
  };
  const buttons = pages.map((page, index) => {
    const number = String(page.querySelector("ol")?.start);
    const button = append(title, "button", "", number);
    button.type = "button";
    button.ariaLabel = label.replace("{0}", number);
    button.addEventListener("click", () => select(index));
    return button;
  });
  tasks.classList.add("paginated");
  select(0);
}
