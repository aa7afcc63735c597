import { ownKey, pageOwner } from "./account";

/** A value kept in this browser; null where there is none or storage is refused. */
export function recall(key: string): string | null {
  try {
    return localStorage.getItem("faultline:" + key);
  } catch {
    return null;
  }
}

/** Keeps `value` in this browser, at once; null forgets it. False where storage is refused. */
export function keep(key: string, value: string | null): boolean {
  try {
    if (value === null) {
      localStorage.removeItem("faultline:" + key);
    } else {
      localStorage.setItem("faultline:" + key, value);
    }
    return true;
  } catch {
    return false;
  }
}

/** Reads the value of the page's owner; null while that is not known. */
export function recallOwn(key: string): string | null {
  return pageOwner() ? recall(ownKey(key)) : null;
}

/** Writes a value that nobody else in this browser reads. False while the page's owner is not known. */
export function keepOwn(key: string, value: string | null): boolean {
  return pageOwner() !== "" && keep(ownKey(key), value);
}

/** The keys that start with `prefix`: those of the page's owner, or else those of guests. */
export function keysWith(prefix: string, isOwn: boolean): string[] {
  const start = `faultline:${isOwn ? ownKey(prefix) : prefix}`;
  try {
    return Object.keys(localStorage).flatMap((key) => (key.startsWith(start) ? prefix + key.slice(start.length) : []));
  } catch {
    return [];
  }
}

/** Forgets all that is kept in this browser, except other accounts' drafts, which the server may not have. */
export function forgetAll(): void {
  try {
    const keys = Object.keys(localStorage).filter(
      (key) => /^faultline:(?![\da-f-]{36}\/)/.test(key) || key.startsWith(`faultline:${recall("account")}/`),
    );
    keys.forEach((key) => localStorage.removeItem(key));
  } catch {
    // Where storage is refused, nothing was kept.
  }
}

/** The token that proves to the server that a request comes from its own page. */
export function csrfToken(): string {
  const match = /(?:^|;\s*)XSRF-TOKEN=([^;]*)/.exec(document.cookie);
  return match ? decodeURIComponent(match[1] ?? "") : "";
}

/** The key for the account that last used this browser. Unlike `ownKey`, it is known without a connection. */
export function lastAccountKey(key: string): string {
  const account = recall("account");
  return account ? `${account}/${key}` : key;
}

/** A JSON object kept in this browser; empty if there is none, or it is damaged. */
export function recallObject<T>(key: string): Record<string, T> {
  try {
    return { ...JSON.parse(recall(key) ?? "{}") };
  } catch {
    return {};
  }
}
