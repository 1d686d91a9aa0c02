import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { plainCluster } from '../../model/plainCluster.ts';
import { type Profile, profiles } from '../../model/profile.ts';
import type { CommandKind } from '../../model/scenario.ts';
import { type AsyncAdapter, TargetError } from '../adapter.ts';
import type { S3StoreOptions } from '../objects/s3/options.ts';
import { mustDo } from '../starrocks/connection/ask.ts';
import { parseTarget, type Target } from '../starrocks/connection/target.ts';
import type { OnAnswer, Wire } from '../starrocks/connection/wire.ts';
import { connectLive, type LiveOptions } from '../starrocks/live/adapter.ts';
import { frontendsOf, leaderConnections, versionOf } from '../starrocks/live/frontends.ts';
import { awaitHealth } from '../starrocks/live/health.ts';
import { counting } from '../starrocks/live/homes.ts';
import { expectKnownRelease } from '../starrocks/live/profileInForce.ts';
import { expectVacant } from './attached.ts';
import {
  addedConfiguration,
  ownConfiguration,
  PATIENT_PLANNER,
  sharedNothingConfiguration,
  steppedConfiguration,
} from './configuration.ts';
import { type ConfinementOptions, confinement } from './confinement.ts';
import { awaitDebugger, keptText } from './debugging.ts';
import { memoryBytes } from './keeper/frontendProcess.ts';
import type { Boot } from './keeper/orders.ts';
import { Keeper } from './keeper.ts';
import { type Launch, launchHere } from './launch.ts';
import { type Logs, MOST_FRONTENDS } from './logs.ts';
import { faultsOf, ownerOf } from './owner.ts';
import { dismiss, membersOf, Shaper } from './shaper.ts';
import { withSpares } from './spares.ts';
import { startBy } from './started.ts';
import { startStepped } from './stepping/adapter.ts';
import { SteppingError } from './stepping/line.ts';

/** Where a frontend comes from: a folder with `bin`, `conf` and `lib`, an image, or the URL of one that runs on this machine. */
export type FrontendSource = { readonly folder: string } | { readonly image: string } | { readonly url: string };

/** How a frontend is run and judged. */
export interface FrontendOptions extends ConfinementOptions {
  /** What it promises; what its release does when absent. */
  readonly profile?: Profile;
  /**
   * `virtual` steps the frontend, so that every scenario repeats, and `real` lets it run freely, so that races can show. When absent it is
   * stepped if it can be: not with shared data, and not if it runs already.
   */
  readonly clock?: 'virtual' | 'real';
  /** A stepped frontend logs all that it does. Otherwise it does so only while a finding is confirmed. */
  readonly isLogged?: boolean;
  /** Lines that are added to its `fe.conf`. */
  readonly configuration?: readonly string[];
  /** The frontend runs with shared data, and the kit plays its compute nodes. It cannot be debugged or kept then. */
  readonly hasSharedData?: boolean;
  /** Where it keeps that data, in folders that are removed again; in the kit's memory when absent. */
  readonly store?: S3StoreOptions;
  /** How many frontends a campaign runs side by side, up to three. When absent two if the machine has room. */
  readonly frontends?: number;
  /** Where `frontend.log` and `backends.log` are kept; nowhere when absent. */
  readonly logFolder?: string;
  /** The run waits for a debugger on this port of the loopback, and no statement times out for an hour. */
  readonly debugPort?: number;
  /** Closing the adapter leaves frontend and backends running until this process ends. */
  readonly isKept?: boolean;
  /** Of a frontend that runs already, when its URL has none. */
  readonly password?: string;
  /** When the run must be over, as `performance.now()` counts. No new backend is waited for beyond that. */
  readonly endMs?: number;
  /** Commands that will never be given. */
  readonly without?: readonly CommandKind[];
  /** Told what is waited for. */
  readonly onProgress?: (text: string) => void;
  /** Told of every statement and its answer. */
  readonly onAnswer?: OnAnswer;
}

/** A real frontend with backends that the kit plays. */
export interface FrontendAdapter extends AsyncAdapter {
  /** As `SHOW FRONTENDS` tells it. */
  readonly version: string;
  /** How it is reached. It holds its password. */
  readonly access: Target;
  readonly logs: Pick<Logs, 'exceptionsBetween'>;
  /** What the backends have refused because they do not know it, and what else has kept the kit from judging. */
  remarks(): readonly string[];
}

/** Scenarios that do not ask for anything else have four backends, so that a lost replica of three finds a place. */
const usualTopology = plainCluster(4);
/** Where the images of StarRocks have it. */
const FOLDER_IN_IMAGE = '/opt/starrocks/fe';
/** A load takes a twentieth of a second, or a second more when a backend does not publish. */
const usualPatience = { timeoutMs: 30_000, loadSeconds: 3 };
const debuggedPatience = { timeoutMs: 3_600_000 };
/** Two frontends with their keepers, and what else runs on the machine. */
const bytesForTwo = { real: 6 * 2 ** 30, stepped: 3.5 * 2 ** 30 };

/**
 * Starts a StarRocks frontend, or attaches to one that runs, and plays its backends. Closing the adapter removes all that was started,
 * and so does the end of this process.
 *
 * @param source where it comes from; a text is a folder.
 * @throws TargetError with the cause when it cannot be started or judged.
 */
export async function startFrontend(
  source: FrontendSource | string,
  options: FrontendOptions = {},
): Promise<FrontendAdapter> {
  const from = typeof source === 'string' ? { folder: source } : source;
  if (options.hasSharedData === true && ('url' in from || options.debugPort !== undefined || options.isKept === true))
    throw new TargetError(
      'unable',
      'with shared data the kit starts the frontend again and again: name a folder or an image, without debug or keep',
    );
  const canBeStepped = !('url' in from) && options.hasSharedData !== true;
  if (options.clock === 'virtual' && !canBeStepped)
    throw new TargetError('unable', 'a frontend with shared data, or one that runs already, has no virtual clock');
  if (options.clock !== 'virtual' || !canBeStepped) return inRealTime(from, options);
  return stepped(from, options).catch((error: unknown) => {
    if (!(error instanceof SteppingError)) throw error;
    const why = `the frontend cannot be stepped: ${error.message}`;
    if (options.clock === 'virtual') throw new TargetError('unable', why);
    return fallBack(from, options, `${why}. It runs in real time`);
  });
}

async function fallBack(from: FrontendSource, options: FrontendOptions, remark: string): Promise<FrontendAdapter> {
  options.tell?.(remark);
  const adapter = await inRealTime(from, options);
  return { ...adapter, remarks: () => [remark, ...adapter.remarks()] };
}

async function stepped(from: FrontendSource, options: FrontendOptions): Promise<FrontendAdapter> {
  const { debugPort, profile, tell = () => {}, isLogged = false } = options;
  const added = addedConfiguration(options.configuration ?? [], 'the configuration');
  const boot = bootOf(from, [...steppedConfiguration, ...added], debugPort !== undefined);
  const launch = await launchFor(from, options);
  const keepers: Keeper[] = [];
  const keeperOf = async (nth: number): Promise<Keeper> => {
    const keeper = await Keeper.start(launch, options.logFolder, nth);
    keepers.push(keeper);
    return keeper;
  };
  const stop = async (): Promise<void> => void (await Promise.all(keepers.map((keeper) => keeper.close())));
  options.onProgress?.('starting the frontend');
  try {
    const [target, frontends] = [`frontend:${nameOf(from)}`, countOf(from, options, bytesForTwo.stepped)];
    const { adapter, latest } = await startStepped({ target, boot, profile, frontends, isLogged, keeperOf });
    if (debugPort !== undefined) await awaitDebugger(latest().keeper, debugPort, tell);
    if (!latest().readsInside) tell('the views of this frontend cannot be read inside its JVM, so the run is slower');
    const keep = async (): Promise<void> => {
      tell(keptText(latest().keeper, latest().jvm.access));
      latest().runFreely().catch(stop);
    };
    return {
      ...adapter,
      access: latest().jvm.access,
      // Its log has virtual times. A finding gets its exceptions when it is confirmed.
      logs: { exceptionsBetween: () => [] },
      remarks: () => keepers.flatMap(({ notOffered }) => [...notOffered].map(refusalText)),
      close: options.isKept === true ? keep : stop,
    };
  } catch (error) {
    await stop();
    throw error;
  }
}

async function inRealTime(from: FrontendSource, options: FrontendOptions): Promise<FrontendAdapter> {
  const numbers = counting();
  const first = await startOne(from, { ...options, numbers }, 1);
  // Nobody waits for the others, and a recording has room for the statements of one.
  const { onProgress: _, onAnswer: __, tell: ___, ...quiet } = options;
  const count = countOf(from, options, bytesForTwo.real);
  return withSpares(first, count - 1, (nth, signal) => startOne(from, { ...quiet, numbers, signal }, nth + 1));
}

function countOf(
  from: FrontendSource,
  { debugPort, isKept, frontends }: FrontendOptions,
  neededForTwo: number,
): number {
  if ('url' in from || debugPort !== undefined || isKept === true) return 1;
  return Math.min(MOST_FRONTENDS, frontends ?? (availableParallelism() >= 2 && memoryBytes() >= neededForTwo ? 2 : 1));
}

/** Those of one frontend among several. */
interface OneOptions extends FrontendOptions, Pick<LiveOptions, 'numbers'> {
  /** Ends it while it starts. */
  readonly signal?: AbortSignal;
}

async function startOne(from: FrontendSource, options: OneOptions, nth: number): Promise<FrontendAdapter> {
  const added = addedConfiguration(options.configuration ?? [], 'the configuration');
  options.onProgress?.('starting the frontend');
  const keeper = await Keeper.start(await launchFor(from, options), options.logFolder, nth);
  const stop = (): void => void keeper.close();
  options.signal?.addEventListener('abort', stop);
  try {
    options.signal?.throwIfAborted();
    if (options.hasSharedData === true) return await withSharedData(keeper, from, added, options);
    const reached = 'url' in from ? await attach(from.url, options) : await start(keeper, from, added, options);
    const adapter = await adapterOn(keeper, reached, options);
    if (options.debugPort !== undefined) await awaitDebugger(keeper, options.debugPort, options.tell ?? (() => {}));
    return { ...adapter, target: `frontend:${nameOf(from)}` };
  } catch (error) {
    await keeper.close();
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

function nameOf(from: FrontendSource): string {
  if ('url' in from) return from.url.replace(/(\/\/[^:@/]*):[^@]*@/, '$1@');
  return 'folder' in from ? from.folder : from.image;
}

async function launchFor(from: FrontendSource, options: ConfinementOptions): Promise<Launch> {
  if ('image' in from) return (await import('./image.ts')).launchIn(from.image);
  if ('folder' in from) return launchHere(confinement(options));
  if (options.mustBeConfined !== true) return launchHere([]);
  throw new TargetError('unable', 'a frontend that runs already cannot be confined: name a folder or an image');
}

async function start(
  keeper: Keeper,
  from: FrontendSource,
  added: readonly string[],
  { debugPort }: FrontendOptions,
): Promise<Reached> {
  const isDebugged = debugPort !== undefined;
  const boot = bootOf(from, [...sharedNothingConfiguration, ...added], isDebugged);
  return startBy(keeper, boot, isDebugged ? debuggedPatience : usualPatience);
}

function bootOf(from: FrontendSource, added: readonly string[], isDebugged: boolean): Boot {
  const folder = 'folder' in from ? resolve(from.folder) : FOLDER_IN_IMAGE;
  return { folder, configuration: [...ownConfiguration, ...added], isDebugged };
}

async function withSharedData(
  keeper: Keeper,
  from: FrontendSource,
  added: readonly string[],
  options: FrontendOptions,
): Promise<FrontendAdapter> {
  const { startWithSharedData } = await import('./sharedData/adapter.ts');
  const adapter = await startWithSharedData(keeper, bootOf(from, added, false), usualPatience.timeoutMs, options);
  return {
    ...adapter,
    target: `frontend:${nameOf(from)}`,
    logs: keeper.logs,
    remarks: () => [...[...keeper.notOffered].map(refusalText), ...adapter.remarks()],
    close: () => adapter.close().finally(() => keeper.close()),
  };
}

/** Whoever starts a frontend by hand is likely to stop it at breakpoints. */
async function attach(url: string, { password = '' }: FrontendOptions): Promise<Reached> {
  const target = parseTarget(url, password, debuggedPatience.timeoutMs);
  await expectVacant(target);
  return { target };
}

async function adapterOn(keeper: Keeper, { target, restart }: Reached, options: OneOptions): Promise<FrontendAdapter> {
  const shaper = new Shaper(keeper, options.endMs);
  options.onProgress?.('starting the backends');
  const version = await onLeader(target, (wire) => populate(wire, shaper));
  const told = new Set<string>();
  const live: LiveOptions = {
    ...options,
    faults: faultsOf(keeper, restart),
    owner: ownerOf(keeper, shaper, { user: target.user, password: target.password }),
    mayConfigure: true,
    tell: (line) => told.add(line),
  };
  const adapter = await connectLive(target, live);
  told.clear();
  return {
    ...adapter,
    version,
    access: target,
    logs: keeper.logs,
    remarks: () => [...[...keeper.notOffered].map(refusalText), ...told],
    close: async () => {
      try {
        await adapter.close();
        if (restart === undefined) await dismissAll(target);
      } finally {
        if (options.isKept === true) options.tell?.(keptText(keeper, target));
        else await keeper.close();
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

function refusalText([what, count]: readonly [string, number]): string {
  return `the kit's backends do not know ${what}, and have refused it ${count === 1 ? 'once' : `${count} times`}`;
}
