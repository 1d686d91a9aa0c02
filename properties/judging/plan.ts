import type { TabletView } from '../../adapters/adapter.ts';
import type { Command, CommandKind } from '../../model/scenario.ts';
import { at } from '../../model/vector.ts';
import type { Property, Say, SharedDataProperty, SharedDataStep, Step, Watcher } from './property.ts';
import { areNamesShared } from './sharedData/sharedNames.ts';

/** Judges steps by those of some properties that each of them concerns. */
export interface Plan<S> {
  /** Judges a command with what was seen before and after it. */
  judge(step: S): void;
  /** Judges nothing but how the command ended. */
  judgeOutcome(step: S): void;
  /** Judges what was seen, but not as the command's doing: something else has happened meanwhile. */
  judgeSeen(step: S): void;
}

/** Gives a property its voice; `nth` is its place among all. */
type SayOf = (property: Property, nth: number) => Say;

/** A property, or a watcher in its place, and how it speaks. */
interface Entry<S> {
  /** Bound, because looking a method up in a hundred differently shaped properties costs more than many of them do. */
  readonly judge: (step: S, say: Say, before: undefined, after: undefined) => void;
  readonly say: Say;
}

interface TabletEntry {
  readonly judge: (step: Step, say: Say, before: TabletView, after: TabletView) => void;
  readonly say: Say;
}

/** What is judged whatever the command was. */
interface Duties {
  /** For each touched tablet that was there before. */
  readonly tablet: TabletEntry[];
  /** When tasks or slots have changed. */
  readonly tasks: Entry<Step>[];
  readonly all: Entry<Step>[];
}

/** The plan of those properties that are about clusters which keep replicated tablets. */
export function tabletPlan(properties: readonly Property[], sayOf: SayOf): Plan<Step> {
  const outcomes = new Outcomes<Step>();
  const seen: Duties = { tablet: [], tasks: [], all: [] };
  const caused: Duties = { tablet: [], tasks: [], all: [] };
  properties.forEach((property, nth) => {
    if (property.form === 'law' || property.of === 'sharedData') return;
    const say = sayOf(property, nth);
    if (property.form === 'outcome') outcomes.add(property, say);
    else if (property.form === 'eventually') seen.all.push({ judge: property.start(), say });
    else if (property.form === 'always') {
      if (property.of === 'tablet')
        seen.tablet.push({ judge: (step, to, _, after) => property.judge(step, to, after), say });
      else seen.tasks.push({ judge: property.judge.bind(property), say });
    } else if (property.of === 'tablet') caused.tablet.push({ judge: property.judge.bind(property), say });
    else caused.all.push({ judge: property.judge.bind(property), say });
  });
  const both: Duties = {
    tablet: [...seen.tablet, ...caused.tablet],
    tasks: [...seen.tasks, ...caused.tasks],
    all: [...caused.all, ...seen.all],
  };
  return {
    judge: (step) => {
      outcomes.judge(step);
      judgeDuties(both, step);
    },
    judgeOutcome: (step) => outcomes.judge(step),
    judgeSeen: (step) => judgeDuties(seen, step),
  };
}

function judgeDuties({ tablet, tasks, all }: Duties, step: Step): void {
  const { before, after } = step;
  for (const index of isOverflown(step) ? [] : after.touched) {
    const was = at(before.tablets, index);
    const is = at(after.tablets, index);
    if (was === undefined || is === undefined) continue;
    for (const { judge, say } of tablet) judge(step, say, was, is);
  }
  if (tasks.length > 0 && concernsTasks(step)) judgeEach(tasks, step);
  judgeEach(all, step);
}

/** So much has ended in this step that the history may not show all of it: what became of a tablet cannot be told. */
function isOverflown({ after, profile }: Step): boolean {
  return after.ended.length >= profile.historyLimit;
}

/** Running tasks are judged also when nothing but the time has changed. */
function concernsTasks({ before, after }: Step): boolean {
  return (
    (after.running.length > 0 && before.nowMs !== after.nowMs) ||
    after.ended.length > 0 ||
    before.pending !== after.pending ||
    before.running !== after.running ||
    before.scheduled !== after.scheduled ||
    before.slots !== after.slots
  );
}

/** The plan of those properties that are about shared-data clusters. */
export function sharedDataPlan(properties: readonly Property[], sayOf: SayOf): Plan<SharedDataStep> {
  const outcomes = new Outcomes<SharedDataStep>();
  const all: Entry<SharedDataStep>[] = [];
  properties.forEach((property, nth) => {
    if (property.form === 'law' || property.of !== 'sharedData') return;
    const say = sayOf(property, nth);
    if (property.form === 'outcome') outcomes.add(property, say);
    else all.push({ judge: pausing(property), say });
  });
  return {
    judge: (step) => {
      outcomes.judge(step);
      judgeEach(all, step);
    },
    judgeOutcome: (step) => outcomes.judge(step),
    judgeSeen: (step) => judgeEach(all, step),
  };
}

/** What is said of snapshots goes by their names: it pauses while these are shared, and its watchers begin anew. */
function pausing(property: Exclude<SharedDataProperty, { form: 'outcome' }>): Watcher<SharedDataStep> {
  const start = (): Watcher<SharedDataStep> =>
    property.form === 'eventually' ? property.start() : property.judge.bind(property);
  let judge = start();
  if (property.suite !== 'snapshot') return judge;
  return (step, say) => {
    if (areNamesShared(step)) judge = start();
    else judge(step, say);
  };
}

/** The properties that judge how commands ended, by the kinds of these. */
class Outcomes<S extends { readonly command: Command }> {
  readonly #byKind = new Map<CommandKind, Entry<S>[]>();

  add(property: { readonly judge: Watcher<S>; readonly on: readonly CommandKind[] }, say: Say): void {
    const entry = { judge: property.judge.bind(property), say };
    for (const kind of property.on) {
      if (!this.#byKind.has(kind)) this.#byKind.set(kind, []);
      this.#byKind.get(kind)?.push(entry);
    }
  }

  judge(step: S): void {
    judgeEach(this.#byKind.get(step.command.do) ?? [], step);
  }
}

function judgeEach<S>(entries: readonly Entry<S>[], step: S): void {
  for (const { judge, say } of entries) judge(step, say, undefined, undefined);
}
