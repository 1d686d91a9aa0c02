import type { JSONSchemaType } from 'ajv/dist/2020.js';
import type { Profile } from '../../../model/profile.ts';
import { TargetError } from '../../adapter.ts';
import { mustDo } from '../connection/ask.ts';
import type { Wire } from '../connection/wire.ts';
import { cell, rows } from '../sharedData/catalog.ts';
import { doubleQuoted } from '../statements/quoting.ts';
import { type Manifest, type ManifestPlace, manifestFor, otherOwnerOf } from './manifest.ts';
import { profileInForce } from './profileInForce.ts';
import { type Limits, limitsOn } from './safeSettings.ts';

/** A target whose waiting times are short for a while. */
export interface Tuned {
  /** The profile with the numbers that are in force now. */
  readonly inForce: Profile;
  /** What was changed, as `name: before -> now`. */
  readonly changed: readonly string[];
  /** Sets everything once more: a frontend that was started anew has forgotten it. */
  again(wire: Wire): Promise<void>;
  /** Puts everything back; see {@link restoreTuned}. */
  restore(wire: Wire): Promise<readonly string[]>;
}

/** One item that was set, as texts. */
interface TunedItem {
  readonly name: string;
  /** What it was before the run. */
  readonly before: string;
  readonly set: string;
  /** What it is still if the run was killed before it could set it. */
  readonly previous: string;
}

interface TunedTarget {
  readonly process: number;
  readonly items: TunedItem[];
}

const text = { type: 'string', maxLength: 200 } as const;
const form: JSONSchemaType<TunedTarget> = {
  type: 'object',
  properties: {
    process: { type: 'integer', minimum: 1 },
    items: {
      type: 'array',
      items: {
        type: 'object',
        properties: { name: { type: 'string', pattern: '^\\w{1,100}$' }, before: text, set: text, previous: text },
        required: ['name', 'before', 'set', 'previous'],
        additionalProperties: false,
      },
    },
  },
  required: ['process', 'items'],
  additionalProperties: false,
};

/**
 * Shortens what a running target may be told to wait for less long. What was there is on disk before anything changes; what an
 * earlier run has left behind is put back first.
 *
 * @param wire to the leader FE.
 * @param profile what the target promises.
 * @param place where it is remembered.
 * @param isAlone whether nobody else has tables there.
 * @throws TargetError when another process has the same target tuned, or a value cannot be read or set; nothing stays changed then
 *   that can be put back.
 */
export async function tune(wire: Wire, profile: Profile, place: ManifestPlace, isAlone = false): Promise<Tuned> {
  const manifest = manifestFor(place, 'tuned', form);
  const owner = otherOwnerOf(manifest.read());
  if (owner !== undefined) {
    throw new TargetError(
      'unable',
      `process ${owner} has tuned ${place.target}; wait for its end, or remove ${manifest.path} if it is none of tabletproof`,
    );
  }
  await restoreTuned(wire, place);
  const shown = await configOf(wire);
  const limits = await limitsOn(wire, valuesOf(shown), isAlone);
  const items = shown.flatMap((item) => itemToSet(item, limits));
  if (items.length > 0) manifest.write({ process: process.pid, items });
  const again = async (open: Wire): Promise<void> => {
    for (const { name, set } of items) await put(open, name, set);
  };
  try {
    await again(wire);
    const config = valuesOf(await configOf(wire));
    return {
      inForce: profileInForce(profile, config),
      changed: items.map(({ name, before, set }) => `${name}: ${before} -> ${set}`),
      again,
      restore: (open) => restoreTuned(open, place),
    };
  } catch (error) {
    // What cannot be put back now stays remembered for the next run.
    if (wire.isOpen()) await restoreTuned(wire, place).catch(() => {});
    throw error;
  }
}

/**
 * Puts back what a run has tuned that is over: this one, or one that was killed. Does nothing when there is nothing, or when the
 * process still runs.
 *
 * @returns a line for each value that somebody else has changed since; it is left as it is.
 * @throws TargetError when it does not work; the next call tries again.
 */
export async function restoreTuned(wire: Wire, place: ManifestPlace): Promise<readonly string[]> {
  const manifest: Manifest<TunedTarget> = manifestFor(place, 'tuned', form);
  const tuned = manifest.read();
  if (tuned === undefined || otherOwnerOf(tuned) !== undefined) return [];
  const present = valuesOf(await configOf(wire));
  const left: string[] = [];
  for (const { name, before, set, previous } of tuned.items) {
    const found = present.get(name);
    if (found === before) continue;
    if (found === set || found === previous) await put(wire, name, before);
    else left.push(`${name} was ${before}, was set to ${set} and is ${found ?? 'gone'} now: left as it is`);
  }
  manifest.remove();
  return left;
}

/**
 * Remembers that an item is about to have another value, so that whoever comes after a kill can put back what was there before
 * the run; forgets it when it has that again.
 * @param present what it is now
 * @param next what it will be
 */
export function noteSetting(place: ManifestPlace, name: string, present: string, next: string): void {
  const manifest = manifestFor(place, 'tuned', form);
  const known = manifest.read()?.items ?? [];
  const before = known.find((item) => item.name === name)?.before ?? present;
  const others = known.filter((item) => item.name !== name);
  const isAsBefore = before === present && before === next;
  const items = isAsBefore ? others : [...others, { name, before, set: next, previous: present }];
  if (items.length === 0) manifest.remove();
  else manifest.write({ process: process.pid, items });
}

interface ShownItem {
  readonly name: string;
  readonly value: string;
  readonly isMutable: boolean;
}

async function configOf(wire: Wire): Promise<readonly ShownItem[]> {
  const shown = await rows(wire, 'ADMIN SHOW FRONTEND CONFIG');
  return shown.map((row) => ({
    name: cell(row, 'Key'),
    value: cell(row, 'Value'),
    isMutable: cell(row, 'IsMutable').toLowerCase() === 'true',
  }));
}

function valuesOf(items: readonly ShownItem[]): ReadonlyMap<string, string> {
  return new Map(items.map(({ name, value }) => [name, value]));
}

function itemToSet({ name, value, isMutable }: ShownItem, limits: Limits): readonly TunedItem[] {
  const limit = Object.hasOwn(limits, name) ? limits[name] : undefined;
  if (limit === undefined || !isMutable || !(Number(value) > limit)) return [];
  return [{ name, before: value, set: String(limit), previous: value }];
}

async function put(wire: Wire, name: string, value: string): Promise<void> {
  await mustDo(wire, `ADMIN SET FRONTEND CONFIG (${doubleQuoted(name)} = ${doubleQuoted(value)})`);
}
