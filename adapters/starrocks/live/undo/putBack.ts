import { TargetError } from '../../../adapter.ts';
import { type Pool, withWire } from '../../connection/pool.ts';
import type { Wire } from '../../connection/wire.ts';
import { faultyBackends } from '../faults/backends.ts';
import { guardsData, MAX_VERSIONS } from '../safeSettings.ts';
import { type Item, itemText, put, setStatement, settingOf, spelled } from './items.ts';
import type { Change } from './notes.ts';

/** All that one run has done to an item. */
export interface Undo extends Item {
  readonly before: string;
  /** The values that the run has given it. Any other is somebody else's. */
  readonly values: readonly string[];
}

/** What became of an item, and that in words. */
export interface Undone {
  readonly kind: 'unchanged' | 'put back' | 'left' | 'failed';
  readonly undo: Undo;
  readonly text: string;
}

/** Something to undo, and how it is forgotten afterwards. */
export interface Duty extends Undo {
  forget(wire: Wire): Promise<void>;
}

/**
 * One duty for each item that a run has changed.
 * @param forget removes the record of one change
 */
export function dutiesOf<C extends Change>(
  changes: readonly C[],
  forget: (wire: Wire, change: C) => Promise<void>,
): readonly Duty[] {
  const firsts = new Map(changes.map((change) => [itemText(change), change]));
  return [...firsts].map(([text, { name, backendId, before }]) => {
    const own = changes.filter((change) => itemText(change) === text);
    return {
      ...(backendId === undefined ? { name } : { name, backendId }),
      before,
      values: own.map(({ set }) => set),
      forget: async (wire) => {
        for (const change of own) await forget(wire, change);
      },
    };
  });
}

/** Undoes the most harmful change first, and each one whatever becomes of the others. What fails is not forgotten. */
export async function undoAll(pool: Pool, duties: readonly Duty[]): Promise<readonly Undone[]> {
  const results: Undone[] = [];
  for (const duty of [...duties].sort((left, right) => urgency(left) - urgency(right))) {
    // A backend that hangs costs the connection, so each takes one anew.
    results.push(await withWire(pool, (wire) => fulfil(wire, duty)).catch((error: unknown) => failure(duty, error)));
  }
  return results;
}

/**
 * Puts an item back, unless it has another value by now: a process forgets what was set when it is restarted.
 * @throws TargetError when that does not work
 */
export async function putBack(wire: Wire, undo: Undo): Promise<Undone> {
  const [item, found] = [itemText(undo), await settingOf(wire, undo)];
  if (found === undefined) await expectGone(wire, undo);
  if (found === undefined || spelled(found) === spelled(undo.before)) return { kind: 'unchanged', undo, text: item };
  if (!undo.values.map(spelled).includes(spelled(found))) {
    const text = `${item} was ${undo.before}, was set to ${undo.values.join(', ')} and is ${found} now: left as it is`;
    return { kind: 'left', undo, text };
  }
  await put(wire, undo, undo.before);
  return { kind: 'put back', undo, text: `${item} from ${found} to ${undo.before}` };
}

/** The words of the results of these kinds. */
export function textsOf(results: readonly Undone[], ...kinds: readonly Undone['kind'][]): readonly string[] {
  return results.filter(({ kind }) => kinds.includes(kind)).map(({ text }) => text);
}

async function fulfil(wire: Wire, duty: Duty): Promise<Undone> {
  const result = await putBack(wire, duty);
  await duty.forget(wire);
  return result;
}

/** A backend that refuses loads comes first, then what can lose data. Frequent reports only cost a little work. */
function urgency({ name, backendId }: Item): number {
  if (backendId !== undefined) return name === MAX_VERSIONS ? 0 : 3;
  return guardsData(name) ? 1 : 2;
}

/** A backend that is only paused or cut off still has what was set. */
async function expectGone(wire: Wire, item: Item): Promise<void> {
  if (item.backendId === undefined || !(await faultyBackends(wire)).some(({ id }) => id === item.backendId)) return;
  throw new TargetError('unable', `information_schema.be_configs does not show ${itemText(item)}`);
}

function failure(undo: Undo, error: unknown): Undone {
  if (!(error instanceof TargetError)) throw error;
  const remedy = `the next run tries again, or send ${setStatement(undo, undo.before)}`;
  return { kind: 'failed', undo, text: `${itemText(undo)} may still be changed: ${error.message}; ${remedy}` };
}
