import { holdsIn } from '../../model/editions.ts';
import { isBreakdown, noBreakdown } from '../../properties/breakdown.ts';
import { isListedFor } from '../../properties/incidents.ts';
import { type Lack, lackFor, lackText } from '../../properties/prerequisites.ts';
import { isSafety, losesRows, missingFor, type Property } from '../../properties/questions/index.ts';
import { type RowKind, rowDefinitions } from '../../properties/rowKinds.ts';
import { baseSuitesOf, demandOn, isInSuites } from '../../properties/subjects.ts';
import type { Counterexample, ScenarioFinding } from '../running/findings.ts';
import { overlapCoverage } from '../running/overlaps.ts';
import { sourcesOf } from '../scenarios/walking/plan.ts';
import type { EarlyEnd, Interruption } from '../search/budget.ts';
import { reasonOf } from '../shrinking/repetition.ts';
import { isUntried, unconfirmedIn } from '../tolerating/doubts.ts';
import { basisOfFinding, levelIn } from '../tolerating/notes.ts';
import { joined } from '../tolerating/occurrences.ts';
import type { Campaign } from '../tolerating/terms.ts';
import { accuses, tolerate } from '../tolerating/tolerate.ts';
import { type GoalResult, whyUndecided } from './goals.ts';
import type { CampaignResult, PropertyResult, RaceCount, Reach } from './types.ts';
import { overallVerdict } from './verdict.ts';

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
  /** Why laws could not be judged, by their properties. */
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
  const properties = listedOf(options, [...counterexamples, ...unconfirmedIn({ setAside })]).map((each) =>
    propertyResult(options, { ...totals, counterexamples }, setAside, each),
  );
  const { coverage } = totals;
  const result: Omit<CampaignResult, 'verdict'> = {
    target: options.adapter.target,
    profile: options.profile.name,
    seed: options.seed,
    runs: totals.runs,
    commands: totals.commands,
    properties,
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
  };
  return { verdict: overallVerdict(result), ...result };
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
export function listedOf(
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

function propertyResult(
  options: Campaign,
  totals: Totals,
  setAside: readonly Counterexample[],
  property: Property,
): PropertyResult {
  const { id, title, clauses, suite } = property;
  const exercised = totals.exercised.get(id) ?? 0;
  const own = setAside.filter((each) => each.property === id);
  const notes = own
    .filter(({ toleratedBy }) => toleratedBy?.rule === 'convention')
    .flatMap(({ kind, message, basis, stacks, needsShortTimings }) =>
      basis === undefined
        ? []
        : [{ kind, message, basis, ...(stacks && { stacks }), ...(needsShortTimings && { needsShortTimings }) }],
    );
  const open = own.find((each) => isUntried(each) || each.toleratedBy?.rule === 'false alarm');
  const [unconfirmed] = unconfirmedIn({ setAside: own });
  const skipped = mostFrequentFirst(totals, id);
  const judged = verdictOf(options, totals, property, exercised + notes.length);
  return {
    ...{ id, title, clauses, level: levelIn(options, property), suite, exercised },
    ...(unconfirmed === undefined
      ? {}
      : { unconfirmed: true, reason: `a failure did not come again: ${unconfirmed.message}` }),
    ...(open === undefined || judged.verdict === 'fail'
      ? { ...judged, ...standingOf(options, totals, property, judged) }
      : { verdict: 'unknown', reason: isUntried(open) ? reasonOf(open) : apologyFor(open) }),
    ...(skipped.length === 0 ? {} : { skipped: Object.fromEntries(skipped) }),
    ...(notes.length === 0 ? {} : { notes }),
  };
}

/** What a subject makes of a property that was not checked. */
function standingOf(
  { suites, properties, only }: Campaign,
  { interrupted }: Totals,
  property: Property,
  { verdict, unable, unshown }: Judged,
): Pick<PropertyResult, 'isMain' | 'tolerated'> {
  const demand = demandOn(property, suites, properties, only);
  if (demand === 'main') return { isMain: true };
  const isOpen = verdict === 'unknown' || verdict === 'vacuous';
  const isExcused = demand === 'optional' || (demand === 'if possible' && (unable ?? unshown) !== undefined);
  return isExcused && isOpen && interrupted === undefined ? { tolerated: true } : {};
}

function mostFrequentFirst({ skipped }: Totals, id: string): readonly (readonly [reason: string, times: number])[] {
  return [...(skipped.get(id) ?? [])].sort(
    ([one, often], [other, times]) => times - often || one.localeCompare(other, 'en'),
  );
}

function apologyFor({ soundSystem, kind, message, foundRun }: Counterexample): string {
  return `the kit is at fault, not the target: the conforming implementation ${soundSystem} fails alike (run ${foundRun}, ${kind}: ${message})`;
}

type Judged = Pick<PropertyResult, 'verdict' | 'reason' | 'unable' | 'unshown' | 'tolerated'>;

function lacking(lack: Lack): Judged {
  const { unable, unshown } = lack;
  return {
    verdict: 'unknown',
    reason: lackText(lack),
    ...(unable.length > 0 && { unable }),
    ...(unshown.length > 0 && { unshown }),
  };
}

function verdictOf({ adapter, suites }: Campaign, totals: Totals, property: Property, exercised: number): Judged {
  const broken = totals.counterexamples.filter((counterexample) => counterexample.property === property.id);
  const clearest = broken.find((counterexample) => reasonOf(counterexample) === counterexample.message) ?? broken[0];
  if (clearest !== undefined) return { verdict: 'fail', reason: reasonOf(clearest) };
  const unable = missingFor(property, adapter);
  if (unable.length > 0) return lacking({ unable, unshown: [] });
  const unanswered = totals.unanswered.get(property.id) ?? totals.interrupted?.message;
  if (unanswered !== undefined) return { verdict: 'unknown', reason: unanswered };
  // A pass needs the rows at once. That a target has none at all is said only after a while.
  const unshown = (totals.unshown ?? []).filter(
    (kind) => exercised > 0 || totals.commands >= rowDefinitions[kind].within * baseSuitesOf(suites).length,
  );
  const lack = lackFor(property, { capabilities: adapter.capabilities, unshown }, exercised > 0);
  const undecided = whyUndecided(property.id, totals.goals);
  if (undecided !== undefined)
    return { verdict: 'unknown', ...undecided, ...(lack?.unshown.length && { unshown: lack.unshown }) };
  if (lack !== undefined) return lacking(lack);
  if (exercised > 0) return { verdict: 'pass' };
  if (totals.bailed) return { verdict: 'vacuous', reason: 'the search was ended before there was anything to check' };
  const { runsForRestores = 0 } = sourcesOf(adapter).targetSources ?? {};
  if (property.suite === 'restore' && totals.runs < runsForRestores) {
    const needed = `a certificate needs --runs ${runsForRestores} or more, and the --time for them`;
    return { verdict: 'vacuous', reason: `only a few scenarios have restores; ${needed}` };
  }
  const [usual] = mostFrequentFirst(totals, property.id);
  const reason =
    usual === undefined
      ? 'not exercised by any scenario; give the run more --runs or --time'
      : `the preconditions never held; the most frequent reason: ${usual[0]}`;
  return { verdict: 'vacuous', reason };
}
