import { isObject } from '../../model/util/json.ts';
import { show } from '../documents/schemaErrors.ts';
import type { WireAnyShown, WireChanges, WireTask } from './wireTypes.ts';

/** What a program has shown of one cluster: its last whole observation, with the changes that it has told since. */
export class Picture {
  #shown: WireAnyShown | undefined;
  /** A history need not repeat what an earlier one has told, so all of them count. They are only read when it comes to comparing. */
  readonly #histories = new Set<readonly WireTask[]>();
  readonly #ended = new Set<string>();

  /** Undefined until a whole observation has come. */
  get shown(): WireAnyShown | undefined {
    return this.#shown;
  }

  /** Takes a whole observation. */
  replace(shown: WireAnyShown): void {
    this.#shown = shown;
    this.#histories.add(historyOf(shown));
  }

  /** Takes the fields that have changed; false when there is nothing to which they could be added. */
  change(changes: WireChanges): boolean {
    if (this.#shown === undefined) return false;
    this.replace({ ...this.#shown, ...changes });
    return true;
  }

  /** Where a whole observation of the same moment says something else; undefined when nowhere. */
  differenceFrom(whole: WireAnyShown): string | undefined {
    const comparable = (shown: WireAnyShown | undefined) => ({ hints: [], load: {}, ...shown, history: [] });
    return difference('', comparable(whole), comparable(this.#shown)) ?? this.#untold(historyOf(whole));
  }

  #untold(history: readonly WireTask[]): string | undefined {
    for (const told of this.#histories) for (const task of told) this.#ended.add(nameOf(task));
    this.#histories.clear();
    const task = history.map(nameOf).find((name) => !this.#ended.has(name));
    return task === undefined ? undefined : `/history has ${task}, but the changes have never told of it`;
  }
}

function historyOf(shown: WireAnyShown): readonly WireTask[] {
  return 'history' in shown ? shown.history : [];
}

function nameOf({ TabletId, State, Create, Finished }: WireTask): string {
  return `a task of tablet ${TabletId} from ${Create} ms that ended as ${State} at ${Finished} ms`;
}

function difference(pointer: string, whole: unknown, changed: unknown): string | undefined {
  if (whole === changed) return undefined;
  const areAlike = (Array.isArray(whole) && Array.isArray(changed)) || (isObject(whole) && isObject(changed));
  if (!areAlike) return `${pointer} is ${told(whole)}, but by the changes it is ${told(changed)}`;
  const [left, right] = [new Map(Object.entries(whole)), new Map(Object.entries(changed))];
  for (const key of new Set([...left.keys(), ...right.keys()])) {
    const found = difference(`${pointer}/${key}`, left.get(key), right.get(key));
    if (found !== undefined) return found;
  }
  return undefined;
}

function told(value: unknown): string {
  return value === undefined ? 'absent' : show(value);
}
