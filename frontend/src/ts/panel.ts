/** Asks the workspace to show a pane, which may be collapsed or behind a tab. */
export function choose(panel: HTMLElement, pane: string): void {
  panel.dispatchEvent(new CustomEvent("show-pane", { detail: pane }));
}

/** The buttons of a page that is cached for all wait for the script, which knows the visitor's token. */
export function readyToSend(panel: HTMLElement): void {
  const actions = panel.querySelector<HTMLElement>(".actions");
  if (actions) {
    actions.hidden = false;
  }
}

/**
 * Says in the verdict's place that a submission did not arrive: `status` is 0 where nobody answered. If a `control`
 * inside the verdict sent the request, the message follows that control and the verdict stays.
 */
export function notSent(panel: HTMLElement, status: number, body: string, control?: Element): void {
  const verdict = panel.querySelector<HTMLElement>(".verdict");
  if (!verdict) {
    return;
  }
  const words = status === 0 ? verdict.dataset.unsent : verdict.dataset.refused;
  const line = document.createElement("p");
  line.className = "unsent";
  line.textContent = detail(body) ?? (words ?? "").replace("{0}", String(status));
  if (status === 401 || status === 409) {
    // The reason no longer holds once the page's account is back.
    addEventListener("schedule-changed", () => line.replaceChildren(verdict.dataset.again ?? ""), { once: true });
  }
  if (control) {
    verdict.querySelector(".unsent")?.remove();
    control.after(line);
  } else {
    verdict.replaceChildren(line);
  }
}

/** What went wrong and what to do, where the answer is an error page or problem details (RFC 9457). */
export function detail(body: string): string | undefined {
  try {
    const problem = JSON.parse(body) as { detail?: unknown; fix?: unknown };
    return sentences(problem.detail, problem.fix);
  } catch {
    const page = new DOMParser().parseFromString(body, "text/html");
    const text = (selector: string) => page.querySelector(selector)?.textContent?.trim();
    return sentences(text("main.error h1"), text("main.error .lead"));
  }
}

function sentences(...said: unknown[]): string | undefined {
  const words = said.filter((word): word is string => typeof word === "string" && word !== "");
  return words.length > 0 ? words.join(" ") : undefined;
}
