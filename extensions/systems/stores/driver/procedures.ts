/** Declares an operator's procedures, such as a switchover or an upgrade, and turns a driver's functions into them. */

import { between, closed, flag, listOf, mapOf, optional, text, texts } from '../../../../model/util/schema.ts';

/** What a step does to the nodes. */
export interface NodeChanges {
  /** The nodes that it stops and starts on their old data. The kit compares the copies afterwards. */
  readonly restarts?: readonly string[];
  readonly adds?: readonly string[];
  readonly removes?: readonly string[];
}

/** A step of a procedure, as histories store it. */
export interface ProcedureStep extends NodeChanges {
  /** The step in words. */
  readonly text: string;
  /** Whether it is a condition, which is asked until it holds. Otherwise it is a command. */
  readonly isCondition?: boolean;
  /** Where it is written, such as `compose.yaml:12`. */
  readonly place?: string;
  /** For how long it is awaited; three times `settleMs` when absent. */
  readonly timeoutMs?: number;
}

/** What an operator does on purpose. */
export interface Procedure<Step = ProcedureStep> {
  readonly steps: readonly Step[];
  /** What the operator does after an interruption. Each of its commands is repeated until it succeeds. */
  readonly recover?: readonly Step[];
  /** The nodes that take part, which are those that interruptions hit. Any node when absent. */
  readonly nodes?: readonly string[];
}

/** The members of a driver with procedures. {@link procedures} makes the first four from functions. */
export interface Operator {
  readonly procedures?: Readonly<Record<string, Procedure>>;
  /**
   * Takes a step, counted from 0. A command rejects if it fails, and may give a sentence that proves its effect. A
   * condition gives `true` if it holds.
   */
  runStep?(procedure: string, step: number): Promise<unknown>;
  /** The same for a step of `recover`. */
  runRecovery?(procedure: string, step: number): Promise<unknown>;
  /** Kills the command that is under way. */
  killStep?(): Promise<unknown>;
  /** The shards that are on their way from one node to another, each in words. */
  openMoves?(): Promise<readonly string[]>;
}

/** A step as a driver writes it. `signal` aborts when the kit kills the command. */
export type StepFunction = Partial<Pick<ProcedureStep, 'text' | 'place' | 'timeoutMs'>> &
  (({ run(signal: AbortSignal): Promise<unknown> } & NodeChanges) | { until(signal: AbortSignal): Promise<boolean> });

/** The longest that a step may be awaited. */
export const stepTimeout = between(1, 3_600_000);

const step = closed<ProcedureStep>({
  text: text(1000, 1),
  isCondition: optional(flag),
  place: optional(text(1000)),
  timeoutMs: optional(stepTimeout),
  restarts: optional(texts),
  adds: optional(texts),
  removes: optional(texts),
});

/** The schema of a driver's `procedures`. */
export const proceduresSchema = mapOf(
  closed<Procedure>({ steps: listOf(step, 1000, 1), recover: optional(listOf(step, 1000)), nodes: optional(texts) }),
);

/** The nodes whose servers a step starts or stops. */
export function changedBy({ restarts = [], adds = [], removes = [] }: NodeChanges): readonly string[] {
  return [...restarts, ...adds, ...removes];
}

function described(given: StepFunction): ProcedureStep {
  if ('until' in given) {
    const { until: _, ...rest } = given;
    return { text: 'wait for a condition', ...rest, isCondition: true };
  }
  const { run: _, ...rest } = given;
  return { text: 'run a command', ...rest };
}

/** Spread the result into a driver. Histories store the procedures, so their functions become methods of the driver. */
export function procedures(given: Readonly<Record<string, Procedure<StepFunction>>>): Operator {
  let latest = new AbortController();
  async function take(each: StepFunction | undefined): Promise<unknown> {
    if (each === undefined) throw new RangeError('the procedure has no such step');
    latest = new AbortController();
    return 'until' in each ? each.until(latest.signal) : each.run(latest.signal);
  }
  const all = Object.entries(given).map(([name, { steps, recover, ...rest }]) => [
    name,
    { ...rest, steps: steps.map(described), ...(recover && { recover: recover.map(described) }) },
  ]);
  return {
    procedures: Object.fromEntries(all),
    runStep: (name, nth) => take(given[name]?.steps[nth]),
    runRecovery: (name, nth) => take(given[name]?.recover?.[nth]),
    killStep: async () => latest.abort(new Error('the command was killed')),
  };
}
