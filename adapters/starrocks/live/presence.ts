import { TargetError } from '../../adapter.ts';
import { mustDo } from '../connection/ask.ts';
import type { Wire } from '../connection/wire.ts';
import { cell, rowsIn } from '../sharedData/catalog.ts';
import { quoted } from '../statements/quoting.ts';
import { isSharedOn } from './discovery.ts';
import { frontendsOf } from './frontends.ts';
import { createDatabase, dropDatabase, prefixOf, signedRuns } from './homes.ts';
import { eventually } from './patience.ts';

/** How often the connection is used, and made anew if it has broken. */
const TOUCH_MS = 1_000;
/** A run whose connection broke a moment ago is back within this time. */
const RETURN_MS = 4_000;
/** The connections of a machine that has vanished are listed for hours, but say nothing. */
const SILENT_SECONDS = 120;

/** Shows that a run is alive. */
export interface Presence {
  end(): void;
}

/**
 * Keeps a connection in a database of the run. It ends with the process, however that ends, so SHOW PROCESSLIST tells everybody at
 * once that a run was killed. Where the list does not show it, there is no such database, and only the run's signs count.
 * @param open makes a connection that is nobody else's
 */
export async function showPresence(open: () => Promise<Wire>, run: string): Promise<Presence> {
  const seat = new Seat(open, seatOf(run));
  try {
    const wire = await seat.take();
    if ((await occupied(wire))?.has(seatOf(run)) === true) return seat.keep();
    await dropDatabase(wire, seatOf(run));
  } catch (error) {
    seat.end();
    throw error;
  }
  seat.end();
  return seat;
}

/**
 * The ids of the runs that are alive, or may be.
 * @param names all databases
 * @param nowSeconds the target's clock, in seconds since 1970
 * @param killed the prefixes of runs that are known to be over, however recent their last sign is
 */
export async function livingRuns(
  wire: Wire,
  names: readonly string[],
  nowSeconds: number,
  killed: readonly string[] = [],
): Promise<ReadonlySet<string>> {
  const signed = [...signedRuns(names, nowSeconds)];
  const seated = signed.map(([run]) => run).filter((run) => names.includes(seatOf(run)));
  const present = seated.length === 0 ? undefined : await presentOf(wire, seated);
  const living = signed.filter(([run, isRecent]) =>
    present !== undefined && seated.includes(run) ? present.has(run) : isRecent && !killed.includes(prefixOf(run)),
  );
  return new Set(living.map(([run]) => run));
}

/** Those of the runs that have their connection, now or in a moment; undefined when the target does not tell. */
async function presentOf(wire: Wire, runs: readonly string[]): Promise<ReadonlySet<string> | undefined> {
  const present = new Set<string>();
  const end = await eventually(RETURN_MS, async () => {
    const databases = await occupied(wire);
    if (databases === undefined) return 'untold';
    for (const run of runs) if (databases.has(seatOf(run))) present.add(run);
    return present.size === runs.length ? 'all' : undefined;
  });
  return end === 'untold' ? undefined : present;
}

/** The databases that connections are in; undefined when not all connections are listed. */
async function occupied(wire: Wire): Promise<ReadonlySet<string> | undefined> {
  const answer = await wire.ask('SHOW PROCESSLIST');
  if (answer.kind !== 'rows') return undefined;
  // Without this column a frontend lists only its own. Runs meet at the leader, but with shared data any frontend may serve them.
  const isOfOne = !answer.columns.includes('ServerName');
  if (isOfOne && (await frontendsOf(wire)).length > 1 && (await isSharedOn(wire))) return undefined;
  const heard = rowsIn(answer).filter((row) => !(Number(cell(row, 'Time')) > SILENT_SECONDS));
  return new Set(heard.map((row) => cell(row, 'Db')));
}

/** The database that the connection of a run stays in. */
export function seatOf(run: string): string {
  return `${prefixOf(run)}0_connected`;
}

/** A connection that stays in one database. */
class Seat implements Presence {
  readonly #open: () => Promise<Wire>;
  readonly #database: string;
  #wire: Wire | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isOver = false;

  constructor(open: () => Promise<Wire>, database: string) {
    this.#open = open;
    this.#database = database;
  }

  async take(): Promise<Wire> {
    const wire = await this.#connection();
    await createDatabase(wire, this.#database);
    await mustDo(wire, `USE ${quoted(this.#database)}`);
    return wire;
  }

  keep(): this {
    if (!this.#isOver) this.#timer = setTimeout(() => void this.#touch().then(() => this.keep()), TOUCH_MS).unref();
    return this;
  }

  end(): void {
    this.#isOver = true;
    clearTimeout(this.#timer);
    this.#wire?.close();
  }

  async #touch(): Promise<void> {
    try {
      await (await this.#connection()).ask(`USE ${quoted(this.#database)}`);
    } catch (error) {
      // The frontend is away, which the run finds out by itself.
      if (!(error instanceof TargetError)) throw error;
    }
  }

  async #connection(): Promise<Wire> {
    if (this.#wire?.isOpen() !== true) this.#wire = await this.#open();
    // The run may have ended during the login, and an open connection would keep the process from ending.
    if (this.#isOver) this.#wire.close();
    return this.#wire;
  }
}
