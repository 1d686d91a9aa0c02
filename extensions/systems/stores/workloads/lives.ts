/** Draws the life of a key: its puts and deletions, the lengths of its values, and which writes overlap. */

import { Draws } from '../../../../adapters/simulator/random/draws.ts';
import { LONGEST_SHOWN } from './keyValues.ts';
import { largeBoundaries, type Sizes, smallBoundaries, usualBytes } from './sizes.ts';

/** One write of a key. */
export interface PlannedWrite {
  readonly isDeletion: boolean;
  /** The length of the value of a put. When absent, it has a few bytes. */
  readonly bytes?: number | undefined;
  /** Whether it is sent without waiting for the answer to the write before it. */
  readonly isBeside?: boolean;
  /** Whether every read would be slow for as long as this value stays. */
  readonly isLarge?: boolean;
}

/** Most lives are short, since each further write would repair a copy that has missed the one before. */
const LENGTHS = [2, 2, 2, 3, 3, 3, 4, 6];
const BESIDE_CHANCE = 0.3;
/** Each read returns all values. So the nth key gets long ones by a chance of this number in n, and their sum grows slowly. */
const KEYS_WITH_LONG_VALUES = 24;
/** One of so many keys gets a large value. More would outrun the log from which a replica catches up. */
const KEYS_PER_LARGE_VALUE = 256;
/** That key comes early among them, so that a slow store gets one too. */
const PLACE_OF_LARGE_VALUE = 32;

/** The shortest recordings of a search for crash states have two writes of keys, and must show a deletion. */
const FIRST_LIFE: readonly PlannedWrite[] = [{ isDeletion: false }, { isDeletion: true }];

function oneOf(draws: Draws, values: readonly number[]): number | undefined {
  return values[draws.integer(0, values.length - 1)];
}

/** Gives the lengths of the values of one key in turn. No boundary comes twice, which keeps its values distinct. */
function lengthsFor(draws: Draws, sizes: Sizes, nth: number): () => number | undefined {
  const boundaries = new Set(smallBoundaries(sizes));
  if (boundaries.size === 0) return () => undefined;
  const usual = usualBytes(sizes);
  const mayBeLong = draws.chance(KEYS_WITH_LONG_VALUES / nth);
  return () => {
    if (!mayBeLong || draws.chance(0.4)) return draws.integer(2, Math.max(2, Math.min(LONGEST_SHOWN, usual)));
    const bytes = draws.chance(0.25) && usual > 1 ? usual : oneOf(draws, [...boundaries]);
    if (bytes !== undefined) boundaries.delete(bytes);
    return bytes;
  };
}

/** The writes of the nth key, from 1. They follow from that number and the seed. */
export function lifeOf(nth: number, seed: number, sizes: Sizes): readonly PlannedWrite[] {
  if (nth === 1) return FIRST_LIFE;
  const draws = new Draws(seed, `key ${nth}`);
  const length = oneOf(draws, LENGTHS) ?? 0;
  const nextLength = lengthsFor(draws, sizes, nth);
  const hasLargeValue = nth % KEYS_PER_LARGE_VALUE === PLACE_OF_LARGE_VALUE;
  const largeBytes = hasLargeValue ? oneOf(draws, largeBoundaries(sizes)) : undefined;
  // A further write follows a large value, which therefore does not stay.
  const largePlace = largeBytes === undefined || largeBytes <= 1 ? undefined : draws.integer(0, length - 2);
  const life: PlannedWrite[] = [];
  for (let place = 0; place < length; place += 1) {
    const isBeside = place > 0 && draws.chance(BESIDE_CHANCE);
    if (place === largePlace) life.push({ isDeletion: false, bytes: largeBytes, isBeside, isLarge: true });
    else if (life.at(-1)?.isDeletion === false && draws.chance(0.5)) life.push({ isDeletion: true, isBeside });
    else life.push({ isDeletion: false, bytes: nextLength(), isBeside });
  }
  return life;
}
