/**
 * Tells from the logs of a copy whether its start makes progress. No fixed limit suits a first start, which takes a
 * second or many minutes, depending on the image, its scripts and the machine.
 */

import type { ProgramLog } from '../../../reports/cases/kind.ts';
import { durations } from '../../host/durations.ts';

/** Times, process ids and addresses differ between two lines that say the same. */
const gistOf = (line: string): string => line.replace(/[\da-f]*\d[\da-f]*/gi, '').replace(/\s+/g, ' ');

/** The start of one copy. */
export class StartProgress {
  private readonly logs: () => Promise<readonly ProgramLog[]>;
  private readonly ends: () => ReadonlyMap<string, number>;
  private readonly now: () => number;
  readonly #said = new Set<string>();
  readonly #beganMs: number;
  #newsMs: number;
  #lookedMs: number;
  /** How often each node had ended when a service last said something new. */
  #endsAtNews: ReadonlyMap<string, number> = new Map();
  #endsAtLook: ReadonlyMap<string, number> = new Map();

  /** @param ends gives how often each node has ended by itself. */
  constructor(
    logs: () => Promise<readonly ProgramLog[]>,
    ends: () => ReadonlyMap<string, number>,
    now = () => performance.now(),
  ) {
    this.logs = logs;
    this.ends = ends;
    this.now = now;
    this.#beganMs = now();
    this.#newsMs = this.#beganMs;
    this.#lookedMs = this.#beganMs;
  }

  /** For how long no service has said anything new. A start that never stops talking counts as silent in the end. */
  get quietMs(): number {
    return this.now() - Math.min(this.#newsMs, this.#beganMs + durations.compose.longestStartMs);
  }

  /** The nodes that have ended twice more since then. */
  get repeating(): readonly string[] {
    return [...this.#endsAtLook].flatMap(([node, ends]) => (ends >= (this.#endsAtNews.get(node) ?? 0) + 2 ? node : []));
  }

  /** Reads the logs, unless it has just done so and no node has ended since. */
  async look(): Promise<void> {
    const ends = this.ends();
    const hasEnded = [...ends].some(([node, count]) => count > (this.#endsAtLook.get(node) ?? 0));
    if (!hasEnded && this.now() - this.#lookedMs < durations.compose.readLogsEveryMs) return;
    const known = this.#said.size;
    for (const { name, text } of await this.logs())
      for (const line of text.split('\n')) this.#said.add(`${name} ${gistOf(line)}`);
    this.#lookedMs = this.now();
    this.#endsAtLook = ends;
    if (this.#said.size === known) return;
    this.#newsMs = this.#lookedMs;
    this.#endsAtNews = ends;
  }
}
