import type { Wire } from '../connection/wire.ts';
import { cell, rows } from '../sharedData/catalog.ts';
import { fullCloneLimits, type Limits, limitsFor, switchedOff } from './safeSettings.ts';
import type { Journal } from './undo/journal.ts';

/** The items that were set for a run, with their values. */
export type Tuned = ReadonlyMap<string, string>;

/**
 * Shortens what a running target may be told to wait for less long.
 *
 * @param wire to the leader FE.
 * @param journal notes each change, and puts it back.
 * @param isAlone whether nobody else has tables there.
 * @throws TargetError when a value cannot be read or set.
 */
export async function tune(wire: Wire, journal: Journal, isAlone: boolean): Promise<Tuned> {
  const shown = await rows(wire, 'ADMIN SHOW FRONTEND CONFIG');
  const config = new Map(shown.map((row) => [cell(row, 'Key'), cell(row, 'Value')]));
  const mutable = shown.filter((row) => cell(row, 'IsMutable').toLowerCase() === 'true').map((row) => cell(row, 'Key'));
  const changed = new Map<string, string>();
  const set = async (name: string, value: string): Promise<void> => {
    await journal.set(wire, { name }, value);
    changed.set(name, value);
  };
  const lowerTo = async (limits: Limits): Promise<void> => {
    for (const [name, limit] of Object.entries(limits))
      if (mutable.includes(name) && Number(config.get(name)) > limit) await set(name, String(limit));
  };
  await lowerTo(limitsFor(isAlone));
  // How short this may be depends on the reports, which have only just become frequent.
  if (isAlone) await lowerTo(await fullCloneLimits(wire, new Map([...config, ...changed])));
  for (const name of isAlone ? switchedOff : [])
    if (mutable.includes(name) && config.get(name) === 'true') await set(name, 'false');
  return changed;
}
