import { setTimeout as sleep } from 'node:timers/promises';
import { Backends } from '../../../local/backends.ts';
import { backendConfiguration } from '../../../local/configuration.ts';
import { cutPower, fillDisks, makeRoom } from '../../../local/diskFaults.ts';
import { Partitions } from '../../../local/partitions.ts';
import type { Supervisor } from '../../../local/supervisor.ts';
import { backendNumbers, diskKinds, type Kill } from '../../model/operations.ts';
import { within } from './calls.ts';
import { BackendNode } from './node.ts';

const DAY = 86_400;
const DISK_BYTES = 2 ** 31;
const POLL_MS = 200;

const atRest = {
  max_garbage_sweep_interval: DAY,
  min_garbage_sweep_interval: DAY,
  inc_rowset_expired_sec: DAY,
  tablet_rowset_stale_sweep_time_sec: DAY,
};
const sweeping = {
  inc_rowset_expired_sec: 0,
  tablet_rowset_stale_sweep_time_sec: 0,
  min_garbage_sweep_interval: 1,
  max_garbage_sweep_interval: 1,
};
/** So long after a change the background threads of a backend may hold a tablet, which then cannot be deleted. */
export const HELD_MS = 1_300;
/** The other backends pass no rows to one that was down until bRPC's next health check, which comes every 3 s. */
const RECONNECT_MS = 3_300;
/** A sweep that has nothing left to do ends within this time. */
const IDLE_SWEEP_MS = 300;

/** With these a backend compacts, sweeps and reports only when it is told to. */
const backendSettings: readonly string[] = Object.entries({
  ...atRest,
  report_tablet_interval_seconds: DAY,
  max_compaction_candidate_num: 0,
  // The choice of candidates then holds a tablet for one second, and not for ten (storage/compaction_manager.cpp, _dispatch_worker).
  min_cumulative_compaction_num_singleton_deltas: 0,
  update_compaction_num_threads_per_disk: 0,
  unused_rowset_monitor_interval: 1,
  // Clones that are held must not keep those of other tablets waiting.
  parallel_clone_task_per_path: 64,
  wait_apply_time: 0,
}).map(([name, value]) => `${name} = ${value}`);

/** The processes of the backends, and what befalls them as a whole. */
export class Nodes {
  readonly supervisor: Supervisor;
  readonly #backends: Backends;
  #all: readonly BackendNode[] = [];

  /** @param own further lines of `be.conf` */
  constructor(supervisor: Supervisor, own: readonly string[]) {
    this.supervisor = supervisor;
    const configuration = [...backendConfiguration('default'), ...backendSettings, ...own, 'sys_log_level = WARNING'];
    this.#backends = new Backends(supervisor, new Partitions(supervisor), configuration);
  }

  /** Starts empty backends. */
  async start(): Promise<void> {
    const disks = diskKinds.map((medium) => ({ medium, totalBytes: DISK_BYTES }));
    const starting = backendNumbers.map(async (id) => {
      const node = new BackendNode(this.supervisor, id, (await this.#backends.start(disks)).host);
      await node.listen();
      await node.greet();
      return node;
    });
    this.#all = await Promise.all(starting);
    await this.supervisor.order('syncDisks', null);
  }

  /** The backend with this number. */
  at(on: number): BackendNode {
    const node = this.#all[on - 1];
    if (node === undefined) throw new Error(`there is no backend ${on}`);
    return node;
  }

  /** Launches tasks, kills a backend when its share of them has ended, and starts it again. */
  async kill(kill: Kill, launch: () => readonly Promise<unknown>[]): Promise<void> {
    const { on, by, at = 50 } = kill;
    const node = this.at(on);
    if (by === 'disk-full') await fillDisks(this.supervisor, node.host);
    const tasks = launch();
    await this.#whileRunning(node.host, someOf(tasks, Math.ceil((tasks.length * at) / 100)));
    await this.#stop(node.host, kill);
    node.forgetTasks();
    await this.#backends.bringBack(node.host, 'kill');
    await Promise.all([node.greet(), sleep(RECONNECT_MS)]);
  }

  /** All backends sweep, as if all that is replaced or dropped had expired. */
  async sweep(): Promise<void> {
    // That takes half an hour, in which Linux writes everything back.
    await this.supervisor.order('syncDisks', null);
    const sweeps = this.#all.map(async (node) => {
      await sleep(HELD_MS);
      await node.configure(sweeping);
      // The first sweep has ended when the second begins.
      await this.supervisor.order('awaitSweep', node.host);
      await this.supervisor.order('awaitSweep', node.host);
      await node.configure(atRest);
    });
    await Promise.all(sweeps);
    await sleep(IDLE_SWEEP_MS);
  }

  /** A backend may exit on a full disk, and then answers no task. */
  async #whileRunning(host: string, work: Promise<void>): Promise<void> {
    const done = work.then(() => true);
    while (!this.supervisor.ended.has(host) && !(await within(POLL_MS, done, false)));
  }

  async #stop(host: string, { by, synced }: Kill): Promise<void> {
    if (by === undefined) return this.#backends.takeAway(host, 'kill');
    if (by === 'disk-full') return makeRoom(this.supervisor, host);
    if (synced !== undefined) await this.supervisor.order('syncDisks', { host, nth: diskKinds.indexOf(synced) });
    await cutPower(this.supervisor, [host]);
  }
}

function someOf(tasks: readonly Promise<unknown>[], count: number): Promise<void> {
  return new Promise((resolve, reject) => {
    let left = count;
    if (left === 0) resolve();
    for (const task of tasks) task.then(() => --left === 0 && resolve(), reject);
  });
}
