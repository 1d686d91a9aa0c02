import { configItems } from '../../../../model/replication/configItems.ts';
import { guardsData, isShortened, MAX_VERSIONS, REPORTS, switchedOff } from '../safeSettings.ts';
import type { Item } from './items.ts';

/** An item that a run has set, or was about to set. */
export interface Change extends Item {
  /** What it was before the run. */
  readonly before: string;
  readonly set: string;
}

/**
 * A change as the cluster keeps it: in the name of an empty database. The frontend alone makes and lists those, so they are at hand
 * while backends are down or refuse loads.
 */
export interface Note extends Change {
  readonly run: string;
  readonly database: string;
}

/** A number, with `m` for its minus and `p` for its point, or a truth value. */
const VALUE = String.raw`m?\d{1,19}(?:p\d{1,20})?|true|false`;
/** Unlike the names of a run's other databases, so that nothing that clears those away takes a note with it. */
const form = new RegExp(
  String.raw`^tabletproof_undo_([0-9a-z]{12})_(?:fe|be(\d{1,20}))_(\w{1,100})_was_(${VALUE})_set_(${VALUE})$`,
);

/** The note of a change; undefined when no later run would believe it. */
export function noteOf(run: string, { name, backendId, before, set }: Change): Note | undefined {
  const where = backendId === undefined ? 'fe' : `be${backendId}`;
  const note = noteIn(`tabletproof_undo_${run}_${where}_${name}_was_${written(before)}_set_${written(set)}`);
  return note?.before === before && note.set === set ? note : undefined;
}

/** What the name of a database says must be undone; undefined when it is no note, or none that the kit could have written. */
export function noteIn(database: string): Note | undefined {
  const [, run, backendId, name = '', before = '', set = ''] = form.exec(database) ?? [];
  const change = { name, before: read(before), set: read(set), ...(backendId === undefined ? {} : { backendId }) };
  return run !== undefined && isOfTheKit(change) ? { ...change, run, database } : undefined;
}

/** Whoever may create a database can write a note, and must not get the kit to set with its rights whatever they like. */
function isOfTheKit({ name, backendId, before, set }: Change): boolean {
  const isLowered = Number(before) > Number(set) && Number(set) >= 0;
  if (backendId !== undefined) return isLowered && (name === REPORTS || (name === MAX_VERSIONS && set === '0'));
  const isForScenarios = !guardsData(name) && configItems.some((item) => item.name === name && item.isMutable);
  return isForScenarios || (isShortened(name) && isLowered) || (switchedOff.includes(name) && before === 'true');
}

function written(value: string): string {
  return value.replace('-', 'm').replace('.', 'p');
}

function read(text: string): string {
  return text.replace('m', '-').replace('p', '.');
}
