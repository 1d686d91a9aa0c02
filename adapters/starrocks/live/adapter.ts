import type { Profile, ProfileName } from '../../../model/profile.ts';
import type { Command, CommandKind, Topology } from '../../../model/scenario.ts';
import { type AsyncAdapter, TargetError } from '../../adapter.ts';
import { turns } from '../connection/inTurn.ts';
import { closingOnError, createPool, type Pool, withWire } from '../connection/pool.ts';
import { sharedViews } from '../connection/sharedViews.ts';
import { nameOfTarget, type Target } from '../connection/target.ts';
import type { OnAnswer, Wire } from '../connection/wire.ts';
import type { Endpoint } from '../loads/http.ts';
import { HttpLoads } from '../loads/httpLoads.ts';
import type { TargetBucket } from '../privateCluster/sharedDataSession.ts';
import { capabilitiesFor } from './capabilities.ts';
import { type Company, companiesOn } from './company.ts';
import { type Discovery, discover, isAloneOn, isSharedOn } from './discovery.ts';
import type { FaultInjector } from './faultInjector.ts';
import { readyFaults } from './faults/readyFaults.ts';
import { leaderConnections } from './frontends.ts';
import { newHomes } from './homes.ts';
import { newLeftovers } from './leftovers.ts';
import type { ManifestPlace } from './manifest.ts';
import { placeText } from './message.ts';
import { openLiveSession } from './opening.ts';
import { newOpenSessions, type OpenSessions } from './openSessions.ts';
import { isSimulated, type Owner } from './owner.ts';
import { type Presence, showPresence } from './presence.ts';
import { lastingRefusalOf, singleUseRefusalOf } from './refusals.ts';
import { expectNoSnapshots } from './sharedData/ownCatalog.ts';
import { canSeeRecycleBin } from './sharedData/recycleBin.ts';
import { openLiveSharedSession } from './sharedData/session.ts';
import type { Site } from './site.ts';
import { readClock } from './targetClock.ts';
import { tune } from './tune.ts';
import { Journal } from './undo/journal.ts';
import { clearUpKilledRuns } from './undo/killedRuns.ts';
import { noteFaults } from './undo/leftFaults.ts';

/** How a running StarRocks is treated. */
export interface LiveOptions {
  /** What messages and reports call it; its URL when absent. */
  readonly name?: string;
  /** What it is judged by; the nearest of the known profiles when absent. */
  readonly profile?: Profile;
  /** The release that it is based on, unless its version has a known release number. */
  readonly release?: ProfileName | undefined;
  /** How faults come over it; without them none are drawn. */
  readonly faults?: FaultInjector;
  /** Whoever runs all of its backends for the kit; scenarios then have the backends that they ask for. */
  readonly owner?: Owner;
  /** Where a frontend takes loads over HTTP now; by default the target's `http-port`, if it names one. */
  readonly httpEntrance?: () => Endpoint;
  /** Ends a cluster that was started for this run. Nothing is put back there. */
  readonly dispose?: () => Promise<void>;
  /** The tables of scenarios have primary keys. That needs loads over HTTP. */
  readonly hasPrimaryKeys?: boolean | undefined;
  /** It was started for a single scenario, which may do anything to it. */
  readonly isSingleUse?: boolean;
  /** A fixture is replayed that alters its tables. No search draws that. */
  readonly mayAlter?: boolean | undefined;
  /** The capabilities of another cluster of the same build, which this one is to have too. */
  readonly proven?: ReadonlySet<string>;
  /** Commands that will never be given, so that such faults are not tried either. */
  readonly without?: readonly CommandKind[];
  /**
   * Whether scenarios may change the configuration, which is put back after each; only where nobody else has tables. With a memory or tuning,
   * the faults that StarRocks offers by SQL are used there too.
   */
  readonly mayConfigure?: boolean;
  /** Whether the target waits less long while the run lasts, so that a repair takes seconds. What it changes is noted in the cluster. */
  readonly isTuned?: boolean;
  /**
   * The user's state folder, where version 0.1.0 kept what must be put back. With it, as with tuning, every change is noted in the
   * cluster, so that any later run puts it back after a kill.
   */
  readonly memoryFolder?: string;
  /** Where a cluster with shared data keeps it, as the kit reaches it; such a cluster is judged by it. */
  readonly bucket?: TargetBucket;
  /** Gives each scenario the number of its database, where several clusters take part in one run. */
  readonly numbers?: () => number;
  /** Told in short lines what was found and chosen. */
  readonly tell?: (line: string) => void;
  /** Told of every statement and its answer; both may hold secrets. */
  readonly onAnswer?: OnAnswer;
}

/**
 * Judges a StarRocks that runs: in databases of the kit's own, whose names begin with `tabletproof_`, in real time, and
 * without touching anything else.
 * @throws TargetError when it cannot be reached or judged
 */
export async function connectLive(target: Target, options: LiveOptions): Promise<AsyncAdapter> {
  const pool = createPool(leaderConnections(target), options.onAnswer);
  return closingOnError(pool, () => withWire(pool, (wire) => adapterBy(wire, pool, target, options)));
}

async function adapterBy(wire: Wire, pool: Pool, target: Target, options: LiveOptions): Promise<AsyncAdapter> {
  const { name = nameOfTarget(target), faults, dispose, isTuned = false, tell = () => {} } = options;
  const memory = memoryOf(target, options);
  const clock = await readClock(wire);
  // What a killed run has left would make a healthy cluster look broken.
  const changer = await clearUpKilledRuns({ pool, clock, memory, faults, tell });
  if (isTuned && changer !== undefined)
    throw new TargetError('unable', `${changer} has changed the configuration and is alive; wait for its end`);
  const [isAlone, isShared] = [await isAloneOn(wire), await isSharedOn(wire)];
  // Before anything is tuned: with a shorter interval somebody's snapshot would be replaced at once.
  if (isShared) await expectSnapshotsFree(wire, isAlone, options);
  const homes = newHomes(clock() / 1000, options.numbers);
  const journal = isTuned || (memory ?? dispose) !== undefined ? new Journal(homes.run) : undefined;
  const run = { pool, clock, homes, journal, tell, httpLoads: httpLoadsOn(target, pool, options) };
  let presence: Presence | undefined;
  try {
    if (journal !== undefined && dispose === undefined) {
      await homes.sign(wire, clock() / 1000);
      presence = await showPresence(leaderConnections(target), homes.run);
      if (!isShared) await noteFaults(wire, homes.run, faults);
    }
    const tuned = isTuned && journal !== undefined ? await tune(wire, journal, isAlone) : undefined;
    const site = { ...(await siteOn(wire, run, options)), tuned, hasPrimaryKeys: options.hasPrimaryKeys };
    for (const line of placeText(name, site.discovery, site.capabilities)) tell(line);
    const sessions = newOpenSessions();
    return adapterOn(site, name, sessions, () => dispose?.().finally(pool.close) ?? leave(site, presence, sessions));
  } catch (error) {
    if (journal !== undefined && dispose === undefined) await leave({ ...run, faults: undefined }, presence);
    throw error;
  }
}

function httpLoadsOn(target: Target, pool: Pool, { httpEntrance }: LiveOptions): HttpLoads | undefined {
  const { host, httpPort: port } = target;
  const entrance = httpEntrance ?? (port === undefined ? undefined : () => ({ host, port }));
  return entrance && new HttpLoads(target, pool, entrance);
}

function memoryOf({ host, port }: Target, { memoryFolder }: LiveOptions): ManifestPlace | undefined {
  return memoryFolder === undefined ? undefined : { folder: memoryFolder, target: `${host}:${port}` };
}

async function siteOn(
  wire: Wire,
  { pool, clock, homes, journal, httpLoads }: Pick<Site, 'pool' | 'clock' | 'homes' | 'journal' | 'httpLoads'>,
  {
    profile: given,
    release,
    faults: programs,
    owner,
    without = [],
    proven,
    mayConfigure,
    isTuned,
    isSingleUse,
    mayAlter,
    bucket,
    tell = () => {},
  }: LiveOptions,
): Promise<Site & { readonly discovery: Discovery }> {
  const discovery = await discover(wire, given, release);
  const isAlone = discovery.strangers.length === 0;
  const isShared = discovery.topology.sharedData !== undefined;
  const { hasObservers, profile } = discovery;
  const mayChange = mayConfigure === true || isTuned === true;
  const settings = isAlone && mayChange ? journal : undefined;
  const faults = isShared
    ? programs
    : await readyFaults(
        { programs, settings, without, proven, drop: owner?.dropTablet },
        { pool, homes, profile, tell },
      );
  const seesRecycleBin = isShared && (await canSeeRecycleBin(wire));
  const permissions = { faults, isAlone, isShared, mayConfigure: mayChange, hasObservers, seesRecycleBin };
  const capabilities = capabilitiesFor({
    ...permissions,
    isOwned: owner !== undefined,
    takesHttpLoads: httpLoads !== undefined,
    isSingleUse,
    mayAlter,
  });
  const known = bucket === undefined ? {} : { bucket };
  const common = {
    leftovers: newLeftovers(profile.slotsPerPath, tell),
    shareViews: sharedViews(),
    inTurn: turns(),
    httpLoads,
    isSingleUse,
    tell,
  };
  return { pool, clock, homes, faults, owner, profile, capabilities, journal, isAlone, discovery, ...common, ...known };
}

/** What is told of snapshots can only be judged where they are the kit's alone, and by the bucket. */
async function expectSnapshotsFree(
  wire: Wire,
  isAlone: boolean,
  { bucket, mayConfigure, isTuned }: LiveOptions,
): Promise<void> {
  const missing = [
    ...(bucket === undefined ? ['its bucket (set TABLETPROOF_S3_ENDPOINT and TABLETPROOF_S3_BUCKET)'] : []),
    ...(mayConfigure === true || isTuned === true
      ? []
      : ['the permission to switch automated snapshots on and off (--tune)']),
    ...(isAlone ? [] : ['that nobody else has tables there']),
  ];
  if (missing.length === 0) return expectNoSnapshots(wire);
  throw new TargetError(
    'unable',
    `the target keeps its data in an object store; to check its snapshots takes ${missing.join(', and ')}`,
  );
}

function bucketOf({ bucket }: Site): TargetBucket {
  if (bucket !== undefined) return bucket;
  throw new TargetError('unable', 'the target has no shared data, which the scenario is about');
}

function adapterOn(
  site: Site & { readonly discovery: Discovery },
  target: string,
  sessions: OpenSessions,
  close: () => Promise<void>,
): AsyncAdapter {
  const { profile, capabilities, discovery } = site;
  const companyOf = companiesOn(site);
  const openIn = (company: Company, wanted: Topology, commands: readonly Command[] | undefined) =>
    openLiveSession(site, wanted, commands, company.join()).catch((error: unknown) => {
      company.leave();
      throw error;
    });
  return {
    mode: 'async',
    target,
    profile: profile.name,
    inForce: profile,
    // What becomes of replicas depends on moments that neither foresees; there what is promised has shown more.
    ...(discovery.topology.sharedData === undefined ? {} : { behaviour: discovery.behaviour }),
    topology: discovery.topology,
    ...(site.owner && { sharesFaults: true }),
    ...(isSimulated(site.owner) ? { takesAnyTopology: true } : { unsharedKinds: ['failWrites'] }),
    capabilities,
    takesSkew: true,
    refusalOf: site.isSingleUse === true ? singleUseRefusalOf : lastingRefusalOf,
    open: async (wanted, commands, batch) =>
      sessions.follow(
        wanted.sharedData === undefined
          ? await openIn(companyOf(batch), wanted, commands)
          : await openLiveSharedSession(site, wanted, bucketOf(site)),
      ),
    law: async ({ law }) => {
      throw new TargetError('unable', `a running StarRocks does not answer pure decisions such as ${law}`);
    },
    close,
  };
}

/** Removes what the run has made; what is left is told, because the verdict stands whatever becomes of it. */
async function leave(
  { pool, homes, faults, journal, tell }: Pick<Site, 'pool' | 'homes' | 'faults' | 'journal' | 'tell'>,
  presence: Presence | undefined,
  sessions?: OpenSessions,
): Promise<void> {
  const tellWhy = (error: unknown): void => {
    if (!(error instanceof TargetError)) throw error;
    tell(`databases named ${homes.prefix}... or changed settings may be left on the target: ${error.message}`);
  };
  try {
    await journal?.allowWrites(pool);
    // A backend that does not come back must not keep the configuration from being put back.
    await faults?.heal().catch(tellWhy);
    await sessions?.end().catch(tellWhy);
    for (const line of (await journal?.restore(pool)) ?? []) tell(line);
    await withWire(pool, homes.clear).catch(tellWhy);
  } finally {
    presence?.end();
    pool.close();
  }
}
