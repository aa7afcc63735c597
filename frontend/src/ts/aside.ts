import { accountHeader, reportStatus } from "./account";
import { csrfToken, keepOwn, recallOwn } from "./store";
import type { Version } from "./version";

interface Kept {
  version: Version;
  source: string;
}

const MOST = 20;

/**
 * Texts that no draft holds any more, or not yet: what a starter takes the place of, and what is typed in a tab that
 * is behind. They are kept in this browser until the server has them among the earlier drafts.
 */
export class Aside {
  /** Where the browser refuses to keep anything. */
  private unkept: Kept[] = [];

  constructor(
    private readonly key: string,
    private readonly url: string,
  ) {}

  /** Keeps `source` in the place of what had this version. */
  keep(source: string, version: Version): void {
    const others = this.texts().filter((text) => text.version !== version);
    this.write([...others, { version, source }].slice(-MOST));
  }

  /** Sends what the server has not got; what it can not be reached for stays. */
  async send(): Promise<void> {
    for (const { version, source } of this.texts()) {
      const response = await put(`${this.url}/earlier/${version}`, source);
      if (response?.ok) {
        this.write(this.texts().filter((text) => text.version !== version || text.source !== source));
      }
    }
  }

  private write(texts: Kept[]): void {
    this.unkept = keepOwn(this.key, texts.length > 0 ? JSON.stringify(texts) : null) ? [] : texts;
  }

  private texts(): Kept[] {
    try {
      const kept: unknown = JSON.parse(recallOwn(this.key) ?? "[]");
      return [...(Array.isArray(kept) ? (kept as Kept[]) : []), ...this.unkept];
    } catch {
      return this.unkept;
    }
  }
}

/** Sends a text, also when the page closes meanwhile; undefined where nobody answered. */
export async function put(url: string, source: string, more: object = {}): Promise<Response | undefined> {
  try {
    const response = await fetch(url, {
      method: "PUT",
      headers: { "Content-Type": "application/json", "X-XSRF-TOKEN": csrfToken(), ...accountHeader() },
      body: JSON.stringify({ source, ...more }),
      keepalive: source.length < 20_000,
    });
    reportStatus(response.status);
    return response;
  } catch {
    // Offline: the next change, the next visit or the network's return sends it.
    return undefined;
  }
}
