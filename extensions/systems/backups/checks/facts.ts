/**
 * Writes the sentences of a certificate about each scenario of a backup job: which faults the job has met, and how many
 * backups could be restored afterwards. This checker reads the history and reports no violation.
 */

import { grouped } from '../../../../model/util/lists.ts';
import { counted } from '../../../../model/util/words.ts';
import type { CheckContext, Checker, Follower } from '../../history/checker.ts';
import type { Step } from '../../scenarios/check.ts';
import type { RequestFault } from '../driver.ts';
import { observed } from '../observations.ts';
import { sourceWords, tempWords } from '../stepWords.ts';
import { Repository } from './repository.ts';
import { type JobRun, Runs } from './runs.ts';

/** A run of the job, with the listing that has followed it. */
interface Judged {
  readonly run: JobRun;
  /** The line of that listing. */
  readonly line: number;
  /** How many backups could be restored, and whether the run's own was among them. */
  readonly restorable: number;
  readonly hasLatest: boolean;
  /** Completes "while ...", for a fault that has lasted the whole run. */
  readonly condition: string | undefined;
  /** The row of the point, if the run was part of a sweep. */
  readonly row: number | undefined;
}

/** Each is followed by the requests at which that happened. */
const events: Readonly<Record<RequestFault, string>> = {
  refuse: 'the job got an error at',
  'refuse-retries': 'the job got an error at every try of',
  'refuse-rest': 'the job got nothing but errors, beginning at',
  'lose-answer': 'the answer was lost at',
  'full-disk': 'the disk filled up at',
  kill: 'the job was killed at',
  power: 'the power was cut at',
  overlap: 'a second run started at',
};

const deniedWords = new Map([
  ['put', 'uploads were refused'],
  ['delete', 'deletions were refused'],
]);

function faultAt({ run: { disturbance, hit, crash } }: Judged): RequestFault | undefined {
  return disturbance?.do === 'interrupt' && (crash ? crash.states > 0 : hit) ? disturbance.fault : undefined;
}

/** Such as `each time at least 2 backups could be restored`. */
function aftermath(runs: readonly Judged[]): string {
  const least = Math.min(...runs.map(({ restorable }) => restorable));
  const most = Math.max(...runs.map(({ restorable }) => restorable));
  const backups = `${least < most ? 'at least ' : ''}${counted(least, 'backup')}`;
  return `${runs.length === 1 ? 'afterwards' : 'each time'} ${backups} could be restored`;
}

function outcomes(runs: readonly Judged[]): string {
  const failed = runs.filter(({ run }) => run.failure !== undefined).length;
  if (failed === 0) return 'reported success';
  return failed === runs.length ? 'reported failure' : `reported failure in ${failed} of them`;
}

/** Collects the runs of a scenario, and states them at its end. */
class Facts {
  private readonly context: CheckContext;
  readonly #runs: Runs;
  readonly #repository: Repository;
  #judged: Judged[] = [];
  /** How many points each fault has in a clean run. */
  #points = new Map<string, number>();
  #finishedBefore = 0;
  #refusals = 0;
  /** A later scenario says more of the same fault. */
  #isFirstTry = false;
  #neighbours = { keys: new Set<string>(), line: 0 };
  #restores: { readonly hasFailed: boolean; readonly line: number }[] = [];
  #isSetUpAgain = false;
  /** Whether the sweep of this scenario gives its fault to several runs in a row. */
  #isInRow = false;

  constructor(context: CheckContext) {
    this.context = context;
    this.#runs = context.view(Runs);
    this.#repository = context.view(Repository);
  }

  readonly follow: Follower = (event, line) => {
    const points = observed.points.in(event);
    const foreign = observed.neighbour.in(event);
    if (points)
      this.#points = new Map([...grouped(points, ({ fault }) => fault)].map(([fault, own]) => [fault, own.length]));
    if (foreign?.length) this.#neighbours = { keys: new Set(foreign), line };
    const restore = observed.restore.in(event);
    if (restore) this.#restores.push({ hasFailed: restore.hasFailed, line });
    this.#isSetUpAgain = observed.newMachine.in(event) ?? this.#isSetUpAgain;
    this.#refusals += observed.refusals.in(event) ?? 0;
    if (observed.listing.in(event)?.isAtRest) this.#judge(line);
    if (event.type === 'scenario') this.#begin(event.steps);
    if (event.type !== 'ended' || this.#isFirstTry) return;
    if (this.context.header.driver.intervalMs === undefined) this.#stateRuns();
    else this.#stateWatched();
  };

  #begin(steps: readonly Step[]): void {
    this.#isFirstTry = steps[0]?.do === 'once';
    this.#isInRow = steps.some((step) => step.do === 'sweep' && 'times' in step);
    this.#judged = [];
    this.#restores = [];
    this.#refusals = 0;
    this.#neighbours = { keys: new Set(), line: 0 };
    this.#finishedBefore = this.#repository.finished;
  }

  #judge(line: number): void {
    const { latest: run, point } = this.#runs;
    const { restorable, hasLatest } = this.#repository;
    const condition = this.#conditionOf(run);
    this.#judged.push({ run, line, restorable: restorable.length, hasLatest, condition, row: point?.row });
  }

  #conditionOf({ disturbance, wasDenied, wasSpared, requests }: JobRun): string | undefined {
    if (disturbance?.do === 'breakSource' && !wasSpared) return sourceWords[disturbance.fault];
    if (disturbance?.do === 'fillTemp') return tempWords(disturbance.bytes);
    if (disturbance?.do === 'shortPages' && requests.some(({ isTruncated }) => isTruncated))
      return 'listings come in pages of one entry';
    return wasDenied ? (deniedWords.get([...this.#runs.denying].join()) ?? 'requests were refused') : undefined;
  }

  #stateRuns(): void {
    for (const [fault, runs] of grouped(this.#judged, faultAt)) if (fault) this.#stateInterrupted(fault, runs);
    for (const [condition, runs] of grouped(this.#judged, ({ condition }) => condition))
      if (condition)
        this.#say(
          `in ${counted(runs.length, 'run')}, ${condition}: the job ${outcomes(runs)}, and ${aftermath(runs)}`,
          runs,
        );
    for (const each of this.#judged) {
      const { disturbance, days, crash } = each.run;
      if (disturbance?.do === 'restoreLate')
        this.#say(`a backup was restored after ${days} days without a run, and ${aftermath([each])}`, [each]);
      if (disturbance?.do === 'loseMachine') {
        const setUp = this.#isSetUpAgain ? ' once `setup` had run there' : '';
        this.#say(`on a new machine, ${counted(each.restorable, 'backup')} could be restored${setUp}`, [each]);
      }
      if (crash?.states === 0) this.#say(`the power was not cut, since ${crash.text}`, [each]);
    }
    this.#stateCalm(this.#judged.filter(({ run }) => !run.disturbance && !run.wasDenied));
    this.#stateNeighbours();
    this.#stateRestores();
  }

  #stateRestores(): void {
    const all = this.#restores;
    const failed = all.filter(({ hasFailed }) => hasFailed).length;
    const outcome = `${failed} reported failure${failed < all.length ? ', and the others gave the whole backup' : ''}`;
    const ends = [...all.slice(0, 1), ...all.slice(-1)].map(({ line }) => line);
    if (all.length > 0) this.context.state(`of ${counted(all.length, 'restore')} with a fault, ${outcome}`, ...ends);
  }

  #stateInterrupted(fault: RequestFault, runs: readonly Judged[]): void {
    const { unit } = this.#runs;
    const rows = new Set(runs.flatMap(({ row }) => row ?? []));
    const total = this.#points.get(fault);
    const isAtPrograms = runs.some(({ run }) => run.hit?.kind === 'start');
    const noun = fault === 'power' ? 'moment' : isAtPrograms ? 'program' : unit;
    const some =
      total === undefined ? counted(rows.size || runs.length, noun) : `${rows.size} of ${counted(total, noun)}`;
    const states = fault === 'power' ? `, which left the disk in ${counted(runs.length, 'state')}` : '';
    this.#say(
      `${events[fault]} ${some}${states}${this.#isInRow ? `, in ${counted(runs.length, 'run')}` : ''}, and ${aftermath(runs)}`,
      runs,
    );
  }

  #stateCalm(runs: readonly Judged[]): void {
    const made = runs.filter(({ hasLatest }) => hasLatest);
    if (made.length === 0) return;
    const share = made.length === runs.length ? counted(runs.length, 'run') : `${made.length} of ${runs.length} runs`;
    const days = (runs.at(-1)?.run.version ?? 0) - (runs[0]?.run.version ?? 0);
    const isAll = runs.length === this.#judged.length;
    const span = isAll && days > 0 ? ` over ${counted(days + 1, 'day')}` : '';
    const most = Math.max(...runs.map(({ restorable }) => restorable));
    const held = isAll ? `, and the store held at most ${counted(most, 'backup')}` : '';
    this.#say(`${share} without a fault${span} made a backup that could be restored${held}`, made);
  }

  #stateNeighbours(): void {
    const { keys, line } = this.#neighbours;
    const changed = this.#judged.flatMap(({ run }) => run.requests.flatMap((request) => request.changed));
    if (keys.size > 0 && !changed.some((key) => keys.has(key)))
      this.context.state(`the job changed none of the ${counted(keys.size, 'object')} of its neighbours`, line);
  }

  /** The runs of a job that schedules itself are not seen, but only its store. */
  #stateWatched(): void {
    const { finished, restorable, line } = this.#repository;
    const refused = this.#refusals > 0 ? `the store refused ${counted(this.#refusals, 'request')}, ` : '';
    const made = `the job finished ${counted(finished - this.#finishedBefore, 'backup')}`;
    this.context.state(`${refused}${made}, and in the end ${restorable.length} could be restored`, line);
  }

  /** Cites the first and the last of some runs. */
  #say(fact: string, runs: readonly Judged[]): void {
    const ends = [...runs.slice(0, 1), ...runs.slice(1).slice(-1)];
    this.context.state(fact, ...ends.flatMap(({ run, line }) => [run.line, line]));
  }
}

/** States the facts of each scenario. */
export const facts: Checker = (context) => new Facts(context).follow;
