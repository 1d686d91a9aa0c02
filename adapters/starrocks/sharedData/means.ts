import { askText } from '../connection/ask.ts';
import { unreadable } from '../connection/failures.ts';
import type { Wire } from '../connection/wire.ts';
import { type CatalogLook, lookAtCatalog, names } from './catalog.ts';
import type { Locations } from './locations.ts';

/** What a cluster with shared data shows in different ways, depending on what it is. */
export interface SharedMeans {
  /** Its jobs go on between two statements. */
  readonly isInRealTime?: true;
  /** Milliseconds since the scenario's start. */
  nowMs(wire: Wire): Promise<number>;
  /** The wall clock of the FE, in milliseconds on the scale of the rows' times. */
  clockMs(wire: Wire): Promise<number>;
  restoreState(wire: Wire): Promise<'restoring' | 'finished'>;
  catalog(wire: Wire): Promise<CatalogLook>;
  /** The hosts of all compute nodes. */
  computeNodes(wire: Wire): Promise<readonly string[]>;
}

/** By the procedures of the schema `chaos`, and all that the cluster holds. */
export function chaosMeans(locations: Locations): SharedMeans {
  return {
    nowMs: (wire) => milliseconds(wire, 'CALL chaos.now()'),
    clockMs: (wire) => milliseconds(wire, 'CALL chaos.clock()'),
    restoreState: restoreStateOf,
    catalog: (wire) => lookAtCatalog(wire, locations),
    computeNodes: (wire) => names(wire, 'SHOW COMPUTE NODES', 'IP'),
  };
}

async function restoreStateOf(wire: Wire): Promise<'restoring' | 'finished'> {
  const sql = 'CALL chaos.restore_state()';
  const text = await askText(wire, sql);
  if (text === 'restoring' || text === 'finished') return text;
  throw unreadable(sql, `expected "restoring" or "finished", got "${text.slice(0, 20)}"`);
}

async function milliseconds(wire: Wire, sql: string): Promise<number> {
  const text = await askText(wire, sql);
  if (/^-?\d{1,15}$/.test(text)) return Number(text);
  throw unreadable(sql, `expected milliseconds as a whole number, got "${text.slice(0, 40)}"`);
}
