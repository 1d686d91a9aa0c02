import { SCENARIO_DATABASE } from '../../../model/replication/names.ts';
import type { Command, CommandKind, Outcome, ResultSet, Topology } from '../../../model/scenario.ts';
import { EPOCH_MS } from '../../../model/views/columns.ts';
import type { BackendRow } from '../../../model/views/replication.ts';
import { type AsyncSession, clusterKinds, type Observation, TargetError, UnrestError } from '../../adapter.ts';
import { type Memory, newMemory, remember } from '../../observing/remember.ts';
import { zoneEastMs } from '../../observing/timeZone.ts';
import { mustDo } from '../connection/ask.ts';
import type { Wire } from '../connection/wire.ts';
import { Names } from '../names.ts';
import { carryOut } from '../outcomes/carryOut.ts';
import { isShow } from '../outcomes/outcomes.ts';
import { quoted } from '../statements/quoting.ts';
import { inOrderOfPaths } from '../views/diskOrder.ts';
import { namedLook, type SqlLook } from '../views/look.ts';
import { Reader } from '../views/reader.ts';
import { blockedBackends, openIfBlocked } from './blocklist.ts';
import type { Company, Deed } from './company.ts';
import { LiveConnection } from './connection.ts';
import { FaultRefused } from './faultInjector.ts';
import { awaitHealth } from './health.ts';
import { dropDatabase } from './homes.ts';
import type { Leftovers } from './leftovers.ts';
import { OwnedCommands } from './ownedCommands.ts';
import { OwnPart } from './ownPart.ts';
import { eventually, patiently } from './patience.ts';
import { expectHarmless } from './refusals.ts';
import type { Site } from './site.ts';
import { SteadyLooks } from './steadyLooks.ts';
import { isAtRest, isSkewed, replicasIn, withoutHopeless } from './stillness.ts';
import { strangersOf } from './strangers.ts';

/** Nothing comes to rest sooner than in a round of the scheduler. */
const POLL_MS = 500;

/** A long wait reads the history at every fourth poll: with dead backends it turns over in seconds. */
const HISTORY_EVERY = 4;

/** After these a table may have other properties. */
const tableKinds: readonly CommandKind[] = [
  'createTable',
  'dropTable',
  'alterWriteQuorum',
  'alterReplicationNum',
  'changeLeader',
];

/** So long a whole crowd waits for a tablet that nothing seems able to repair. */
const CROWDED_HOPE_MS = 5_000;

/** In a crowd the disks, a statement for each backend, are read no more often, unless the cluster was changed. */
const CROWDED_DISKS_MS = 2_000;

/** Within so many rounds of the scheduler a changed setting shows. */
const SETTLING_ROUNDS = 3;

/** How often a release renews its load statistics, whatever it is judged by (balancing.md#load-statistics). */
const STATISTICS_MS = 20_000;

/** How long a frontend may block a backend that runs again. */
const UNBLOCKED_MS = 20_000;

/**
 * Begins a scenario in a database of its own, once the cluster is healthy.
 * @param topology the backends as the scenario names them; there may be more of them than it knows
 * @param commands those that will be applied, where they are known
 * @param company which it has joined
 * @throws TargetError when the cluster does not get healthy, or has fewer backends
 */
export async function openLiveSession(
  site: Site,
  topology: Topology,
  commands: readonly Command[] | undefined,
  company: Company,
): Promise<AsyncSession> {
  // Before any wait, so that databases are numbered like the runs of a recording even if several begin at once.
  const home = site.homes.next();
  const wire = await patiently(() => site.pool.take());
  try {
    await company.prepare(() => makeReady(site, wire, topology, commands, company));
    await mustDo(wire, `CREATE DATABASE ${quoted(home)}`);
    const startMs = site.clock();
    const reader = new Reader(home, async () => site.clock() - startMs, inOrderOfPaths, company.isCrowded);
    const look = await firstLook(() => reader.glance(site.shareViews(wire)), site);
    const names = new Names(completed(topology, look.backends.length), look, home);
    const zoneMs = zoneOfMoments(look.backends, site.clock() - EPOCH_MS);
    // Where others have tablets, the configuration and the slots are theirs as well.
    const isInOrder = site.leftovers.noteLook({ ...look, slots: site.isAlone ? look.slots : [] }, site.clock());
    const ownPart = new OwnPart(startMs - EPOCH_MS + zoneMs, site.isAlone, isInOrder);
    return new LiveSession(site, new LiveConnection(site, wire, company.config), company, reader, names, ownPart);
  } catch (error) {
    wire.close();
    throw error;
  }
}

async function makeReady(
  site: Site,
  wire: Wire,
  topology: Topology,
  commands: readonly Command[] | undefined,
  { isCrowded }: Company,
): Promise<void> {
  // A crowd takes a while to make its tables, and no promise that it is judged by is due within a round of the statistics.
  await (isCrowded ? site.owner?.enlist(wire, topology) : site.owner?.shape(wire, topology, commands));
  await awaitHealth(wire, site.profile);
  await awaitUnblocked(wire, site.leftovers);
  if (site.isAlone) await expectNobodyElse(site.shareViews(wire), site.homes.prefix);
  await site.homes.sign(wire, site.clock() / 1000);
}

/** The scenario before may have put the number of slots back a moment ago. Until that shows, every path would look left over. */
async function firstLook(glance: () => Promise<SqlLook>, { profile }: Site): Promise<SqlLook> {
  const settled = await eventually(
    SETTLING_ROUNDS * profile.schedulerIntervalMs,
    async () => {
      const look = await glance();
      const isSettled =
        look.slots.length === 0 || look.slots.some(({ TotalSlots }) => TotalSlots === profile.slotsPerPath);
      return isSettled ? look : undefined;
    },
    POLL_MS,
  );
  return settled ?? glance();
}

/** A frontend tries backends that it could not reach again and again; one that it still blocks after that is not waited for any more. */
async function awaitUnblocked(wire: Wire, leftovers: Leftovers): Promise<void> {
  const fresh = leftovers.noteBlocked(await blockedBackends(wire)).new;
  if (fresh.length === 0) return;
  await eventually(UNBLOCKED_MS, async () => {
    const blocked = await blockedBackends(wire);
    return fresh.some((id) => blocked.includes(id)) ? undefined : 'free';
  });
  leftovers.noteBlocked(await blockedBackends(wire));
}

/** The zone in which the frontend shows when tasks began and ended: that of the heartbeats, of which the latest came a moment ago. */
function zoneOfMoments(backends: readonly BackendRow[], nowMs: number): number {
  const heartbeats = backends.flatMap(({ LastHeartbeat }) => LastHeartbeat ?? []);
  return heartbeats.length === 0 ? 0 : zoneEastMs(Math.max(...heartbeats), nowMs);
}

/** What is judged where the kit is alone would take the doings of others for the system's. */
async function expectNobodyElse(wire: Wire, prefix: string): Promise<void> {
  const [stranger] = await strangersOf(wire, prefix);
  if (stranger === undefined) return;
  throw new TargetError(
    'unable',
    `somebody has made tables in ${stranger.database} since the run began, when the target was the kit's alone; run it again`,
  );
}

/** The topology with the backends that the scenario does not know. */
function completed(topology: Topology, count: number): Topology {
  const missing = count - topology.backends.length;
  if (missing < 0) {
    throw new TargetError('unable', `the scenario needs ${topology.backends.length} backends, the target has ${count}`);
  }
  const others = Array.from({ length: missing }, (_, nth) => `b${topology.backends.length + nth + 1}`);
  return { backends: [...topology.backends, ...others.map((name) => ({ name, disks: [] }))] };
}

/** One scenario in a database of its own, on a system whose time passes by itself. */
class LiveSession implements AsyncSession {
  readonly #site: Site;
  readonly #reader: Reader;
  readonly #names: Names;
  readonly #ownPart: OwnPart;
  readonly #connection: LiveConnection;
  readonly #company: Company;
  readonly #owned: OwnedCommands | undefined;
  /** Names of the backends whose processes the scenario has ended. */
  readonly #stopped = new Set<string>();
  /** Ids of the replicas whose data the scenario has destroyed. */
  readonly #lost = new Set<string>();
  #memory: Memory = newMemory();
  #backends: SqlLook['backends'] = [];
  readonly #looks: SteadyLooks;
  #disksReadMs = Number.NEGATIVE_INFINITY;
  /** Something was sent since the names were last looked up. */
  #isStale = true;

  constructor(
    site: Site,
    connection: LiveConnection,
    company: Company,
    reader: Reader,
    names: Names,
    ownPart: OwnPart,
  ) {
    this.#company = company;
    this.#looks = new SteadyLooks({
      glance: () => patiently(() => this.#look()),
      readCostly: () => patiently(() => this.#readCostly()),
      isCrowded: company.isCrowded,
    });
    this.#site = site;
    this.#connection = connection;
    this.#reader = reader;
    this.#names = names;
    this.#ownPart = ownPart;
    this.#owned = site.owner && new OwnedCommands(site.owner, names);
  }

  async prepare(command: Command): Promise<void> {
    const prepare = async (): Promise<void> => this.#site.faults?.prepare?.(command);
    await (clusterKinds.includes(command.do) ? this.#company.gather(prepare) : prepare());
    await this.#confirmFaults(command);
  }

  /** Crashes in a row are confirmed together, before whatever follows them. */
  async #confirmFaults(command: Command): Promise<void> {
    if (command.do !== 'crashBackend') await this.#site.faults?.confirm?.();
  }

  async apply(command: Command, _choices: readonly number[]): Promise<Outcome> {
    expectHarmless(command, this.#site.capabilities);
    const outcome = await this.#carryOut(command);
    // A backend that has come back by itself meanwhile may have had a part in the outcome.
    await this.#confirmFaults(command);
    return outcome;
  }

  async #carryOut(command: Command): Promise<Outcome> {
    const isReading = isShow(command) || command.do === 'query' || command.do === 'readReplica';
    this.#looks.noteCommand(isReading ? 'reads' : 'changes');
    if (this.#isStale) await patiently(() => this.#look());
    this.#isStale = true;
    if (tableKinds.includes(command.do)) this.#reader.forgetProperties();
    if (command.do === 'dropTable') this.#reader.forgetDatabase();
    if (command.do === 'advance') return this.#letPass(command.seconds);
    const { outcome, address } = clusterKinds.includes(command.do)
      ? await this.#company.carryOut(() => this.#deed(command))
      : { outcome: await this.#act(command, isReading), address: undefined };
    if (clusterKinds.includes(command.do)) this.#disksReadMs = Number.NEGATIVE_INFINITY;
    if (command.do === 'addBackend') this.#names.adding(command.backend, address);
    if (outcome.kind === 'done') this.#note(command);
    return outcome;
  }

  async #deed(command: Command): Promise<Deed> {
    const outcome = await this.#act(command, false);
    return command.do === 'addBackend'
      ? { outcome, address: this.#names.backendAddress(command.backend) }
      : { outcome };
  }

  /** What no view shows at once, and a wait must know. */
  #note(command: Command): void {
    if (command.do === 'loseReplica') this.#lost.add(this.#names.replicaId(command, command.backend));
    if (command.do === 'crashBackend') this.#stopped.add(command.backend);
    if (command.do === 'restartBackend') this.#stopped.delete(command.backend);
    if (command.do === 'heal') this.#stopped.clear();
  }

  async #act(command: Command, isReading: boolean): Promise<Outcome> {
    if (command.do === 'heal') return this.#connection.heal();
    if (this.#site.faults?.commands.has(command.do) === true) return this.#inject(command);
    if (command.do === 'setConfig') return this.#connection.configure(command, () => this.#change(command));
    // A frontend answers such a hint with no rows, or not at all.
    if (command.do === 'readReplica' && !this.#names.hasReplica(command, command.backend))
      return { kind: 'refused', message: `${command.backend} has no replica of that tablet` };
    return isReading ? patiently(() => this.#ask(command)) : this.#change(command);
  }

  async observe(): Promise<Observation> {
    const moment = await this.#looks.take().catch((error: unknown) => {
      if (error instanceof UnrestError) this.#site.tell(`a scenario was cut short: ${error.message}`);
      throw error;
    });
    const known = this.#memory.observation.backends;
    this.#memory = remember(
      this.#memory,
      namedLook(moment, (id) => this.#names.nameOf(id), known),
    );
    const { observation } = this.#memory;
    if (this.#owned === undefined) return observation;
    return { ...observation, witnessed: await this.#owned.witnessed(this.#ownPart.tablets) };
  }

  async confirm(findings: readonly string[]): Promise<void> {
    if (findings.length > 0) this.#owned?.expectNoLapse();
  }

  async close(): Promise<void> {
    const isLast = this.#company.leave();
    if (isLast) await this.#connection.heal();
    await this.#owned?.abortLoads();
    await this.#connection.leave((wire) => dropDatabase(wire, this.#names.home), isLast);
  }

  async #look(): Promise<SqlLook> {
    const { homes, clock } = this.#site;
    await homes.sign(await this.#connection.open(), clock() / 1000);
    const look = await this.#reader.glance(await this.#connection.openForReading(this.#company.isCrowded));
    this.#names.update(look);
    this.#backends = look.backends;
    this.#isStale = false;
    // The frontend has noticed the loss of these, and may repair them in place.
    for (const row of this.#lost.size === 0 ? [] : replicasIn(look))
      if (row.Status === 'VERSION_ERROR') this.#lost.delete(row.ReplicaId);
    return this.#ownPart.of(look);
  }

  async #readCostly(): Promise<void> {
    const wire = await this.#connection.openForReading(this.#company.isCrowded);
    const areDisksDue = !this.#company.isCrowded || performance.now() - this.#disksReadMs > CROWDED_DISKS_MS;
    if (areDisksDue) this.#disksReadMs = performance.now();
    await Promise.all([
      areDisksDue && this.#reader.readDisks(wire, this.#backends),
      this.#reader.readHistory(wire, this.#ownPart.tablets),
    ]);
  }

  /** Waits until nothing will change any more by itself, and at most so long. */
  async #letPass(seconds: number): Promise<Outcome> {
    const isRunning = (id: string): boolean => !this.#stopped.has(this.#names.nameOf(id));
    // The balancer only acts on new statistics, so only a wait of that length is one for moves. One of exactly that length ends with them.
    const movesUntilMs =
      seconds * 1000 < STATISTICS_MS || this.#company.isCrowded ? 0 : performance.now() + STATISTICS_MS;
    const hopeEndMs = performance.now() + CROWDED_HOPE_MS;
    let polls = 0;
    const rest = async (): Promise<'rest' | undefined> => {
      polls += 1;
      if (polls % HISTORY_EVERY === 0) await patiently(() => this.#readCostly());
      const look = await patiently(() => this.#look());
      const mayMove = performance.now() < movesUntilMs && isSkewed(look);
      const hasMoved = seconds * 1000 === STATISTICS_MS && look.running.some(({ Type }) => Type === 'BALANCE');
      const awaited =
        this.#company.isCrowded && performance.now() > hopeEndMs ? withoutHopeless(look, this.#lost) : look;
      return hasMoved || (isAtRest(awaited, isRunning, this.#lost) && !mayMove) ? 'rest' : undefined;
    };
    await eventually(seconds * 1000, rest, POLL_MS);
    return { kind: 'done' };
  }

  async #inject(command: Command): Promise<Outcome> {
    const name = 'backend' in command ? command.backend : undefined;
    const row = this.#backends.find(({ BackendId }) => this.#names.nameOf(BackendId) === name);
    if (name !== undefined && row === undefined) {
      return { kind: 'refused', message: `there is no backend ${name}` };
    }
    const backend =
      name === undefined || row === undefined
        ? undefined
        : { name, id: row.BackendId, host: row.IP, heartbeatPort: row.HeartbeatPort, ...this.#replicaOf(command) };
    try {
      await this.#site.faults?.inject(command, backend);
    } catch (error) {
      if (error instanceof FaultRefused) return { kind: 'refused', message: error.message };
      throw error;
    }
    return { kind: 'done' };
  }

  #replicaOf(command: Command): { readonly tabletId?: string } {
    const isThere = 'bucket' in command && 'backend' in command && this.#names.hasReplica(command, command.backend);
    return isThere ? { tabletId: this.#names.tabletId(command) } : {};
  }

  #change(command: Command): Promise<Outcome> {
    // What a row weighs can only be said where disks are simulated.
    const { rowBytes: _, ...real } = { rowBytes: undefined, ...command };
    return this.#connection.change(() => this.#ask(real));
  }

  async #ask(command: Command): Promise<Outcome> {
    const wire = await this.#connection.open();
    const send = (): Promise<Outcome> => carryOut(wire, command, this.#names);
    const ended =
      (await this.#owned?.carryOut(command)) ?? (await (isCounting(command) ? this.#site.inTurn(send) : send()));
    const outcome = await openIfBlocked(wire, command.do, ended);
    if (outcome.kind !== 'listed') return outcome;
    const { results } = outcome;
    const own = command.do === 'showProc' ? results.map((result) => this.#ownPart.ofResult(result)) : results;
    return this.#withScenarioNames(own);
  }

  /** What was listed, with the scenario's name for its database; somebody else's of that name gets another one. */
  #withScenarioNames(results: readonly ResultSet[]): Outcome {
    const named = (cell: string | null): string | null => {
      if (cell === this.#names.home) return SCENARIO_DATABASE;
      return cell === SCENARIO_DATABASE ? `${cell}_of_others` : cell;
    };
    const renamed = results.map(({ columns, rows }) => {
      const at = columns.indexOf('DbName');
      return { columns, rows: rows.map((row) => row.map((cell, nth) => (nth === at ? named(cell) : cell))) };
    });
    return { kind: 'listed', results: renamed };
  }
}

/** A release mixes up the statistics of sessions that ask at once (statements.md#show-proc-statistic). */
function isCounting(command: Command): boolean {
  return command.do === 'showStatistic' || (command.do === 'showProc' && command.path.includes('statistic'));
}
