/** A value while it is computed with. */
export type Value = string | number | bigint | boolean | null;

/** Whether a value counts as true; null when that is unknown. */
export function truth(value: Value): boolean | null {
  if (value === null || typeof value === 'boolean') return value;
  return Number(value) !== 0;
}

/** A value as it is sent. */
export function textOfValue(value: Value): string | null {
  if (typeof value === 'boolean') return value ? '1' : '0';
  return value === null ? null : String(value);
}
