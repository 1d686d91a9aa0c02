import { TargetError } from '../../../adapters/adapter.ts';
import { mustDo } from '../../../adapters/starrocks/connection/ask.ts';
import { parseTarget, type Target } from '../../../adapters/starrocks/connection/target.ts';
import type { Wire } from '../../../adapters/starrocks/connection/wire.ts';
import { connectLive, type LiveOptions } from '../../../adapters/starrocks/live/adapter.ts';
import { frontendsOf, leaderConnections, versionOf } from '../../../adapters/starrocks/live/frontends.ts';
import { awaitHealth } from '../../../adapters/starrocks/live/health.ts';
import { counting } from '../../../adapters/starrocks/live/homes.ts';
import { expectKnownRelease } from '../../../adapters/starrocks/live/profileInForce.ts';
import { dismiss, membersOf, Shaper } from '../../../adapters/starrocks/nodes/shaper.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import { addedConfiguration, PATIENT_PLANNER, sharedNothingConfiguration } from '../launching/configuration.ts';
import { awaitDebugger, keptText } from '../launching/debugging.ts';
import type { Launch } from '../launching/launch.ts';
import {
  bootOf,
  countOf,
  type FrontendAdapter,
  type FrontendOptions,
  type FrontendSource,
  nameOf,
} from '../launching/options.ts';
import { faultsOf, ownerOf, supplyOf } from '../launching/owner.ts';
import { withSpares } from '../launching/spares.ts';
import { startBy } from '../launching/started.ts';
import { Supervisor } from '../launching/supervisor.ts';
import { expectVacant } from './attached.ts';

/** Scenarios that do not ask for anything else have four backends, so that a lost replica of three finds a place. */
const usualTopology = plainCluster(4);
/** A load takes a twentieth of a second, or a second more when a backend does not publish. */
const usualPatience = { timeoutMs: 30_000, loadSeconds: 3 };
const debuggedPatience = { timeoutMs: 3_600_000 };

/** Starts a frontend whose time passes by itself, or attaches to one. */
export async function inRealTime(
  from: FrontendSource,
  launch: Launch,
  options: FrontendOptions,
): Promise<FrontendAdapter> {
  const numbers = counting();
  const first = await startOne(from, launch, { ...options, numbers }, 1);
  // Nobody waits for the others, and a recording has room for the statements of one.
  const { onProgress: _, onAnswer: __, tell: ___, ...quiet } = options;
  const count = countOf(from, options, 'real');
  return withSpares(first, count - 1, (nth, signal) => startOne(from, launch, { ...quiet, numbers, signal }, nth + 1));
}

/** Those of one frontend among several. */
interface OneOptions extends FrontendOptions, Pick<LiveOptions, 'numbers'> {
  /** Ends it while it starts. */
  readonly signal?: AbortSignal;
}

async function startOne(
  from: FrontendSource,
  launch: Launch,
  options: OneOptions,
  nth: number,
): Promise<FrontendAdapter> {
  const added = addedConfiguration(options.configuration ?? [], 'the configuration');
  options.onProgress?.('starting the frontend');
  const supervisor = await Supervisor.start(launch, options.logFolder, nth);
  const stop = (): void => void supervisor.close();
  options.signal?.addEventListener('abort', stop);
  try {
    options.signal?.throwIfAborted();
    if (options.hasSharedData === true) return await withSharedData(supervisor, from, added, options);
    const reached = 'url' in from ? await attach(from.url, options) : await start(supervisor, from, added, options);
    const adapter = await adapterOn(supervisor, reached, options);
    if (options.debugPort !== undefined) await awaitDebugger(supervisor, options.debugPort, options.tell ?? (() => {}));
    return { ...adapter, target: `frontend:${nameOf(from)}` };
  } catch (error) {
    await supervisor.close();
    throw error;
  } finally {
    options.signal?.removeEventListener('abort', stop);
  }
}

/** A frontend that answers. */
interface Reached {
  readonly target: Target;
  /** Absent where the frontend is the user's. */
  readonly restart?: () => Promise<void>;
}

async function start(
  supervisor: Supervisor,
  from: FrontendSource,
  added: readonly string[],
  { debugPort }: FrontendOptions,
): Promise<Reached> {
  const isDebugged = debugPort !== undefined;
  const boot = bootOf(from, [...sharedNothingConfiguration, ...added], isDebugged);
  return startBy(supervisor, boot, isDebugged ? debuggedPatience : usualPatience);
}

async function withSharedData(
  supervisor: Supervisor,
  from: FrontendSource,
  added: readonly string[],
  options: FrontendOptions,
): Promise<FrontendAdapter> {
  const { startWithSharedData } = await import('../sharedData/realTime/adapter.ts');
  const adapter = await startWithSharedData(supervisor, bootOf(from, added, false), usualPatience.timeoutMs, options);
  return {
    ...adapter,
    target: `frontend:${nameOf(from)}`,
    logs: supervisor.logs,
    remarks: () => [...supervisor.refusals(), ...adapter.remarks()],
    close: () => adapter.close().finally(() => supervisor.close()),
  };
}

/** Whoever starts a frontend by hand is likely to stop it at breakpoints. */
async function attach(url: string, { password = '' }: FrontendOptions): Promise<Reached> {
  const target = parseTarget(url, password, debuggedPatience.timeoutMs);
  await expectVacant(target);
  return { target };
}

async function adapterOn(
  supervisor: Supervisor,
  { target, restart }: Reached,
  options: OneOptions,
): Promise<FrontendAdapter> {
  const shaper = new Shaper(supplyOf(supervisor), options.endMs);
  options.onProgress?.('starting the backends');
  const version = await onLeader(target, (wire) => populate(wire, shaper));
  const reported = new Set<string>();
  const live: LiveOptions = {
    ...options,
    faults: faultsOf(supervisor, restart),
    owner: ownerOf(supervisor, shaper, { user: target.user, password: target.password }),
    mayConfigure: true,
    tell: (line) => reported.add(line),
  };
  const adapter = await connectLive(target, live);
  reported.clear();
  return {
    ...adapter,
    version,
    access: target,
    logs: supervisor.logs,
    remarks: () => [...supervisor.refusals(), ...reported],
    close: async () => {
      try {
        await adapter.close();
        if (restart === undefined) await dismissAll(target);
      } finally {
        if (options.isKept === true) options.tell?.(keptText(supervisor, target));
        else await supervisor.close();
      }
    },
  };
}

/** @returns the version of the frontend */
async function populate(wire: Wire, shaper: Shaper): Promise<string> {
  const version = versionOf(await frontendsOf(wire));
  expectKnownRelease(version);
  await shaper.enlist(wire, usualTopology);
  await awaitHealth(wire, profiles['starrocks-main']);
  await mustDo(wire, PATIENT_PLANNER);
  return version;
}

async function onLeader<T>(target: Target, use: (wire: Wire) => Promise<T>): Promise<T> {
  const wire = await leaderConnections(target)();
  return use(wire).finally(() => wire.close());
}

/** If the frontend has gone, the next run removes the backends that are left. */
async function dismissAll(target: Target): Promise<void> {
  await onLeader(target, async (wire) => dismiss(wire, await membersOf(wire), 0)).catch((error: unknown) => {
    if (!(error instanceof TargetError)) throw error;
  });
}
