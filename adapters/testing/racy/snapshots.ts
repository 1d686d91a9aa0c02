/** A rotation of snapshots, as ordinary asynchronous code. */
import { folderOf, jobRow, snapshotRow } from '../../../examples/subjects/retention.ts';
import type { Command, Outcome, Topology } from '../../../model/scenario.ts';
import type { VolumeSpec } from '../../../model/snapshot/commands.ts';
import type { WireSharedDataObservation } from '../../stdio/wireTypes.ts';
import { type Build, lockOf, network, sleep } from './build.ts';
import { done, refused } from './tables.ts';

interface Job {
  readonly id: number;
  readonly name: string;
  readonly volume: VolumeSpec;
  readonly createdMs: number;
  state: 'UPLOADING' | 'FINISHED' | 'EXPIRED' | 'DELETED' | 'ERROR';
  finishedMs: number | null;
}

/** From one ON until its OFF. */
interface Period {
  readonly volume: VolumeSpec;
  isOver: boolean;
}

export const INTERVAL_SECONDS = 120;
const RETRY_MS = 5000;
const JOBS_SHOWN = 100;

export class Rotation {
  readonly #build: Build;
  readonly #volumes: readonly VolumeSpec[];
  readonly #inTurn: ReturnType<typeof lockOf>;
  readonly #jobs: Job[] = [];
  readonly #bucket = new Set<Job>();
  #period: Period | undefined;
  #isStoreBroken = false;
  /** For each armed failure: its kind of request, and how many of those come until it strikes. */
  #failures: { readonly request: string; left: number }[] = [];

  constructor({ sharedData }: Topology, build: Build) {
    this.#build = build;
    this.#volumes = sharedData?.volumes ?? [];
    this.#inTurn = lockOf(build);
    setInterval(() => void this.#cleanUp(), RETRY_MS);
  }

  async apply(command: Command): Promise<Outcome> {
    if (command.do === 'enableSnapshots') return this.#inTurn(() => this.#enable(command.volume));
    if (command.do === 'disableSnapshots') return this.#inTurn(() => this.#disable());
    if (command.do === 'failStore') this.#failures.push({ request: command.request, left: command.nth });
    else if (command.do === 'breakStore') this.#isStoreBroken = command.on;
    else if (command.do === 'heal') {
      this.#isStoreBroken = false;
      this.#failures = [];
    } else return refused(`there is no command ${command.do}`);
    return done;
  }

  observe(): WireSharedDataObservation {
    const volumes = this.#volumes.map((volume, nth) => ({ ...volume, isDefault: nth === 0, comment: '' }));
    const sharedData = {
      intervalMs: 1000 * INTERVAL_SECONDS,
      jobs: this.#jobs.filter((job) => job.id > this.#jobs.length - JOBS_SHOWN || this.#bucket.has(job)).map(jobRow),
      snapshots: this.#jobs.filter(({ state }) => state === 'FINISHED').map(snapshotRow),
      catalog: { volumes },
      bucket: { folders: [...this.#bucket].map(folderOf) },
    };
    return { nowMs: 0, sharedData };
  }

  async #enable(name = this.#volumes[0]?.name): Promise<Outcome> {
    const wasOn = this.#period !== undefined;
    await network(this.#build);
    const isOn = this.#build.race === 'starts two schedulers for two ONs at once' ? wasOn : this.#period !== undefined;
    if (isOn) return refused('snapshots are on already');
    const volume = this.#volumes.find((each) => each.name === name);
    if (volume === undefined) return refused(`unknown volume ${name}`);
    this.#period = { volume, isOver: false };
    void this.#rotate(this.#period);
    return done;
  }

  async #disable(): Promise<Outcome> {
    if (this.#period !== undefined) this.#period.isOver = true;
    this.#period = undefined;
    for (const job of this.#jobs) if (job.state === 'UPLOADING') job.state = 'ERROR';
    this.#expireAllBut(undefined);
    const cleaning = this.#cleanUp();
    if (!this.#build.answersEarly) await cleaning;
    if (this.#build.race === 'purges a snapshot that was made after the next ON') {
      await sleep(1000);
      if (!this.#isStoreBroken) this.#bucket.clear();
    }
    return done;
  }

  async #rotate(period: Period): Promise<void> {
    await sleep(100);
    for (; !period.isOver; await sleep(1000 * INTERVAL_SECONDS)) void this.#snapshot(period);
  }

  async #snapshot(period: Period): Promise<void> {
    const { race } = this.#build;
    const name = `automated_cluster_snapshot_${Date.now()}`;
    const id = this.#jobs.length + 1;
    const job: Job = {
      id,
      name,
      volume: period.volume,
      state: 'UPLOADING',
      createdMs: performance.now(),
      finishedMs: null,
    };
    this.#jobs.push(job);
    await sleep(300);
    if (period.isOver) return;
    await network(this.#build);
    if (period.isOver && race !== 'publishes a snapshot although OFF came during the upload') return;
    job.state = this.#fails('put') ? 'ERROR' : 'FINISHED';
    if (job.state === 'ERROR') return;
    job.finishedMs = performance.now();
    if (race === 'deletes the old snapshot a moment before the new one is whole') {
      this.#bucket.clear();
      await network(this.#build);
    }
    this.#bucket.add(job);
    this.#expireAllBut(job);
    await this.#cleanUp();
  }

  #fails(request: 'put' | 'delete'): boolean {
    const armed = this.#failures.filter((failure) => failure.request === request);
    for (const failure of armed) failure.left -= 1;
    return this.#isStoreBroken || armed.some(({ left }) => left === 0);
  }

  #expireAllBut(kept: Job | undefined): void {
    for (const job of this.#jobs) if (job !== kept && job.state === 'FINISHED') job.state = 'EXPIRED';
  }

  async #cleanUp(): Promise<void> {
    for (const job of this.#jobs.filter(({ state }) => state === 'EXPIRED')) {
      await network(this.#build);
      if (this.#fails('delete')) return;
      this.#bucket.delete(job);
      job.state = 'DELETED';
    }
  }
}
