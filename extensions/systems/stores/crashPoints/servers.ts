/**
 * Starts and stops a store's nodes on each state of their disks that a crash could leave, and notices servers that end
 * by themselves. These calls stay out of the history, so to the other checks all nodes are stopped meanwhile.
 */

import { durations } from '../../../host/durations.ts';
import { DriverError, MethodFailure, problemOf, type Run, withCauses } from '../../history/run.ts';
import type { CallCrashPoints } from '../driver/crashPoints.ts';
import { asReplicated } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';

const { longestCallMs, pollMs, abandonTryMs, startPollMs, unaidedMs, questionMs } = durations.crashPoints;

/** A server that has ended by itself. */
export interface Exit {
  readonly node: string;
  readonly text: string;
}

/** How a wait has ended. */
export type WaitResult =
  { readonly is: 'done' } | { readonly is: 'late' } | { readonly is: 'exited'; readonly exit: Exit };

/** The user has asked for crash points, and gets no verdict without them. */
export class Unjudgeable extends DriverError {
  constructor(reason: string) {
    super('crashPoints', reason);
    this.message = `crash points cannot be judged: ${reason}`;
  }
}

/**
 * No real crash sets a store back, so a client may rightly refuse it. If restarts do not help, no further step may use
 * the system. The run then begins again without the fault, or has no verdict if the user has named it.
 */
export class ClientRemembers extends MethodFailure {
  /** @param refusal what the read has thrown. */
  constructor(refusal: string | undefined) {
    const advice = "let the driver's stop() make a new client once all nodes are down";
    const seen = `the store answers no read on folders on which it has served before${refusal ? ` (${refusal})` : ''}`;
    const reason = `${seen}, so its client seems to remember a later state; ${advice}`;
    super('crashPoints', reason);
    this.message = `crash points cannot be judged: ${reason}`;
  }
}

/** The servers of one open store. */
export class Servers {
  readonly driver: Store;
  readonly run: Run;
  /** How often nodes were started. */
  starts = 0;
  /** The nodes whose `start` has thrown. */
  readonly #unstarted = new Map<string, string>();

  constructor(driver: Store, run: Run) {
    this.driver = driver;
    this.run = run;
  }

  get #callMs(): number {
    return durations.calls.usualMs(this.run.settleMs);
  }

  /** Asks the machine on which the servers run. */
  readonly ask: CallCrashPoints = (name, ...args) =>
    this.must('crashPoints', longestCallMs, () => {
      if (this.driver.crashPoints === undefined) throw new Error('the kit has not supplied it');
      return this.driver.crashPoints(name, ...args);
    });

  /** @throws DriverError if the method throws or hangs. */
  async must<Result>(method: string, ms: number, work: () => Promise<Result>): Promise<Result> {
    const outcome = await this.run.within(ms, work);
    if (outcome.is === 'answered') return outcome.value;
    throw new DriverError(method, problemOf(outcome, ms));
  }

  /** A driver's `start` may look at the data or repair it, and so may fail where the server would. */
  async start(nodes = this.driver.nodes): Promise<void> {
    const startOne = async (node: string): Promise<void> => {
      this.#unstarted.delete(node);
      const outcome = await this.run.within(this.#callMs, () => this.driver.start(node));
      if (outcome.is === 'pending') throw new DriverError('start', problemOf(outcome, this.#callMs));
      if (outcome.is === 'rejected') this.#unstarted.set(node, `start(${node}) threw: ${withCauses(outcome.error)}`);
    };
    this.starts += 1;
    await Promise.all(nodes.map(startOne));
  }

  async stop(nodes = this.driver.nodes): Promise<void> {
    await Promise.all(nodes.map((node) => this.must('stop', this.#callMs, () => this.driver.stop(node))));
  }

  /** The first of these nodes that has ended or could not be started. */
  async exitAmong(nodes: readonly string[]): Promise<Exit | undefined> {
    const unstarted = [...this.#unstarted].map(([node, text]) => ({ node, text }));
    return [...unstarted, ...(await this.ask('exits'))].find(({ node }) => nodes.includes(node));
  }

  /**
   * Tries something until it holds, until one of the watched nodes has ended, or for `ms`. A try that hangs is left
   * behind after a while, since its connection may be one to a server that is gone.
   *
   * @param holds must not reject.
   */
  async waitUntil(holds: () => Promise<boolean>, watched: readonly string[], ms: number): Promise<WaitResult> {
    const beganMs = performance.now();
    let tried: Promise<boolean> | undefined;
    let triedMs = 0;
    let watchedMs = 0;
    for (;;) {
      const spentMs = performance.now() - beganMs;
      if (tried === undefined || spentMs > abandonTryMs(triedMs, this.run.settleMs)) {
        tried = holds();
        triedMs = spentMs;
      }
      const current = tried;
      const outcome = await this.run.within(pollMs, () => current);
      if (outcome.is === 'answered' && outcome.value) return { is: 'done' };
      if (spentMs > ms) return { is: 'late' };
      if (spentMs >= watchedMs + pollMs) {
        watchedMs = spentMs;
        const exit = await this.exitAmong(watched);
        if (exit) return { is: 'exited', exit };
      }
      if (outcome.is === 'pending') continue;
      tried = undefined;
      await this.run.sleep(startPollMs(spentMs));
    }
  }

  /** The same, but an operator restores the quorum where the design needs one. */
  async waitForService(holds: () => Promise<boolean>, watched: readonly string[], ms: number): Promise<WaitResult> {
    const replicated = asReplicated(this.driver);
    if (replicated?.restoreQuorum === undefined) return this.waitUntil(holds, watched, ms);
    const unaided = await this.waitUntil(holds, [], unaidedMs(this.run.settleMs));
    if (unaided.is === 'done') return unaided;
    await this.run.within(durations.calls.operatorMs(this.run.settleMs), () => replicated.restoreQuorum?.());
    return this.waitUntil(holds, watched, ms);
  }

  /** The node that leads now, if the design has one. */
  async leader(): Promise<string | undefined> {
    const replicated = asReplicated(this.driver);
    const outcome = await this.run.within(
      questionMs(this.run.settleMs),
      () => replicated?.fixedLeader ?? replicated?.leader?.(),
    );
    return this.driver.nodes.find((node) => outcome.is === 'answered' && outcome.value === node);
  }
}
