/**
 * Tracks, from a history, the runs of a backup job with their requests, faults and results. It knows the fault that has
 * led to a violation, and the steps that bring that fault about again.
 */

import type { GridCell } from '../../../../engine/search/index.ts';
import type { CheckContext, Follower, View } from '../../history/checker.ts';
import type { FaultEvent, HistoryEvent } from '../../history/events.ts';
import type { Step } from '../../scenarios/check.ts';
import type { DataTrait } from '../data.ts';
import type { DiskCrash, RequestFault } from '../driver.ts';
import { isOrdinary } from '../goals.ts';
import { type FaultyRestore, observed, type RunBegins, type SeenRequest } from '../observations.ts';
import { type BackupStep, faultNameOf, isMoment, START } from '../steps.ts';
import { sourceWords, tempWords } from '../stepWords.ts';

/** The latest run of the job, together with a second one that overlaps it. */
export interface JobRun extends RunBegins {
  readonly line: number;
  readonly requests: SeenRequest[];
  /** How often the job was started: twice in an overlap. */
  starts: number;
  /** The request at which its fault began. */
  hit?: SeenRequest;
  /** The state in which a power loss has left its store. */
  crash?: DiskCrash;
  /** Whether the fault of its source has failed to take effect. */
  wasSpared?: boolean;
  /** Whether it has outlasted its fault, and so has not had to fail. */
  hasWaitedOut?: boolean;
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

/** The steps that only let days pass. */
const CALM = ['nights', 'nightsAround', 'calendar', 'backup'];

const setsTimes = (step: Step): step is BackupStep & { do: 'setTimes' } => step.do === 'setTimes';

/** A message tells the latest pauses. The timeline has all. */
const MOST_PAUSES = 4;

/** The runs of the job and the faults that they have met, by which a violation is explained. */
export class Runs implements View {
  private readonly context: CheckContext;
  count = 0;
  latest: JobRun = { line: 0, days: 0, requests: [], starts: 0 };
  /** What the store denies now. */
  readonly denying = new Set<string>();
  /** The last fault that the job has met in this scenario. */
  cause: Cause | undefined;
  /** The point of a sweep whose fault the job has met last. */
  point: Omit<GridCell, 'outcome'> | undefined;
  /** The steps of the scenario under way. */
  scenario: readonly Step[] = [];
  /** Whether the source has more than its plain data. */
  hasVariedData = false;
  /** The traits of the changes that the data has got. */
  readonly traits = new Set<DataTrait | 'other'>();
  /** Whether the job has met a fault that it does not promise to survive. Nothing after that is judged. */
  isExcused = false;
  /** Whether this scenario has had any fault so far, even one that the job has not noticed. */
  hasHadFault = false;
  #next: Partial<ReturnType<typeof observed.point.in>>;
  /** The steps that do what a sweep did last. */
  #steps: readonly BackupStep[] | undefined;
  /** The step that sets the times of a scenario of `nights`, if any. Undefined in other scenarios. */
  #beforeNights: readonly BackupStep[] | undefined;
  /** When the run before the latest has begun, if that varies. */
  #beforeAt: string | undefined;
  /** Whether this scenario only lets days pass. The calendar has some runs that fail among them. */
  isCalm = false;
  #denial = '';
  /** The line of the run before the latest. */
  #before = 0;
  /** Each for the runs in a row before which the kit has let the same number of days pass. */
  readonly #pauses: { readonly days: number; readonly first: number; last: number }[] = [];

  constructor(context: CheckContext) {
    this.context = context;
  }

  /** How many days have passed, if the kit owns the clock. */
  get today(): number {
    return this.latest.version ?? 0;
  }

  /** What the job's requests are called. */
  get unit(): string {
    if (this.context.header.driver.service) return 'moment';
    return this.context.header.driver.storesFiles ? 'file operation' : 'request';
  }

  readonly follow: Follower = (event, line, call) => {
    this.hasHadFault ||= event.type === 'fault';
    if (event.type === 'scenario') {
      this.cause = this.point = this.#next = this.#steps = undefined;
      this.scenario = event.steps;
      this.hasHadFault = false;
      const others = event.steps.filter((step) => !setsTimes(step));
      this.#beforeNights =
        others.length === 1 && others[0]?.do === 'nights' ? event.steps.filter(setsTimes) : undefined;
      this.isCalm = others.every((step) => CALM.includes(step.do) || isOrdinary(step));
    } else if (event.type === 'fault') this.#deny(event);
    else if (event.type === 'call' && event.method === 'changeData') this.hasVariedData = true;
    else if (event.type === 'call' && event.method === 'backup') this.latest.starts += 1;
    else if (event.type === 'answer' && call?.method === 'backup') this.#end(event.error, line);
    else this.#observe(event, line);
  };

  /** The steps that stand for this scenario in a finding, if it has tried many things in turn. */
  get steps(): readonly BackupStep[] | undefined {
    return this.#beforeNights ? [...this.#beforeNights, { do: 'nights', until: this.count }] : this.#steps;
  }

  /** The times without a run that the kit has inserted, in words; empty if the job has run each night. */
  get pauses(): string {
    const told = this.#pauses
      .slice(-MOST_PAUSES)
      .map(
        ({ days, first, last }) =>
          `${days} days before ${first === last ? `run ${first}` : `each of runs ${first} to ${last}`}`,
      );
    const more = this.#pauses.length > MOST_PAUSES ? ', and others earlier' : '';
    return told.length === 0 ? '' : `the kit inserted pauses of ${told.join(', ')}${more}`;
  }

  /** When the last runs have begun, in words; empty unless the scenario varies that. */
  get times(): string {
    const { at } = this.latest;
    if (at === undefined) return '';
    return this.#beforeAt ? `the last runs began at ${this.#beforeAt} and ${at}` : `the last run began at ${at}`;
  }

  /**
   * A flaw that needs no fault also shows in the runs around a fault, so a finding without one explains it better.
   * Hardly any script is safe from a power loss or an empty source, so those must not hide a rarer flaw.
   */
  get precedence(): number {
    const { cause } = this;
    if (cause === undefined) return this.isCalm ? 0 : 3;
    if (cause.fault === 'power' || cause.fault === 'empty') return 4;
    return cause.run === this.latest.line ? 1 : 2;
  }

  #observe(event: HistoryEvent, line: number): void {
    const begun = observed.run.in(event);
    const request = observed.request.in(event);
    const crash = observed.crash.in(event);
    const deleted = observed.deletedByRestores.in(event);
    const restore = observed.restore.in(event);
    const steps = observed.standsFor.in(event);
    this.#next = observed.point.in(event) ?? (steps ? { steps } : this.#next);
    this.hasHadFault ||= begun?.disturbance !== undefined || Boolean(observed.neighbour.in(event)?.length);
    if (begun) this.#begin(begun, line);
    if (request) this.#request(request, line);
    if (crash) this.#crash(crash, line);
    if (deleted) this.#meet(`a restore deleted ${deleted.join(', ')}`, line);
    if (restore) this.#restored(restore, line);
    for (const trait of observed.traits.in(event) ?? []) this.traits.add(trait);
    if (observed.spared.in(event)) this.latest.wasSpared = true;
    if (observed.waitedOut.in(event) !== undefined) this.latest.hasWaitedOut = true;
    if (!observed.refusals.in(event)) return;
    this.latest.wasDenied = true;
    const isFull = this.context.header.driver.storesFiles && this.denying.has('put');
    this.#meet(isFull ? 'the disk for backups had no room' : `the store was set to ${this.#denial}`, line);
  }

  #begin(begun: RunBegins, line: number): void {
    const { disturbance } = begun;
    const isRun = disturbance?.do !== 'restoreLate' && disturbance?.do !== 'loseMachine';
    if (isRun) this.count += 1;
    // The calendar goes on for months after its failing runs, which are not to blame once the job has recovered.
    const hasRecovered = !this.latest.disturbance && !this.latest.wasDenied && this.latest.success !== undefined;
    if (this.isCalm && hasRecovered) this.cause = undefined;
    this.#before = this.latest.line;
    this.#beforeAt = this.latest.at;
    this.latest = { ...begun, line, requests: [], starts: 0 };
    // Before the first run there is no backup that could age.
    if (isRun && begun.days > 1 && begun.version !== undefined && this.count > 1) this.#pause(begun.days);
    if (disturbance?.do === 'loseMachine') this.#meet('the machine was lost', line);
    this.isExcused ||=
      disturbance?.do === 'breakSource' && [this.context.header.driver.unpromised].flat().includes(disturbance.fault);
    if (disturbance?.do === 'breakSource') this.#meet(sourceWords[disturbance.fault], line);
    if (disturbance?.do === 'fillTemp') this.#meet(tempWords(disturbance.bytes), line);
    if (disturbance?.do === 'restoreLate') this.#meet(`no run came for ${begun.days} days`, line);
  }

  #pause(days: number): void {
    const last = this.#pauses.at(-1);
    if (last?.days === days && last.last === this.count - 1) last.last = this.count;
    else this.#pauses.push({ days, first: this.count, last: this.count });
    this.context.note('client', `${days} days pass without a run`);
  }

  #restored({ fault, text, hasFailed }: FaultyRestore, line: number): void {
    const words = fault === 'full-disk' ? 'the disk of a restore was full from' : 'a restore got an error at';
    this.#meet(`${words} \`${text}\``, line, 'failed-restore');
    this.context.note('client', `the restore reports ${hasFailed ? 'failure' : 'success'}`);
  }

  #request(request: SeenRequest, line: number): void {
    const { number, text, kind, fault, status, isTruncated } = request;
    const { latest, context } = this;
    const { storesFiles } = context.header.driver;
    latest.requests.push(request);
    if (latest.disturbance || this.denying.size > 0) {
      const outcome = storesFiles || kind === 'start' ? `${status === 0 ? '' : ': fails'}` : `: ${status}`;
      context.note('store', `${number}. ${text}${outcome}${fault ? ` (${fault})` : ''}`);
    }
    if (isTruncated && latest.disturbance?.do === 'shortPages') this.#meet('listings came in short pages', line);
    if (fault === undefined || latest.hit) return;
    latest.hit = request;
    if (isMoment(text)) {
      this.#meet(`${fault === 'kill' ? 'killed in' : causes[fault]} ${text}`, line);
      return;
    }
    const point =
      kind === 'start' ? `the start of \`${text.slice(START.length)}\`` : `${this.unit} ${number}, \`${text}\``;
    const twice = this.cause?.fault === fault && this.cause.run === this.#before ? 'for the second run in a row, ' : '';
    this.#meet(`${twice}${(storesFiles ? causesInFolder : causes)[fault]} ${point}`, line);
  }

  #crash(crash: DiskCrash, line: number): void {
    this.latest.crash = crash;
    if (crash.states > 0) this.#meet(crash.text, line);
    else {
      this.point = undefined;
      // The disk has lost nothing, so the job was only killed.
      if (this.cause?.fault === 'power')
        this.cause = { ...this.cause, text: this.cause.text.replace(causes.power, causesInFolder.kill), fault: 'kill' };
    }
    this.context.note('store', crash.text);
  }

  #meet(text: string, line: number, fault?: string): void {
    const { disturbance, line: run } = this.latest;
    this.cause = { text, line, run, fault: fault ?? (disturbance && faultNameOf(disturbance)) };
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
