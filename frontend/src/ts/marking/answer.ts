import { accountHeader, accountKnown, reportStatus } from "../account";
import { csrfToken, keepOwn, recallOwn } from "../store";

const AUTOSAVE_MILLIS = 2000;

/** Shows the text that this browser could not submit before the end. */
export async function showUnsent(place: HTMLElement): Promise<void> {
  await accountKnown();
  const draft = JSON.parse(recallOwn(`answer/${place.dataset.item}`) ?? "null") as { text: string } | null;
  const box = place.querySelector("textarea");
  if (box && draft && draft.text.trim() !== box.value.trim()) {
    box.value = draft.text;
    place.hidden = false;
  }
}

/** Keeps unsubmitted text in this browser, with the version that it started from. */
export async function keepDraft(form: HTMLFormElement): Promise<void> {
  await accountKnown();
  const text = form.elements.namedItem("text") as HTMLTextAreaElement;
  const seen = form.elements.namedItem("seen") as HTMLInputElement;
  const draftKey = form.elements.namedItem("draftKey") as HTMLInputElement;
  let submitted = (form.elements.namedItem("submitted") as HTMLInputElement).value;
  const note = form.querySelector("#unsent") as HTMLElement;
  const key = `answer/${form.dataset.item}`;
  const latest = seen.value;
  const draft = JSON.parse(recallOwn(key) ?? "null") as { text: string; seen: string; key?: string } | null;
  if (draft && form.dataset.posted !== "true" && draft.text.trim() !== submitted.trim()) {
    text.value = draft.text;
    seen.value = draft.seen;
    draftKey.value = draft.key ?? draftKey.value;
  }
  const store = () => {
    note.hidden = text.value.trim() === submitted.trim();
    keepOwn(key, note.hidden ? null : JSON.stringify({ text: text.value, seen: seen.value, key: draftKey.value }));
  };
  text.addEventListener("input", store);
  note.querySelector("button")?.addEventListener("click", (event) => {
    if (confirm((event.target as Element).textContent ?? "")) {
      text.value = submitted;
      seen.value = latest;
      store();
    }
  });
  store();
  if (form.dataset.startsIn) {
    // After a refusal, the learner must first compare their text with the newer version.
    autosave(form, form.dataset.refused === "true" ? text.value : submitted, (saved) => {
      submitted = saved;
      document.querySelector("#counted")?.remove();
      store();
    });
  }
}

/** Submits the text in the box whenever it has changed, so that it counts when time ends. */
function autosave(form: HTMLFormElement, initial: string, onSaved: (text: string) => void): void {
  const box = form.elements.namedItem("text") as HTMLTextAreaElement;
  const status = form.querySelector("#autosave") as HTMLElement;
  // Unlike `performance.now()`, the date runs on while the device sleeps.
  const shownAt = Date.now() - performance.now();
  let sent = initial;
  const save = (isInTime = document.body.dataset.timer === "running") => {
    const text = box.value;
    if (Date.now() - shownAt < Number(form.dataset.startsIn) || !text.trim() || text.trim() === sent.trim()) {
      return;
    }
    sent = text;
    const fields = [...new FormData(form), ["autosave", "yes"], ["inTime", String(isInTime)]] as string[][];
    const body = String(new URLSearchParams(fields.filter(([name]) => !name?.startsWith("_"))));
    window.connection.send({ slot: form.action, url: form.action, body }, async (response) => {
      const problem = await problemOf(response);
      status.className = response?.ok ? "form-note" : "form-problem";
      status.textContent = (response?.ok ? form.dataset.saved : (problem ?? form.dataset.failed)) ?? "";
      if (response?.ok) {
        onSaved(text);
      } else if (response) {
        document.body.dispatchEvent(new Event("answer-refused"));
      }
    });
  };
  setInterval(() => save(), AUTOSAVE_MILLIS);
  // Without a timer there is no grace, so in the last minutes every change is sent.
  box.addEventListener("input", () => document.body.dataset.timer || save());
  document.addEventListener("visibilitychange", () => save());
  addEventListener("timer-ended", () => save(true));
  // An extension may let a refused text count.
  addEventListener("schedule-changed", () => {
    sent = status.className === "form-problem" ? "" : sent;
    save();
  });
}

async function problemOf(response: Response | undefined): Promise<string | undefined> {
  const problem = await response?.json().catch(() => undefined);
  return problem && `${problem.detail} ${problem.fix}`;
}

/** Sends the PDF as the request's body, which may be larger than a form. */
export function sendFile(form: HTMLFormElement): void {
  const button = form.querySelector("button") as HTMLButtonElement;
  const status = form.querySelector("[role=status]") as HTMLElement;
  const { url = "", done = "", limit, busy, large, failed } = form.dataset;
  const show = (message = "") => {
    button.disabled = message === busy;
    status.className = button.disabled ? "" : "form-problem";
    status.textContent = message;
  };
  button.disabled = false;
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    const file = form.querySelector("input")?.files?.[0];
    if (!file || file.size > Number(limit) * 2 ** 20) {
      show(large);
      return;
    }
    show(busy);
    const target = new URL(url, location.href);
    target.searchParams.set("name", file.name);
    const headers = { "Content-Type": "application/octet-stream", "X-XSRF-TOKEN": csrfToken(), ...accountHeader() };
    const request = { method: "POST", body: file, headers: { ...headers, Accept: "application/problem+json" } };
    const response = await fetch(target, request).catch(() => undefined);
    reportStatus(response?.status);
    if (response?.status === 204) {
      location.assign(done);
      return;
    }
    show((await problemOf(response)) ?? failed);
  });
}
