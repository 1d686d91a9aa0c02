import type { Capability } from '../../adapters/adapter.ts';
import type { Facts } from '../../properties/questions/index.ts';
import type { Failure } from '../running/checker/judge.ts';

/** What a deviation can leave in a state that the properties cannot reason about. */
export const subjectKinds = ['tablet', 'replica', 'load', 'job', 'path', 'catalog'] as const;
export type SubjectKind = (typeof subjectKinds)[number];

/** How a property is known to fail on a target, and why that is tolerated. */
export interface KnownDeviation {
  /** The property's id. */
  readonly property: string;
  /** Clauses that are violated, among those of the property. */
  readonly clauses?: readonly string[];
  /** The kinds of divergence in which it shows; any of them is tolerated, no other is. */
  readonly kinds: readonly string[];
  /**
   * The facts that must hold of an occurrence; it is tolerated whatever they are when absent. The fact `explainedBy` names a release
   * whose profile has no such objection.
   */
  readonly when?: Facts;
  /** Once the deviation is recognised on such a subject, that one is not judged for the rest of the scenario, except for lost rows. */
  readonly subject?: SubjectKind;
  /** The habit of a release that shows in this way. */
  readonly habit?: string;
  /** It was read in the source, and no run of the real system has shown it. */
  readonly suspected?: boolean;
  readonly reason: string;
  /** Where it is described: a ticket, or a section of a document. */
  readonly link?: string;
  /** The last day on which it is tolerated, as `YYYY-MM-DD` in UTC; for ever when absent. */
  readonly until?: string;
  /** It shows at least once in so many runs; when absent in every campaign, unless it is a habit. */
  readonly withinRuns?: number;
  /** What a target must be able to do for it to show, beside what the property needs; where it is not, nobody expects it. */
  readonly needs?: readonly Capability[];
  /** On a target that lacks what it `needs`, the same failure has another cause and is not tolerated. */
  readonly onlyThere?: boolean;
}

/** What a target cannot do by its nature, so that properties which need it are not judged. */
export interface Inability {
  readonly capabilities: readonly Capability[];
  readonly reason: string;
}

/** What a target is known to do otherwise than it is judged by. As in `schemas/deviations.schema.json`. */
export interface Deviations {
  /** The profile from which the target deviates. */
  readonly profile: string;
  readonly deviations: readonly KnownDeviation[];
  readonly unable: readonly Inability[];
}

/** What a campaign showed of a known deviation. */
export interface JudgedDeviation extends KnownDeviation {
  /** Whether it was seen; if not, the campaign was too short to say that it is gone. */
  readonly seen: boolean;
  /** How many subjects it has left unjudged, in all scenarios; absent if none. */
  readonly unjudged?: number;
  /** What of its `needs` the target cannot do, so that it cannot show; absent when it can. */
  readonly lacking?: readonly Capability[];
}

/** A property that is not judged because the target is what it is. */
export interface NotJudged {
  readonly property: string;
  readonly unable: readonly Capability[];
  readonly reason: string;
}

/** What a campaign made of the known deviations. */
export interface JudgedDeviations {
  readonly known: readonly JudgedDeviation[];
  readonly notJudged: readonly NotJudged[];
  /** What the list says and the campaign has refuted, one sentence each; any of them forbids a certificate. */
  readonly outdated: readonly string[];
}

/** Kinds that were reported as a part of another one: lists that name the older kind mean both. */
const formerKinds: Readonly<Record<string, readonly string[]>> = {
  'wrong for its source': [
    'moves to the higher load',
    'moves from low to high',
    'medium changed',
    'another copy removed',
  ],
  'lagging copy removed': ['new copy removed'],
  'visible below quorum': ['success below quorum'],
  'never held by a quorum': ['success below quorum', 'visible below quorum'],
  'visible on no replica': ['success below quorum', 'visible below quorum'],
  'old bad mark lost': ['replica changed'],
  'open load cloned': ['missed load not noticed'],
  'urgency changed by the scheduler': ['born without urgency'],
  'urgent task put off': ['less urgent first'],
  'published while down': ['missed load not noticed'],
  'taken by moves': ['slots do not add up', 'slot not released', 'slot lost in an attempt'],
  'surplus while balancing': [
    'less urgent first',
    'too many clones',
    'slots do not add up',
    'no slot at the source',
    'no slot at the destination',
    'started above the limit',
  ],
  'id of a dropped tablet': ['id without a task'],
  'task of a dropped tablet lost': ['not in the history'],
  'forgotten during the repair': ['ends early'],
  'superseded job not marked': ['superseded stays finished'],
  'job not marked after OFF': ['finished though OFF'],
  'failed upload left': [
    'folder left behind',
    'folder left after OFF',
    'not deleted after OFF',
    'left on the old volume',
    'half deleted',
    'deletion not tried again',
  ],
  'name of a deleted snapshot': ['name used twice'],
  'harmless flaw accepted': ['flawed file accepted'],
};

/** How reports call an entry. */
export function nameOf({ habit, property, kinds }: KnownDeviation): string {
  return habit ?? `${property} (${kinds.join(', ')})`;
}

/** Whether the entry names this kind of divergence, also by the name that it had when the list was written. */
export function names({ kinds }: KnownDeviation, kind: string): boolean {
  return kinds.includes(kind) || kinds.some((known) => formerKinds[kind]?.includes(known) === true);
}

/** A kind of failure, with the facts of each way in which it has shown. */
export type Shown = Pick<Failure, 'property' | 'kind' | 'circumstances'>;

/**
 * Whether the entry is about one occurrence of a failure.
 *
 * @param facts undefined where nobody has looked for them, as in work that was done without the list: then the kind decides.
 */
export function excuses(known: KnownDeviation, { property, kind }: Shown, facts: Facts | undefined): boolean {
  if (known.property !== property || !names(known, kind)) return false;
  return facts === undefined || Object.entries(known.when ?? {}).every(([name, value]) => facts[name] === value);
}

/** Whether the entry is about any occurrence of a failure. */
export function isShownBy(known: KnownDeviation, failure: Shown): boolean {
  return (failure.circumstances ?? [undefined]).some((facts) => excuses(known, failure, facts));
}

/**
 * The entries that hold on a day, without those that are only about other kinds of targets.
 *
 * @param today as `YYYY-MM-DD`.
 */
export function holding(
  { deviations }: Deviations,
  capabilities: ReadonlySet<Capability>,
  today: string,
): readonly KnownDeviation[] {
  const applies = ({ onlyThere, needs = [] }: KnownDeviation): boolean =>
    onlyThere !== true || needs.every((need) => capabilities.has(need));
  return deviations.filter((known) => applies(known) && !isExpired(known, today));
}

/** Whether the last day of a deviation is over. Dates of this form are in order as texts. */
export function isExpired({ until }: KnownDeviation, today: string): boolean {
  return until !== undefined && until < today;
}
