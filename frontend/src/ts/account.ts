/** The id of the account that this page shows, or "anonymous". It is empty until a cached page has loaded it. */
export function pageAccount(): string {
  return document.body.dataset.account ?? "";
}

/** The header that makes the server refuse a request if the session belongs to another account, or has ended. */
export function accountHeader(): Record<string, string> {
  return { "Faultline-Account": pageAccount() };
}

/** Makes the page check its session if `status` is such a refusal. */
export function reportStatus(status: number | undefined): void {
  if (status === 401 || status === 409) {
    document.dispatchEvent(new Event("request-refused"));
  }
}

/** Runs `action` once the page knows its account. A cached page has to ask the server first. */
export function whenAccountKnown(action: () => void): void {
  if (pageAccount()) {
    action();
  } else {
    addEventListener("account-known", action, { once: true });
  }
}

export function accountKnown(): Promise<void> {
  return new Promise((resolve) => whenAccountKnown(resolve));
}

/** Whose work is done on this page. If the server could not be asked, that is the account that last used the browser. */
export function pageOwner(): string {
  return document.body.dataset.owner ?? pageAccount();
}

/** The storage key for the page's owner. Anonymous visitors share `key` itself. */
export function ownKey(key: string): string {
  return ["", "anonymous"].includes(pageOwner()) ? key : `${pageOwner()}/${key}`;
}
