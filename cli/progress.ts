import { asOwnWork } from '../adapters/realTime.ts';
import { redact } from '../adapters/secrets/redact.ts';
import type { Progress } from '../engine/index.ts';
import { counted, plain } from '../reports/text.ts';
import { inert } from '../reports/wrapping.ts';

/** A line on a terminal that says how far a long work has come. */
export interface ProgressLine {
  show(text: string): void;
  /** Takes the line away. */
  clear(): void;
}

/** Where the line is written: standard error, or whatever stands for it. */
export interface Terminal {
  readonly isTTY?: boolean;
  readonly columns?: number;
  readonly rows?: number;
  write(text: string): unknown;
}

/** A new text is shown at most this often. */
const PERIOD_MS = 80;
const ERASE_LINE = '\r\u001b[K';

/** No progress line. */
export const silent: ProgressLine = { show: () => undefined, clear: () => undefined };

/** A progress line on a terminal; nothing at all in a pipe. */
export function progressLine(terminal: Terminal, now: () => number = Date.now): ProgressLine {
  if (terminal.isTTY !== true) return silent;
  let shownAtMs = Number.NEGATIVE_INFINITY;
  let visible = false;
  return {
    show: (text) => {
      if (now() - shownAtMs < PERIOD_MS) return;
      shownAtMs = now();
      visible = true;
      // A line that wraps could not be erased.
      terminal.write(`${ERASE_LINE}${plain(redact(text)).slice(0, Math.max(10, (terminal.columns ?? 80) - 1))}`);
    },
    clear: () => {
      if (visible) terminal.write(ERASE_LINE);
      visible = false;
    },
  };
}

/** In a pipe, work is named when it has taken so many seconds, and again at this distance. */
const inPipe = { firstSeconds: 3, everySeconds: 30 };

/** How a search is followed. */
interface Following {
  /** When the command began, as `performance.now()` counts; now when absent. */
  readonly startMs?: number;
  readonly quiet?: boolean | undefined;
  /** After how many seconds a pipe first gets the state, and at which distance from then on. */
  readonly inPipe?: typeof inPipe;
}

/** Says how far a search has come and what it has found, on any kind of target. A pipe gets the state at intervals, so that CI sees it live. */
export class SearchProgress implements ProgressLine, Terminal {
  readonly #terminal: Terminal;
  readonly #line: ProgressLine;
  readonly #startMs: number;
  readonly #everySeconds: number;
  readonly #said = new Set<string>();
  #state = 'starting';
  #dueSeconds: number;
  #hasEnded = false;
  /** The lines of `showAbove` that are on the screen. */
  #above: readonly string[] = [];

  constructor(terminal: Terminal, { startMs = performance.now(), quiet, inPipe: pace }: Following = {}) {
    this.#terminal = quiet ? { write: () => undefined } : terminal;
    this.#line = progressLine(this.#terminal);
    this.#startMs = startMs;
    this.#everySeconds = (pace ?? inPipe).everySeconds;
    this.#dueSeconds = pace?.firstSeconds ?? this.#everySeconds;
  }

  /** Since the command began. */
  get elapsedMs(): number {
    return performance.now() - this.#startMs;
  }

  /** The same, in whole seconds. */
  get seconds(): number {
    return Math.round(this.elapsedMs / 1000);
  }

  /** Keeps telling the state while the work goes on. */
  async during<T>(work: () => Promise<T>): Promise<T> {
    const timer = setInterval(asOwnWork, 1_000, () => this.#tick());
    try {
      return await work();
    } finally {
      clearInterval(timer);
      this.clear();
    }
  }

  /** What is being done now. */
  show(state: string): void {
    this.#state = state;
    if (!this.#hasEnded) this.#line.show(`${this.seconds} s: ${state}`);
  }

  clear(): void {
    this.#line.clear();
    if (this.#above.length > 0) this.#terminal.write(`\u001b[${this.#above.length}A\r\u001b[J`);
    this.#above = [];
  }

  /** Shows nothing any more, although the work may go on. */
  end(): void {
    this.#hasEnded = true;
    this.clear();
  }

  /** Writes a line that stays, and its details below it, unless that line was written before. The texts may be untrusted. */
  say(text: string, ...details: readonly string[]): void {
    if (this.#hasEnded || this.#said.has(text)) return;
    this.#said.add(text);
    const above = this.#above;
    this.clear();
    this.#terminal.write(`${inert([text, ...details].map((line) => plain(line)).join('\n  '))}\n`);
    if (above.length > 0) this.showAbove(() => above.join('\n'));
  }

  /**
   * Shows a provisional result above the progress line, until the work ends. A pipe cannot take it back, and so gets
   * only the final one.
   */
  showAbove(textIn: (columns: number) => string): void {
    if (this.#hasEnded || this.#terminal.isTTY !== true) return;
    this.clear();
    const { columns, rows } = this.#terminal;
    // What has scrolled off the screen could not be erased.
    this.#above = inert(textIn(columns || 80))
      .split('\n')
      .slice(0, (rows || 24) - 2);
    this.#terminal.write(`${this.#above.join('\n')}\n`);
  }

  /** For targets that print while they start. What two builds both say is written once. */
  write(text: string): void {
    this.say(text);
  }

  #tick(): void {
    this.show(this.#state);
    if (this.#terminal.isTTY === true || this.seconds < this.#dueSeconds) return;
    this.#dueSeconds = this.seconds + this.#everySeconds;
    this.say(`${this.seconds} s: ${this.#state}`);
  }
}

/** Does a piece of work, and says that it goes on: on a terminal in the progress line, elsewhere in a line whenever it takes long. */
export async function announced<T>(terminal: Terminal, text: string, work: () => Promise<T>): Promise<T> {
  const line = progressLine(terminal);
  let seconds = 0;
  line.show(text);
  const tick = (): void => {
    seconds += 1;
    const going = `${plain(text)}, for ${seconds} s now`;
    if (terminal.isTTY === true) line.show(going);
    else if (seconds === inPipe.firstSeconds || seconds % inPipe.everySeconds === 0) terminal.write(`${going}\n`);
  };
  const timer = setInterval(asOwnWork, 1_000, tick);
  try {
    return await work();
  } finally {
    clearInterval(timer);
    line.clear();
  }
}

/**
 * How far a campaign has come, in words.
 *
 * @param elapsedMs since it began.
 * @param limitMs how long it may take.
 */
export function progressText(
  progress: Progress & { readonly isInFixedScenarios?: boolean },
  elapsedMs = 0,
  limitMs = Number.POSITIVE_INFINITY,
): string {
  const { phase, done, of, failures } = progress;
  const total = Number.isFinite(of) ? `/${of}` : '';
  switch (phase) {
    case 'laws':
      return `laws ${done}/${of}, ${counted(failures, 'finding')}`;
    case 'scenarios':
      if (progress.isInFixedScenarios && done === 0)
        return `running the fixed scenarios, ${counted(failures, 'finding')}`;
      return [`runs ${done}${total}`, ...pace(progress, elapsedMs, limitMs), counted(failures, 'finding')].join(', ');
    case 'shrinking':
      return `shrinking finding ${done + 1}/${of}`;
    default:
      return phase satisfies never;
  }
}

function pace({ done, of, commands }: Progress, elapsedMs: number, limitMs: number): readonly string[] {
  if (done === 0 || elapsedMs <= 0) return [];
  const rate = Number(((1000 * commands) / elapsedMs).toPrecision(2)).toLocaleString('en');
  const seconds = Math.max(0, Math.ceil(Math.min((elapsedMs * (of - done)) / done, limitMs - elapsedMs) / 1000));
  if (!Number.isFinite(seconds)) return [`${rate} commands/s`];
  return [`${rate} commands/s`, seconds < 100 ? `${seconds} s left` : `${Math.round(seconds / 60)} min left`];
}
