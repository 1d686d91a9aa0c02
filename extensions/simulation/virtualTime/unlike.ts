import { isDeepStrictEqual } from 'node:util';
import type { Disagreement } from '../../../adapters/adapter.ts';

/** The innermost places in which two values differ, each by its path. An observation is too large to be read whole. */
export function unlike(about: string, first: unknown, second: unknown): Disagreement['answers'] {
  if (isDeepStrictEqual(first, second)) return [];
  const [one, other] = [membersOf(first), membersOf(second)];
  const inner =
    one === undefined || other === undefined
      ? []
      : [...new Set([...one.keys(), ...other.keys()])].flatMap((key) =>
          unlike(`${about}.${key}`, one.get(key), other.get(key)),
        );
  return inner.length > 0 ? inner : [{ about, first: textOf(first), second: textOf(second) }];
}

function membersOf(value: unknown): ReadonlyMap<unknown, unknown> | undefined {
  if (value instanceof Map) return value;
  return typeof value === 'object' && value !== null ? new Map(Object.entries(value)) : undefined;
}

function textOf(value: unknown): string {
  if (typeof value !== 'object') return value === undefined ? '' : String(value);
  return JSON.stringify(value, (_, member) => (member instanceof Map || member instanceof Set ? [...member] : member));
}
