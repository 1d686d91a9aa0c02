import { type ProgressLine, progressLine, type Terminal } from '../../../cli/progress.ts';
import { plain } from '../../../reports/text.ts';
import { inert } from '../../../reports/wrapping.ts';
import type { Change } from '../index.ts';
import { labels, titleOf } from '../reports/titles.ts';

/** In a pipe, the state is printed after so many seconds, and again at this distance. */
const inPipe = { firstSeconds: 2, everySeconds: 15 };

/** Says how far a comparison has come, and what it has found. */
export class Progress {
  readonly #terminal: Terminal;
  readonly #line: ProgressLine;
  readonly #startMs = performance.now();
  readonly #said = new Set<string>();
  #state = 'starting';
  #dueSeconds = inPipe.firstSeconds;

  /** For the builds. What both say is written once. */
  readonly ofBuilds: Terminal = { write: (text) => this.say(text) };

  constructor(terminal: Terminal) {
    this.#terminal = terminal;
    this.#line = progressLine(terminal);
  }

  /** Since the command began. */
  get elapsedMs(): number {
    return performance.now() - this.#startMs;
  }

  /** Keeps telling the state while the work goes on. */
  async during<T>(work: () => Promise<T>): Promise<T> {
    const timer = setInterval(() => this.#tick(), 1_000);
    try {
      return await work();
    } finally {
      clearInterval(timer);
      this.#line.clear();
    }
  }

  /** What is being done now. */
  show(state: string): void {
    this.#state = state;
    this.#line.show(`${this.#seconds()} s: ${state}`);
  }

  /** Writes a line that stays. */
  say(text: string): void {
    if (this.#said.has(text)) return;
    this.#said.add(text);
    this.#line.clear();
    this.#terminal.write(`${inert(plain(text))}\n`);
  }

  /** Tells of a finding. */
  found({ severity, symptoms: [symptom] }: Change): void {
    const place = symptom.run === 0 ? (symptom.source ?? 'a law') : `scenario ${symptom.run}`;
    this.say(`found after ${this.#seconds()} s, in ${place}: ${labels[severity]}: ${titleOf(symptom)}`);
  }

  #tick(): void {
    this.show(this.#state);
    if (this.#terminal.isTTY === true || this.#seconds() < this.#dueSeconds) return;
    this.#dueSeconds = this.#seconds() + inPipe.everySeconds;
    this.say(`${this.#seconds()} s: ${this.#state}`);
  }

  #seconds(): number {
    return Math.round(this.elapsedMs / 1000);
  }
}
