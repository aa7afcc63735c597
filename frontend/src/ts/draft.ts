import { accountHeader, accountKnown, ownKey } from "./account";
import { change } from "./change";
import { detail } from "./panel";
import { keepOwn, recallOwn } from "./store";
import { covers, joined, newTab, type Version } from "./version";

/** A text, and what its writer had seen. */
export interface Text {
  source: string;
  at: number;
  version: Version;
  seen: Version[];
}

/** What this browser keeps of an exercise. `sent` says whether the server has the same. */
type Kept = Text & { sent: boolean };

export type DraftState = "saved" | "local" | "restored" | "followed";

/** What an editor does for its draft. */
export interface Holder {
  say(state: DraftState): void;
  /** Puts a newer text in the place of the one that it came of. */
  take(source: string): void;
  /** `theirs` and the text here came about apart, and the reader has to choose; undefined once that is done. */
  differ(theirs: Text | undefined): void;
  /** Says why the server does not take the text. */
  refuse(reason: string): void;
}

const SEND_AFTER_MILLIS = 800;

/** So many characters may go at once before it is more than a correction; as on the server. */
const CORRECTION = 80;

/**
 * A learner's text between visits: in this browser at once, on each change, and on the server a moment later. Other
 * tabs and devices may write it too. A text that came of the one here is followed; of two that came about apart,
 * neither takes the place of the other unasked.
 */
export class Draft {
  private readonly key: string;
  private readonly tab = newTab();
  private edit = 0;
  private seen: Version[] = [];
  private timer: ReturnType<typeof setTimeout> | undefined;
  private pending: Text | undefined;
  private theirs: Text | undefined;
  /** The text that the outbox has. */
  private posted: Text | undefined;
  /** Who waits until the last of `puts` has arrived, or could not. */
  private readonly tried: (() => void)[] = [];
  private puts = 0;
  private isTrying = false;
  /** As what the text here was last set aside. */
  private own: { source: string; version: Version } | undefined;

  constructor(
    exercise: string,
    private readonly url: string,
    private readonly holder: Holder,
  ) {
    this.key = "draft:" + exercise;
    addEventListener("schedule-changed", () => void this.catchUp());
    addEventListener("pageshow", (event) => event.persisted && void this.catchUp());
    addEventListener("storage", (event) => {
      const kept = event.key?.endsWith(":" + ownKey(this.key)) ? this.kept() : null;
      if (kept) {
        this.meet(kept, "followed");
      }
    });
    document.addEventListener("visibilitychange", () => {
      void (document.visibilityState === "hidden" ? this.send() : this.catchUp());
    });
  }

  /** What this browser kept; null where nothing was written yet. */
  local(): string | null {
    const kept = this.kept();
    if (kept) {
      this.seen = joined(kept.version, kept.seen);
    }
    return kept?.source ?? null;
  }

  /** Asks the server whether it has something newer. Its answer brings the token as well. */
  async catchUp(state: DraftState = "followed"): Promise<void> {
    const [there] = await Promise.all([this.fetch(), accountKnown()]);
    const kept = this.kept();
    if (kept) {
      this.meet(kept, state);
    }
    if (kept && !kept.sent) {
      this.pending ??= kept;
    }
    if (there && this.meet(there, state)) {
      this.keep({ ...there, sent: true });
    }
    await this.send();
  }

  /** Keeps `source` here before it returns, and sends it soon. */
  changed(source: string): void {
    const kept = this.kept();
    if (kept && !covers(this.seen, kept.version)) {
      this.fallBehind(kept);
    }
    const version = this.next();
    this.pending = { source, at: Date.now(), version, seen: this.seen };
    this.seen = joined(version, this.seen);
    if (this.theirs) {
      this.setOwnAside(source, version);
    } else if (this.keep({ ...this.pending, sent: false })) {
      this.holder.say("local");
    }
    clearTimeout(this.timer);
    this.timer = setTimeout(() => void this.send(), SEND_AFTER_MILLIS);
  }

  /** Keeps a text that is about to be replaced. */
  setAside(source: string): void {
    this.put(`${this.url}/earlier/${this.next()}`, { source });
  }

  /** Ends that two texts differ: `own` goes on, or else theirs does. The other one is an earlier draft. */
  choose(own?: string): void {
    const theirs = this.theirs;
    if (!theirs) {
      return;
    }
    this.theirs = this.pending = this.own = undefined;
    this.holder.differ(undefined);
    if (own === undefined) {
      this.keep({ ...theirs, sent: false });
      this.meet(theirs, "followed");
    } else {
      this.setAside(theirs.source);
      this.seen = joined(theirs.version, this.seen);
      this.changed(own);
    }
    void this.send();
  }

  /** Whether a draft was loaded or written. */
  exists(): boolean {
    return this.seen.length > 0;
  }

  /** Whether there is something that the server has not got. */
  waits(): boolean {
    return this.pending !== undefined;
  }

  /** Sends at once what the server has not got; ends also where it could not. */
  async send(): Promise<void> {
    clearTimeout(this.timer);
    const text = this.pending;
    if (text && !this.theirs && text !== this.posted) {
      const { source, version, seen } = text;
      this.posted = text;
      this.put(this.url, { source, version, seen }, async (response) => {
        if (response.ok) {
          this.answered(text, read(await response.json()));
        } else if (!response.headers.has("Faultline-Other-Account")) {
          this.posted = undefined;
          this.holder.refuse(detail(await response.text()) ?? "");
        }
      });
    }
    await new Promise<void>((resolve) => (this.isTrying ? this.tried.push(resolve) : resolve()));
  }

  private put(url: string, document: object, onAnswer?: (response: Response) => Promise<void>): void {
    const number = ++this.puts;
    this.isTrying = true;
    window.connection.send({ slot: url, url, body: JSON.stringify(document), isJson: true }, async (response) => {
      await (response && onAnswer?.(response));
      if (number === this.puts) {
        this.isTrying = false;
        this.tried.splice(0).forEach((resolve) => resolve());
      }
    });
  }

  private answered(text: Text, there: Partial<Text> & Omit<Text, "source">): void {
    if (there.source !== undefined) {
      if (this.meet(there as Text, "followed")) {
        this.keep({ ...(there as Text), sent: true });
      }
      return;
    }
    this.seen = joined(there.version, this.seen);
    if (this.pending === text) {
      this.pending = undefined;
      if (this.kept()?.version === text.version) {
        this.keep({ ...text, version: there.version, sent: true });
      }
      this.holder.say("saved");
    }
  }

  /** Compares a text from elsewhere with the one here; says whether it was followed. */
  private meet(there: Text, state: DraftState): boolean {
    if (covers(this.seen, there.version)) {
      return false;
    }
    const mine = this.pending;
    if (this.theirs || (mine && mine.source !== there.source && !covers(there.seen, mine.version))) {
      this.fallBehind(there);
      return false;
    }
    this.pending = undefined;
    this.seen = [...there.seen, there.version].reduce((seen, one) => joined(one, seen), this.seen);
    this.holder.take(there.source);
    this.holder.say(state);
    return true;
  }

  private fallBehind(theirs: Text): void {
    this.theirs = theirs;
    if (this.pending) {
      this.setOwnAside(this.pending.source, this.pending.version);
    }
    this.holder.differ(theirs);
  }

  /** While only a little goes at a time, the last text takes the place of the one before. */
  private setOwnAside(source: string, version: Version): void {
    const { from, to } = change(this.own?.source ?? source, source);
    const name = this.own && to - from <= CORRECTION ? this.own.version : version;
    this.own = { source, version: name };
    this.put(`${this.url}/earlier/${name}`, { source });
  }

  private next(): Version {
    return `${this.tab}-${++this.edit}`;
  }

  private async fetch(): Promise<Text | undefined> {
    try {
      const response = await fetch(this.url, { headers: { Accept: "application/json", ...accountHeader() } });
      return response.status === 200 ? (read(await response.json()) as Text) : undefined;
    } catch {
      return undefined;
    }
  }

  private kept(): Kept | null {
    try {
      const kept = JSON.parse(recallOwn(this.key) ?? "null") as Kept | null;
      // The first release kept neither version nor what was seen.
      const version = kept?.version ?? this.tab + "-0";
      return kept && typeof kept.source === "string" ? { ...kept, version, seen: kept.seen ?? [] } : null;
    } catch {
      return null;
    }
  }

  private keep(kept: Kept): boolean {
    return keepOwn(this.key, JSON.stringify(kept));
  }
}

/** The server's answer; it has no source where that is what was sent. */
function read(answer: unknown): Partial<Text> & Omit<Text, "source"> {
  const text = answer as { source?: string; version: Version; seen: Version[]; at: string };
  return { ...text, at: Date.parse(text.at) };
}
