/**
 * Plays the two steps by which the table's faults take their lengths from the store: `awaitAnswer` lets a fault last
 * until the store has answered it, and `findWorstLoss` repeats it for as long as that may show a greater loss.
 */

import { durations } from '../../../host/durations.ts';
import { type Run, seconds } from '../../history/run.ts';
import { asSharded } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import type { StoreStep } from '../goals/step.ts';
import { NEXT_ROUND } from '../state/losses.ts';
import { toleratedOutages } from '../state/quorum.ts';
import { Reaction } from '../state/reaction.ts';
import { Rounds } from '../state/rounds.ts';
import { LOAD_AFTER_FAULT } from '../state/stalls.ts';
import type { NextRound } from '../state/worstLoss.ts';
import type { Cluster } from './cluster.ts';

/** These steps prepare a scenario or count on its first round, and are not repeated. */
const onlyOnce = new Set(['startWriters', 'writeOldKeys', 'outlast', 'countCopies']);

type Apply = (step: StoreStep) => Promise<void>;

/** How a round differs from the first, for the timeline. */
function wordsFor({ purpose: { shows, pauseMs }, loadMs }: NextRound): string {
  if (shows === 'age') return ` after the store has run for ${seconds(loadMs)}`;
  if (pauseMs === undefined) return '';
  return shows === 'silence' ? ` after ${seconds(pauseMs)} without a write` : ' under a slow load';
}

/** The measurements on one open store. */
export class Measuring {
  private readonly run: Run;
  private readonly cluster: Cluster;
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

  constructor(run: Run, cluster: Cluster) {
    this.run = run;
    this.cluster = cluster;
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
   * Holds a measured fault back until two writes have just been acknowledged. The first may have set off a save that was
   * due, but a store that saves now and then has hardly saved the second yet.
   */
  async awaitFreshWrite(): Promise<void> {
    const { run, cluster } = this;
    const isFirstFault = cluster.isLoaded && cluster.nodes.outages.isFaultless;
    if (!isFirstFault || this.#isAimed || !this.#rounds.includes(run.step)) return;
    await cluster.load.nextAcknowledgement(cluster.liveness.patienceMs);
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
      const isElected = async (): Promise<boolean> => (await isOver()) && (reaction.isAnswered || run.isFailing);
      if (this.#isElectionOverdue) await run.until(isElected, durations.table.lateElectionMs(run.settleMs));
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
  async findWorstLoss(steps: readonly StoreStep[], apply: Apply): Promise<void> {
    const { run, cluster } = this;
    const rounds = this.#rounds;
    const repeated = steps.filter((step) => !onlyOnce.has(step.do));
    while (cluster.nodes.outages.disturbed.size > 0) {
      await cluster.recover('and count');
      const isDecided = !run.isMeasuring && (run.isFailing || rounds.hasLost);
      const next = isDecided ? undefined : rounds.nextFrom(run.atMs);
      if (next === undefined || !(await this.#comesToRest())) break;
      await this.#awaitRejoin();
      run.observe(NEXT_ROUND, next.purpose, `the fault is repeated${wordsFor(next)}`);
      await cluster.roles.assign();
      if (next.purpose.pauseMs === undefined) await this.#repeatUnderLoad(repeated, apply);
      else await this.#repeatSlowly(repeated, apply);
    }
    this.#faultMs = 0;
    this.#isAimed = false;
    if (rounds.includes(run.step + 1) && !rounds.hasLost && !run.isFailing) await this.#awaitRejoin();
    this.#mustRejoin = false;
  }

  /**
   * Whether a leader that the others could replace is still in office. Its timer may be longer than `settleMs`, and the
   * row would then say that nothing is lost. A user who sets `outageMs` has chosen the length of faults.
   */
  get #isElectionOverdue(): boolean {
    const { awaitsElection, isAnswered, isHopeless } = this.#reaction;
    const { driver, outages } = this.cluster.nodes;
    const canElect = outages.disturbed.size <= toleratedOutages(driver) && !isHopeless;
    const hasFullDisk = outages.nodes('unreliable').length > 0;
    return awaitsElection && canElect && !hasFullDisk && !isAnswered && driver.outageMs === undefined;
  }

  /** The timing of the next round, from now on. */
  #plan(): Partial<NextRound> {
    const next = this.#rounds.nextFrom(this.run.atMs);
    this.#faultMs = next?.faultMs ?? 0;
    this.#isAimed = next?.isAimed ?? false;
    return next ?? {};
  }

  async #repeatUnderLoad(steps: readonly StoreStep[], apply: Apply): Promise<void> {
    await this.cluster.startLoad();
    await this.cluster.letTimePass(this.#plan().loadMs ?? 0);
    for (const step of steps) await apply(step);
  }

  /** Only single writes come before the fault, and no read, since any call may make a store save. */
  async #repeatSlowly(steps: readonly StoreStep[], apply: Apply): Promise<void> {
    const { run, cluster } = this;
    const { client, liveness, load, nodes } = cluster;
    const { purpose, loadMs = 0, writes } = this.#plan();
    const pauseMs = purpose?.pauseMs ?? 0;
    const endMs = performance.now() + loadMs;
    if (writes === undefined) {
      while (performance.now() < endMs) {
        const nextMs = Math.min(performance.now() + pauseMs, endMs);
        await client.write(Math.min(liveness.answerMs, endMs - performance.now()));
        await run.sleep(nextMs - performance.now());
      }
    } else {
      await run.sleep(loadMs);
      for (let made = 0; made < writes; made += 1) await client.write(liveness.answerMs);
      await run.sleep(pauseMs);
    }
    for (const step of steps.slice(steps.findIndex((each) => 'nodes' in each))) {
      await apply(step);
      if (load.isRunning) continue;
      run.observe(LOAD_AFTER_FAULT, true);
      load.start(liveness.answerMs, nodes.driver.readsEndWriter !== true);
    }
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
