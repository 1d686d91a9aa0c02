import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../../../adapters/starrocks/live/patience.ts';
import { intervalItem } from '../../../../adapters/starrocks/sharedData/look.ts';
import type { Profile } from '../../../../model/profile.ts';
import type { Command } from '../../../../model/scenario.ts';
import type { SharedDataView } from '../../../../model/views/sharedData.ts';
import type { Ground } from './cluster.ts';
import type { ClusterReader } from './clusterReader.ts';
import { ERASING_MS } from './daemons.ts';
import { isOver } from './waiting.ts';

const POLL_MS = 300;
/** Within this time the frontend comes round to vacuum, or to a recycle bin that was hastened. */
const ROUND_MS = 4_000;
/** Several rounds of a recycle bin that was hastened. */
const LOOK_MS = 1_500;

/** The first job of a frontend loads much code, which has taken over a minute on a busy machine. Where one is due, time counts less. */
const warmUp = { intervalMs: 60_000, pace: 1 / 4 };

/** Lets time pass in a scenario. */
export class Waiter {
  readonly #ground: Ground;
  readonly #clusterReader: ClusterReader;
  readonly #release: Profile;
  #isOn = false;
  /** A wait has ended because a request hangs, so that the next one lets it fail. */
  #isHangingKnown = false;
  /** When something was dropped last, and when a version was replaced, as `performance.now()` counts. */
  readonly #garbage = { dropObject: Number.NEGATIVE_INFINITY, writeTable: Number.NEGATIVE_INFINITY };
  /** The start of the frontend that was hastened last, and from when on its recycle bin is quick. */
  #hastened = { upMs: -1, quickMs: Number.POSITIVE_INFINITY };

  /** @param release what the frontend is known to do */
  constructor(ground: Ground, clusterReader: ClusterReader, release: Profile) {
    this.#ground = ground;
    this.#clusterReader = clusterReader;
    this.#release = release;
  }

  /** Learns of a command that was carried out. */
  async note(command: Command): Promise<void> {
    const { do: kind } = command;
    if (kind === 'dropObject' || kind === 'writeTable') this.#garbage[kind] = performance.now();
    if (kind === 'enableSnapshots' || kind === 'restore' || kind === 'disableSnapshots')
      this.#isOn = kind !== 'disableSnapshots';
    this.#isHangingKnown &&= this.#ground.gate.faults.isHanging;
    if (this.#release.firstJobAfter === 'firstRound' && this.#makesJobDue(command))
      await this.#ground.daemons.run('wakeScheduler', await this.#ground.leader.wire());
  }

  /** A scheduler that is woken starts a job at once, so the new interval must have passed, as far as whole seconds tell. */
  #makesJobDue(command: Command): boolean {
    if (command.do !== 'setConfig' || command.name !== intervalItem) return false;
    return 1000 * (Number(command.value) - 1) <= performance.now() - this.#ground.gate.usedMs;
  }

  /**
   * Waits at most so long. It ends when a request hangs, and as {@link isOver} says.
   * @param view what was seen last
   */
  wait(limitMs: number, view: SharedDataView | undefined): Promise<void> {
    const { gate, leader } = this.#ground;
    const isCold = this.#isOn && gate.usedMs < leader.upMs && (view?.intervalMs ?? 0) <= warmUp.intervalMs;
    return this.#clusterReader.slowly(isCold ? warmUp.pace : 1, () => this.#wait(limitMs, view));
  }

  async #wait(limitMs: number, view: SharedDataView | undefined): Promise<void> {
    const { gate, leader } = this.#ground;
    const hasFailed = this.#isHangingKnown;
    if (hasFailed) gate.faults.release('fails');
    this.#isHangingKnown = false;
    if (!leader.isUp || view === undefined) return;
    const startMs = performance.now();
    if (this.#isOn && view.intervalMs <= limitMs) await this.#hasten();
    const wait = {
      ...view,
      startMs,
      limitMs,
      hasFailed,
      isOn: this.#isOn,
      cleanUpDeadlineMs: this.#cleanUpDeadlineMs(),
    };
    const hasEnded = async () => gate.faults.isHanging || isOver(wait, await this.#clusterReader.course()) || undefined;
    await sleep(POLL_MS);
    await eventually(startMs + limitMs - performance.now(), hasEnded, POLL_MS, 3 * POLL_MS);
    this.#isHangingKnown = gate.faults.isHanging;
  }

  /** Lets the recycle bin look at what it has just got, if that takes no longer than one of its sleeps. */
  async letBinLook(): Promise<void> {
    const leftMs = Math.max(0, this.#quickMs() - performance.now());
    if (leftMs <= ERASING_MS + ROUND_MS) await sleep(leftMs + LOOK_MS);
  }

  #quickMs(): number {
    return this.#hastened.upMs === this.#ground.leader.upMs ? this.#hastened.quickMs : Number.POSITIVE_INFINITY;
  }

  /** Not before a job needs it, since the first script costs a frontend a few seconds. */
  async #hasten(): Promise<void> {
    const { leader, daemons } = this.#ground;
    if (this.#hastened.upMs === leader.upMs) return;
    await daemons.run('hastenCheckpoints', await leader.wire());
    const hasWorked = await daemons.run('hastenBin', await leader.wire());
    const rounds = Math.ceil((performance.now() - leader.upMs + ROUND_MS) / ERASING_MS);
    this.#hastened = {
      upMs: leader.upMs,
      quickMs: hasWorked ? leader.upMs + rounds * ERASING_MS : Number.POSITIVE_INFINITY,
    };
  }

  #cleanUpDeadlineMs(): number {
    const { dropObject, writeTable } = this.#garbage;
    return ROUND_MS + Math.max(writeTable, Math.min(dropObject + ERASING_MS, Math.max(dropObject, this.#quickMs())));
  }
}
