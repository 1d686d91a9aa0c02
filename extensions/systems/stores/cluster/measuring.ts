/**
 * Plays the two steps by which the table's faults take their lengths from the store: `awaitAnswer` lets a fault last
 * until the store has answered it, and `findWorstLoss` repeats it for as long as that may show a greater loss.
 */

import { durations } from '../../../host/durations.ts';
import type { Run } from '../../history/run.ts';
import { asSharded } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import type { StoreStep } from '../goals/step.ts';
import { NEXT_ROUND } from '../state/losses.ts';
import { Reaction } from '../state/reaction.ts';
import { Rounds } from '../state/rounds.ts';
import type { Cluster } from './cluster.ts';

/** These steps prepare a scenario or count on its first round, and are not repeated. */
const onlyOnce = new Set(['startWriters', 'writeOldKeys', 'outlast', 'countCopies']);

/** The measurements on one open store. */
export class Measuring {
  /** For how long the fault of this round lasts at least. */
  #faultMs = 0;
  /** Whether the fault of this round is aimed at an instant, and must not wait. */
  #isAimed = false;
  /** The longest that the store has taken to answer a fault. */
  #answerMs = 0;
  /** Whether the last fault has left other nodes running, which the node that it has hit must rejoin. */
  #mustRejoin = false;
  readonly #reaction: Reaction;
  readonly #rounds: Rounds;

  constructor(
    private readonly run: Run,
    private readonly cluster: Cluster,
  ) {
    this.#reaction = run.view(Reaction);
    this.#rounds = run.view(Rounds);
  }

  /** Whether a step is taken although the scenario will fail, since the table still lacks what it shows. */
  isWanted(step: number): boolean {
    return this.run.isMeasuring && this.#rounds.includes(step);
  }

  /** Whether a measurement has lost writes, and no read shows that all nodes follow again. The next row would then be that of a damaged cluster. */
  mayHaveDiverged({ nodes, readNode }: Store): boolean {
    const hasLost = (): boolean => this.cluster.client.data.ids.due.some(({ excuse }) => excuse === 'lost');
    return this.#rounds.isPlanned && nodes.length > 1 && readNode === undefined && hasLost();
  }

  /**
   * Holds a measured fault back until a write has just been acknowledged. A store that saves now and then cannot have saved
   * that write yet, so no round comes off without a loss by mere luck.
   */
  async awaitFreshWrite(): Promise<void> {
    const { run, cluster } = this;
    const isFirstFault = cluster.isLoaded && cluster.nodes.outages.isFaultless;
    if (isFirstFault && !this.#isAimed && this.#rounds.includes(run.step))
      await cluster.load.nextAcknowledgement(cluster.liveness.patienceMs);
  }

  /** Lets the faults in force last under load until the store has answered them, or has had its time for that. */
  async awaitAnswer(): Promise<void> {
    const { run, cluster } = this;
    const reaction = this.#reaction;
    if (cluster.nodes.outages.isFaultless || !cluster.isLoaded) return;
    const leastEndMs = performance.now() + this.#faultMs;
    const isOver = async (): Promise<boolean> => {
      if (run.isFailing && !run.isMeasuring) return true;
      if (reaction.awaitsElection && !reaction.isAnswered) await cluster.roles.leader(durations.waits.askForLeaderMs);
      return reaction.isComplete && performance.now() >= leastEndMs;
    };
    await cluster.load.paced(async () => {
      await run.until(isOver, Math.max(reaction.leftMs, this.#faultMs));
      if (reaction.isAnswered) await run.sleep(durations.table.afterAnswerMs(run.settleMs));
    });
    if (reaction.isAnswered) this.#answerMs = Math.max(this.#answerMs, reaction.lastedMs);
    this.#mustRejoin = !reaction.isHopeless;
    run.observe('faults have lasted', reaction.isAnswered);
  }

  /**
   * Ends the faults, counts what they have lost, and repeats them. It leaves the check of the last round to the healing.
   * @param steps those of the scenario before this step.
   */
  async findWorstLoss(steps: readonly StoreStep[], apply: (step: StoreStep) => Promise<void>): Promise<void> {
    const { run, cluster } = this;
    const rounds = this.#rounds;
    const repeated = steps.filter((step) => !onlyOnce.has(step.do));
    while (cluster.nodes.outages.disturbed.size > 0) {
      await cluster.recover('and count');
      const isDecided = !run.isMeasuring && (run.isFailing || rounds.hasLost);
      if (isDecided || rounds.nextFrom(run.atMs) === undefined || !(await this.#comesToRest())) break;
      await this.#awaitRejoin();
      run.observe(NEXT_ROUND, true, 'the fault is repeated');
      await cluster.roles.assign();
      await cluster.startLoad();
      const { loadMs = 0, faultMs = 0, isAimed = false } = rounds.nextFrom(run.atMs) ?? {};
      this.#faultMs = faultMs;
      this.#isAimed = isAimed;
      await cluster.letTimePass(loadMs);
      for (const step of repeated) await apply(step);
    }
    this.#faultMs = 0;
    this.#isAimed = false;
    if (rounds.includes(run.step + 1) && !rounds.hasLost && !run.isFailing) await this.#awaitRejoin();
    this.#mustRejoin = false;
  }

  /** A fault that came before the last node has rejoined would be charged with the cost of both. */
  async #awaitRejoin(): Promise<void> {
    const { run } = this;
    const { driver } = this.cluster.nodes;
    const isHidden = driver.readNode === undefined && asSharded(driver) === undefined;
    if (this.#mustRejoin && isHidden) await run.sleep(durations.table.rejoinMs(driver.settleMs, this.#answerMs));
  }

  /** The check of the data would end a scenario that has lost writes, so its nodes only have to catch up. */
  async #comesToRest(): Promise<boolean> {
    const { run, cluster } = this;
    if (this.#rounds.hasLost)
      return cluster.liveness.catchUp(cluster.nodes.members, durations.table.stragglerMs(run.settleMs));
    await cluster.heal();
    return run.isReusable;
  }
}
