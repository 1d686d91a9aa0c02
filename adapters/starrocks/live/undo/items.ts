import { TargetError } from '../../../adapter.ts';
import { mustDo } from '../../connection/ask.ts';
import type { Wire } from '../../connection/wire.ts';
import { cell, rows } from '../../sharedData/catalog.ts';
import { doubleQuoted, quotedText } from '../../statements/quoting.ts';

/** An item of the configuration of the frontend, or of one backend. */
export interface Item {
  readonly name: string;
  /** Absent for an item of the frontend. */
  readonly backendId?: string;
}

/** The value that an item has; undefined when there is no such item, or its backend does not tell. */
export async function settingOf(wire: Wire, item: Item): Promise<string | undefined> {
  const { name, backendId } = item;
  if (backendId === undefined) {
    const shown = await rows(wire, `ADMIN SHOW FRONTEND CONFIG LIKE ${quotedText(name)}`);
    const row = shown.find((each) => cell(each, 'Key') === name);
    return row === undefined ? undefined : cell(row, 'Value');
  }
  const found = await rows(wire, `SELECT BE_ID, NAME, VALUE FROM information_schema.be_configs ${whereIs(item)}`);
  const row = found.find((each) => cell(each, 'BE_ID') === backendId && cell(each, 'NAME') === name);
  return row === undefined ? undefined : cell(row, 'VALUE');
}

/**
 * Sets an item. That of a backend is read back, because an UPDATE that has not reached it succeeds as well.
 * @throws TargetError when that is refused or has no effect
 */
export async function put(wire: Wire, item: Item, value: string): Promise<void> {
  await mustDo(wire, setStatement(item, value));
  if (item.backendId === undefined || (await settingOf(wire, item)) === value) return;
  throw new TargetError('unable', `backend ${item.backendId} has not taken ${item.name} = ${value}`);
}

/** The statement that sets an item. */
export function setStatement(item: Item, value: string): string {
  return item.backendId === undefined
    ? `ADMIN SET FRONTEND CONFIG (${doubleQuoted(item.name)} = ${doubleQuoted(value)})`
    : `UPDATE information_schema.be_configs SET VALUE = ${quotedText(value)} ${whereIs(item)}`;
}

/** The item in words; two items are the same if these are. */
export function itemText({ name, backendId }: Item): string {
  return backendId === undefined ? name : `${name} of backend ${backendId}`;
}

/** One spelling for each value: a frontend shows `TRUE` as `true`, and `1` as `1.0` where fractions are allowed. */
export function spelled(value: string): string {
  if (/^(true|false)$/i.test(value)) return value.toLowerCase();
  if (/^-?\d+$/.test(value)) return BigInt(value).toString();
  return /^-?\d*\.\d+(e-?\d+)?$/i.test(value) ? String(Number(value)) : value;
}

function whereIs({ backendId, name }: Item): string {
  return `WHERE BE_ID = ${backendId} AND NAME = ${quotedText(name)}`;
}
