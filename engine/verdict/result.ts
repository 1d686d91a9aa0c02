/** Turns what the scenarios of a campaign have gathered into records and findings, and has them judged. */

import type { Adapter } from '../../adapters/adapter.ts';
import { designOf } from '../../model/design.ts';
import { holdsIn } from '../../model/editions.ts';
import { isBreakdown, noBreakdown } from '../../properties/breakdown.ts';
import { isListedFor } from '../../properties/incidents.ts';
import { type Lack, lackFor, lackText } from '../../properties/prerequisites.ts';
import { isSafety, losesRows, missingFor, type Property } from '../../properties/questions/index.ts';
import { type RowKind, rowDefinitions } from '../../properties/rowKinds.ts';
import { baseSuitesOf, demandOn, isInSuites, isWaivedBy, subjectDefinitions } from '../../properties/subjects.ts';
import type { Counterexample, ScenarioFinding } from '../running/findings.ts';
import { overlapCoverage } from '../running/overlaps.ts';
import { sourcesOf } from '../scenarios/walking/plan.ts';
import type { EarlyEnd, Interruption } from '../search/budget.ts';
import { checked, notJudged, promised, waived } from '../search/evidence/records.ts';
import { unconfirmedIn } from '../tolerating/doubts.ts';
import { basisOfFinding, levelIn } from '../tolerating/notes.ts';
import { joined } from '../tolerating/occurrences.ts';
import type { Campaign } from '../tolerating/terms.ts';
import { accuses, tolerate } from '../tolerating/tolerate.ts';
import { type GoalResult, goalRecords } from './goals.ts';
import { judged, notEnded, type PropertyHead } from './judge.ts';
import type { RecordWithLack } from './records.ts';
import type { CampaignResult, RaceCount, Reach } from './types.ts';

/** What a campaign has gathered so far. */
export interface Totals extends EarlyEnd {
  readonly exercised: Map<string, number>;
  /** How often each property declined to judge, by the reason. */
  readonly skipped: Map<string, Map<string, number>>;
  /** How many subjects each known deviation has left unjudged, by its name. */
  readonly unjudged: Map<string, number>;
  /** The events that have happened during one or two activities. */
  readonly overlaps: Set<string>;
  races?: RaceCount;
  /** The first failure of each property and kind. */
  readonly found: Map<string, ScenarioFinding>;
  readonly counterexamples: Counterexample[];
  /** Why properties could not be judged, by their ids: a law got no answer, or a scenario has met a limit of the kit. */
  readonly unanswered: Map<string, string>;
  runs: number;
  commands: number;
  interrupted: Interruption | undefined;
  /** The kinds of rows that no observation had; absent where nobody has looked. */
  unshown?: readonly RowKind[];
  /** What became of the goals of the fixed scenarios; empty until those have run, and absent for stored work that had none. */
  goals?: readonly GoalResult[];
  /** Only of a target that is steered job by job. */
  reach?: Reach;
  /** Only of a target that measures it. */
  coverage?: { readonly branches: number; readonly reached: Set<number> };
}

/** Nothing gathered yet. */
export function emptyTotals(): Totals {
  const found = { exercised: new Map(), found: new Map(), counterexamples: [], unanswered: new Map() };
  return {
    ...found,
    skipped: new Map(),
    unjudged: new Map(),
    overlaps: new Set(),
    runs: 0,
    commands: 0,
    interrupted: undefined,
  };
}

/** What the campaign says of the target. */
export function resultOf(
  options: Campaign,
  totals: Totals,
  account: Pick<CampaignResult, 'situations' | 'reach'> = {},
): CampaignResult {
  // A stored part may have been judged by other terms.
  const all = totals.counterexamples.map(({ toleratedBy: _, ...each }) =>
    withLoss(options, withBasis(options, withAllOccurrences(each, totals))),
  );
  const counterexamples = all.filter((each) => accuses(options, each));
  const setAside = all.filter((each) => !counterexamples.includes(each)).map((each) => withRule(options, each));
  const listed = listedOf(options, [...counterexamples, ...unconfirmedIn({ setAside })]).map((each) =>
    evidenceOn(options, { ...totals, counterexamples }, setAside, each),
  );
  const { coverage } = totals;
  return judged({
    target: options.adapter.target,
    profile: options.profile.name,
    ...(options.profile.design && { design: options.profile.design }),
    seed: options.seed,
    runs: totals.runs,
    commands: totals.commands,
    properties: listed.map(({ head }) => head),
    records: listed.flatMap(({ records }) => records),
    counterexamples,
    ...(setAside.length === 0 ? {} : { setAside }),
    ...(totals.unjudged.size === 0 ? {} : { unjudged: Object.fromEntries([...totals.unjudged].sort()) }),
    ...(totals.interrupted === undefined ? {} : { interrupted: totals.interrupted }),
    ...(totals.bailed ? { bailed: true } : {}),
    ...(totals.reach === undefined ? {} : { reach: totals.reach }),
    ...(coverage === undefined ? {} : { branches: { reached: coverage.reached.size, total: coverage.branches } }),
    ...(totals.overlaps.size === 0 ? {} : { overlaps: overlapCoverage(totals.overlaps) }),
    ...(totals.races !== undefined && { races: totals.races }),
    ...(totals.goals && { goals: totals.goals }),
    ...account,
  });
}

function withLoss({ properties }: Campaign, counterexample: Counterexample): Counterexample {
  return losesRows(properties, counterexample) ? { ...counterexample, losesRows: true } : counterexample;
}

function withRule(options: Campaign, counterexample: Counterexample): Counterexample {
  const toleratedBy = tolerate(options, counterexample);
  return toleratedBy === undefined ? counterexample : { ...counterexample, toleratedBy };
}

function withBasis(options: Campaign, counterexample: Counterexample): Counterexample {
  const basis = basisOfFinding(options, counterexample);
  return basis === undefined ? counterexample : { ...counterexample, basis };
}

/** A counterexample is one occurrence of its failure, and answers for all. */
function withAllOccurrences(counterexample: Counterexample, { found }: Totals): Counterexample {
  const { property, kind } = counterexample;
  const first = [...found.values()].find(({ failure }) => failure.property === property && failure.kind === kind);
  return joined(counterexample, first?.failure);
}

/** The properties that a result lists. Safety beyond the chosen suites is only watched: it is not certified, and told of when it fails. */
function listedOf(
  { adapter, properties, suites, profile }: Pick<Campaign, 'adapter' | 'properties' | 'suites' | 'profile'>,
  counterexamples: readonly Counterexample[],
): readonly Property[] {
  const listed = properties
    .filter((each) => each !== noBreakdown && holdsIn(profile, each) && isListedFor(adapter, each))
    .filter(
      (each) =>
        isInSuites(each, suites) || !isSafety(each) || counterexamples.some(({ property }) => property === each.id),
    );
  return counterexamples.some(isBreakdown) ? [noBreakdown, ...listed] : listed;
}

/** What the scenarios have shown of a property, apart from its findings. */
function evidenceOn(
  options: Campaign,
  totals: Totals,
  setAside: readonly Counterexample[],
  property: Property,
): { readonly head: PropertyHead; readonly records: readonly RecordWithLack[] } {
  const { id, clauses, suite } = property;
  const title = property.titleFor?.(designOf(options.profile)) ?? property.title;
  const exercised = totals.exercised.get(id) ?? 0;
  const own = setAside.filter((each) => each.property === id);
  const notes = own
    .filter(({ toleratedBy }) => toleratedBy?.rule === 'convention')
    .flatMap(({ kind, message, basis, stacks, needsShortTimings }) =>
      basis === undefined
        ? []
        : [{ kind, message, basis, ...(stacks && { stacks }), ...(needsShortTimings && { needsShortTimings }) }],
    );
  const skipped = mostFrequentFirst(totals, id);
  const demand = isWaivedBy(options.profile, id)
    ? 'optional'
    : demandOn(property, options.suites, options.properties, options.only);
  const hasFailed = totals.counterexamples.some((each) => each.property === id);
  // A failure may well have caused the other obstacles. Only a limit of the kit could hide a further failure behind a tolerated one.
  const obstacles = obstacleRecords(options, totals, property, exercised + notes.length).filter(
    ({ reasonId }) => !hasFailed || reasonId === 'limit',
  );
  const due = [promised(id, whyVacuous(options, totals, property)), ...obstacles].map((record) =>
    totals.interrupted === undefined && isExcused(record, demand) ? waived(record) : record,
  );
  const head: PropertyHead = {
    ...{ id, title, clauses, level: levelIn(options, property), suite, exercised },
    ...(demand === 'main' && { isMain: true }),
    ...(skipped.length === 0 ? {} : { skipped: Object.fromEntries(skipped) }),
    ...(notes.length === 0 ? {} : { notes }),
  };
  return { head, records: [...due, ...checked(id, exercised + notes.length)] };
}

/** Whether the chosen subjects can do without a property that was not checked. */
function isExcused({ unable, unshown }: RecordWithLack, demand: ReturnType<typeof demandOn>): boolean {
  return demand === 'optional' || (demand === 'if possible' && (unable ?? unshown) !== undefined);
}

function mostFrequentFirst({ skipped }: Totals, id: string): readonly (readonly [reason: string, times: number])[] {
  return [...(skipped.get(id) ?? [])].sort(
    ([one, often], [other, times]) => times - often || one.localeCompare(other, 'en'),
  );
}

function lacking(id: string, lack: Lack): RecordWithLack {
  const { unable, unshown } = lack;
  return {
    ...notJudged(id, 'unable', lackText(lack)),
    ...(unable.length > 0 && { unable }),
    ...(unshown.length > 0 && { unshown }),
  };
}

/** What has kept a property from being judged. Each obstacle is also the cause of those below it, which are left out. */
function obstacleRecords(
  { adapter, suites }: Campaign,
  totals: Totals,
  property: Property,
  exercised: number,
): readonly RecordWithLack[] {
  const { id, form } = property;
  const unable = missingFor(property, adapter);
  if (unable.length > 0) return [lacking(id, { unable, unshown: [] })];
  const unanswered = totals.unanswered.get(id);
  if (unanswered !== undefined) return [notJudged(id, form === 'law' ? 'unanswered' : 'limit', unanswered)];
  if (totals.interrupted !== undefined) return [notJudged(id, 'interrupted', totals.interrupted.message)];
  // A pass needs the rows at once. That a target has none at all is said only after a while.
  const unshown = (totals.unshown ?? []).filter(
    (kind) => exercised > 0 || totals.commands >= rowDefinitions[kind].within * baseSuitesOf(suites).length,
  );
  const lack = lackFor(property, { capabilities: adapter.capabilities, unshown }, exercised > 0);
  const missed = missedGoals(id, totals.goals);
  if (missed.length === 0) return lack === undefined ? [] : [lacking(id, lack)];
  return missed.map((record) => ({ ...record, ...(lack?.unshown.length && { unshown: lack.unshown }) }));
}

/**
 * Only the main promises have fixed scenarios.
 * @param goals undefined for work that was stored before there were any, which keeps its verdict.
 */
function missedGoals(id: string, goals: Totals['goals']): readonly RecordWithLack[] {
  if (goals === undefined || !Object.values(subjectDefinitions).some(({ main }) => main.includes(id))) return [];
  if (goals.some(({ decides }) => decides.includes(id))) return goalRecords(id, goals);
  return [notJudged(id, 'not-reached', 'its fixed scenarios were not part of this run')];
}

/** What is said of a property if it had nothing to check. */
function whyVacuous({ adapter }: Campaign, totals: Totals, property: Property): string {
  if (totals.bailed) return 'the search was ended before there was anything to check';
  const { runsForRestores = 0 } = sourcesOf(adapter).targetSources ?? {};
  if (property.suite === 'restore' && totals.runs < runsForRestores)
    return `only a few scenarios have restores; a certificate needs --runs ${runsForRestores} or more, and the --time for them`;
  const [usual] = mostFrequentFirst(totals, property.id);
  return usual === undefined
    ? 'not exercised by any scenario; give the run more --runs or --time'
    : `the preconditions never held; the most frequent reason: ${usual[0]}`;
}

/** What a campaign that still runs would give if it ended now: what has failed has failed, and about the rest nothing is known. */
export function interimResult(
  options: Campaign & { readonly baseline?: Pick<Adapter, 'target'> | undefined },
  { runs, commands, counterexamples }: Pick<CampaignResult, 'runs' | 'commands' | 'counterexamples'>,
): CampaignResult {
  const properties = listedOf(options, counterexamples).map(({ id, title, clauses, level, suite }) => {
    const exercised = Number(counterexamples.some(({ property }) => property === id));
    return { id, title, clauses, level, suite, exercised };
  });
  return judged({
    ...{ target: options.adapter.target, profile: options.profile.name, seed: options.seed, runs, commands },
    ...(options.profile.design && { design: options.profile.design }),
    ...{ properties, records: notEnded(properties), counterexamples },
    ...(options.baseline && { baseline: { target: options.baseline.target } }),
  });
}
