import { GoneError, TargetError } from '../../../adapters/adapter.ts';
import { mustDo } from '../../../adapters/starrocks/connection/ask.ts';
import type { Target } from '../../../adapters/starrocks/connection/target.ts';
import { openWire, type Wire } from '../../../adapters/starrocks/connection/wire.ts';
import { frontendsOf, versionOf } from '../../../adapters/starrocks/live/frontends.ts';
import { patiently } from '../../../adapters/starrocks/live/patience.ts';
import type { ConfigInForce } from '../../../adapters/starrocks/live/profileInForce.ts';
import { PATIENT_PLANNER } from '../../simulation/launching/configuration.ts';
import { BOOT_MS, changedLines, configOfLeader } from '../../simulation/launching/started.ts';
import { frontendHost, ports } from './addresses.ts';
import type { Partitions } from './partitions.ts';
import type { Supervisor } from './supervisor.ts';

const POLL_MS = 300;
/** A deposed leader ends, starts, rolls its journal back, ends for that, and starts again. */
const RECOVERY_MS = 3 * BOOT_MS;
const roles = ['leader', 'follower1', 'follower2'];
/** A load takes a fraction of a second. One whose publication stalls is answered after `loadSeconds`. */
const patience = { timeoutMs: 30_000, loadSeconds: 6 };

/** The frontends of a cluster: their start, and the change of their leader. */
export class Frontends {
  /** The release, once the leader has started. */
  version = '';
  readonly hosts: readonly string[];
  readonly #supervisor: Supervisor;
  readonly #partitions: Partitions;
  readonly #configuration: readonly string[];
  #atBoot: ConfigInForce = new Map();
  #leader = frontendHost(1);
  #elections = 0;

  constructor(supervisor: Supervisor, partitions: Partitions, count: number, configuration: readonly string[]) {
    this.hosts = Array.from({ length: count }, (_, nth) => frontendHost(nth + 1));
    this.#supervisor = supervisor;
    this.#partitions = partitions;
    this.#configuration = configuration;
  }

  /** How a frontend is reached; by default the leader. */
  targetOn(host = this.#leader): Target {
    return { host, port: ports.query, user: 'root', password: '', ...patience, dial: this.#supervisor.dial };
  }

  /** Starts the first one, and waits until it leads. */
  async startLeader(): Promise<void> {
    await this.#start(this.#leader, []);
    this.#atBoot = await this.#whenReady(this.#leader, configOfLeader);
    this.version = versionOf(await this.#whenReady(this.#leader, frontendsOf));
    await this.#whenReady(this.#leader, (wire) => wire.ask(PATIENT_PLANNER));
  }

  /** Starts the others, and waits until they follow. */
  async startFollowers(): Promise<void> {
    for (const host of this.hosts.slice(1)) {
      await this.#whenReady(this.#leader, (wire) =>
        mustDo(wire, `ALTER SYSTEM ADD FOLLOWER "${host}:${ports.editLog}"`),
      );
      await this.#start(host, []);
    }
    await this.#awaitAll();
  }

  /** The first query of a new process takes seconds, which would look like backends that do not answer. */
  async warmUp(): Promise<void> {
    await this.#whenReady(this.#leader, (wire) =>
      wire.ask("SELECT BE_ID, VALUE FROM information_schema.be_configs WHERE NAME = 'be_port'"),
    );
  }

  /** A single frontend is killed, and takes over from its own journal. Of three, the other two elect a leader first. */
  async changeLeader(): Promise<void> {
    const former = this.#leader;
    const settings = await this.#changedSettings();
    if (this.hosts.length > 1) await this.#elect(former);
    else await this.#supervisor.order('kill', former);
    await this.#start(former, settings);
    await this.#awaitAll();
    this.#supervisor.mayEnd.delete(former);
  }

  /** Starts these again after `stop` has ended them, and waits until all agree on a leader. */
  async restart(hosts: readonly string[], stop: () => Promise<void>): Promise<void> {
    if (hosts.length === 0) return stop();
    const settings = await this.#changedSettings();
    await stop();
    for (const host of hosts) await this.#start(host, settings);
    await this.recover();
    await this.#awaitAll();
    await this.warmUp();
  }

  /** The host of one that runs; the leader if it does. */
  running(): string {
    return [this.#leader, ...this.hosts].find((host) => !this.#supervisor.ended.has(host)) ?? this.#leader;
  }

  /**
   * The host of `leader`, `follower1` or `follower2`, for a partition. A leader that loses its majority ends, so from now on that is no error.
   * @throws TargetError `unable` for any other name
   */
  exposedAs(role: string): string {
    const host = [this.#leader, ...this.hosts.filter((each) => each !== this.#leader)][roles.indexOf(role)];
    if (host === undefined)
      throw new TargetError('unable', `the cluster has no node ${role}; followers need ?frontends=3`);
    if (this.hosts.length > 1) for (const each of this.hosts) this.#supervisor.mayEnd.add(each);
    return host;
  }

  /** After a partition, starts those that have ended, until all agree on a leader. */
  async recover(): Promise<void> {
    await patiently(
      async () => {
        for (const host of this.#supervisor.ended) await this.#start(host, []);
        // While a frontend is away the others answer slowly, so no question may be left open for the next attempt.
        const asked = this.hosts.map((host) => this.#ask(host, frontendsOf));
        await Promise.allSettled(asked);
        const views = await Promise.all(asked);
        const [leader, ...others] = views.map((view) => view.find(({ isLeader }) => isLeader)?.host);
        if (
          leader === undefined ||
          others.some((each) => each !== leader) ||
          views.flat().some(({ isAlive }) => !isAlive)
        )
          throw new TargetError('unable', 'the frontends do not agree on a leader, or miss one of them');
        this.#leader = leader;
      },
      RECOVERY_MS,
      POLL_MS,
    );
    this.#supervisor.mayEnd.clear();
  }

  /** What was set has reached all frontends, so one that starts again must have it too. */
  async #changedSettings(): Promise<readonly string[]> {
    return changedLines(this.#atBoot, await this.#whenReady(this.#leader, configOfLeader));
  }

  /** In turn the leader is killed, or cut off from the followers while it still commands the backends. */
  async #elect(former: string): Promise<void> {
    const others = this.hosts.filter((host) => host !== former);
    this.#elections += 1;
    this.#supervisor.mayEnd.add(former);
    await (this.#elections % 2 === 1 ? this.#supervisor.order('kill', former) : this.#partitions.cut(former, others));
    this.#leader = await this.#whenReady(others[0] ?? former, async (wire) => {
      const leader = (await frontendsOf(wire)).find(({ isLeader, host }) => isLeader && others.includes(host));
      if (leader === undefined) throw new TargetError('unable', 'no other leader was elected');
      return leader.host;
    });
    await this.#supervisor.order('kill', former);
    await this.#partitions.cut(former, []);
  }

  async #awaitAll(): Promise<void> {
    for (const host of this.hosts) await this.#whenReady(host, configOfLeader);
    await this.#whenReady(this.#leader, async (wire) => {
      const dead = (await frontendsOf(wire)).find(({ isAlive }) => !isAlive);
      if (dead !== undefined) throw new TargetError('unable', `it has not heard of ${dead.host}`);
    });
  }

  async #start(host: string, settings: readonly string[]): Promise<void> {
    const flags = host === this.#leader ? [] : ['--helper', `${this.#leader}:${ports.editLog}`];
    const [nth, configuration] = [this.hosts.indexOf(host) + 1, [...this.#configuration, ...settings]];
    this.#supervisor.ended.delete(host);
    await this.#supervisor.order('start', {
      kind: 'fe',
      name: `fe${nth}`,
      host,
      disks: [],
      configuration,
      flags,
    });
  }

  async #ask<T>(host: string, use: (wire: Wire) => Promise<T>): Promise<T> {
    const wire = await openWire(this.targetOn(host));
    return use(wire).finally(() => wire.close());
  }

  /** Asks a frontend until that works. */
  async #whenReady<T>(host: string, use: (wire: Wire) => Promise<T>): Promise<T> {
    try {
      return await patiently(() => this.#ask(host, use), BOOT_MS, POLL_MS);
    } catch (error) {
      if (!(error instanceof TargetError) || error instanceof GoneError) throw error;
      const late = `the frontend on ${host} is not ready after ${BOOT_MS / 1000} s (${error.message})`;
      throw new GoneError(`${late}. ${await this.#supervisor.order('lastWords', host)}`);
    }
  }
}
