import type { GridCell } from '../../../../engine/search/index.ts';
import type { CheckContext, Follower, View, Violation } from '../../history/checker.ts';
import type { FaultEvent, HistoryEvent } from '../../history/events.ts';
import { observed, type RunBegins, type SeenRequest } from '../observations.ts';
import { type BackupStep, type RequestFault, sourceWords } from '../steps.ts';

/** The latest run of the job, together with a second one that overlaps it. */
export interface JobRun extends RunBegins {
  readonly line: number;
  readonly requests: SeenRequest[];
  /** The request at which its fault began. */
  hit?: SeenRequest;
  /** Whether the store has denied it anything. */
  wasDenied?: boolean;
  /** The line in which it reported success. */
  success?: number;
  failure?: string;
}

const causes: Readonly<Record<RequestFault, string>> = {
  refuse: 'refused',
  'refuse-retries': 'refused every try of',
  'refuse-rest': 'refused everything from',
  'lose-answer': 'lost the answer to',
  kill: 'killed after',
  overlap: 'a second run overlapped at',
};

/** The runs of the job and the faults that they have met, by which a violation is explained. */
export class Runs implements View {
  count = 0;
  latest: JobRun = { line: 0, days: 0, requests: [] };
  /** What the store denies now. */
  readonly denying = new Set<string>();
  /** The last fault that the job has met in this scenario. */
  cause: { readonly text: string; readonly line: number } | undefined;
  /** The point of a sweep whose fault the job has met last. */
  point: Omit<GridCell, 'outcome'> | undefined;
  #next: ReturnType<typeof observed.point.in>;
  /** The steps that do what a sweep did last. */
  #steps: readonly BackupStep[] | undefined;
  #isNightly = false;
  #denial = '';

  constructor(private readonly context: CheckContext) {}

  readonly follow: Follower = (event, line, call) => {
    if (event.type === 'scenario') {
      this.cause = this.point = this.#next = this.#steps = undefined;
      this.#isNightly = event.steps.length === 1 && event.steps[0]?.do === 'nights';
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
    const message = cause ? `${cause.text}; ${violation.message}${this.#advice(violation)}` : violation.message;
    if (point) context.cell({ ...point, outcome: 'fails', detail: `${violation.property}: ${message}` });
    context.fail({ ...violation, message, lines, ...(steps && { steps }) });
  }

  /** What the job may have forgotten to declare. */
  #advice({ message }: Violation): string {
    if (this.cause?.text.startsWith(causes.overlap))
      return ' (if the scheduler forbids overlaps, declare `overlaps: false`)';
    const isLocked = /\block(ed)?\b/i.test(message) && !this.context.header.methods.includes('unlock');
    return isLocked ? ' (if a command removes stale locks, declare it as `unlock`)' : '';
  }

  #observe(event: HistoryEvent, line: number): void {
    const [begun, request] = [observed.run.in(event), observed.request.in(event)];
    this.#next = observed.point.in(event) ?? this.#next;
    if (begun) this.#begin(begun, line);
    if (request) this.#request(request, line);
    if (!observed.refusals.in(event)) return;
    this.latest.wasDenied = true;
    this.#meet(`the store was set to ${this.#denial}`, line);
  }

  #begin(begun: RunBegins, line: number): void {
    this.count += 1;
    this.latest = { ...begun, line, requests: [] };
    if (begun.disturbance?.do === 'breakSource') this.#meet(sourceWords[begun.disturbance.fault], line);
  }

  #request(request: SeenRequest, line: number): void {
    const { number, text, fault, status, isTruncated } = request;
    const { latest } = this;
    latest.requests.push(request);
    if (latest.disturbance || this.denying.size > 0)
      this.context.note('store', `${number}. ${text}: ${status}${fault ? ` (${fault})` : ''}`);
    if (isTruncated && latest.disturbance?.do === 'shortPages') this.#meet('listings came in short pages', line);
    if (fault === undefined || latest.hit) return;
    latest.hit = request;
    this.#meet(`${causes[fault]} request ${number}, \`${text}\``, line);
  }

  #meet(text: string, line: number): void {
    this.cause = { text, line };
    [this.point, this.#steps] = [this.#next?.point, this.#next?.steps];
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
