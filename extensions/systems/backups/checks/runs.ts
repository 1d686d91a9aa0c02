/**
 * Tracks, from a history, the runs of a backup job with their requests, faults and results. Checkers report their
 * violations through it, so that each message names the fault that has led to the violation.
 */

import type { GridCell } from '../../../../engine/search/index.ts';
import type { CheckContext, Follower, View, Violation } from '../../history/checker.ts';
import type { FaultEvent, HistoryEvent } from '../../history/events.ts';
import type { DiskCrash, RequestFault } from '../driver.ts';
import { observed, type RunBegins, type SeenRequest } from '../observations.ts';
import { type BackupStep, faultNameOf, sourceWords, tempWords } from '../steps.ts';

/** The latest run of the job, together with a second one that overlaps it. */
export interface JobRun extends RunBegins {
  readonly line: number;
  readonly requests: SeenRequest[];
  /** The request at which its fault began. */
  hit?: SeenRequest;
  /** The state in which a power loss has left its store. */
  crash?: DiskCrash;
  /** Whether the fault of its source has failed to take effect. */
  wasSpared?: boolean;
  /** Whether the store has denied it anything. */
  wasDenied?: boolean;
  /** The line in which it reported success. */
  success?: number;
  failure?: string;
}

/** A fault that the job has met. */
interface Cause {
  readonly text: string;
  readonly line: number;
  /** The line of its run. */
  readonly run: number;
  readonly fault?: string | undefined;
}

const causes: Readonly<Record<RequestFault, string>> = {
  refuse: 'refused',
  'refuse-retries': 'refused every try of',
  'refuse-rest': 'refused everything from',
  'lose-answer': 'lost the answer to',
  'full-disk': 'the disk was full from',
  kill: 'killed after',
  power: 'power lost before',
  overlap: 'a second run overlapped at',
};

/** A file operation fails with an error of the disk, and a job is killed before one. */
const causesInFolder: Readonly<Record<RequestFault, string>> = {
  ...causes,
  refuse: 'EIO at',
  'refuse-retries': 'EIO at every try of',
  'refuse-rest': 'EIO at everything from',
  kill: 'killed before',
};

/** What a job may have forgotten to do or to declare, by the fault that has shown it. */
const advice = new Map([
  ['overlap', 'if the scheduler forbids overlaps, declare `overlaps: false`'],
  [
    'power',
    'sync a backup before it gets its name, and before older ones go; or declare `notPromised: {power: REASON}`',
  ],
  ['empty', 'let the job fail on an empty source, or declare `notPromised: {empty: REASON}`'],
]);

/** The runs of the job and the faults that they have met, by which a violation is explained. */
export class Runs implements View {
  count = 0;
  latest: JobRun = { line: 0, days: 0, requests: [] };
  /** What the store denies now. */
  readonly denying = new Set<string>();
  /** The last fault that the job has met in this scenario. */
  cause: Cause | undefined;
  /** The point of a sweep whose fault the job has met last. */
  point: Omit<GridCell, 'outcome'> | undefined;
  #next: Partial<ReturnType<typeof observed.point.in>>;
  /** The steps that do what a sweep did last. */
  #steps: readonly BackupStep[] | undefined;
  #isNightly = false;
  /** Whether this scenario has no faults, and only lets days pass. */
  #isCalm = false;
  #denial = '';

  constructor(private readonly context: CheckContext) {}

  /** How many days have passed, if the kit owns the clock. */
  get today(): number {
    return this.latest.version ?? 0;
  }

  /** What the job's requests are called. */
  get unit(): string {
    return this.context.header.driver.storesFiles ? 'file operation' : 'request';
  }

  readonly follow: Follower = (event, line, call) => {
    if (event.type === 'scenario') {
      this.cause = this.point = this.#next = this.#steps = undefined;
      this.#isNightly = event.steps.length === 1 && event.steps[0]?.do === 'nights';
      this.#isCalm = event.steps.every((step) => ['nights', 'calendar', 'backup'].includes(step.do));
    } else if (event.type === 'fault') this.#deny(event);
    else if (event.type === 'answer' && call?.method === 'backup') this.#end(event.error, line);
    else this.#observe(event, line);
  };

  /** Reports a violation together with the fault that has led to it. */
  fail(violation: Violation): void {
    const { cause, point, context } = this;
    if (!context.isChecked(violation.property)) return;
    const nights: readonly BackupStep[] = [{ do: 'nights', until: this.count }];
    const steps = this.#isNightly ? nights : this.#steps;
    const lines = [...(cause ? [cause.line] : []), ...(violation.lines ?? [])].sort((one, other) => one - other);
    const message = cause
      ? `${cause.text}; ${violation.message}${this.#advice(violation)}`
      : `${violation.message}${this.#clockAdvice(violation)}`;
    if (point) context.cell({ ...point, outcome: 'fails', detail: `${violation.property}: ${message}` });
    context.fail({ ...violation, message, lines, precedence: this.#precedence(), ...(steps && { steps }) });
  }

  /**
   * A flaw that needs no fault also shows in the runs around a fault, so a finding without one explains it better.
   * Hardly any script is safe from a power loss or an empty source, so those must not hide a rarer flaw.
   */
  #precedence(): number {
    const { cause } = this;
    if (cause === undefined) return this.#isCalm ? 0 : 3;
    if (cause.fault === 'power' || cause.fault === 'empty') return 4;
    return cause.run === this.latest.line ? 1 : 2;
  }

  #advice({ message }: Violation): string {
    const isLocked = /\block(ed)?\b/i.test(message) && !this.context.header.methods.includes('unlock');
    const ofLocks = isLocked ? 'if a command removes stale locks, declare it as `unlock`' : undefined;
    const words =
      this.cause?.fault === 'overlap' ? advice.get('overlap') : (ofLocks ?? advice.get(this.cause?.fault ?? ''));
    return words === undefined ? '' : ` (${words})`;
  }

  /** A program that reads the real clock takes all runs for those of one day. */
  #clockAdvice({ property }: Violation): string {
    const { keepDaily, keepWeekly, keepMonthly } = this.context.header.driver;
    const isTiered = property === 'SN-2' && Boolean(keepDaily || keepWeekly || keepMonthly);
    return isTiered ? ' (if the job takes its dates neither from `date` nor from $NOW, it sees no day pass)' : '';
  }

  #observe(event: HistoryEvent, line: number): void {
    const begun = observed.run.in(event);
    const request = observed.request.in(event);
    const crash = observed.crash.in(event);
    const deleted = observed.deletedByRestores.in(event);
    const steps = observed.standsFor.in(event);
    this.#next = observed.point.in(event) ?? (steps ? { steps } : this.#next);
    if (begun) this.#begin(begun, line);
    if (request) this.#request(request, line);
    if (crash) this.#crash(crash, line);
    if (deleted) this.#meet(`a restore deleted ${deleted.join(', ')}`, line);
    if (observed.spared.in(event)) this.latest.wasSpared = true;
    if (!observed.refusals.in(event)) return;
    this.latest.wasDenied = true;
    const isFull = this.context.header.driver.storesFiles && this.denying.has('put');
    this.#meet(isFull ? 'the disk for backups had no room' : `the store was set to ${this.#denial}`, line);
  }

  #begin(begun: RunBegins, line: number): void {
    const { disturbance } = begun;
    if (disturbance?.do !== 'restoreLate') this.count += 1;
    this.latest = { ...begun, line, requests: [] };
    if (disturbance?.do === 'breakSource') this.#meet(sourceWords[disturbance.fault], line);
    if (disturbance?.do === 'fillTemp') this.#meet(tempWords(disturbance.bytes), line);
    if (disturbance?.do === 'restoreLate') this.#meet(`no run came for ${begun.days} days`, line);
  }

  #request(request: SeenRequest, line: number): void {
    const { number, text, fault, status, isTruncated } = request;
    const { latest, context } = this;
    const { storesFiles } = context.header.driver;
    latest.requests.push(request);
    if (latest.disturbance || this.denying.size > 0) {
      const outcome = storesFiles ? `${status === 0 ? '' : ': fails'}` : `: ${status}`;
      context.note('store', `${number}. ${text}${outcome}${fault ? ` (${fault})` : ''}`);
    }
    if (isTruncated && latest.disturbance?.do === 'shortPages') this.#meet('listings came in short pages', line);
    if (fault === undefined || latest.hit) return;
    latest.hit = request;
    this.#meet(`${(storesFiles ? causesInFolder : causes)[fault]} ${this.unit} ${number}, \`${text}\``, line);
  }

  #crash(crash: DiskCrash, line: number): void {
    this.latest.crash = crash;
    if (crash.states === 0) this.point = undefined;
    else this.#meet(crash.text, line);
    this.context.note('store', crash.text);
  }

  #meet(text: string, line: number): void {
    const { disturbance, line: run } = this.latest;
    this.cause = { text, line, run, fault: disturbance && faultNameOf(disturbance) };
    this.point = this.#next?.point;
    this.#steps = this.#next?.steps;
  }

  #deny({ fault, edge, text, nodes }: FaultEvent): void {
    if (!nodes.includes('store')) return;
    if (edge === 'ends') this.denying.delete(fault);
    else {
      this.denying.add(fault);
      this.#denial = text;
    }
  }

  #end(error: string | undefined, line: number): void {
    if (error === undefined) this.latest.success = line;
    else this.latest.failure = error;
    this.context.note('client', error === undefined ? 'the job reports success' : `the job fails: ${error}`);
  }
}
