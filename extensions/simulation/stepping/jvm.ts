import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { setTimeout as wait } from 'node:timers/promises';
import { GoneError, TargetError } from '../../../adapters/adapter.ts';
import { mustDo } from '../../../adapters/starrocks/connection/ask.ts';
import type { Target } from '../../../adapters/starrocks/connection/target.ts';
import { openWire, overheard, type Wire } from '../../../adapters/starrocks/connection/wire.ts';
import { EPOCH_MS } from '../../../model/views/columns.ts';
import { BOOT_MS } from '../launching/started.ts';
import type { Supervisor } from '../launching/supervisor.ts';
import { agentExports, LINE_DESCRIPTOR } from '../supervisor/agent.ts';
import { type Boot, socketsIn } from '../supervisor/orders.ts';
import { Clients } from './clients.ts';
import { greeted, Line, SteppingError } from './line.ts';
import { sendSavedFields } from './replaying/savedFields.ts';
import { Simulation } from './simulation.ts';

const HOUR_MS = 3_600_000;
/** When each scenario begins. A frontend shows its times in UTC+8, so its views then show what those of the reference do. */
export const START_MS = EPOCH_MS - 8 * HOUR_MS;
const moments = { bootMs: START_MS - 2 * HOUR_MS, saveMs: START_MS - HOUR_MS };

/** A turn that takes so long in real time has hung. The first ones load thousands of classes. */
const HANG_SECONDS = 120;
/** The watchdog of the agent is the one that reports a hang. Under a debugger nobody does. */
const silenceMs = { usual: 2_000 * HANG_SECONDS, debugged: 24 * HOUR_MS };
/** While the journal elects a leader in real time, virtual time passes in such steps. */
const bootStep = { realMs: 20, virtualMs: 100 };

/** A boot sleeps for up to seven seconds of virtual time. Only one that takes longer than this may be waiting for real work. */
const BOOT_SLEEP_MS = 10_000;

/** With shared data a boot is part of a scenario. So no virtual time passes during a login, unless that takes longer than this. */
const LOGIN_MS = 20_000;
/** Daemons that have nothing to do with replicas, and would cost a tenth of the time. */
const UNCONCERNED =
  '(?i).*(profile.?coll|replication.?mgr|history.?syncer|mv.?job|pipe.?(listener|scheduler)|routine.?load.?scheduler|backup|export|ConnectScheduler|materialized(?! view$)|task.?run|TaskManager|LeaderTaskExecutor|load.?(etl|loading).?check|config.?refresh|domain.?resolver|dictionary|es.?repository|key.?rotation|warehouse.?idle|deadlock).*';

/** With shared data, also those of replicas, statistics and loads, and of compaction, for which the nodes report no need. */
const BESIDE_SNAPSHOTS =
  '.*(tablet.?(sched|check|coll|reshard|write)|compaction|blacklist|audit|time.?printer|table.?keeper|predicate|state.?change|colocate|consistency|metric|load.?(job|timeout)).*|main';
const sessionSettings = ["SET time_zone = '+08:00'", 'SET query_timeout = 28', 'SET insert_timeout = 3'];

/** The options with which Java does not verify classes. */
export const unverified = ['-XX:+UnlockDiagnosticVMOptions', '-XX:-BytecodeVerificationRemote'];

/** Java has ended before any code of the frontend ran. */
export class LaunchError extends SteppingError {}

/** A frontend that runs under the agent. */
export interface Jvm {
  readonly simulation: Simulation;
  readonly clients: Clients;
  /** Statements on it step the simulation. */
  readonly wire: Wire;
  /** The same connection for statements that read views. They leave the daemons' timers alone, as reading inside the JVM does. */
  readonly readingWire: Wire;
  /** As `wire`, but left out of transcripts: for the queries of an observation, during which time must pass. */
  readonly observingWire: Wire;
  readonly access: Target;
}

/** The options with which Java loads the agent. Nothing may depend on the machine's cores or time zone, or on what is compiled. */
export function agentOptions(jar: string, bootMs: number, hangSeconds: number): readonly string[] {
  return [
    ...agentExports,
    `-javaagent:${jar}=${LINE_DESCRIPTOR}`,
    `-Dtabletproof.bootMs=${bootMs}`,
    `-Dtabletproof.hangSeconds=${hangSeconds}`,
    ...['-XX:ActiveProcessorCount=2', '-Djava.util.concurrent.ForkJoinPool.common.parallelism=2'],
    ...['-Duser.timezone=Asia/Shanghai', '-XX:-OmitStackTraceInFastThrow'],
    ...['-XX:-UseG1GC', '-XX:+UseSerialGC', '-Xms500m', '-Xmn200m', '-XX:ReservedCodeCacheSize=200m'],
    // Each time that the classes outgrow their space, the whole heap is collected.
    '-XX:MetaspaceSize=400m',
    // The table of their names would grow only when it is far too full.
    ...['-XX:+UnlockExperimentalVMOptions', '-XX:SymbolTableSize=1048576'],
    // Time is spread over thousands of methods, and probes make some of them huge.
    ...['-XX:CompileThresholdScaling=0.3', '-XX:-DontCompileHugeMethods'],
    ...(process.platform === 'linux' ? ['-XX:+UseTransparentHugePages'] : []),
  ];
}

/**
 * Starts an empty frontend in place of the supervisor's last one, and saves the state that scenarios begin with.
 * @throws SteppingError when it cannot be stepped; another TargetError when it does not start at all
 */
export async function startJvm(supervisor: Supervisor, boot: Boot): Promise<Jvm> {
  const jvm = await bootJvm(supervisor, { ...boot, isFresh: true }, moments.bootMs, '');
  const password = supervisor.isConfined ? '' : randomBytes(16).toString('hex');
  jvm.clients.spare = await newConnection(jvm);
  await protect(jvm.wire, password);
  await jvm.simulation.advanceTo(jvm.simulation.clock.nowMs + 10_000);
  await jvm.simulation.order('save', moments.saveMs);
  await jvm.simulation.order('mute', mutedBy(boot));
  return { ...jvm, access: { ...jvm.access, password } };
}

/** Logs in once more. A reset forgets a connection that was opened after the heap was saved. */
export async function newConnection({ simulation, access }: Jvm): Promise<Wire> {
  const { real } = await logIn(simulation, access, LOGIN_MS);
  for (const setting of sessionSettings) await mustDo(new Clients(simulation, real).wire(true), setting);
  return real;
}

/** A pattern for the daemons that get no turns. */
export function mutedBy({ hasSharedData }: Boot): string {
  return hasSharedData === true ? `${UNCONCERNED}|${BESIDE_SNAPSHOTS}` : UNCONCERNED;
}

/**
 * Starts a frontend with its clock at this moment, and logs in.
 * @param prepare sets up what it calls while it starts
 */
export async function bootJvm(
  supervisor: Supervisor,
  boot: Boot,
  bootMs: number,
  password: string,
  prepare?: (simulation: Simulation) => Promise<void>,
): Promise<Jvm> {
  const timeoutMs = boot.isDebugged ? silenceMs.debugged : silenceMs.usual;
  const line = new Line(await launch(supervisor, boot, bootMs), timeoutMs);
  const simulation = new Simulation(line, (await line.opened).nowMs);
  await prepare?.(simulation);
  simulation.hear((await line.opened).frames);
  const missing = await simulation.order('missing');
  if (missing !== '') throw new SteppingError(`it lacks what the agent needs: ${missing}`);
  await sendSavedFields(simulation);
  const dial = () => connect(socketsIn(supervisor.folder).mysql);
  const access = { host: 'the frontend', port: 0, user: 'root', password, timeoutMs, dial };
  const { real, isProtected } = await logIn(
    simulation,
    access,
    boot.hasSharedData === true ? LOGIN_MS : bootStep.realMs,
  );
  const clients = new Clients(simulation, real);
  const [wire, readingWire] = [clients.wire(true), clients.wire(false)];
  if (!isProtected) await protect(wire, password);
  for (const setting of sessionSettings) await mustDo(wire, setting);
  const transcribed = overheard(wire, (...exchange) => supervisor.onAnswer?.(...exchange));
  return { simulation, clients, wire: transcribed, readingWire, observingWire: wire, access };
}

let lastBuild: Promise<unknown> = Promise.resolve();

/** Supervisors build it one after the other, so that the second finds it in the cache. */
function agentOf(supervisor: Supervisor, boot: Boot): Promise<string> {
  const jar = lastBuild.then(() => supervisor.order('buildAgent', { boot, cache: cacheFolder(process.env) }));
  lastBuild = Promise.allSettled([jar]);
  return jar;
}

async function launch(supervisor: Supervisor, boot: Boot, bootMs: number): Promise<Duplex> {
  await supervisor.order('kill', null);
  const jar = await agentOf(supervisor, boot).catch((error: Error) => {
    throw error instanceof GoneError ? error : new SteppingError(error.message);
  });
  const path = socketsIn(supervisor.folder).agent;
  const server = createServer().listen(path);
  try {
    await once(server, 'listening');
    const connected = new Promise<Duplex>((resolve) => server.once('connection', resolve)).then(greeted);
    const javaOptions = [
      ...agentOptions(jar, bootMs, boot.isDebugged ? 0 : HANG_SECONDS),
      ...(boot.javaOptions ?? []),
      `-Dtabletproof.sharedData=${boot.hasSharedData === true}`,
    ];
    await supervisor.order('boot', { ...boot, javaOptions, agentSocket: path });
    return await duringBoot('load the agent', async () => {
      supervisor.expectThere();
      const how = boot.mayEnd === true ? await supervisor.order('howEnded', null) : null;
      if (how !== null) throw new LaunchError(supervisor.logs.whyEnded(how));
      return Promise.race([connected, wait(bootStep.realMs, undefined)]);
    });
  } finally {
    server.close();
  }
}

/** Gives root its password, if it has one. */
export async function protect(wire: Wire, password: string): Promise<void> {
  if (password !== '') await mustDo(wire, `SET PASSWORD = PASSWORD('${password}')`);
}

interface Login {
  readonly real: Wire;
  readonly isProtected: boolean;
}

/** A frontend that comes up empty from a damaged snapshot has lost its password. */
async function tryLogin(access: Target): Promise<Login> {
  try {
    return { real: await openWire(access), isProtected: true };
  } catch (error) {
    if (!(error instanceof TargetError) || error.fault !== 'refusedLogin') throw error;
    return { real: await openWire({ ...access, password: '' }), isProtected: false };
  }
}

function logIn(simulation: Simulation, access: Target, patienceMs: number): Promise<Login> {
  const awakeMs = simulation.clock.nowMs + BOOT_SLEEP_MS;
  const attempt = (): Promise<Login | undefined> =>
    tryLogin(access).catch((error: unknown) => {
      if (!(error instanceof TargetError)) throw error;
      login = undefined;
      return simulation.clock.nowMs < awakeMs ? undefined : wait(bootStep.realMs, undefined);
    });
  let login: Promise<Login | undefined> | undefined;
  return duringBoot('take a login', async () => {
    await simulation.advanceTo(simulation.clock.nowMs + bootStep.virtualMs);
    login ??= attempt();
    return Promise.race([login, wait(patienceMs, undefined, { ref: false })]);
  });
}

async function duringBoot<T>(what: string, attempt: () => Promise<T | undefined>): Promise<T> {
  for (const endMs = performance.now() + BOOT_MS; performance.now() < endMs;) {
    const result = await attempt();
    if (result !== undefined) return result;
  }
  throw new SteppingError(`it does not ${what} within ${BOOT_MS / 1000} s`);
}

/** By the XDG Base Directory Specification. */
function cacheFolder({ XDG_CACHE_HOME: folder }: NodeJS.ProcessEnv): string {
  return join(folder || join(homedir(), '.cache'), 'tabletproof');
}
