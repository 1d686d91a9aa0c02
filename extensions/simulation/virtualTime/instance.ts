import { appendFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { type AsyncSession, GoneError, type StartAudit, TargetError } from '../../../adapters/adapter.ts';
import { configOf } from '../../../adapters/starrocks/live/discovery.ts';
import { frontendsOf, versionOf } from '../../../adapters/starrocks/live/frontends.ts';
import type { Command, Topology } from '../../../model/scenario.ts';
import type { Supervisor } from '../launching/supervisor.ts';
import { LargeSession } from '../replicas/large/session.ts';
import { SteppedSession } from '../replicas/session.ts';
import type { Setting } from '../replicas/setup.ts';
import { SharedDataSession } from '../sharedData/session.ts';
import type { SteppedLeader } from '../sharedData/stepped/leader.ts';
import { SteppedCluster } from '../sharedData/stepped/steppedCluster.ts';
import { type Inspector, inspectAll, withFacts } from '../stepping/inspectors.ts';
import { type Jvm, startJvm, unverified } from '../stepping/jvm.ts';
import { SteppingError } from '../stepping/line.ts';
import { SO_USE_REAL_TIME } from '../stepping/realTimeAdvice.ts';
import { ReplayInspector } from '../stepping/replaying/replayInspector.ts';
import { Views } from '../stepping/views.ts';
import { watched } from '../stepping/watched.ts';
import type { Boot } from '../supervisor/orders.ts';

/** So long after the line to the agent has closed, the supervisor has reported how the frontend ended. */
const NEWS_MS = 500;
/** A frontend that is kept gets its time in such steps. */
const TICK_MS = 50;

/** How a scenario is observed: inside the JVM; so, and compared with SQL at its end; by SQL alone; or only by a census. */
export type Reading = 'inside' | 'compared' | 'sql' | 'census';

/** One stepped frontend, which runs one scenario at a time. */
export class Instance {
  readonly supervisor: Supervisor;
  readonly jvm: Jvm;
  /** Why SHOW statements cannot be run inside its JVM; undefined where they can. */
  readonly whyReadBySql: string | undefined;
  /** A scenario has ended its JVM. */
  isSpent = false;
  readonly #isLogged: boolean;
  readonly #boot: Boot;
  readonly #startAudit: StartAudit;
  #config: Setting['config'] = new Map();
  #version = '';
  /** Of the latest scenario with shared data. */
  #leader: SteppedLeader | undefined;

  /**
   * Starts a JVM in place of the supervisor's last one.
   * @param isLogged frontend and backends log all that they do, and Java verifies each class, which costs a search too much
   */
  static async start(supervisor: Supervisor, boot: Boot, isLogged: boolean, startAudit: StartAudit): Promise<Instance> {
    const configuration = [...(isLogged ? [] : ['sys_log_level = ERROR']), ...boot.configuration];
    const options = isLogged ? ['-Dtabletproof.tracesLocks=true'] : unverified;
    const own = { ...boot, configuration, javaOptions: [...(boot.javaOptions ?? []), ...options] };
    const jvm = await explained(supervisor, startJvm(supervisor, own));
    const instance = new Instance(supervisor, jvm, await obstacleToViews(jvm), isLogged, own, startAudit);
    instance.#config = await configOf(jvm.readingWire);
    instance.#version = versionOf(await frontendsOf(jvm.readingWire));
    return instance;
  }

  private constructor(
    supervisor: Supervisor,
    jvm: Jvm,
    whyReadBySql: string | undefined,
    isLogged: boolean,
    boot: Boot,
    startAudit: StartAudit,
  ) {
    this.#startAudit = startAudit;
    this.#boot = boot;
    this.supervisor = supervisor;
    this.jvm = jvm;
    this.whyReadBySql = whyReadBySql;
    this.#isLogged = isLogged;
  }

  /** Resets it for a scenario. One that is read by SQL takes no other shortcut either: with shared data its restarts are real. */
  async open(topology: Topology, reading: Reading): Promise<AsyncSession> {
    const { supervisor, jvm } = this;
    const setting = {
      jvm,
      startAudit: this.#startAudit,
      config: this.#config,
      version: this.#version,
      readsBySql: reading === 'sql' || this.whyReadBySql !== undefined,
      log: (line: string) => this.#log(line),
      notOffered: supervisor.notOffered,
      hasDefaultTimings: this.#boot.hasDefaultTimings === true,
    };
    if (reading === 'census') return this.#openLarge(setting, topology);
    const session = await explained(supervisor, this.#session(setting, topology, reading === 'sql')).catch(withCure);
    const replay = await explained(supervisor, ReplayInspector.open(session)).catch(withCure);
    const commands = session instanceof SteppedCluster ? new SharedDataSession(session) : session;
    let isCompared = reading === 'compared';
    const apply = (command: Command) => {
      // A pause that is still armed at the end would hold the statements of the comparison.
      isCompared &&= command.do !== 'pause';
      return replay.around(command, () => commands.apply(this.#known(command)));
    };
    const audit: Inspector = async () => (session instanceof SteppedSession ? session : session.deletions).inspect();
    const inspectors = [audit, (isLast: boolean) => replay.inspect(isLast)];
    const opened: AsyncSession = {
      apply: (command) => explained(supervisor, apply(command)).catch((error) => withCure(error, command.do)),
      observe: () => session.observe(),
      details: () => explained(supervisor, session.details()).catch(withCure),
      inspect: (isLast) =>
        explained(supervisor, inspectAll(inspectors, isLast)).catch((error) => withCure(error, 'a check')),
      handOver: (order) => explained(supervisor, session.handOver(order)),
      reschedule: async (schedule) => void (await this.leading.simulation.order('schedule', schedule)),
      confirm: async (findings) => {
        if (findings.length > 0) session.expectNoLapse();
        if (isCompared && !this.leading.simulation.notices.blocksViews) await session.expectSameBySql();
      },
      close: async () => this.#leader?.close(),
    };
    const whole = watched(opened, jvm.clients, () => this.leading.simulation);
    return session instanceof SteppedSession ? withFacts(whole, session) : whole;
  }

  async #openLarge(setting: Setting, topology: Topology): Promise<AsyncSession> {
    const { supervisor, jvm } = this;
    const session = await explained(supervisor, LargeSession.open(setting, topology)).catch(withCure);
    const opened: AsyncSession = {
      apply: (command) => explained(supervisor, session.apply(command)).catch((error) => withCure(error, command.do)),
      observe: () => session.observe(),
      details: () => explained(supervisor, session.details()).catch(withCure),
      reschedule: async (schedule) => void (await jvm.simulation.order('schedule', schedule)),
      close: async () => {},
    };
    return watched(opened, jvm.clients, () => jvm.simulation);
  }

  /** What has run in the processes that the latest scenario has started. */
  async otherHits(): Promise<readonly string[]> {
    return this.#leader?.hits() ?? [];
  }

  /** Of two builds only one may have a switch. The other sets an item to the value that it has, which takes the same time. */
  #known(command: Command): Command {
    const isLacking = command.do === 'setConfig' && command.isUnmodelled === true && !this.#config.has(command.name);
    return isLacking
      ? { ...command, name: 'qe_slow_log_ms', value: this.#config.get('qe_slow_log_ms') ?? '' }
      : command;
  }

  /** The process that leads now. With shared data a scenario may have started another. */
  get leading(): Jvm {
    return (this.#leader?.isUp === true ? this.#leader : this).jvm;
  }

  async #session(
    setting: Setting,
    topology: Topology,
    isExpendable: boolean,
  ): Promise<SteppedSession | SteppedCluster> {
    if (this.#boot.hasSharedData !== true) {
      if (topology.sharedData === undefined) return SteppedSession.open(setting, topology);
      throw new TargetError('unable', 'this frontend was started without shared data');
    }
    const supervisor = async (): Promise<Supervisor> => {
      this.isSpent = isExpendable;
      return isExpendable ? this.supervisor : this.supervisor.second();
    };
    const session = await SteppedCluster.open({ ...setting, boot: this.#boot, isExpendable, supervisor }, topology);
    this.#leader = session.leader;
    return session;
  }

  /** Lets its time pass as the real one does, and serves other clients, for as long as it lives. */
  async runFreely(): Promise<void> {
    const { simulation } = this.jvm;
    for (;;) {
      simulation.admitOthers();
      await Promise.all([simulation.advanceTo(simulation.clock.nowMs + TICK_MS), wait(TICK_MS)]);
    }
  }

  #log(line: string): void {
    if (!this.#isLogged) return;
    const time = new Date(this.jvm.simulation.clock.nowMs).toISOString();
    appendFileSync(this.supervisor.logs.files[1], `${time} ${JSON.stringify(line).slice(1, -1)}\n`);
  }
}

async function obstacleToViews({ simulation }: Jvm): Promise<string | undefined> {
  const missing = await simulation.order('missingForViews');
  if (missing !== '') return `it lacks ${missing}`;
  const probe = await new Views(simulation).ask("SHOW PROC '/dbs'").catch(() => undefined);
  return probe?.kind === 'rows' ? undefined : 'a first attempt has failed';
}

/** If the frontend has ended, its log says more than the line to the agent. */
function explained<T>(supervisor: Supervisor, work: Promise<T>): Promise<T> {
  return work.catch(async (error: unknown) => {
    if (error instanceof SteppingError) await wait(NEWS_MS);
    supervisor.expectThere();
    throw error;
  });
}

function withCure(error: unknown, during = 'a reset'): never {
  if (error instanceof TargetError && !(error instanceof SteppingError)) throw error;
  const why = error instanceof Error ? error.message : String(error);
  throw new GoneError(`the frontend cannot be stepped through ${during}${SO_USE_REAL_TIME}: ${why}`);
}
