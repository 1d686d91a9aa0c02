import { TargetError } from '../../../adapter.ts';
import type { Wire } from '../../connection/wire.ts';
import { cell, rows } from '../../sharedData/catalog.ts';
import { MAX_VERSIONS, REPORT_SECONDS } from '../safeSettings.ts';
import { settingOf } from '../undo/items.ts';
import type { Journal } from '../undo/journal.ts';
import { faultyBackends } from './backends.ts';
import { type Holder, type Probe, unaffectedBy } from './probe.ts';
import { runScript } from './scripts.ts';
import { reportsOf, type SqlFault, turnWrites } from './sqlFaults.ts';

/** Real backends tell an item of their configuration in milliseconds. */
const ANSWER_MS = 2_000;

/** Why a fault cannot be used; undefined when it bites. */
type Trial = (probe: Probe, settings: Journal) => Promise<string | undefined>;

const trials: Readonly<Record<SqlFault, Trial>> = {
  failWrites: async (probe, settings) => {
    const [id] = await unaffectedBy(probe, (backend, on) => turnWrites(probe.wire, settings, backend.id, on));
    return id === undefined ? undefined : `backend ${id} stored a load all the same`;
  },
  // The backend may have merged the rowsets by itself a moment before.
  compact: async (probe) => (await tryCompaction(probe)) && tryCompaction(probe),
  loseReplica: async ({ wire, holders: [holder] }, settings) => {
    if (holder === undefined || (await rowsetsOn(wire, holder)) === 0) return 'be_tablets does not list the tablet';
    // Without quicker reports the frontend would be blamed for a loss that nobody has told it of.
    const reports = await reportsOf(wire, holder.id);
    if (Number.isNaN(reports.seconds)) return 'nothing says how often tablets are reported';
    if (reports.seconds > REPORT_SECONDS) {
      await settings.set(wire, reports.item, String(REPORT_SECONDS));
      await settings.reset(wire, reports.item);
    }
    const why = await runScript(wire, 'loseReplica', holder);
    return why ?? ((await rowsetsOn(wire, holder)) === 0 ? undefined : 'the backend still has the tablet');
  },
};

async function tryCompaction(probe: Probe): Promise<string | undefined> {
  const [holder] = probe.holders;
  if (holder === undefined || !(await probe.load())) return 'there was nothing to compact';
  const before = await rowsetsOn(probe.wire, holder);
  const why = await runScript(probe.wire, 'compact', holder);
  return why ?? ((await rowsetsOn(probe.wire, holder)) < before ? undefined : 'the rowsets were not merged');
}

/**
 * Tries faults by SQL on the probe, of which a replica is gone afterwards.
 * @returns for each that cannot be used, why
 */
export async function tryBySql(
  probe: Probe,
  kinds: readonly SqlFault[],
  settings: Journal,
): Promise<ReadonlyMap<SqlFault, string>> {
  const unusable = new Map<SqlFault, string>();
  for (const kind of (['failWrites', 'compact', 'loseReplica'] as const).filter((each) => kinds.includes(each))) {
    const why = await reasonOf(() => trials[kind](probe, settings));
    if (why !== undefined) unusable.set(kind, why);
  }
  return unusable;
}

/** Why backends cannot be reached by SQL at all; undefined when they can. The connection is closed if it takes long. */
export function whyOutOfReach(wire: Wire): Promise<string | undefined> {
  return reasonOf(async () => {
    const [backend] = await faultyBackends(wire);
    const asked = settingOf(wire, { backendId: backend?.id ?? '0', name: MAX_VERSIONS });
    const isShown = await within(ANSWER_MS, asked, () => wire.close());
    return isShown === undefined ? 'the backends do not show their configuration' : undefined;
  });
}

/** The result, or undefined when it is late. */
function within<T>(limitMs: number, result: Promise<T>, giveUp: () => void): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      resolve(undefined);
      giveUp();
    }, limitMs);
    result.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/** A refusal is one more reason to go on without a fault. */
async function reasonOf(trial: () => Promise<string | undefined>): Promise<string | undefined> {
  try {
    return await trial();
  } catch (error) {
    if (error instanceof TargetError) return error.message;
    throw error;
  }
}

/** 0 when the backend does not have the tablet. */
async function rowsetsOn(wire: Wire, { id, tabletId }: Holder): Promise<number> {
  const where = `BE_ID = ${id} AND TABLET_ID = ${tabletId}`;
  const [row] = await rows(wire, `SELECT NUM_ROWSET FROM information_schema.be_tablets WHERE ${where}`);
  return row === undefined ? 0 : Number(cell(row, 'NUM_ROWSET'));
}
