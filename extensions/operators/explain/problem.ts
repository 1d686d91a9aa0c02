import type { ClauseId } from '../../../model/clauses.ts';
import type { Row } from './evidence/sheets.ts';
import type { Reading, Statement } from './statements.ts';

/** Every cause that is told apart. Scripts may rely on these names. `undecided`: the text shows a problem, but not its cause. */
export const causes = [
  'no-complete-replica',
  'source-on-dead-backend',
  'too-few-backends',
  'no-free-backend',
  'no-room',
  'schema-change',
  'clones-fail',
  'clones-time-out',
  'clone-overdue',
  'slots-busy',
  'slots-leaked',
  'waits-for-loads',
  'repair-under-way',
  'load-not-published',
  'writes-fail',
  'backend-dead',
  'decommission-under-way',
  'backend-kept',
  'recycle-bin',
  'disk-full',
  'disk-offline',
  'balance-under-way',
  'balance-off',
  'below-threshold',
  'other-medium',
  'other-files',
  'nothing-can-move',
  'snapshot-jobs-fail',
  'snapshot-job-hangs',
  'snapshots-off',
  'snapshot-overdue',
  'version-compacted',
  'heartbeat-refused',
  'reports-missing',
  'backend-blocklisted',
  'location-labels',
  'statement-refused',
  'outside-model',
  'undecided',
] as const;
export type Cause = (typeof causes)[number];

/** What a problem does to the users of a cluster, the worst first. */
export const harms = ['unreadable', 'unrestorable', 'unwritable', 'invisible', 'weakened', 'uneven'] as const;
export type Harm = (typeof harms)[number];

/** A statement whose answer would tell more. It only reads. */
export interface Question {
  readonly statement: Reading;
  /** What the answer tells, to follow "It tells". */
  readonly tells: string;
  /** One that tells the same of more tablets, but that not every client can show. */
  readonly wider?: Reading;
  /** It is asked a second time, some seconds after the first. */
  readonly isRepeated?: true;
}

/** What an operator can do. Saved documents may also have those that are no longer advised: fewer replicas, a lower quorum, to drop backends. */
export const acts = [
  'start backends',
  'cancel decommission',
  'add backends',
  'free disks',
  'end schema change',
  'end loads',
  'mend backends',
  'mark as ok',
  'change setting',
  'restart leader',
  'other',
] as const;
export type Act = (typeof acts)[number];

/** One step of a remedy. Its statements are shown and never run. */
export interface Step {
  readonly act: Act;
  readonly text: string;
  readonly backends?: readonly number[];
  readonly count?: number;
  readonly statements?: readonly Statement[];
}

/** Steps that end a problem if all of them are taken. */
export type Remedy = readonly Step[];

/** Whether a problem ends by itself. */
export interface Outlook {
  readonly ends: 'by itself' | 'not by itself' | 'unknown';
  readonly text: string;
  readonly inMs?: number | undefined;
}

/** A row with the columns that matter. */
export interface Quote {
  readonly row: Row;
  readonly columns: readonly string[];
}

/** What the text does not show, and has been taken for granted. */
export interface Proviso {
  /** To follow "This holds if". */
  readonly text: string;
  readonly question: Question;
}

/** One thing that is wrong, for however many tablets. */
export interface Problem {
  readonly cause: Cause;
  readonly harm: Harm;
  /** Without a capital and a full stop. */
  readonly what: string;
  readonly quotes?: readonly Quote[];
  readonly messages?: readonly string[];
  readonly why: string;
  readonly clauses?: readonly ClauseId[];
  readonly outlook: Outlook;
  /** Any one of them ends it. */
  readonly remedies?: readonly Remedy[];
  /** Where to look for its cause, outside the views. It never says to change or repeat anything. */
  readonly lookAt?: string;
  readonly provisos?: readonly Proviso[];
  /** What would decide its cause or its outlook, the most telling first. */
  readonly questions?: readonly Question[];
  /** What the problem does not hang on, but a program that can ask at no cost should know as well. */
  readonly checks?: readonly Question[];
  readonly tablets?: readonly number[];
  /** Further tablets whose tasks say the same. Their replicas were not shown, so that the cause is not claimed for them. */
  readonly alike?: readonly number[];
  readonly backends?: readonly number[];
}

export type Reason = Pick<Problem, 'cause' | 'why' | 'outlook' | 'remedies' | 'provisos' | 'questions'>;

/** Something that may or may not be a problem. */
export interface Doubt {
  readonly text: string;
  readonly questions: readonly Question[];
  readonly quotes?: readonly Quote[];
}

/** A doubt that these questions would settle, the most telling first. */
export function doubt(text: string, ...questions: readonly Question[]): Doubt {
  return { text, questions };
}

/** What was found about one subject. */
export type Finding = Problem | Doubt;

export function isProblem(finding: Finding): finding is Problem {
  return 'cause' in finding;
}

export const stuck: Outlook = { ends: 'not by itself', text: 'It does not end by itself.' };
export const passing = (text: string, inMs?: number): Outlook => ({ ends: 'by itself', text, inMs });
export const uncertain = (text: string): Outlook => ({ ends: 'unknown', text });
export const unknownOutlook = uncertain('The text does not tell whether it ends by itself.');

/** @param columns their names, divided by bars. */
export function quotesOf(shown: readonly (Row | { readonly row: Row })[], columns: string): readonly Quote[] {
  const names = columns.split('|');
  return shown.map((each) => ({ row: 'row' in each ? each.row : each, columns: names }));
}

/** For a problem whose cause the answers to these questions would tell. */
export function asking(...questions: readonly Question[]): Pick<Problem, 'cause' | 'outlook' | 'questions'> {
  return { cause: 'undecided', outlook: unknownOutlook, questions };
}

/** For a problem that lasts until one of these remedies is taken. */
export function endedBy(...remedies: readonly Remedy[]): Pick<Problem, 'outlook' | 'remedies'> {
  return { outlook: stuck, remedies };
}

/** A step without a statement. */
export function advice(text: string): Step {
  return { act: 'other', text };
}

/** A proviso with the first of these questions; none if nothing is left to ask. */
export function provided(text: string, [question]: readonly Question[]): readonly Proviso[] {
  return question === undefined ? [] : [{ text, question }];
}

/** The tablets that these problems speak of. */
export function reportedTablets(problems: readonly Problem[]): ReadonlySet<number> {
  return new Set(problems.flatMap(({ tablets = [], alike = [] }) => [...tablets, ...alike]));
}

export function advised(text: string, act: Act = 'other'): readonly Remedy[] {
  return [[{ act, text }]];
}

export function reportedBackends(problems: readonly Problem[], ...wanted: readonly Cause[]): ReadonlySet<number> {
  return new Set(problems.flatMap(({ cause, backends = [] }) => (wanted.includes(cause) ? backends : [])));
}
