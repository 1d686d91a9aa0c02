import { didYouMean } from '../../util/closest.ts';
import type { Flaw } from '../../util/flaw.ts';
import type { RestoreFileForm, RestoreFileRules } from './rules.ts';
import { kindOfValue, tell } from './telling.ts';

/** What a reading has at hand; `flaws` grows as it goes. */
export interface Reading {
  readonly rules: RestoreFileRules;
  readonly form: RestoreFileForm;
  readonly flaws: Flaw[];
}

/** A field of a mapping: how it is read and told when it is refused. */
export interface Field<T> {
  /** The decision; undefined refuses what is written, which is undefined itself when the key is missing. */
  read(written: unknown): T | undefined;
  readonly expected: string;
  /** Stands in for what was refused, so that the reading can go on to the next flaw. */
  readonly otherwise: T;
  /** What is wrong with a text that is refused, when it may be a secret; otherwise it is told. */
  readonly wrong?: string;
  /** The words that it can be, if it is one of a few. */
  readonly words?: readonly string[];
}

/** Reads one item of a list. */
export type ReadItem<T> = (reading: Reading, written: unknown, pointer: string) => T;

/** A mapping of the file, whose fields are asked for one by one. */
export class Mapping {
  readonly #reading: Reading;
  readonly #pointer: string;
  /** By the key whose meaning they have; undefined when there is no mapping. */
  readonly #fields: ReadonlyMap<string, unknown> | undefined;

  /**
   * @param written what stands there; what is no mapping is a flaw.
   * @param pointer where it stands.
   * @param known the keys that may be there; others are flaws.
   * @param areTold whether unknown keys are repeated: not where they can be a secret in the wrong place.
   */
  constructor(reading: Reading, written: unknown, pointer: string, known: readonly string[], areTold = true) {
    this.#reading = reading;
    this.#pointer = pointer;
    if (typeof written !== 'object' || written === null || Array.isArray(written)) {
      this.refuse(`${kindOfValue(written)} stands here`, `a mapping with the keys ${known.join(', ')}`);
      return;
    }
    const { rules, flaws } = reading;
    const fields = Object.entries(written).map(([key, value]) => ({ key, value, meaning: rules.meaningOf(key) }));
    for (const { key, meaning } of fields) {
      if (rules.isKnownKey(meaning, known)) continue;
      const found = `the key${areTold ? ` ${tell(key)}` : ''} is unknown${didYouMean(key, known)}`;
      flaws.push({ pointer, key, found, expected: `only ${known.join(', ')}` });
    }
    this.#fields = new Map(fields.map(({ meaning, value }) => [meaning, value]));
  }

  /** What is written behind a key; undefined when the key is not there. */
  at(key: string): unknown {
    return this.#fields?.get(key);
  }

  /** Notes that something is wrong with the mapping as a whole, or with one of its fields. */
  refuse(found: string, expected: string, key?: string): void {
    this.#reading.flaws.push({ pointer: `${this.#pointer}${key === undefined ? '' : `/${key}`}`, found, expected });
  }

  /** Reads one field; a flaw when it is refused. */
  read<T>(key: string, field: Field<T>): T {
    const written = this.at(key);
    const value = this.#fields === undefined ? field.otherwise : field.read(written);
    if (value !== undefined) return value;
    if (written === undefined) this.refuse(`${key} is missing`, field.expected);
    else this.refuse(`${key} is ${toldOf(written, field)}`, field.expected, key);
    return field.otherwise;
  }

  /** Reads each item of a list. */
  items<T>(key: string, list: Field<readonly unknown[]>, readItem: ReadItem<T>): readonly T[] {
    const items = this.#reading.rules.itemsOf(this.read(key, list));
    return items.map((item, nth) => readItem(this.#reading, item, `${this.#pointer}/${key}/${nth}`));
  }
}

function toldOf<T>(written: unknown, { wrong, words = [] }: Field<T>): string {
  if (typeof written === 'string' && written !== '') return wrong ?? `${tell(written)}${didYouMean(written, words)}`;
  return typeof written === 'number' && wrong === undefined ? String(written) : kindOfValue(written);
}
