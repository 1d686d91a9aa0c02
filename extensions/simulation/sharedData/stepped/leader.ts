import { constants } from 'node:os';
import { mustDo } from '../../../../adapters/starrocks/connection/ask.ts';
import { eventually } from '../../../../adapters/starrocks/live/patience.ts';
import { sharedPlainStatement } from '../../../../adapters/starrocks/statements/script.ts';
import type { SetConfig } from '../../../../model/scenario.ts';
import type { SharedDataSpec } from '../../../../model/snapshot/commands.ts';
import { EPOCH_MS } from '../../../../model/views/columns.ts';
import type { Supervisor } from '../../launching/supervisor.ts';
import { bootJvm, type Jvm, LaunchError, mutedBy, unverified } from '../../stepping/jvm.ts';
import { SteppingError } from '../../stepping/line.ts';
import type { Boot } from '../../supervisor/orders.ts';
import { volumeStatement } from '../volumes.ts';
import type { Outside } from './outside.ts';
import { locations, properties } from './store.ts';

/** Every start takes this much virtual time, whether it is real or not. */
const BOOT_MS = 30_000;
/** The frontend tells its star manager of a node that has answered, and that has heartbeats of its own. One second each. */
const HEARTBEATS = 3;
const JOINING_MS = 1_000 * (HEARTBEATS + 1);
/** So long after its line has closed, the supervisor knows that a frontend has ended. */
const EXIT_MS = 10_000;

/** The first JVM has verified the build's classes. Later ones live so briefly that only their hottest code is worth compiling. */
const javaOptions = [...unverified, '-XX:CompileThresholdScaling=3'];

/** The processes that a scenario may use. */
export interface Processes {
  /** The one that it begins on. */
  readonly jvm: Jvm;
  readonly boot: Boot;
  /** Real starts replace that one, and every restart is real. Otherwise they happen beside it, and it stays warm. */
  readonly isExpendable: boolean;
  /** Gives the supervisor for real starts. */
  supervisor(): Promise<Supervisor>;
}

/** The frontend of a scenario through its crashes, restarts and restores. */
export class SteppedLeader {
  /** The process that leads, or has led last. */
  jvm: Jvm;
  isUp = true;
  restoreState: 'restoring' | 'finished' = 'finished';
  /** The scenario's time. It stands still during a start, and the milliseconds that commands take shorten the next wait. */
  nowMs = 0;
  /** What was configured. A cluster's other frontends would have it too, so it outlasts a start. */
  readonly settings: SetConfig[] = [];
  /** Root's, in the metadata from which the next process starts. */
  password: string;
  readonly #processes: Processes;
  readonly #outside: Outside;
  readonly #hits: string[] = [];
  /** The frontend's time less the scenario's. */
  #originMs = EPOCH_MS;
  /** Present from the first real start on. */
  #supervisor: Supervisor | undefined;
  #isKilled = false;

  constructor(processes: Processes, outside: Outside) {
    this.#processes = processes;
    this.#outside = outside;
    this.jvm = processes.jvm;
    this.password = processes.jvm.access.password;
  }

  /** Resets the frontend, and gives it these volumes and nodes. */
  async create({ volumes, computeNodes }: SharedDataSpec): Promise<void> {
    const { simulation, wire } = this.jvm;
    await this.#outside.attach(simulation);
    await simulation.order('reset', this.#clockMs - JOINING_MS);
    for (const { name, location } of volumes.slice(1))
      await mustDo(wire, volumeStatement(name, locations.real(location), properties));
    for (const name of computeNodes) {
      const { host, port } = await this.#outside.node(name);
      await mustDo(wire, `ALTER SYSTEM ADD COMPUTE NODE "${host}:${port}"`);
    }
    await this.#lead();
  }

  /** Lets time pass. */
  async advance(ms: number): Promise<void> {
    this.nowMs += ms;
    if (this.isUp) await this.jvm.simulation.advanceTo(this.#clockMs);
  }

  /** Ends a statement. No two happen in one millisecond, and the whole seconds for which it has blocked count. */
  async tick(): Promise<void> {
    const { simulation } = this.jvm;
    await simulation.advanceTo(simulation.clock.nowMs + 1);
    this.nowMs += 1000 * Math.floor((simulation.clock.nowMs - this.#clockMs) / 1000);
  }

  /** It gets no more turns, wherever its threads are. */
  async crash(): Promise<void> {
    this.#hits.push(...(await this.#currentHits()));
    if (this.isUp && this.#supervisor !== undefined) await this.jvm.simulation.order('saveClasses');
    this.isUp = false;
  }

  /**
   * Starts it from its disk, or from the snapshot that a file names.
   * @returns why it has ended instead
   */
  async start(restoreFile?: string): Promise<string | undefined> {
    const isReal = restoreFile !== undefined || this.#supervisor !== undefined || this.#processes.isExpendable;
    const fromMs = this.#clockMs + 1_000;
    this.#originMs += BOOT_MS + JOINING_MS;
    const why = await (isReal ? this.#boot(fromMs, restoreFile) : this.#recover()).finally(() =>
      this.#outside.startNodes(),
    );
    if (why === undefined) await this.#lead();
    return why;
  }

  /** Begins a restore, and kills the frontend when it fetches its nth file. */
  async breakOff(restoreFile: string, nth: number): Promise<void> {
    let left = nth;
    this.#outside.beforeFetch = () => (--left === 0 ? this.close() : undefined);
    await this.start(restoreFile);
    this.#outside.beforeFetch = undefined;
    await this.crash();
  }

  /** What has run in the processes that were started for this scenario, as `Coverage.java` reports it. */
  async hits(): Promise<readonly string[]> {
    return [...this.#hits, ...(await this.#currentHits())];
  }

  /** Ends the process that was started for this scenario. */
  async close(): Promise<void> {
    this.#isKilled = true;
    await this.#supervisor?.order('kill', null);
  }

  get #clockMs(): number {
    return this.#originMs + this.nowMs;
  }

  async #currentHits(): Promise<readonly string[]> {
    return this.isUp && this.#supervisor !== undefined ? [await this.jvm.simulation.order('hits')] : [];
  }

  async #recover(): Promise<undefined> {
    const { simulation, wire } = this.jvm;
    await this.#outside.attach(simulation);
    await simulation.order('crash', this.#clockMs - JOINING_MS);
    for (const setting of this.settings) await mustDo(wire, sharedPlainStatement(setting) ?? '');
    await simulation.order('recover');
  }

  async #boot(fromMs: number, restoreFile: string | undefined): Promise<string | undefined> {
    const boot = this.#bootWith(restoreFile);
    const supervisor = await this.#processes.supervisor();
    [this.#supervisor, this.#isKilled] = [supervisor, false];
    try {
      this.jvm = await bootJvm(supervisor, boot, fromMs, this.password, (simulation) =>
        this.#outside.attach(simulation),
      );
      await this.#endBoot(supervisor);
      return undefined;
    } catch (error) {
      return this.#isKilled ? 'it was killed' : whyEnded(supervisor, error);
    }
  }

  #bootWith(restoreFile: string | undefined): Boot {
    const { boot, isExpendable } = this.#processes;
    const configuration = [...boot.configuration, ...this.settings.map(({ name, value }) => `${name} = ${value}`)];
    const isFresh = this.#supervisor === undefined && !isExpendable;
    return {
      ...boot,
      configuration,
      javaOptions,
      cachesClasses: !isExpendable,
      isFresh,
      mayEnd: true,
      ...(restoreFile === undefined ? {} : { restoreFile }),
    };
  }

  /** From here on its daemons have their rounds as after a reset. */
  async #endBoot(supervisor: Supervisor): Promise<void> {
    const { simulation, access } = this.jvm;
    await simulation.advanceTo(this.#clockMs - JOINING_MS);
    await simulation.order('saveTimers');
    await simulation.order('mute', mutedBy(this.#processes.boot));
    await simulation.order('restoreTimers', simulation.clock.nowMs);
    this.restoreState =
      (await supervisor.order('restoreState', { user: access.user, password: access.password })) ?? 'finished';
  }

  /** The nodes join, and then the scheduler of snapshots has its first round. */
  async #lead(): Promise<void> {
    const { simulation } = this.jvm;
    for (let left = HEARTBEATS; left >= 0; left -= 1) {
      await simulation.advanceTo(this.#clockMs - 1_000 * left);
      await simulation.order('wake', left > 0 ? '(?i).*heartbeat.*' : '(?i).*cluster.?snapshot.*');
    }
    this.isUp = true;
  }
}

/** Only a frontend that exits by itself has refused to start. Anything else is no finding. */
async function whyEnded(supervisor: Supervisor, error: unknown): Promise<string> {
  if (error instanceof LaunchError) throw error;
  const how = await eventually(EXIT_MS, async () => (await supervisor.order('howEnded', null)) ?? undefined, 50, 50);
  if (how === undefined) throw error;
  const why = supervisor.logs.whyEnded(how);
  if (how in constants.signals || supervisor.logs.showsLackOfMemory()) throw new SteppingError(why);
  return why;
}
