/**
 * Turns the results of restarting a store on simulated crash states into violations and facts for the certificate. The
 * store must keep its acknowledged writes (DK-1) and serve again (DK-2) after a crash at any file operation, also if
 * one unsynced page is lost (DK-3). After a failed call, it must lose no acknowledged write, and must not become
 * unable to start (DK-4).
 */

import type { Situation } from '../../../../engine/search/index.ts';
import { amount, figure } from '../../../../reports/cases/figures.ts';
import { shellWord } from '../../../../reports/shellWord.ts';
import { type CheckContext, type Checker, harshnesses, type Violation } from '../../history/checker.ts';
import { adviceFor, hasFailed } from '../../scenarios/advice.ts';
import type { Check } from '../../scenarios/check.ts';
import { mayLose } from '../driver/budget.ts';
import { FREE_THE_LOCK, isLibrary, namesLock } from '../driver/library.ts';
import type { Store } from '../driver/store.ts';
import { isDeletion, someOf } from '../state/dataset.ts';
import { extentByCount } from '../state/saved.ts';
import {
  failsCalls,
  isNote,
  isOutage,
  isRequired,
  observed,
  propertyOf,
  type Search,
  type Searched,
  type StartOutcome,
  type Trial,
} from './observations.ts';
import { addToRow } from './rows.ts';
import { titleOf } from './searches.ts';
import { type CrashPointsStep, FAULT } from './step.ts';

/** The promises that a search checks. */
export function propertiesOfSearch(search: Search): readonly string[] {
  return failsCalls(search) ? ['DK-4'] : ['DK-1', 'DK-2', 'DK-3'];
}

/** The promises that count as not checked if a search is not possible. */
function dependingOn(search: Search): readonly string[] {
  return isRequired(search) ? propertiesOfSearch(search) : [];
}

/** The situation that a search has judged a state. */
export function wasSearched(search: Search): Situation {
  const id = `searched/${search}`;
  if (search === 'failed-calls') return { id, text: 'a write or sync was made to fail' };
  const title = titleOf(search);
  return {
    id,
    text: failsCalls(search) ? `the calls of ${title} were searched` : `a crash state of ${title} was tried`,
  };
}

const kinds: Record<Exclude<StartOutcome['is'], 'kept'>, string> = {
  lost: 'acknowledged writes are lost',
  garbled: 'data is garbled',
  behind: 'a node never gets acknowledged writes',
  invented: 'a read returns what nobody wrote',
  refused: 'a server does not start',
  silent: 'the store does not serve',
  unwritable: 'the store takes no write',
};

function consequenceOf({ is, node, items = [], text }: StartOutcome): string {
  const writes = `${amount(items.length, 'acknowledged write')} (${someOf(items)})`;
  const detail = text === undefined ? '' : `: ${text}`;
  if (is === 'lost') return `${writes} ${items.length === 1 ? 'is' : 'are'} gone${detail}`;
  if (is === 'garbled') return `a read returns garbled values for ${someOf(items)}`;
  if (is === 'behind') return `${node} never gets ${writes}`;
  if (is === 'invented')
    return `a read returns garbled data: ${someOf(items.map((item) => JSON.stringify(item.slice(0, 40))))}, which nobody wrote`;
  if (is === 'refused') return `${node} does not start, also at a second try${detail}`;
  if (is === 'unwritable') return `the store answers reads, but takes no write, also at a second try${detail}`;
  return `${node ?? 'the store'} answers no read${detail}`;
}

/** What a program usually has to do differently. */
function repairOf({ outcome, hasFailedCall, isAfterRestart, isKill, rule, ruleId }: Trial): string {
  const { is, items = [] } = outcome;
  if (isKill && isOutage(outcome) && namesLock(outcome.text ?? '')) return FREE_THE_LOCK;
  if (hasFailedCall)
    return 'treat a failed write or sync as fatal: report it, and take no further write until the files have been recovered';
  if (is === 'unwritable')
    return 'let a start remove or reuse what a crash has left, such as a lock or a temporary file';
  if (isAfterRestart)
    return 'let the recovery cut off a torn end, and sync the files and folders that it keeps, before a new write is acknowledged';
  if (isOutage(outcome) && isKill)
    return 'let a start accept a change that is half done, or make that change one step: write a new file, and rename it over the old one';
  if (isOutage(outcome))
    return 'let the recovery discard what was never synced, such as the torn end of a log; or sync new data before anything refers to it';
  if (is !== 'lost') return 'give each record a checksum, and let the recovery discard those that fail it';
  // Histories of the version 0.1.0 have no id of the rule, but only its wording of that time.
  const hasKeptFiles = ruleId === undefined ? rule?.startsWith('any file system') : ruleId === 'nothing';
  if (hasKeptFiles && items.some(isDeletion))
    return 'keep a deletion for as long as any file has an older value of its key, also through a compaction';
  return hasKeptFiles
    ? 'write the data to its file before it is acknowledged, and never overwrite its only copy'
    : 'before a write is acknowledged, sync its data, and the folder of each file that was created, linked or renamed for it';
}

function harshnessOf(trial: Trial): number {
  // A failed sync shows only at a power loss, but even a store that syncs each write may have that flaw.
  if (trial.hasFailedCall) return harshnesses.other;
  return trial.isKill ? harshnesses.kill : harshnesses.power;
}

/**
 * A report has one finding of each kind. A compaction that a kill cuts short can cost the old data, which must not hide
 * behind the newest writes that the same store loses at any kill.
 */
export function kindOf({ search, isKill, acknowledged, outcome }: Trial, usual: string): string {
  if (search === 'first-start') return `${usual} after a crash in its first start`;
  const isMostLost = outcome.is === 'lost' && 2 * (outcome.items?.length ?? 0) > acknowledged;
  return search === 'compaction' && isKill && isMostLost ? 'a kill during a compaction takes most of the data' : usual;
}

function violationOf(trial: Trial, property: string, kind: string, store: Store): Violation {
  const { search, form, outcome, crash, rule, operations = [], folder, pick, isStrict } = trial;
  const step: CrashPointsStep = {
    do: FAULT,
    nodes: ['node1'],
    during: search,
    form,
    ...(pick !== undefined && { pick }),
    ...(isStrict && { strictPosix: true }),
  };
  const harshness = harshnessOf(trial);
  const lost = outcome.items ?? [];
  const script = isLibrary(store) ? 'reproduce.sh' : 'start.sh';
  const proofCommand = folder === undefined ? undefined : `sh ${shellWord(`${folder}/${script}`)}`;
  const purpose = isLibrary(store) ? 'to read this state' : 'to start the servers on this state';
  const message = [
    `${crash}: ${consequenceOf(outcome)}${isNote(trial) ? ' (nothing was acknowledged yet, so this breaks no promise)' : ''}`,
    `allowed by ${rule}`,
    ...operations.map((line) => `  ${line}`),
    ...(property === 'DK-3' ? ["if the design leaves such a file to an operator, add 'DK-3' to notPromised"] : []),
    ...(proofCommand === undefined ? [] : [`${purpose} without the kit: ${proofCommand}`]),
  ];
  return {
    property,
    ...(isNote(trial) && { isNote: true }),
    kind: kindOf(trial, kind),
    message: message.join('\n'),
    advice: `in the code of the ${isLibrary(store) ? 'library' : 'server'}, ${repairOf(trial)}`,
    ...(proofCommand !== undefined && { proofCommand }),
    // A flaw that shows without a power loss or a failed call is not blamed on one.
    precedence: 2 * harshness + Number(failsCalls(search)),
    harshness,
    isConfirmed: true,
    steps: [step],
    ...(outcome.is === 'lost' && { lost, extent: extentByCount(lost.length, trial.acknowledged - lost.length) }),
  };
}

function factOf(searched: Searched): string {
  const { search, operations, acknowledged, points, forms, tried, formsTried, followed = 0 } = searched;
  const sample = `${figure(tried)} of them, of ${figure(formsTried)} of their ${amount(forms, 'form')}`;
  const recorded = `${amount(operations, 'file operation')} and ${amount(acknowledged, 'acknowledged write')}`;
  const writes = followed > 0 ? `, and took further writes after ${amount(followed, 'restart')}` : '';
  if (failsCalls(search) && points === 0) return `${titleOf(search)}, with ${recorded}, had no further call to fail`;
  return failsCalls(search)
    ? `${titleOf(search)}, with ${recorded}, gave ${amount(points, 'way')} to fail a call with EIO or ENOSPC or to cut a write short; ${sample}, were tried`
    : `${titleOf(search)}, with ${recorded}, could leave ${amount(points, 'crash state')}; the store was started on ${sample}${writes}`;
}

/** Why a search does not count if its store has made no call that could fail. */
const withoutCalls: Partial<Record<Search, string>> = {
  'failed-rotation': 'the store rotated no log under that load (give it smaller logs)',
  'failed-compaction': 'the compaction made no call that could fail (let compact force one)',
};

/** What the trials of one step have shown. */
class Trials {
  private readonly context: CheckContext;
  private readonly store: Store;
  #first: number | undefined;
  /** By property: how many states would have broken it, had it been checked. */
  readonly #excused = new Map<string, number>();

  /** They wait for the end of the search, which a finding would cut short. */
  readonly #notes: Violation[] = [];

  constructor(context: CheckContext, store: Store) {
    this.context = context;
    this.store = store;
  }

  take(trial: Trial, line: number): void {
    const { context } = this;
    this.#first ??= line;
    addToRow(context, trial, line, mayLose(this.store.budget));
    context.checked(trial.hasFailedCall ? 'DK-4' : 'DK-1');
    context.checked(trial.hasLostPage ? 'DK-3' : 'DK-2');
    const property = propertyOf(trial);
    if (property === undefined || trial.outcome.is === 'kept') return;
    const violation = { ...violationOf(trial, property, kinds[trial.outcome.is], this.store), lines: [line] };
    if (!context.isChecked(property)) this.#excused.set(property, (this.#excused.get(property) ?? 0) + 1);
    else if (violation.isNote) this.#notes.push(violation);
    // The search goes on for the other promises, and for what is worse.
    else context.suspect(violation);
  }

  sumUp(searched: Searched, line: number): void {
    const { context } = this;
    const lines = [this.#first ?? line, line];
    const { search, points, tried } = searched;
    context.forms(searched.forms, searched.forms - searched.formsTried);
    context.fail(...this.#notes);
    const lacking = searched.lacking ?? (points === 0 ? withoutCalls[search] : undefined);
    if (lacking !== undefined) {
      context.cannotCheck(lacking, ...dependingOn(search));
      return;
    }
    // Many stores write nothing when they shut down or recover.
    if (tried > 0 || (points === 0 && !isRequired(search))) context.saw(wasSearched(search), ...lines);
    // A store that syncs each page before it writes the next has no such state.
    if (searched.withLostPage === 0 && searched.tried > 0) context.checked('DK-3');
    const excused = [...this.#excused].map(
      ([id, count]) => `${amount(count, 'state')} would have broken ${id}, which is not checked`,
    );
    context.state([factOf(searched), ...excused, ...searched.limits].join('; '), ...lines);
    context.note('check', factOf(searched));
  }
}

const checkerFor =
  (store: Store): Checker =>
  (context) => {
    let trials = new Trials(context, store);
    return (event, line) => {
      if (event.type === 'step') trials = new Trials(context, store);
      const trial = observed.trial.in(event);
      const searched = observed.searched.in(event);
      const unseen = observed.unseen.in(event);
      if (trial) trials.take(trial, line);
      if (searched) trials.sumUp(searched, line);
      if (unseen?.isFailure)
        context.failedToInject(`crash points failed in ${titleOf(unseen.search)}: ${unseen.reason}`);
      else if (unseen) context.cannotCheck(unseen.reason, ...dependingOn(unseen.search));
    };
  };

const subjects = ['quorum', 'clones'] as const;

/** Its scenarios are those of the fault. */
export const crashStates: Check<Store, never> = {
  fault: FAULT,
  properties: [
    { id: 'DK-1', subjects, title: 'a crash at any file operation takes no acknowledged write', isAboutLoss: true },
    // A store that never opens again has lost everything, although no read can show it.
    {
      id: 'DK-2',
      subjects,
      title: 'after a crash at any file operation, the store starts and serves',
      isAboutLoss: true,
    },
    { id: 'DK-3', subjects, title: 'the store also starts if a page of unsynced data is lost, and later ones are not' },
    {
      id: 'DK-4',
      subjects,
      title: 'after a write or sync has failed, no write is acknowledged and lost',
      isAboutLoss: true,
    },
  ],
  checker: checkerFor,
  exemption(driver, id) {
    const { notPromised } = driver;
    const reason =
      id === 'DK-1' || id === 'DK-4' ? notPromised?.['DU-1'] : id === 'DK-3' ? notPromised?.power : undefined;
    if (reason !== undefined) return { status: 'not promised', reason };
    return hasFailed('crashPoints', driver)
      ? { status: 'not checked', reason: adviceFor(['crashPoints'], driver) }
      : undefined;
  },
};
