import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { EPOCH_MS } from '../../../model/views/columns.ts';
import { GoneError, TargetError } from '../../adapter.ts';
import { mustDo } from '../../starrocks/connection/ask.ts';
import type { Target } from '../../starrocks/connection/target.ts';
import { openWire, type Wire } from '../../starrocks/connection/wire.ts';
import { agentExports } from '../keeper/agent.ts';
import { type Boot, socketsIn } from '../keeper/orders.ts';
import type { Keeper } from '../keeper.ts';
import { BOOT_MS } from '../started.ts';
import { Line, SteppingError } from './line.ts';
import { Simulation } from './simulation.ts';

const HOUR_MS = 3_600_000;
/** When each scenario begins. A frontend shows its times in UTC+8, so its views then show what those of the reference do. */
export const START_MS = EPOCH_MS - 8 * HOUR_MS;
const moments = { bootMs: START_MS - 2 * HOUR_MS, saveMs: START_MS - HOUR_MS };

/** A turn that takes so long in real time has hung. The first ones load thousands of classes. */
const HANG_SECONDS = 120;
/** The watchdog of the agent is the one that tells of a hang. Under a debugger nobody does. */
const silenceMs = { usual: 2_000 * HANG_SECONDS, debugged: 24 * HOUR_MS };
/** While the journal elects a leader in real time, virtual time passes in such steps. */
const bootStep = { realMs: 20, virtualMs: 100 };

/** Daemons that have nothing to do with replicas, and would cost a tenth of the time. */
const UNCONCERNED =
  '(?i).*(profile.?coll|replication.?mgr|history.?syncer|mv.?job|pipe.?(listener|scheduler)|routine.?load|backup|export|ConnectScheduler|materialized|task.?run|TaskManager|LeaderTaskExecutor|load.?(etl|loading).?check|config.?refresh|domain.?resolver|dictionary|es.?repository|key.?rotation|warehouse.?idle|deadlock).*';

const sessionSettings = ["SET time_zone = '+08:00'", 'SET query_timeout = 28', 'SET insert_timeout = 3'];

/** A frontend that runs under the agent. */
export interface Jvm {
  readonly simulation: Simulation;
  /** Statements on it step the simulation. */
  readonly wire: Wire;
  readonly access: Target;
}

/** The options with which Java loads the agent. Nothing may depend on the machine's cores or time zone, or on what is compiled. */
export function agentOptions(jar: string, socket: string, bootMs: number, hangSeconds: number): readonly string[] {
  return [
    ...agentExports,
    `-javaagent:${jar}=${socket}`,
    `-Dtabletproof.bootMs=${bootMs}`,
    `-Dtabletproof.hangSeconds=${hangSeconds}`,
    ...['-XX:ActiveProcessorCount=2', '-Djava.util.concurrent.ForkJoinPool.common.parallelism=2'],
    ...['-Duser.timezone=Asia/Shanghai', '-XX:-OmitStackTraceInFastThrow'],
    ...['-XX:-UseG1GC', '-XX:+UseSerialGC', '-Xms500m', '-Xmn200m', '-XX:ReservedCodeCacheSize=200m'],
    ...(process.platform === 'linux' ? ['-XX:+UseTransparentHugePages'] : []),
  ];
}

/**
 * Starts an empty frontend in place of the keeper's last one, and saves the state that scenarios begin with.
 * @throws SteppingError when it cannot be stepped; another TargetError when it does not start at all
 */
export async function startJvm(keeper: Keeper, boot: Boot): Promise<Jvm> {
  const jvm = await bootJvm(keeper, { ...boot, isFresh: true }, moments.bootMs, '');
  const password = keeper.isConfined ? '' : randomBytes(16).toString('hex');
  if (password !== '') await mustDo(jvm.wire, `SET PASSWORD = PASSWORD('${password}')`);
  await jvm.simulation.advanceTo(jvm.simulation.clock.nowMs + 10_000);
  await jvm.simulation.order('save', moments.saveMs);
  await jvm.simulation.order('mute', UNCONCERNED);
  return { ...jvm, access: { ...jvm.access, password } };
}

/** Starts a frontend with its clock at this moment, and logs in. */
export async function bootJvm(keeper: Keeper, boot: Boot, bootMs: number, password: string): Promise<Jvm> {
  const timeoutMs = boot.isDebugged ? silenceMs.debugged : silenceMs.usual;
  const line = new Line(await launch(keeper, boot, bootMs), timeoutMs);
  const simulation = new Simulation(line, (await line.opened).nowMs);
  const missing = await simulation.order('missingHooks');
  if (missing !== '') throw new SteppingError(`it lacks methods that the agent hooks: ${missing}`);
  const dial = () => connect(socketsIn(keeper.folder).mysql);
  const access = { host: 'the frontend', port: 0, user: 'root', password, timeoutMs, dial };
  const real = await logIn(simulation, access);
  const wire: Wire = { ...real, ask: (sql, widths) => simulation.statement(real.ask(sql, widths)) };
  for (const setting of sessionSettings) await mustDo(wire, setting);
  return { simulation, wire, access };
}

async function launch(keeper: Keeper, boot: Boot, bootMs: number): Promise<Socket> {
  await keeper.order('kill', null);
  const jar = await keeper.order('buildAgent', cacheFolder(process.env)).catch((error: Error) => {
    throw error instanceof GoneError ? error : new SteppingError(error.message);
  });
  const path = socketsIn(keeper.folder).agent;
  const server = createServer().listen(path);
  try {
    await once(server, 'listening');
    const connected = new Promise<Socket>((resolve) => server.once('connection', resolve));
    const javaOptions = agentOptions(jar, path, bootMs, boot.isDebugged ? 0 : HANG_SECONDS);
    await keeper.order('boot', { ...boot, javaOptions });
    return await duringBoot('load the agent', async () => {
      keeper.expectThere();
      return Promise.race([connected, wait(bootStep.realMs, undefined)]);
    });
  } finally {
    server.close();
  }
}

function logIn(simulation: Simulation, access: Target): Promise<Wire> {
  const attempt = (): Promise<Wire | undefined> =>
    openWire(access).catch((error: unknown) => {
      if (!(error instanceof TargetError)) throw error;
      login = undefined;
      return wait(bootStep.realMs, undefined);
    });
  let login: Promise<Wire | undefined> | undefined;
  return duringBoot('take a login', async () => {
    await simulation.advanceTo(simulation.clock.nowMs + bootStep.virtualMs);
    login ??= attempt();
    return Promise.race([login, wait(bootStep.realMs, undefined)]);
  });
}

async function duringBoot<T>(what: string, attempt: () => Promise<T | undefined>): Promise<T> {
  for (const endMs = performance.now() + BOOT_MS; performance.now() < endMs; ) {
    const result = await attempt();
    if (result !== undefined) return result;
  }
  throw new SteppingError(`it does not ${what} within ${BOOT_MS / 1000} s`);
}

/** By the XDG Base Directory Specification. */
function cacheFolder({ XDG_CACHE_HOME: folder }: NodeJS.ProcessEnv): string {
  return join(folder || join(homedir(), '.cache'), 'tabletproof');
}
