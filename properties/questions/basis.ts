/**
 * What a demand rests on. A system loses its certificate by the documentation only for what is `stated` or `implied` there; where
 * it departs from a `convention`, it merely differs from StarRocks.
 */
export interface Basis {
  readonly is: 'stated' | 'implied' | 'convention';
  /** The section of the documentation; for a convention the class of StarRocks, or the other page, that has it. */
  readonly source: string;
  /** What the sentences say, in our own words; the argument that leads from it to the demand, or what StarRocks does. */
  readonly text: string;
  /** Of what is stated, the clauses whose sentences state it, such as `R03`. */
  readonly sentences?: readonly string[];
  /** The numbers by which the demand is measured, under the names by which a program can declare its own. */
  readonly declarable?: readonly string[];
}

/** What says on which basis it demands something. */
export interface Based {
  /** What its failures rest on. Without one they count as stated. */
  readonly basis?: Basis;
  /** The kinds of failure that rest on something else. */
  readonly basisOfKinds?: Readonly<Record<string, Basis>>;
}

/** The headings of the two pages that a certificate is about. */
export type Section =
  | 'Overview'
  | 'Loading data into a multi-replica table'
  | 'Write quorum'
  | 'Automatic replica repair'
  | 'Check replica status'
  | 'Set replica priority level'
  | 'Replica balancing'
  | 'BE load'
  | 'Balancing policy'
  | 'View System Balance Status'
  | 'Check tablet scheduling tasks'
  | 'Resource control'
  | 'Cluster Snapshot'
  | 'Automated cluster snapshot'
  | 'View cluster snapshot'
  | 'View cluster snapshot job'
  | 'Restore the cluster'
  | 'Appendix';

/**
 * Sentences of the documentation demand it.
 *
 * @param gist what they say, in our own words.
 * @param sentences the clauses to which they belong.
 */
export function stated(source: Section, gist: string, ...sentences: readonly string[]): Basis {
  return { is: 'stated', source, text: gist, sentences };
}

/** No system can keep the sentences of this section without it. */
export function implied(source: Section, argument: string): Basis {
  return { is: 'implied', source, text: argument };
}

/** StarRocks does it so, and the two pages would allow another way. */
export function convention(source: string, habit: string): Basis {
  return { is: 'convention', source, text: habit };
}

/** The same basis, for a demand that is measured by these numbers. */
export function declarable(basis: Basis, ...names: readonly string[]): Basis {
  return { ...basis, declarable: names };
}

/** The same basis, for a demand that waits as long as repairs may take. */
export function whileRepairing(basis: Basis): Basis {
  return declarable(
    basis,
    'tablet_sched_checker_interval_seconds',
    'tablet_sched_be_down_tolerate_time_s',
    'tablet_sched_repair_delay_factor_second',
    'tablet_sched_min_clone_task_timeout_sec',
    'storage_usage_soft_limit_percent',
  );
}

/** The basis of what is late only by the pace of StarRocks: the documentation gives the scheduler no period. */
export const everySecond = declarable(
  convention('TabletScheduler', 'the scheduler has a round every second'),
  'scheduler_interval_ms',
);

/** Whether the documentation demands nothing of what the property judges. */
export function isConventional({ basis, basisOfKinds = {} }: Based): boolean {
  return [basis, ...Object.values(basisOfKinds)].every((each) => each?.is === 'convention');
}

/** What a failure of this kind rests on. */
export function basisOf({ basis, basisOfKinds = {} }: Based, kind: string): Basis | undefined {
  return Object.hasOwn(basisOfKinds, kind) ? basisOfKinds[kind] : basis;
}
