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

/** Resolves once the page knows its account. A cached page has to ask the server first. */
export function accountKnown(): Promise<unknown> {
  return new Promise((resolve) =>
    pageAccount() ? resolve(undefined) : addEventListener("account-known", resolve, { once: true }),
  );
}

/** The storage key for the page's account. Anonymous visitors share `key` itself. */
export function ownKey(key: string): string {
  return ["", "anonymous"].includes(pageAccount()) ? key : `${pageAccount()}/${key}`;
}
