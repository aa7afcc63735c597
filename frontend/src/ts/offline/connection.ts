import { append } from "../stateview/dom";

/** What a status line promises: the action continues, or the learner must send it again. */
type OfflineMessage = "waiting" | "unsent";

const PROBE_MILLIS = 3_000;
const PROBE_TIMEOUT_MILLIS = 5_000;

/** Resolves when the current outage ends. */
let outage: Promise<void> | undefined;

/** Whether a request with this status reached no server that works. It is 0 if the request broke or hung. */
export function isUnreachable(status: number): boolean {
  return status === 0 || (status >= 502 && status <= 504);
}

/**
 * Call this after a request has failed. If the site is reachable, the failure has another cause, and the result is false.
 * Otherwise `status` says that there is no connection, and the result is true once the connection is back.
 */
export async function whenBack(status?: Element | null, message: OfflineMessage = "waiting"): Promise<boolean> {
  if (!outage && (await isReachable())) {
    return false;
  }
  outage ??= showOutage();
  const note = new Text(offlineText(message));
  status?.replaceChildren(note);
  await outage;
  if (message !== "unsent") {
    note.remove();
  }
  return true;
}

async function showOutage(): Promise<void> {
  const bar = append(document.body, "p", "offline", offlineText("bar"));
  bar.role = "alert";
  do {
    await new Promise((resolve) => {
      window.ononline = resolve;
      setTimeout(resolve, PROBE_MILLIS);
    });
  } while (!(await isReachable()));
  bar.remove();
  outage = undefined;
}

/** `navigator.onLine` is true on a network without Internet access, and false on a laptop that serves the site itself. */
function isReachable(): Promise<boolean> {
  const signal = AbortSignal.timeout(PROBE_TIMEOUT_MILLIS);
  return fetch("/assets/mark.svg", { method: "HEAD", cache: "no-store", signal }).then(
    (response) => !isUnreachable(response.status),
    () => false,
  );
}

export function offlineText(name: OfflineMessage | "bar" | "queued" | "refused" | "dismiss"): string {
  return document.querySelector<HTMLElement>("meta[name=offline]")?.dataset[name] ?? "";
}
