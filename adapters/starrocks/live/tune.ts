import type { Wire } from '../connection/wire.ts';
import { cell, rows } from '../sharedData/catalog.ts';
import { fullCloneLimits, type Limits, limitsFor } from './safeSettings.ts';
import { put } from './undo/items.ts';
import type { Journal } from './undo/journal.ts';

/** A target whose waiting times are short for a while. */
export interface Tuned {
  /** Sets everything once more: a frontend that was started anew has forgotten it. */
  again(wire: Wire): Promise<void>;
}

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
  const lowerTo = async (limits: Limits): Promise<void> => {
    for (const [name, limit] of Object.entries(limits)) {
      if (!mutable.includes(name) || !(Number(config.get(name)) > limit)) continue;
      await journal.set(wire, { name }, String(limit));
      changed.set(name, String(limit));
    }
  };
  await lowerTo(limitsFor(isAlone));
  // How short this may be depends on the reports, which have only just become frequent.
  if (isAlone) await lowerTo(await fullCloneLimits(wire, new Map([...config, ...changed])));
  return {
    again: async (open) => {
      for (const [name, value] of changed) await put(open, { name }, value);
    },
  };
}
