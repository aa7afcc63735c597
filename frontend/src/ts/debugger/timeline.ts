/** The JSON form of the server's `DebuggerTimeline`. */
export interface Timeline {
  readonly files: readonly { readonly name: string; readonly text: string }[];
  readonly nodes: readonly StrategyNode[];
  readonly steps: readonly Step[];
  readonly selected: number;
  readonly firstCall: number;
  readonly totalCalls: number;
  readonly traffic: boolean;
  readonly service: boolean;
}

/** From trace event `from` until before `to`. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

export interface DiskEntry extends Span {
  readonly key: string;
  readonly value: string;
  readonly synced: boolean;
}

export interface StrategyNode {
  readonly index: number;
  readonly name: string;
  readonly fields: Readonly<Record<string, string>>;
  readonly disk: readonly DiskEntry[];
  readonly outages: readonly Span[];
}

export interface Step {
  readonly lastEvent: number;
  readonly time: string;
  readonly events: readonly TraceEvent[];
  readonly call: Call | null;
}

export interface TraceEvent {
  readonly index: number;
  readonly text: string;
  readonly line: number;
  readonly cause: number;
}

export interface Call {
  readonly node: number;
  readonly text: string;
  readonly ending: "COMPLETED" | "RETURNED" | "THREW" | "INTERRUPTED";
  readonly result: string;
  readonly lines: readonly number[];
  readonly changes: Readonly<Record<string, string>>;
  readonly output: string;
  readonly stack: readonly { readonly method: string; readonly line: number; readonly variables: Readonly<Record<string, string>> }[];
}

/** A location is a line number plus this many for each preceding file. */
export const LINES_PER_FILE = 65_536;

/** A field's value since `step`, which is -1 if it was set before the recording. */
export interface FieldState {
  readonly value: string;
  readonly step: number;
  readonly previous: FieldState | undefined;
}

/** The fields of `node` after step `at`. */
export function fieldsAt(steps: readonly Step[], node: StrategyNode, at: number): Map<string, FieldState> {
  const fields = new Map<string, FieldState>();
  for (let step = -1; step <= at; step++) {
    const call = step < 0 ? { node: node.index, changes: node.fields } : steps[step]?.call;
    if (call?.node === node.index) {
      for (const [name, value] of Object.entries(call.changes)) {
        fields.set(name, { value, step, previous: fields.get(name) });
      }
    }
  }
  return fields;
}

/** The steps that execute each location, in order. */
export function stepsByLine(steps: readonly Step[]): Map<number, number[]> {
  const found = new Map<number, number[]>();
  steps.forEach((step, index) => {
    for (const line of step.call?.lines ?? []) {
      const executions = found.get(line) ?? [];
      executions.push(index);
      found.set(line, executions);
    }
  });
  return found;
}
