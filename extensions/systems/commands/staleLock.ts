/**
 * Decides whether a command that a lock has turned away counts as a store that does not open. Many libraries leave
 * their lock behind when they are killed, and let it expire, so a supervisor that tries again gets them going.
 */

import { statSync } from 'node:fs';
import { durations } from '../../host/durations.ts';
import { tailOf } from '../../host/processes/output.ts';
import { namesLock } from '../stores/driver/library.ts';

/** What all open copies of one library have learnt. */
export interface LockKnowledge {
  /** A lock has outlasted the wait. The run has its finding then, and spares the wait for each further crash state. */
  hasOutlasted: boolean;
}

/** The lock of one folder. */
export class StaleLock {
  private readonly log: string;
  private readonly settleMs: number;
  private readonly knowledge: LockKnowledge;
  #isPossible = false;
  #refusedSinceMs: number | undefined;

  /** @param log the file that gets the errors of the commands. */
  constructor(log: string, settleMs: number, knowledge: LockKnowledge) {
    this.log = log;
    this.settleMs = settleMs;
    this.knowledge = knowledge;
  }

  /** A process may have been killed. */
  expect(): void {
    this.#isPossible = true;
    this.#refusedSinceMs = undefined;
  }

  /** A command has got past the lock. */
  passed(): void {
    this.#isPossible = false;
  }

  /** Call it before a command starts. The result tells, once the command has failed, whether it may be tried again. */
  watch(): () => boolean {
    const sizeBefore = this.#logSize;
    let isExcused: boolean | undefined;
    return () => {
      isExcused ??= this.#mayExpire(this.#logSize - sizeBefore);
      return isExcused;
    };
  }

  get #logSize(): number {
    return statSync(this.log, { throwIfNoEntry: false })?.size ?? 0;
  }

  #mayExpire(printedBytes: number): boolean {
    if (!this.#isPossible || this.knowledge.hasOutlasted || printedBytes <= 0) return false;
    if (!namesLock(tailOf(this.log).slice(-printedBytes))) return false;
    this.#refusedSinceMs ??= performance.now();
    if (performance.now() - this.#refusedSinceMs < durations.commands.staleLockMs(this.settleMs)) return true;
    this.knowledge.hasOutlasted = true;
    return false;
  }
}
