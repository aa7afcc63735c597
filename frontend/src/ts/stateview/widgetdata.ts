/** The JSON form of the server's `LocalizedWidget`. */
export type Widget = {
  /** -1 if the widget is drawn below the nodes. */
  readonly node: number;
  /** The index of its section, or -1. */
  readonly section: number;
  readonly name: string;
} & { [Type in keyof WidgetData]: { readonly type: Type; readonly data: WidgetData[Type] } }[keyof WidgetData];

export interface WidgetData {
  readonly table: { readonly header: readonly Item[]; readonly rows: readonly (readonly Item[])[] };
  readonly slots: { readonly skipped: number; readonly items: readonly Item[]; readonly free: number };
  readonly chain: { readonly items: readonly Item[]; readonly link: string };
  readonly bars: { readonly bars: readonly Bar[]; readonly max: number };
  readonly countdowns: { readonly countdowns: readonly Countdown[] };
  readonly graph: { readonly vertices: readonly Item[]; readonly edges: readonly Edge[] };
  readonly chart: { readonly values: readonly number[]; readonly limit: Bar };
}

export interface Item {
  readonly text: string;
  /** CSS classes. */
  readonly look: string;
  readonly notes: readonly string[];
}

interface Bar {
  readonly label: Item;
  readonly value: number;
}

interface Countdown {
  readonly label: Item;
  readonly startMicros: number;
  readonly endMicros: number;
}

interface Edge {
  readonly from: number;
  readonly to: number;
  readonly label: Item;
}
