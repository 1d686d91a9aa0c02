import { isDeepStrictEqual } from 'node:util';
import type { Details, Handover, Observation, Trail } from '../../../adapters/adapter.ts';
import type { StepIncident } from '../../../engine/running/checker/incidents.ts';
import { Aliases } from '../../../engine/running/timeline/aliases.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import type { Both, Delta, RecordedRun, State, StepFailure } from '../types.ts';
import { answerRows } from './answers.ts';
import { detailRows } from './details.ts';
import { deltasOf, observedRows, statesOf } from './state.ts';

/** An observation, and the command before it, unless it is the first. */
export interface Look {
  readonly seen: Observation;
  readonly details?: Details | undefined;
  readonly after?: { readonly command: Command; readonly outcome: Outcome };
}

/** What a build did in a scenario. */
export interface Trace {
  /** How many commands it has answered. */
  readonly steps: number;
  readonly broken: readonly StepFailure[];
  /** All that the checks inside the build have reported; none unless the run was judged. */
  readonly incidents: readonly StepIncident[];
  /** As the build gave them; a recording has none. */
  readonly looks: readonly Look[];
  /** Where its work could be held, if that was asked for. */
  readonly trails?: readonly Trail[] | undefined;
  /** For each changed line and branch that a measured run has reached, the step that first did. */
  readonly reached?: readonly { readonly method: string; readonly step: number }[] | undefined;
  /** The exceptions that a fresh process has logged. */
  readonly logged?: readonly string[] | undefined;
  /** Where the run has tried an upgrade. */
  readonly handover?: Handover | undefined;
  /** After so many commands; empty beyond the last one. */
  at(step: number): State;
}

/** Most steps of two builds are identical, ids included, so a state is made only when it is asked for. */
export function traceOf(
  looks: readonly Look[],
  broken: readonly StepFailure[],
  incidents: readonly StepIncident[] = [],
): Trace {
  const [names, states] = [new Aliases(), new Map<number, State>()];
  const observations = looks.map(({ seen }) => seen);
  let learnt = 0;
  const stateAt = (step: number): State => {
    const look = looks[step];
    if (look === undefined) return new Map();
    for (const seen of observations.slice(learnt, step + 1)) names.learn(seen);
    learnt = Math.max(learnt, step + 1);
    const around = [observations[step - 1] ?? look.seen, look.seen] as const;
    const answers = look.after === undefined ? [] : answerRows(look.after.command, look.after.outcome, around, names);
    const details = looks.slice(0, step + 1).flatMap((each) => each.details ?? []);
    const rows = [...answers, ...observedRows(observations.slice(0, step + 1), names), ...detailRows(details, names)];
    return new Map(rows.map((row) => [row.name, row]));
  };
  const at = (step: number): State => {
    const state = states.get(step) ?? stateAt(step);
    states.set(step, state);
    return state;
  };
  return { steps: Math.max(0, looks.length - 1), broken, incidents, looks, at };
}

/** The trace that was recorded. */
export function recordedTrace({ timeline, broken, incidents = [] }: RecordedRun): Trace {
  const states = statesOf(timeline);
  return { steps: states.length - 1, broken, incidents, looks: [], at: (step) => states[step] ?? new Map() };
}

/** The start and the first steps of a trace, as plain JSON. */
export function timelineOf(trace: Trace, steps = trace.steps): Delta[] {
  return deltasOf(Array.from({ length: steps + 1 }, (_, step) => trace.at(step)));
}

/** By the looks of the base. Several checks of one run ask for it. */
const lastCounted = new WeakMap<readonly Look[], { readonly other: readonly Look[]; readonly count: number }>();

/** How many looks at the start of two traces are identical, even in ids and wording. */
export function identicalLooks({ base, target }: Both<Trace>): number {
  const known = lastCounted.get(base.looks);
  if (known?.other === target.looks) return known.count;
  const place = base.looks.findIndex(
    (look, step) => !isDeepStrictEqual(news(base, step, look), news(target, step, target.looks[step])),
  );
  const count = place < 0 ? base.looks.length : place;
  lastCounted.set(base.looks, { other: target.looks, count });
  return count;
}

/** What did not change is the same object as before, and need not be compared again. `indices` goes on growing after a look. */
function news({ looks }: Trace, step: number, look: Look | undefined): unknown {
  const before = new Map(Object.entries(looks[step - 1]?.seen ?? {}));
  const isNew = ([key, value]: [string, unknown]): boolean =>
    key !== 'indices' && key !== 'touched' && value !== before.get(key);
  const known = new Set(looks[step - 1]?.details?.views.map(({ answer }) => answer));
  const views = look?.details?.views.filter(({ answer }) => !known.has(answer));
  return [
    look?.after?.outcome,

    Object.entries(look?.seen ?? {}).filter(isNew),
    views,
    look?.details?.orders,
    look?.details?.requests,
  ];
}
