import type { TabletView } from '../../../adapters/adapter.ts';
import { holdsIn } from '../../../model/editions.ts';
import type { Profile } from '../../../model/profile.ts';
import type { CommandKind } from '../../../model/scenario.ts';
import { at } from '../../../model/util/vector.ts';
import { judgesInCompany } from '../../../properties/interleaved.ts';
import type {
  Company,
  Property,
  Say,
  SharedDataProperty,
  SharedDataStep,
  Step,
  TabletProperty,
  Watcher,
} from '../../../properties/questions/index.ts';
import {
  areNamesShared,
  CaseCounter,
  isOverlapped,
  isUndisturbedLoad,
  Tasks,
} from '../../../properties/questions/index.ts';
import { ByCommand } from './byCommand.ts';

/** Judges steps by those of some properties that each of them concerns. */
export interface Plan<S> {
  /** Judges a command with what was seen before and after it. */
  judge(step: S): void;
  /** Judges nothing but how the command ended. */
  judgeOutcome(step: S): void;
  /** Judges what was seen, but not as the command's doing: something else has happened meanwhile. */
  judgeSeen(step: S): void;
}

/** The plan of a cluster with tablets. With shared data no promise is about the answers to commands that overlap. */
export interface TabletPlan extends Plan<Step> {
  /** Judges what was seen, and the command as one of several that were under way together. */
  judgeInCompany(step: Step, company: Company): void;
}

/** Gives a property its voice; `nth` is its place among all. */
type SayOf = (property: Property, nth: number) => Say;

/** A property, or a watcher in its place, and how it speaks. */
interface Entry<S, Tablet = undefined> {
  /** Kept here, because looking a method up in a hundred differently shaped properties costs more than many of them do. */
  readonly judge: (step: S, say: Say, before: Tablet, after: Tablet) => void;
  readonly property: Property;
  readonly say: CaseCounter;
}

/** What is judged of a step besides its outcome. */
interface Duties {
  /** For each touched tablet that was there before. */
  readonly tablet: ByCommand<Entry<Step, TabletView>>;
  /** When tasks or slots have changed. */
  readonly tasks: readonly Entry<Step>[];
  readonly all: ByCommand<Entry<Step>>;
  readonly whyUnjudged: WhyUnjudged | undefined;
}

/** The reason why what passes on a tablet does not count, if there is one. */
type WhyUnjudged = (tabletId: string) => string | undefined;

/** The plan of those properties that are about clusters which keep replicated tablets. */
export function tabletPlan(
  properties: readonly Property[],
  sayOf: SayOf,
  profile: Profile,
  whyUnjudged?: WhyUnjudged,
): TabletPlan {
  const inCompany: Entry<Step>[] = [];
  const outcomes = new ByCommand<Entry<Step>>();
  const lenient = new ByCommand<Entry<Step>>();
  const tasks: Entry<Step>[] = [];
  const seen: Duties = { tablet: new ByCommand(), tasks, all: new ByCommand(), whyUnjudged };
  const witnesses: Entry<Step>[] = [];
  const both: Duties = { tablet: new ByCommand(), tasks, all: new ByCommand(), whyUnjudged };
  properties.forEach((property, nth) => {
    if (!holdsIn(profile, property)) return;
    if (property.form === 'law' || property.check !== undefined || property.of === 'sharedData') return;
    const say = new CaseCounter(sayOf(property, nth));
    if (judgesInCompany.has(property.id)) inCompany.push({ judge: usualJudgeOf(property), property, say });
    if (property.witness !== undefined) witnesses.push({ judge: property.witness(), property, say });
    if (property.form === 'step' && property.watcher !== undefined)
      both.all.add({ judge: property.watcher(), property, say }, property.only);
    if (property.form === 'always' && property.watcher !== undefined)
      seen.all.add({ judge: property.watcher(), property, say });
    if (property.form === 'outcome')
      lenient.add({ judge: property.judge, property, say }, kindsAllowingForTime(property));
    if (property.form === 'outcome') outcomes.add({ judge: property.judge, property, say }, property.on);
    else if (property.form === 'eventually') seen.all.add({ judge: property.start(), property, say });
    else if (property.form === 'step') both[property.of].add({ judge: property.judge, property, say }, property.only);
    else if (property.of === 'tasks') tasks.push({ judge: property.judge, property, say });
    else seen.tablet.add({ judge: (step, to, _, after) => property.judge(step, to, after), property, say });
  });
  both.tablet.putFirst(seen.tablet.general);
  for (const watcher of seen.all.general) both.all.add(watcher);
  const judgeOutcome = (step: Step): void => judgeEach(outcomes.of(step.command.do), step);
  return {
    judge: (step) => {
      judgeOutcome(step);
      judgeDuties(both, step);
      if (step.after.witnessed !== undefined) judgeEach(witnesses, step);
    },
    judgeOutcome,
    judgeInCompany: (step, company) => {
      const kind = step.command.do;
      const able = inCompany.filter(({ property }) => judgesInCompany.get(property.id)?.[0].includes(kind));
      for (const { property, say } of outcomes.of(kind))
        if (!able.some((each) => each.property === property))
          skipCase(say, 'something else happened during the command');
      const whole = { ...step, before: company.before, after: company.after };
      for (const { judge, property, say } of able) {
        const usual = (alone: Step, to: Say): void => judge.call(property, alone, to, undefined, undefined);
        judgesInCompany.get(property.id)?.[1](whole, say, company, usual);
        say.endCase();
      }
      judgeDuties(seen, step);
    },
    judgeSeen: (step) => {
      const isClear = isUndisturbedLoad(step) && !isOverlapped(step);
      if (!isClear) declineBlurred(outcomes, step.command.do);
      judgeEach((isClear ? outcomes : lenient).of(step.command.do), step);
      judgeDuties(seen, step);
      if (step.after.witnessed !== undefined) judgeEach(witnesses, step);
    },
  };
}

function usualJudgeOf(property: TabletProperty): Entry<Step>['judge'] {
  return property.form === 'outcome' ? property.judge : () => undefined;
}

function judgeDuties({ tablet, tasks, all, whyUnjudged }: Duties, step: Step): void {
  const kind = step.command.do;
  if (step.after.touched.length + step.after.ended.length > 0) judgeTablets(tablet.of(kind), step, whyUnjudged);
  if (tasks.length > 0 && concernsTasks(step)) judgeEach(tasks, step);
  judgeEach(all.of(kind), step);
}

function judgeTablets(entries: readonly Entry<Step, TabletView>[], step: Step, whyUnjudged?: WhyUnjudged): void {
  if (entries.length === 0) return;
  if (Tasks.hasHistoryOverflowed(step)) {
    for (const { say } of entries) skipCase(say, 'more tasks have ended than the history keeps');
    return;
  }
  const { before, after } = step;
  for (const index of concernedIn(step)) {
    const was = at(before.tablets, index);
    const is = at(after.tablets, index);
    if (was === undefined || is === undefined) continue;
    const reason = whyUnjudged?.(is.tabletId);
    for (const { judge, property, say } of entries) {
      judge.call(property, step, say, was, is);
      if (reason !== undefined) say.discount(reason);
      say.endCase();
    }
  }
}

/** Tablets that have changed, and those whose task has ended: that one of these has not changed may be just what is wrong. */
function concernedIn({ after: { touched, ended, indices } }: Step): Iterable<number> {
  if (ended.length === 0) return touched;
  const concerned = new Set(touched);
  for (const { TabletId } of ended) {
    const index = indices.get(TabletId);
    if (index !== undefined) concerned.add(index);
  }
  return concerned;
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
export function sharedDataPlan(properties: readonly Property[], sayOf: SayOf, profile: Profile): Plan<SharedDataStep> {
  const outcomes = new ByCommand<Entry<SharedDataStep>>();
  const all: Entry<SharedDataStep>[] = [];
  properties.forEach((property, nth) => {
    if (!holdsIn(profile, property)) return;
    if (property.form === 'law' || property.of !== 'sharedData') return;
    const say = new CaseCounter(sayOf(property, nth));
    if (property.form === 'outcome') outcomes.add({ judge: property.judge, property, say }, property.on);
    else all.push({ judge: pausing(property), property, say });
  });
  const judgeOutcome = (step: SharedDataStep): void => judgeEach(outcomes.of(step.command.do), step);
  return {
    judge: (step) => {
      judgeOutcome(step);
      judgeEach(all, step);
    },
    judgeOutcome,
    judgeSeen: (step) => {
      declineBlurred(outcomes, step.command.do);
      judgeEach(all, step);
    },
  };
}

/** What is said of snapshots goes by their names: it pauses while these are shared, and its watchers begin anew. */
function pausing(property: Exclude<SharedDataProperty, { form: 'outcome' }>): Watcher<SharedDataStep> {
  const start = (): Watcher<SharedDataStep> =>
    property.form === 'eventually' ? property.start() : property.judge.bind(property);
  let judge = start();
  if (property.suite !== 'snapshot') return judge;
  return (step, say) => {
    if (!areNamesShared(step, property.clauses)) return void judge(step, say);
    say.skipped?.('two snapshots have one name');
    judge = start();
  };
}

/** A bug whose effect looks like the work of time hides here each time, and only this reason then points at it. */
function declineBlurred<S>(outcomes: ByCommand<Entry<S>>, kind: CommandKind): void {
  for (const { property, say } of outcomes.of(kind))
    if (!kindsAllowingForTime(property).includes(kind))
      skipCase(say, 'more has changed than the command explains, perhaps by itself');
}

function kindsAllowingForTime(property: Property): readonly CommandKind[] {
  if (property.form !== 'outcome') return [];
  return property.allowsForTime === true ? property.on : (property.allowsForTime ?? []);
}

function skipCase(say: CaseCounter, reason: string): void {
  say.skipped(reason);
  say.endCase();
}

function judgeEach<S>(entries: readonly Entry<S>[], step: S): void {
  for (const { judge, property, say } of entries) {
    judge.call(property, step, say, undefined, undefined);
    say.endCase();
  }
}
