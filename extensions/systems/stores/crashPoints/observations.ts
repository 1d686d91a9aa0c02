/**
 * Defines the events that the fault `crash-points` adds to a history: the outcome of each restart on a simulated crash
 * state, and the totals of a step. It also says which property an outcome breaks. The single writes and reads are not
 * recorded, since the store is set back between the states.
 */

import {
  type Fitting,
  flag,
  natural,
  oneOf,
  open,
  optional,
  record,
  texts,
  words,
} from '../../../../model/util/schema.ts';
import { observation } from '../../history/observation.ts';

/** What the store is doing while it is recorded. */
export const moments = [
  'writes',
  'recovery',
  'compaction',
  'catch-up',
  'snapshot',
  'replacement',
  'first-start',
  'shutdown',
] as const;

/** What the store is doing while its calls fail. */
export const failureSearches = [
  'failed-calls',
  'failed-compaction',
  'failed-rotation',
  'failed-recovery',
  'failed-shutdown',
] as const;

/** What a step searches: the crash states of a moment, or the calls that can fail. */
export const searches = [...moments, ...failureSearches] as const;

/** One of {@link moments}. */
export type Moment = (typeof moments)[number];

/** One of {@link failureSearches}. */
export type FailureSearch = (typeof failureSearches)[number];

/** One of {@link searches}. */
export type Search = (typeof searches)[number];

/** Whether a search fails calls, in place of trying the crash states of one recording. */
export function failsCalls(search: Search): search is FailureSearch {
  return failureSearches.some((each) => each === search);
}

/** What the store did when it was started on a state. */
export interface Outcome {
  /**
   * `lost`: a read lacks acknowledged ids or their values. `garbled`: it has other values. `behind`: one node never
   * gets them. `invented`: a read has what nobody wrote.
   * `refused`: a server ended, also when it was started again. `silent`: no read was answered.
   */
  readonly is: 'kept' | 'lost' | 'garbled' | 'behind' | 'invented' | 'refused' | 'silent';
  readonly node?: string;
  /** What is lacking, garbled or invented. */
  readonly items?: readonly string[];
  /** The server's last words, what the read has thrown, or a remark on a state that was kept. */
  readonly text?: string;
}

/** A state on which the store was started. */
export interface Trial {
  readonly search: Search;
  readonly form: string;
  /** How many writes had been acknowledged at its instant. */
  readonly acknowledged: number;
  readonly hasLostPage: boolean;
  /** Whether a call has failed before the crash, and the outcome is not known to be the same without that. */
  readonly hasFailedCall: boolean;
  readonly outcome: Outcome;
  /** The others are only in a trial that has failed. */
  readonly crash?: string;
  readonly rule?: string;
  readonly operations?: readonly string[];
  /** Where the state is kept. */
  readonly folder?: string;
  /** Of the step. */
  readonly pick?: number;
  readonly isStrict?: boolean;
}

const trial = open<Trial>({
  search: oneOf(searches),
  form: words,
  acknowledged: natural,
  hasLostPage: flag,
  hasFailedCall: flag,
  outcome: open<Outcome>({
    is: oneOf(['kept', 'lost', 'garbled', 'behind', 'invented', 'refused', 'silent']),
    node: optional(words),
    items: optional(texts),
    text: optional(words),
  }),
  crash: optional(words),
  rule: optional(words),
  operations: optional(texts),
  folder: optional(words),
  pick: optional(natural),
  isStrict: optional(flag),
});

const searched = record({
  search: oneOf(searches),
  /** The file operations of the recording; for failed calls, those of the clean one. */
  operations: natural,
  acknowledged: natural,
  /** The states, or the pairs of a call and an error, that there were. */
  points: natural,
  forms: natural,
  withLostPage: natural,
  /** How many of those were tried and judged. */
  tried: natural,
  formsTried: natural,
  /** What the search could not see. */
  limits: texts,
});

/** The sum of one step. */
export type Searched = Fitting<typeof searched>;

/** The events of crash points. */
export const observed = {
  trial: observation('crash state', trial, ({ crash, form }) => `the store is started on a state: ${crash ?? form}`),
  searched: observation('crash search', searched),
  /** The search gives up, and claims nothing. */
  unseen: observation(
    'crash points unseen',
    record({ search: oneOf(searches), reason: words }),
    ({ reason }) => reason,
  ),
};

/** The property that a trial breaks, if it breaks one. */
export function propertyOf({
  hasFailedCall,
  hasLostPage,
  outcome,
}: Pick<Trial, 'hasFailedCall' | 'hasLostPage' | 'outcome'>) {
  if (outcome.is === 'kept') return undefined;
  if (outcome.is !== 'refused' && outcome.is !== 'silent') return hasFailedCall ? 'DK-4' : 'DK-1';
  return hasLostPage ? 'DK-3' : 'DK-2';
}

/** A new store that does not start has lost nothing, and an operator begins again with empty folders. That decides no verdict. */
export function isNote({ search, acknowledged, outcome }: Pick<Trial, 'search' | 'acknowledged' | 'outcome'>): boolean {
  return search === 'first-start' && acknowledged === 0 && (outcome.is === 'refused' || outcome.is === 'silent');
}
