/**
 * Lets two processes of a library work on one folder, and then ends one of them before the other. Either may be refused
 * or made to wait, so nothing that they do is a failure here. Only what they acknowledge counts, as any other write.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { amount } from '../../../reports/cases/figures.ts';
import { durations } from '../../host/durations.ts';
import type { CommandClient } from '../clients/commands.ts';
import { within } from '../history/run.ts';
import type { Meeting } from '../stores/driver/library.ts';
import type { Answer } from '../stores/driver/store.ts';

/** How much each process does beside the other, and how often one is refused before it is left alone. */
const ENOUGH = { writes: 20, writesAlone: 5, reads: 2, refusals: 2 };

/** The commands of one side, whose failures are no crash of the store. */
export interface Side {
  readonly client: CommandClient;
  /** Runs a write when it is its turn on this side. */
  inTurn(write: () => Promise<Answer>): Promise<Answer>;
  /** Kills what runs. Nothing starts afterwards. */
  kill(): Promise<void>;
}

/** One side with the count of its calls. A process that is refused is started again by the next call, as a supervisor would. */
class Party {
  private readonly side: Side;
  takesWrites = false;
  pending = 0;
  done = 0;
  refused = 0;
  #isEnding = false;

  constructor(side: Side) {
    this.side = side;
  }

  send(id: string, value?: string): Promise<Answer> {
    return this.#count(this.side.inTurn(() => this.side.client.send(id, value)));
  }

  /** A read beside a writer may be stale or see half a write, so its output is not judged. */
  async keepReading(): Promise<void> {
    while (!this.#isEnding) {
      await this.#count(this.side.client.readUnjudged()).catch(() => {});
      await sleep(durations.commands.pollMs);
    }
  }

  async close(): Promise<void> {
    this.#end();
    await this.side.client.endWriter();
  }

  kill(): Promise<void> {
    this.#end();
    return this.side.kill();
  }

  #end(): void {
    this.takesWrites = false;
    this.#isEnding = true;
  }

  async #count<Result>(call: Promise<Result>): Promise<Result> {
    this.pending += 1;
    try {
      const result = await call;
      this.done += 1;
      return result;
    } catch (error) {
      this.refused += 1;
      throw error;
    } finally {
      this.pending -= 1;
    }
  }
}

/** One meeting of two processes. The kit's load supplies their writes. */
export class Encounter {
  private readonly settleMs: number;
  readonly #first: Party;
  readonly #second: Party;
  #isOver = false;

  /** @param settleMs how long a process may take to start or to end. */
  constructor(newSide: () => Side, settleMs: number) {
    this.settleMs = settleMs;
    this.#first = new Party(newSide());
    this.#second = new Party(newSide());
  }

  /** Gives a write to the less busy writer, so that one which waits does not hold up the load. Undefined once it is over. */
  async send(id: string, value?: string): Promise<Answer | undefined> {
    while (!this.#isOver) {
      const takers = [this.#second, this.#first].filter(({ takesWrites }) => takesWrites);
      const [taker] = takers.sort((one, other) => one.pending - other.pending);
      if (taker !== undefined) return taker.send(id, value);
      await sleep(durations.commands.pollMs);
    }
    return undefined;
  }

  /** Says what the second process has done, or nothing if the first has not worked. */
  async play(meeting: Meeting): Promise<string | undefined> {
    const beganMs = performance.now();
    this.#first.takesWrites = true;
    await this.#until(() => this.#first.done > 0, this.settleMs);
    const proof = this.#first.done > 0 ? await this.#meet(meeting, performance.now() - beganMs) : undefined;
    const both = [this.#first, this.#second];
    await within(this.settleMs, () => Promise.all(both.map((party) => party.close())));
    await this.#until(() => both.every(({ pending }) => pending === 0), this.settleMs);
    return proof;
  }

  /** Leaves no process, and lets the waiting writes go. */
  async end(): Promise<void> {
    this.#isOver = true;
    await Promise.all([this.#first.kill(), this.#second.kill()]);
  }

  /** @param startMs how long the first process has taken to its first write. All waits grow with it on a busy machine. */
  async #meet(meeting: Meeting, startMs: number): Promise<string> {
    const { second: role, leaves, isKilled, phase, leastMs = 0 } = meeting;
    const first = this.#first;
    const second = this.#second;
    const patienceMs = durations.commands.besideMs(startMs);
    if (role === 'reader') void second.keepReading();
    else second.takesWrites = true;

    if (role !== 'successor') {
      const enough = role === 'reader' ? ENOUGH.reads : ENOUGH.writes;
      await this.#until(() => second.done >= enough || second.refused >= ENOUGH.refusals, patienceMs);
      await this.#until(() => second.done === 0, leastMs);
      // The first may only now overwrite what the second has done.
      await this.#advance(first, patienceMs);
    }
    await sleep((startMs * phase) / 100);
    const beside = this.#outcome(role);

    const leaving = leaves === 'first' ? first : second;
    // The other must outlive it, or its own closing could undo the harm. One that still waits for its turn cannot end.
    const closingMs = leaving.done > 0 ? durations.commands.closingMs(startMs) : patienceMs;
    await (isKilled ? leaving.kill() : within(closingMs, () => leaving.close()));
    await this.#advance(leaving === first ? second : first, patienceMs);
    return role === 'successor'
      ? `a second process began while the first was ending, and ${this.#outcome(role)}`
      : `a second process ran beside the first, and ${beside}`;
  }

  #outcome(role: Meeting['second']): string {
    const { done, refused } = this.#second;
    if (done > 0) return role === 'reader' ? 'read the store' : `acknowledged ${amount(done, 'write')}`;
    return refused > 0 ? 'was refused' : 'waited';
  }

  #advance(party: Party, ms: number): Promise<void> {
    const { done } = party;
    return this.#until(() => !party.takesWrites || party.done >= done + ENOUGH.writesAlone, ms);
  }

  async #until(holds: () => boolean, ms: number): Promise<void> {
    const endMs = performance.now() + ms;
    while (!holds() && !this.#isOver && performance.now() < endMs) await sleep(durations.commands.pollMs);
  }
}
