// The one queue for everything that a learner has typed or ticked. An entry is stored under its owner, sent in order
// with an idempotency key, and removed only once the server has answered it.
import { pageOwner, reportStatus, whenAccountKnown } from "../account";
import { append } from "../stateview/dom";
import { csrfToken, keepOwn, recallOwn } from "../store";
import { isUnreachable, offlineText, whenBack } from "./connection";

export interface Letter {
  /** A later letter for the same slot replaces this one while it waits. */
  readonly slot: string;
  readonly url: string;
  /** A form, or with `isJson` the document for a PUT. */
  readonly body: string;
  readonly isJson?: boolean;
  /** Whether the answer is a fragment of the page. */
  readonly isForHtmx?: boolean;
}

/** Hears how a letter fares: `undefined` while it has to wait, and at last the server's answer. */
export type Listener = (response: Response | undefined) => void;

interface Entry extends Letter {
  readonly key: string;
  /** The page that sent it. */
  readonly page: string;
  /** Why the server refused it after that page was closed. It stays until its owner has read this. */
  readonly refusal?: string;
}

const TIMEOUT_MILLIS = 8000;
const RETRY_MILLIS = 2000;
/** Browsers limit the bodies of requests that outlive their page. */
const MAX_KEEPALIVE_CHARACTERS = 20_000;

/** This page's letters that have no answer yet, by slot. */
const waiting = new Map<string, { entry: Entry; listener: Listener }>();
/** The queue itself, where the browser refuses to store it. */
let unstored: Entry[] | undefined;
let isSending = false;
let inFlight: string | undefined;

export function send(letter: Letter, listener: Listener = () => {}): void {
  const key = crypto.getRandomValues(new Uint32Array(4)).join("-");
  const entry = { ...letter, key, page: location.pathname };
  waiting.set(letter.slot, { entry, listener });
  whenAccountKnown(() => {
    write([...read().filter((it) => it.slot !== letter.slot), entry]);
    void flush();
  });
}

/** Sends what earlier pages have left, and shows what was refused. Call it once the page knows its account. */
export function startOutbox(): void {
  read().filter((it) => it.refusal).forEach(showRefusal);
  void flush();
  addEventListener("schedule-changed", () => void flush());
  addEventListener("pagehide", () => {
    for (const { entry } of waiting.values()) {
      if (entry.key !== inFlight) {
        void deliver(entry);
      }
    }
  });
}

async function flush(): Promise<void> {
  if (isSending) {
    return;
  }
  isSending = true;
  for (let entry = next(); entry; entry = next()) {
    inFlight = entry.key;
    const response = await deliver(entry);
    inFlight = undefined;
    if (!response) {
      for (const { listener } of waiting.values()) {
        listener(undefined);
      }
      if (!(await whenBack())) {
        await new Promise((resolve) => setTimeout(resolve, RETRY_MILLIS));
      }
    } else if (response.headers.has("Faultline-Other-Account")) {
      // The letters wait until their owner has signed in again.
      for (const { listener } of waiting.values()) {
        listener(response.clone());
      }
      break;
    } else {
      await settle(entry, response);
    }
  }
  isSending = false;
}

/** The oldest entry that waits. If another tab has sent one of this page's, it is sent again for its answer. */
function next(): Entry | undefined {
  return read().find((it) => !it.refusal) ?? [...waiting.values()][0]?.entry;
}

/** Resolves to `undefined` if the request hangs, breaks, or reaches no server that can take it. */
async function deliver({ url, body, key, isJson, isForHtmx }: Entry): Promise<Response | undefined> {
  const signal = AbortSignal.timeout(TIMEOUT_MILLIS);
  try {
    if (csrfToken() === "") {
      // A lesson's page is cached and sets no cookie, but this request does.
      await fetch("/api/lessons", { cache: "no-store", signal });
    }
    const headers = {
      Accept: "text/html, application/json, application/problem+json",
      "Content-Type": isJson ? "application/json" : "application/x-www-form-urlencoded",
      "Faultline-Account": pageOwner(),
      "Idempotency-Key": key,
      "X-XSRF-TOKEN": csrfToken(),
      ...(isForHtmx ? { "HX-Request": "true" } : {}),
    };
    const keepalive = body.length < MAX_KEEPALIVE_CHARACTERS;
    const response = await fetch(url, { method: isJson ? "PUT" : "POST", body, headers, keepalive, signal });
    // The connection can also break in the body.
    await response.clone().arrayBuffer();
    reportStatus(response.status);
    return isUnreachable(response.status) || response.status === 429 ? undefined : response;
  } catch {
    return undefined;
  }
}

async function settle(entry: Entry, response: Response): Promise<void> {
  const own = waiting.get(entry.slot);
  const listener = own?.entry.key === entry.key ? own.listener : undefined;
  if (listener) {
    waiting.delete(entry.slot);
  }
  const problem = response.ok || own ? undefined : await response.json().catch(() => ({ detail: response.status }));
  const refused = problem ? [{ ...entry, refusal: String(problem.detail) }] : [];
  write(read().flatMap((it) => (it.key === entry.key ? refused : it)));
  refused.forEach(showRefusal);
  listener?.(response);
  if (!own && response.ok && !entry.isJson && !next()) {
    document.dispatchEvent(new Event("progress-changed"));
    if (location.pathname.endsWith("/mine")) {
      location.reload();
    }
  }
}

function showRefusal({ key, page, refusal }: Entry): void {
  const notice = append(document.querySelector("main") ?? document.body, "p", "form-problem");
  notice.role = "alert";
  append(notice, "a", "", offlineText("refused")).href = page;
  notice.append(` ${refusal} `);
  append(notice, "button", "quiet", offlineText("dismiss")).addEventListener("click", () => {
    write(read().filter((it) => it.key !== key));
    notice.remove();
  });
  notice.parentElement?.prepend(notice);
}

function read(): Entry[] {
  try {
    return unstored ?? [...JSON.parse(recallOwn("outbox") ?? "[]")];
  } catch {
    return [];
  }
}

function write(entries: Entry[]): void {
  unstored = keepOwn("outbox", entries.length > 0 ? JSON.stringify(entries) : null) ? undefined : entries;
}
