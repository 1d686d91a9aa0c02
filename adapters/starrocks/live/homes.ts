import { randomBytes } from 'node:crypto';
import { askTexts, mustDo } from '../connection/ask.ts';
import type { Wire } from '../connection/wire.ts';
import { quoted } from '../statements/quoting.ts';

/** Everything that the kit makes on a running system begins with this. */
const PREFIX = 'tabletproof_';
/** Six characters say when the run began, in seconds since 1970 to the base 36; the rest is chance. */
const START_LENGTH = 6;
const ownName = /^tabletproof_([0-9a-z]{6}[0-9a-f]{6})_(?:alive_)?(\d{1,12})(?:_\w{1,64})?$/;

/** How often a run says that it is alive, and after which silence its databases are anybody's to remove. */
const SIGN_SECONDS = 60;
const DEAD_SECONDS = 600;

/** The databases of one run: one for each scenario, and one whose name says when the run was last alive. */
export interface Homes {
  /** The id of the run. */
  readonly run: string;
  /** Begins the name of everything that is the run's. */
  readonly prefix: string;
  /** The name of a database in which faults are tried. It takes no number from the scenarios. */
  probe(): string;
  /** The name of a database that no scenario has had. */
  next(): string;
  /** Says that the run is alive, when it has not done so for a minute. */
  sign(wire: Wire, nowSeconds: number): Promise<void>;
  /** Removes all that the run has made. */
  clear(wire: Wire): Promise<void>;
}

/**
 * The databases of a run that begins.
 * @param nowSeconds the target's clock, in seconds since 1970
 * @param numbers gives those of the scenarios
 */
export function newHomes(nowSeconds: number, numbers = counting()): Homes {
  const start = Math.floor(nowSeconds).toString(36).padStart(START_LENGTH, '0');
  const run = `${start}${randomBytes(3).toString('hex')}`;
  const prefix = prefixOf(run);
  let probed = 0;
  let signed: { readonly name: string; readonly seconds: number } | undefined;
  return {
    run,
    prefix,
    probe: () => {
      probed += 1;
      return `${prefix}0_${probed}`;
    },
    next: () => `${prefix}${numbers()}`,
    sign: async (wire, seconds) => {
      const before = signed;
      if (before !== undefined && seconds - before.seconds < SIGN_SECONDS) return;
      signed = { name: `${prefix}alive_${Math.floor(seconds)}`, seconds };
      await createDatabase(wire, signed.name);
      if (before !== undefined && before.name !== signed.name) await dropDatabase(wire, before.name);
    },
    clear: async (wire) => {
      const own = (await databasesOf(wire)).filter((name) => name.startsWith(prefix));
      // What says that the run is alive goes last.
      for (const name of own.sort((left, right) => Number(isSign(left)) - Number(isSign(right))))
        await dropDatabase(wire, name);
    },
  };
}

/** Gives 1, 2, 3 and so on. */
export function counting(): () => number {
  let given = 0;
  return () => {
    given += 1;
    return given;
  };
}

/**
 * The runs that have databases, and whether each has given a sign in the last ten minutes.
 * @param names all databases
 */
export function signedRuns(names: readonly string[], nowSeconds: number): ReadonlyMap<string, boolean> {
  const runs = new Map<string, boolean>();
  for (const name of names) {
    const [, run = '', number = ''] = ownName.exec(name) ?? [];
    const seconds = isSign(name) ? Number(number) : Number.parseInt(run.slice(0, START_LENGTH), 36);
    if (run !== '') runs.set(run, runs.get(run) === true || nowSeconds - seconds < DEAD_SECONDS);
  }
  return runs;
}

/**
 * Removes what runs have left that were killed.
 * @param names all databases
 * @param living the ids of the runs that are left alone
 * @returns the databases that were removed, and those that could not be
 */
export async function removeLeftovers(
  wire: Wire,
  names: readonly string[],
  living: ReadonlySet<string>,
): Promise<{ readonly removed: readonly string[]; readonly kept: readonly string[] }> {
  const removed: string[] = [];
  const kept: string[] = [];
  for (const name of names) {
    const run = runOf(name);
    if (run === undefined || living.has(run)) continue;
    const answer = await wire.ask(dropStatement(name));
    (answer.kind === 'error' ? kept : removed).push(name);
  }
  return { removed, kept };
}

/** Begins the names of the databases of the run with this id. */
export function prefixOf(run: string): string {
  return `${PREFIX}${run}_`;
}

/** The run of the kit that a database belongs to; undefined for those of others. */
export function runOf(name: string): string | undefined {
  return ownName.exec(name)?.[1];
}

function isSign(name: string): boolean {
  return name.includes('_alive_');
}

/** The names of all databases. */
export function databasesOf(wire: Wire): Promise<string[]> {
  return askTexts(wire, 'SHOW DATABASES');
}

/** Makes a database, unless it is there. */
export function createDatabase(wire: Wire, name: string): Promise<void> {
  return mustDo(wire, `CREATE DATABASE IF NOT EXISTS ${quoted(name)}`);
}

/** Drops a database for good, if it is there. */
export function dropDatabase(wire: Wire, name: string): Promise<void> {
  return mustDo(wire, dropStatement(name));
}

function dropStatement(name: string): string {
  return `DROP DATABASE IF EXISTS ${quoted(name)} FORCE`;
}
