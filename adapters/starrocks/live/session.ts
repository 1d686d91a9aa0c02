import { setTimeout } from 'node:timers/promises';
import { SCENARIO_DATABASE } from '../../../model/replication/names.ts';
import type { Command, CommandKind, Outcome, ResultSet } from '../../../model/scenario.ts';
import { type AsyncSession, clusterKinds, type Observation, ownFaultKinds, UnrestError } from '../../adapter.ts';
import { type Memory, newMemory, remember } from '../../observing/remember.ts';
import { PrimaryKeyTables } from '../loads/primaryKeys.ts';
import type { Names } from '../names.ts';
import { carryOut } from '../outcomes/carryOut.ts';
import { isShow } from '../outcomes/outcomes.ts';
import { namedLook, type SqlLook } from '../views/look.ts';
import type { Reader } from '../views/reader.ts';
import { openIfBlocked } from './blocklist.ts';
import { CatalogCommands } from './catalogCommands.ts';
import type { Company, Deed } from './company.ts';
import type { LiveConnection } from './connection.ts';
import { FaultRefused, type FaultyBackend } from './faultInjector.ts';
import { dropDatabase } from './homes.ts';
import { type OwnedCommands, ownedCommandsOn } from './ownedCommands.ts';
import { isSimulated } from './owner.ts';
import type { OwnPart } from './ownPart.ts';
import { eventually, patiently } from './patience.ts';
import { expectHarmless, lastingRefusalOf, singleUseRefusalOf } from './refusals.ts';
import type { Site } from './site.ts';
import { SteadyLooks } from './steadyLooks.ts';
import { isAtRest, isBad, isSkewed, replicasIn, withoutHopeless } from './stillness.ts';

/** Nothing comes to rest sooner than in a round of the scheduler. */
export const POLL_MS = 500;

/** A long wait reads the history at every fourth poll: with dead backends it turns over in seconds. */
const HISTORY_EVERY = 4;

const WAITING_HISTORY_MS = 10_000;

/** After these a table may have other properties. */
const tableKinds: readonly CommandKind[] = [
  'createTable',
  'dropTable',
  'alterWriteQuorum',
  'alterReplicationNum',
  'changeLeader',
  'recycle',
  'unmodelled',
];

/** So long a whole batch waits for a tablet that nothing seems able to repair. */
const CROWDED_HOPE_MS = 5_000;

/** In a batch the disks, a statement for each backend, are read no more often, unless the cluster was changed. */
const CROWDED_DISKS_MS = 2_000;

/** How often a release renews its load statistics, whatever it is judged by (balancing.md#load-statistics). */
const STATISTICS_MS = 20_000;

/** One scenario in a database of its own, on a system whose time passes by itself. */
export class LiveSession implements AsyncSession {
  readonly #site: Site;
  readonly #reader: Reader;
  readonly #names: Names;
  readonly #ownPart: OwnPart;
  readonly #connection: LiveConnection;
  readonly #company: Company;
  readonly #owned: OwnedCommands | undefined;
  readonly #catalog: CatalogCommands;
  readonly #keyed: PrimaryKeyTables | undefined;
  /** Names of the backends whose processes the scenario has ended. */
  readonly #stopped = new Set<string>();
  /** Ids of the replicas whose data the scenario has destroyed. */
  readonly #lost = new Set<string>();
  /** The disk that was last replaced, by the name of its backend. */
  readonly #replaced = new Map<string, number>();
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
    this.#owned = ownedCommandsOn(site, names);
    this.#keyed = site.hasPrimaryKeys === true ? this.#owned && new PrimaryKeyTables(names, this.#owned) : undefined;
    const inject = (command: Command): Promise<Outcome> => this.#inject(command);
    this.#catalog = new CatalogCommands({ connection, names, owner: site.owner, owned: this.#owned, inject });
  }

  async prepare(command: Command): Promise<void> {
    const prepare = async (): Promise<void> => this.#site.faults?.prepare?.(command);
    await this.#keepingHistory(clusterKinds.includes(command.do) ? this.#company.gather(prepare) : prepare());
    await this.#confirmFaults(command);
  }

  /** While a member of a batch waits for the others, their tasks push its own out of the history. */
  async #keepingHistory(waiting: Promise<void>): Promise<void> {
    const ended = waiting.then(() => true);
    while (
      this.#company.isCrowded &&
      !(await Promise.race([ended, setTimeout(WAITING_HISTORY_MS, false, { ref: false })]))
    )
      await patiently(() => this.#readCostly());
    await ended;
  }

  /** Crashes in a row are confirmed together, before whatever follows them. */
  async #confirmFaults(command: Command): Promise<void> {
    if (command.do !== 'crashBackend') await this.#site.faults?.confirm?.();
  }

  async apply(command: Command, _choices: readonly number[]): Promise<Outcome> {
    expectHarmless(
      command,
      this.#site.capabilities,
      this.#site.isSingleUse === true ? singleUseRefusalOf : lastingRefusalOf,
    );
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
    if (command.do === 'changeLeader') await this.#connection.configureAgain();
    return command.do === 'addBackend'
      ? { outcome, address: this.#names.backendAddress(command.backend) }
      : { outcome };
  }

  /** What no view shows at once, and a wait must know. */
  #note(command: Command): void {
    this.#keyed?.note(command);
    if (command.do === 'createTable') {
      this.#catalog.layouts.noteCreation(command);
      this.#names.pad(command);
    }
    this.#reader.takesAnyLayout = this.#catalog.layouts.hasAny;
    if (command.do === 'loseReplica') this.#lost.add(this.#names.replicaId(command, command.backend));
    if (command.do === 'crashBackend') this.#stopped.add(command.backend);
    if (command.do === 'restartBackend') this.#stopped.delete(command.backend);
    if (command.do === 'heal') this.#stopped.clear();
    if (command.do === 'failDisk') this.#replaced.delete(command.backend);
    if (command.do === 'replaceDisk') this.#replaced.set(command.backend, command.disk);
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
    if (this.#owned === undefined || !isSimulated(this.#site.owner)) return observation;
    return { ...observation, witnessed: await this.#owned.witnessed(this.#ownPart.tablets) };
  }

  async confirm(findings: readonly string[]): Promise<void> {
    if (findings.length === 0) return;
    this.#owned?.expectNoLapse();
    await this.#connection.expectConfigured();
  }

  async close(): Promise<void> {
    const isLast = this.#company.leave();
    if (isLast) await this.#connection.heal();
    await this.#owned?.abortLoads();
    await this.#catalog.cancelAlters();
    await this.#site.owner?.delayDrops?.([...this.#ownPart.tablets].map(Number));
    await this.#connection.leave((wire) => dropDatabase(wire, this.#names.home), isLast);
  }

  async #look(): Promise<SqlLook> {
    const { homes, clock } = this.#site;
    await homes.sign(await this.#connection.open(), clock() / 1000);
    const look = await this.#reader.glance(await this.#connection.openForReading(this.#company.isCrowded));
    this.#names.update(look);
    this.#backends = look.backends;
    this.#isStale = false;
    // The frontend has noticed the loss of these, and may repair them in place or get them back.
    for (const row of this.#lost.size === 0 ? [] : replicasIn(look))
      if (row.Status === 'VERSION_ERROR' || isBad(row)) this.#lost.delete(row.ReplicaId);
    return this.#ownPart.of(look);
  }

  async #readCostly(): Promise<void> {
    const wire = await this.#connection.openForReading(this.#company.isCrowded);
    const areDisksDue = !this.#company.isCrowded || performance.now() - this.#disksReadMs > CROWDED_DISKS_MS;
    if (areDisksDue) this.#disksReadMs = performance.now();
    await Promise.all([
      areDisksDue && this.#reader.readDisks(wire, this.#backends),
      this.#reader.readHistory(wire, this.#ownPart.tablets, this.#site.profile.historyLimit),
    ]);
  }

  /** Waits until nothing will change any more by itself, and at most so long. */
  async #letPass(seconds: number): Promise<Outcome> {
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
      const isStill = isAtRest(awaited, this.#isRunning, this.#lost) && !this.#awaitsDisk(look);
      return hasMoved || (isStill && !mayMove) ? 'rest' : undefined;
    };
    await eventually(seconds * 1000, rest, POLL_MS);
    return { kind: 'done' };
  }

  readonly #isRunning = (id: string): boolean => !this.#stopped.has(this.#names.nameOf(id));

  #awaitsDisk({ disks }: SqlLook): boolean {
    return [...disks].some(([id, own]) => own[this.#replaced.get(this.#names.nameOf(id)) ?? -1]?.online === false);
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
        : { name, id: row.BackendId, host: row.IP, heartbeatPort: row.HeartbeatPort, ...this.#aimOf(command) };
    try {
      await this.#site.faults?.inject(command, backend);
    } catch (error) {
      if (error instanceof FaultRefused) return { kind: 'refused', message: error.message };
      throw error;
    }
    return { kind: 'done' };
  }

  #aimOf(command: Command): Pick<FaultyBackend, 'tabletId' | 'onlyTablets' | 'isSharedByScenarios'> {
    if (this.#company.isCrowded && command.do === 'crashBackend') return { isSharedByScenarios: true };
    if (this.#company.isCrowded && ownFaultKinds.some((kind) => kind === command.do))
      return { onlyTablets: [...this.#ownPart.tablets] };
    const isThere = 'bucket' in command && 'backend' in command && this.#names.hasReplica(command, command.backend);
    return isThere ? { tabletId: this.#names.tabletId(command) } : {};
  }

  #change(command: Command): Promise<Outcome> {
    // What a row weighs can only be said where disks are simulated. Here `Names.pad` makes tablets unequal.
    const { rowBytes: _, ...real } = { rowBytes: undefined, ...command };
    return this.#connection.change(() => this.#ask(real));
  }

  async #ask(command: Command): Promise<Outcome> {
    const wire = await this.#connection.open();
    const send = (): Promise<Outcome> => carryOut(wire, command, this.#names);
    const ended =
      (await this.#keyed?.carryOut(wire, command)) ??
      (await this.#catalog.carryOut(command)) ??
      (await this.#owned?.carryOut(command)) ??
      (await (isCounting(command) ? this.#site.inTurn(send) : send()));
    const outcome = await openIfBlocked(wire, command.do, ended, this.#isRunning);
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
