import type { Progress } from '../engine/index.ts';
import { counted, plain } from '../reports/text.ts';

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
      terminal.write(`${ERASE_LINE}${plain(text).slice(0, Math.max(10, (terminal.columns ?? 80) - 1))}`);
    },
    clear: () => {
      if (visible) terminal.write(ERASE_LINE);
      visible = false;
    },
  };
}

/** In a pipe, work is named when it has taken so many seconds, and again at this distance. */
const inPipe = { firstSeconds: 3, everySeconds: 30 };

/** The progress line of work that takes minutes. A pipe gets its latest text at intervals, until `end`. */
export function lastingProgress(terminal: Terminal, first: string): ProgressLine & { end(): void } {
  const line = progressLine(terminal);
  if (terminal.isTTY === true) return { ...line, end: line.clear };
  let [latest, seconds] = [first, 0];
  const timer = setInterval(() => {
    seconds += inPipe.everySeconds;
    terminal.write(`after ${seconds} s, ${plain(latest)}\n`);
  }, 1000 * inPipe.everySeconds);
  const show = (text: string): void => {
    latest = text;
  };
  return { ...line, show, end: () => clearInterval(timer) };
}

/** Does a piece of work, and says that it goes on: on a terminal in the progress line, elsewhere in a line whenever it takes long. */
export async function announced<T>(terminal: Terminal, text: string, work: () => Promise<T>): Promise<T> {
  const line = progressLine(terminal);
  let seconds = 0;
  line.show(text);
  const timer = setInterval(() => {
    seconds += 1;
    const going = `${plain(text)}, for ${seconds} s now`;
    if (terminal.isTTY === true) line.show(going);
    else if (seconds === inPipe.firstSeconds || seconds % inPipe.everySeconds === 0) terminal.write(`${going}\n`);
  }, 1_000);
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
export function progressText(progress: Progress, elapsedMs = 0, limitMs = Number.POSITIVE_INFINITY): string {
  const { phase, done, of, failures } = progress;
  switch (phase) {
    case 'laws':
      return `laws ${done}/${of}, ${counted(failures, 'finding')}`;
    case 'scenarios':
      return [`runs ${done}/${of}`, ...pace(progress, elapsedMs, limitMs), counted(failures, 'finding')].join(', ');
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
  return [`${rate} commands/s`, seconds < 100 ? `${seconds} s left` : `${Math.round(seconds / 60)} min left`];
}
