// An understanding check for marks: waits for its questions, and saves each choice.
import { accountHeader, reportStatus } from "./account";
import { csrfToken } from "./store";

const RETRY_MILLIS = 2000;
const POLL_TIMEOUT_MILLIS = 30_000;
const HEADER = "[data-check]";

const url = document.querySelector<HTMLElement>(HEADER)?.dataset.check ?? "";
const form = document.querySelector<HTMLFormElement>("#check-answers");

/** The choices that the server has not confirmed, by field name. */
const unsaved = new Map<string, string>();
let isQueued = false;

/** Resolves to `undefined` if the network fails. */
async function poll(): Promise<Response | undefined> {
  const response = await fetch(`${url}?poll=true`, {
    method: "POST",
    body: new URLSearchParams(),
    headers: { ...accountHeader(), "X-XSRF-TOKEN": csrfToken() },
    signal: AbortSignal.timeout(POLL_TIMEOUT_MILLIS),
  }).catch(() => undefined);
  reportStatus(response?.status);
  return response;
}

function pause(): Promise<unknown> {
  return new Promise((resolve) => setTimeout(resolve, RETRY_MILLIS));
}

function showStatus(name: string, state: "saving" | "saved" | "unsaved" | "refused"): void {
  const status = document.getElementById(`saved-${name}`);
  if (status) {
    status.textContent = form?.dataset[state] ?? "";
    status.className = state === "saving" || state === "saved" ? "check-legend" : "check-wrong";
  }
}

function save(): void {
  if (unsaved.size === 0) {
    return;
  }
  const sent = [...unsaved];
  const body = String(new URLSearchParams([["attempt", form?.dataset.attempt ?? ""], ...sent]));
  window.connection.send({ slot: url, url: `${url}/choices`, body }, (response) => {
    for (const [name] of sent) {
      showStatus(name, response?.ok ? "saved" : response?.status === 409 ? "refused" : "unsaved");
    }
    if (response?.ok) {
      unsaved.clear();
    }
  });
}

/** Shows the check's state from a newer copy of the page. Returns false if `response` is another page. */
async function showState(response: Response | undefined): Promise<boolean> {
  const html = (await response?.text().catch(() => "")) ?? "";
  const header = new DOMParser().parseFromString(html, "text/html").querySelector<HTMLElement>(HEADER);
  if (!header) {
    return false;
  }
  const attempt = header.dataset.attempt;
  if (attempt && attempt !== form?.dataset.attempt) {
    location.replace(url);
    return true;
  }
  document.querySelector(HEADER)?.replaceWith(header);
  for (const control of form?.querySelectorAll("fieldset, button") ?? []) {
    control.toggleAttribute("disabled", !attempt);
  }
  if (attempt) {
    save();
  }
  return true;
}

/** Repeats the request for questions, which keeps its place in the queue. */
async function begin(): Promise<void> {
  isQueued = true;
  document.querySelector("#check-queued")?.removeAttribute("hidden");
  document.querySelector("#check-begin button")?.setAttribute("disabled", "");
  const response = await poll();
  if (response?.status === 202) {
    return begin();
  }
  if (await showState(response)) {
    isQueued = false;
  } else if (response && response.status < 502) {
    location.replace(url);
  } else {
    await pause();
    return begin();
  }
}

function choose({ name, value }: HTMLInputElement): void {
  unsaved.set(name, value);
  showStatus(name, "saving");
  save();
}

form?.addEventListener("change", (event) => choose(event.target as HTMLInputElement));
// These were chosen before this script had loaded.
form?.querySelectorAll<HTMLInputElement>("input:checked:not([checked])").forEach(choose);
document.addEventListener("submit", (event) => {
  if ((event.target as Element).id === "check-begin") {
    event.preventDefault();
    void begin();
  }
});
addEventListener("schedule-changed", () => !isQueued && void fetch(url).then(showState, () => false));
if (document.querySelector("[data-queued=true]")) {
  void begin();
}
