import { TargetError } from '../../../adapters/adapter.ts';
import type { Wire } from '../../../adapters/starrocks/connection/wire.ts';
import type { Simulation } from './simulation.ts';

/** A pause holds the thread of a statement, and the scenario goes on without its answer. */
export class StatementHeld extends TargetError {
  constructor() {
    super('unable', 'the statement is held by a pause');
  }
}

/** The kit's connections to a stepped frontend. While a statement is held on the first, the next ones use a spare one. */
export class Clients {
  /** Without one, a statement that is held is waited for. */
  spare: Wire | undefined;
  readonly #simulation: Simulation;
  readonly #first: Wire;
  /** The end of the statement that was left. */
  #left: Promise<void> | undefined;
  /** Takes the suspended command to its end. */
  #resume: (() => Promise<unknown>) | undefined;

  constructor(simulation: Simulation, first: Wire) {
    this.#simulation = simulation;
    this.#first = first;
  }

  /** A statement that was left, or a suspended command, has not ended yet. */
  get isBusy(): boolean {
    return this.#left !== undefined || this.#resume !== undefined;
  }

  /**
   * A connection whose statements step the simulation. They reject with a `StatementHeld` when they are left.
   * @param needsDaemons false for statements that only read views, so that they wake no daemon that oversleeps
   */
  wire(needsDaemons: boolean): Wire {
    const ask: Wire['ask'] = async (sql, widths) => {
      const answer = ((this.isBusy && this.spare) || this.#first).ask(sql, widths);
      await this.#await(this.#simulation.admit(answer), needsDaemons);
      return answer;
    };
    return { ...this.#first, ask };
  }

  /** Does the work of a command. If any thread is held while it waits, it is suspended until `settle`, and this gives nothing. */
  async suspendable<T>(work: () => Promise<T>): Promise<T | undefined> {
    const simulation = this.#simulation;
    if (this.spare === undefined || this.isBusy || simulation.notices.isHolding) return work();
    const suspended = new Promise<{ resume(): void }>((onSuspended) => {
      simulation.suspend = () => new Promise((resume) => onSuspended({ resume }));
    });
    const ended = work().then((result) => ({ result }));
    const first = await Promise.race([ended, suspended]).finally(() => {
      simulation.suspend = undefined;
    });
    if ('result' in first) return first.result;
    simulation.notices.hasSuspendedCommand = true;
    this.#resume = () => {
      [this.#resume, simulation.notices.hasSuspendedCommand] = [undefined, false];
      first.resume();
      return ended;
    };
    return undefined;
  }

  /** Lets time pass until what was left or suspended has ended. After a reset it would never be answered. */
  async settle(): Promise<void> {
    await this.#resume?.();
    if (this.#left !== undefined) await this.#simulation.until(this.#left);
  }

  async #await(ended: Promise<unknown>, needsDaemons: boolean): Promise<void> {
    const { notices, suspend } = this.#simulation;
    const held =
      this.spare === undefined || this.isBusy || suspend !== undefined
        ? []
        : [notices.statementHeld().then(() => true)];
    if (!(await this.#simulation.until(Promise.race([ended.then(() => false), ...held]), needsDaemons))) return;
    notices.hasLeftStatement = true;
    this.#left = ended.then(() => {
      this.#left = undefined;
    });
    throw new StatementHeld();
  }
}
