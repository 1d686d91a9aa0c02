/**
 * Plays an operator's procedure on one open store, beside the load. It can pause within any step, so that the faults of
 * a scenario interrupt that step. It judges nothing: `checks/procedures.ts` does that from the history.
 */

import { texts } from '../../../../model/util/schema.ts';
import { durations } from '../../../host/durations.ts';
import { answerOf } from '../../history/answers.ts';
import { DriverError, type Outcome, problemOf, type Run, Stopped, seconds, THREW } from '../../history/run.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { longestStallMs } from '../driver/budget.ts';
import { replicationOf } from '../driver/design.ts';
import { changedBy, type Procedure, type ProcedureStep } from '../driver/procedures.ts';
import type { Store } from '../driver/store.ts';
import { someOf } from '../state/dataset.ts';
import { type Milestone, ProcedureProgress } from '../state/progress.ts';
import { MixedStates } from './mixedStates.ts';

const asMoves = answerOf('openMoves', texts);

/** A step has failed although nothing had disturbed it. That is no finding about the store. */
class Mistake extends DriverError {
  constructor(message: string) {
    super('runStep', '');
    this.message = message;
  }
}

/** One procedure on one cluster. */
export class Rehearsal {
  private readonly name: string;
  private readonly procedure: Procedure;
  private readonly driver: Store;
  private readonly run: Run;
  private readonly cluster: Cluster;
  private readonly look: () => Promise<unknown>;
  /** The index of the step that is under way, or is next. */
  #at = 0;
  /** The index of the step that has begun last. */
  #begun = -1;
  /** Whether the step before has failed. */
  #hasFailed = false;
  /** The command that is under way. */
  #command: Promise<unknown> | undefined;
  /** The conditions that did not hold before the commands which they follow. */
  readonly #unmet = new Set<number>();
  readonly #progress: ProcedureProgress;
  readonly #states: MixedStates;

  /** @param look is called again and again while a step is awaited. */
  constructor(
    name: string,
    procedure: Procedure,
    driver: Store,
    run: Run,
    cluster: Cluster,
    look: () => Promise<unknown>,
  ) {
    this.name = name;
    this.procedure = procedure;
    this.driver = driver;
    this.run = run;
    this.cluster = cluster;
    this.look = look;
    this.#progress = run.view(ProcedureProgress);
    this.#states = new MixedStates(driver, run, cluster, (text) => this.#tell('left out', text));
  }

  /** Takes the steps before one, and pauses `ms` into that step, or at its end if that comes first. */
  async pauseIn(index: number, ms: number): Promise<void> {
    await this.#advanceTo(index);
    const step = this.procedure.steps[index];
    if (step === undefined || this.#progress.isOver) return;
    await this.#begin(step);
    // A fault must not race with the driver for a server that it is starting or stopping.
    const changesNodes = changedBy(step).length > 0;
    if (step.isCondition) await this.run.until(() => this.#holds(index, this.run.settleMs), ms);
    else {
      await this.#awaitFirstMove();
      const outcome = await this.#outcome(changesNodes ? this.#limitOf(step) : ms);
      if (outcome.is === 'rejected' || (changesNodes && outcome.is === 'pending'))
        return this.#stop(this.#failure(step, problemOf(outcome, this.#limitOf(step))));
    }
    if (changesNodes) await this.run.sleep(ms);
  }

  /** Kills the command that is under way. One that has ended by itself meanwhile was not interrupted. */
  async kill(): Promise<void> {
    if (this.#command === undefined || (await this.#outcome(1)).is !== 'pending') return;
    await this.#killStep();
    if ((await this.#outcome(durations.procedures.killedMs(this.run.settleMs))).is === 'rejected')
      this.#tell('killed', `the command of step ${this.#at + 1} was killed`);
  }

  /** Ends the faults, does what the procedure lists for an interruption, and takes the remaining steps. */
  async finish(): Promise<void> {
    if (this.#progress.isOver) return;
    await this.cluster.nodes.endFaults();
    if (this.#progress.isInterrupted) await this.#recover();
    await this.#advanceTo(this.procedure.steps.length);
    if (this.#progress.isOver) return;
    await this.#states.hold();
    if (!this.#progress.isInterrupted) await this.#noteNewLeader();
    this.#tell('finished', `${this.name} ran to its end`);
    if (this.#progress.isInterrupted) await this.#expectService(`${this.name} ran to its end`);
    await this.#awaitMoves();
  }

  /** A tool may look at the cluster for long before it moves anything, and an interruption would show nothing then. */
  async #awaitFirstMove(): Promise<void> {
    if (this.driver.openMoves === undefined) return;
    const hasBegun = async () =>
      (await this.#outcome(1)).is !== 'pending' || Boolean((await this.#openMoves())?.length);
    await this.run.until(hasBegun, durations.procedures.beginMs(this.run.settleMs));
  }

  #openMoves(): Promise<readonly string[] | undefined> {
    const ask = async () => asMoves(await this.driver.openMoves?.());
    return this.run.attempt({ method: 'openMoves', kept: (value) => ({ value }) }, ask);
  }

  async #advanceTo(index: number): Promise<void> {
    for (const step of this.procedure.steps.slice(this.#at, index)) {
      if (this.#progress.isOver) return;
      if (this.run.isFailing) return this.#stop('a promise was broken');
      if (this.#begun < this.#at) await this.#begin(step);
      const problem = await this.#complete(step);
      const next = this.procedure.steps[this.#at + 1];
      // A command may have done its work before it was interrupted. Only a condition that did not hold before can tell.
      const mayGoOn = this.#progress.isInterrupted && !step.isCondition && this.#unmet.has(this.#at + 1);
      if (problem !== undefined && !mayGoOn) return this.#stop(this.#failure(step, problem));
      this.#hasFailed = problem !== undefined;
      this.#at += 1;
      if (next !== undefined && !this.run.isFailing) await this.#states.compareAfter(step);
    }
  }

  async #begin(step: ProcedureStep): Promise<void> {
    const [{ driver, run, name }, index] = [this, this.#at];
    const { steps } = this.procedure;
    this.#begun = index;
    for (let next = index + 1; !step.isCondition && steps[next]?.isCondition; next += 1)
      if (!(await this.#holds(next, run.settleMs))) this.#unmet.add(next);
    this.#tell('step', `step ${index + 1} of ${name}: ${step.text}`);
    if (step.isCondition) return;
    this.#states.expect(step);
    this.#command = run.invoke({ method: 'runStep', args: [name, index] }, () => driver.runStep?.(name, index));
    this.#command.catch(() => {});
  }

  /** Waits for the step that is under way, and gives its problem if it has failed. */
  async #complete(step: ProcedureStep): Promise<string | undefined> {
    const [{ run }, index, ms] = [this, this.#at, this.#limitOf(step)];
    if (step.isCondition) {
      let holds = false;
      await run.until(async () => {
        await this.look();
        holds = await this.#holds(index, ms);
        return holds || run.isFailing;
      }, ms);
      if (holds && this.#unmet.has(index))
        this.#tell('effect', `the condition of step ${index + 1} did not hold before, and came to hold`);
      return holds ? undefined : this.#neverHeld('runStep', ms);
    }
    const outcome = await this.#awaitCommand(ms);
    this.#command = undefined;
    if (outcome.is !== 'answered') return problemOf(outcome, ms);
    if (typeof outcome.value === 'string' && outcome.value !== '') this.#tell('effect', outcome.value);
    return undefined;
  }

  /** A command that outlasts its time is killed. */
  async #awaitCommand(ms: number): Promise<Outcome<unknown>> {
    const hasEnded = async () => (await this.#outcome(ms / 200)).is !== 'pending' || this.run.isFailing;
    await this.run.until(() => this.look().then(hasEnded), ms);
    const outcome = await this.#outcome(1);
    if (outcome.is !== 'pending') return outcome;
    await this.#killStep();
    const killed = await this.#outcome(durations.procedures.killedMs(this.run.settleMs));
    const cause = killed.is === 'rejected' ? killed.error : undefined;
    this.#command = Promise.reject(new Error(`it did not end within ${seconds(ms)} (see timeoutMs)`, { cause }));
    return this.#outcome(1);
  }

  async #recover(): Promise<void> {
    const { driver, run, name } = this;
    const { steps, recover = [] } = this.procedure;
    const interrupted = steps[this.#at];
    if (interrupted && this.#command) await this.#awaitCommand(this.#limitOf(interrupted));
    if (recover.length > 0) await this.#states.awaitOperator();
    for (const [index, step] of recover.entries()) {
      if (run.isFailing) return;
      const ms = step.timeoutMs ?? run.settleMs;
      const take = async () => ({ answer: await driver.runRecovery?.(name, index) });
      let hasSucceeded = false;
      this.#tell('step', `step ${index + 1} of the recovery: ${step.text}`);
      await run.until(async () => {
        const result = await run.attempt({ method: 'runRecovery', args: [name, index] }, take, ms);
        hasSucceeded = result !== undefined && (!step.isCondition || result.answer === true);
        return hasSucceeded || run.isFailing;
      }, ms);
      if (hasSucceeded || run.isFailing) continue;
      const failure = this.#failure(step, this.#neverHeld('runRecovery', ms));
      this.#tell('recovery fails', `after an interruption of ${name}, its recovery fails: ${failure}`);
    }
  }

  /** Leaves the procedure where it is. The final check then demands nothing of the nodes that it has left halfway. */
  async #stop(reason: string): Promise<void> {
    const { run, name } = this;
    const isMistake = !this.#progress.isInterrupted && !run.isFailing;
    const mistake = new Mistake(`the procedure ${name} fails without any fault: ${reason}`);
    const when = `${name} was left at step ${this.#at + 1}`;
    this.#tell('unfinished', `${when}: ${reason}`);
    if (this.#command !== undefined) await this.#killStep();
    if (!isMistake) await this.#expectService(when);
    else if (!(await this.#states.serves(durations.waits.slowCallMs(run.settleMs)))) throw mistake;
    await this.#states.leaveOutLaggards();
    if (!isMistake) return this.#awaitMoves();
    // A step may have failed because the store has lost data, which would be the finding.
    await this.cluster.heal();
    throw mistake;
  }

  /** A driver that can restore its quorum, or a store that has already failed, is left to the final check. */
  async #expectService(when: string): Promise<void> {
    const { driver, run, cluster } = this;
    const ms = Math.max(run.settleMs, longestStallMs(driver.budget)) + cluster.nodes.outages.cutMs;
    if ((await this.#states.serves(ms)) || run.isFailing || replicationOf(driver).restoreQuorum) return;
    const advice = this.procedure.recover?.length ? 'its recovery has not helped' : 'it lists nothing under recover';
    const cause = cluster.client.data.thrownBy('write') || cluster.client.data.thrownBy('read');
    this.#tell(
      'no service',
      `after an interruption, writes are refused for ${seconds(ms)}: ${when}, and ${advice}${cause}`,
    );
    throw new Stopped(`${when}, and the store refuses writes`);
  }

  async #noteNewLeader(): Promise<void> {
    const { nodes, roles, liveness } = this.cluster;
    const [former, leader] = [nodes.membership.leader, await roles.leader(liveness.answerMs)];
    if (leader !== undefined && leader !== former) this.#tell('effect', `${leader} leads in the place of ${former}`);
  }

  async #awaitMoves(): Promise<void> {
    const { driver, run } = this;
    if (driver.openMoves === undefined || run.isFailing) return;
    let open: readonly string[] | undefined;
    const haveEnded = await run.until(async () => {
      open = await this.#openMoves();
      return open?.length === 0 || run.isFailing;
    });
    const state = open ? `${someOf(open)} has not ended` : `openMoves() ${run.problemWith('openMoves')}`;
    if (!haveEnded) this.#tell('move stays open', `${seconds(run.settleMs)} after ${this.name}, ${state}`);
  }

  async #holds(index: number, ms: number): Promise<boolean> {
    const { driver, name } = this;
    const ask = async () => (await driver.runStep?.(name, index)) === true;
    const request = { method: 'runStep', args: [name, index], kept: (value: boolean) => ({ value }) };
    return (await this.run.attempt(request, ask, ms)) === true;
  }

  #outcome(ms: number): Promise<Outcome<unknown>> {
    return this.run.within(ms, () => this.#command);
  }

  async #killStep(): Promise<void> {
    await this.run.attempt('killStep', () => this.driver.killStep?.());
  }

  /** A store may give a procedure up when it is interrupted, and waiting long for that would only cost time. */
  #limitOf({ timeoutMs }: ProcedureStep): number {
    const { settleMs } = this.run;
    if (this.#hasFailed) return timeoutMs ?? durations.procedures.afterFailureMs(settleMs);
    return timeoutMs ?? (this.#progress.isInterrupted ? settleMs : durations.procedures.stepMs(settleMs));
  }

  #neverHeld(method: string, ms: number): string {
    const problem = this.run.problemWith(method);
    return `did not succeed within ${seconds(ms)}${problem === undefined ? '' : `, and last ${problem}`}`;
  }

  /** A command does not throw in the eyes of whoever has written it in a file. */
  #failure({ text, place }: ProcedureStep, problem: string): string {
    return `${place === undefined ? '' : `${place}: `}"${text}" ${problem.replace(THREW, 'failed:')}`;
  }

  #tell(is: Milestone['is'], text: string): void {
    this.run.observe('procedure', { name: this.name, is, text } satisfies Milestone, text);
  }
}
