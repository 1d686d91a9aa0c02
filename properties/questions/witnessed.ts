import type { Sighting } from '../../adapters/adapter.ts';
import { pairKey } from '../../model/util/pairKey.ts';
import { cases } from './cases.ts';
import { tabletsIn } from './cluster.ts';
import type { Say, Step, Watcher } from './property.ts';

/**
 * What the backends have held and done so far, by their own account. Versions only rise here, and the account is taken after each look,
 * so it is never behind a view: what a view claims beyond it is untrue, however the moments fell.
 */
export class Witnessed {
  /** The tablets of which an operator has ever set the status of a replica. That outlasts reports and leaders. */
  readonly marked = new Set<string>();
  readonly #highest = new Map<string, number>();
  /** For each tablet, the versions of the copies that the frontend has not had dropped. Data that the kit has destroyed still counts. */
  readonly #kept = new Map<string, Map<string, number>>();
  readonly #everKept = new Map<string, Set<string>>();
  readonly #newest = new Map<string, number>();
  readonly #clones = new Map<string, number>();

  /** The highest version that this backend, or any, has ever held of a tablet without a gap; 0 if there has been no copy. */
  highest(tabletId: string, backendId = ''): number {
    return this.#highest.get(pairKey(tabletId, backendId)) ?? 0;
  }

  /** How many backends have ever held this version of a tablet. */
  holders(tabletId: string, version: number): number {
    return [...(this.#everKept.get(tabletId) ?? [])].filter((id) => this.highest(tabletId, id) >= version).length;
  }

  /** The highest version of a backend whatever it has lacked below; undefined if it has not told. */
  newest(tabletId: string, backendId: string): number | undefined {
    return this.#newest.get(pairKey(tabletId, backendId));
  }

  /** The backends that hold this version of a tablet, unless the kit has destroyed their copy. */
  keepers(tabletId: string, version: number): readonly string[] {
    return [...(this.#kept.get(tabletId) ?? [])].flatMap(([backendId, held]) => (held >= version ? [backendId] : []));
  }

  /** How often a backend has told that a clone of a tablet has succeeded. */
  clones(tabletId: string, backendId: string): number {
    return this.#clones.get(pairKey(tabletId, backendId)) ?? 0;
  }

  /** Takes in what happened next. */
  enter(sighting: Sighting): void {
    const { tabletId, backendId } = sighting;
    const key = pairKey(tabletId, backendId);
    if (sighting.saw === 'cloned') this.#clones.set(key, this.clones(tabletId, backendId) + 1);
    if (sighting.saw === 'dropped') this.#kept.get(tabletId)?.delete(backendId);
    if (sighting.saw !== 'holds') return;
    if (sighting.newest !== undefined) this.#newest.set(key, Math.max(sighting.newest, this.#newest.get(key) ?? 0));
    for (const holder of [backendId, ''])
      this.#highest.set(pairKey(tabletId, holder), Math.max(sighting.version, this.highest(tabletId, holder)));
    this.#everKept.set(tabletId, (this.#everKept.get(tabletId) ?? new Set()).add(backendId));
    this.#kept.set(tabletId, (this.#kept.get(tabletId) ?? new Map()).set(backendId, sighting.version));
  }
}

/** How a promise is judged by what the backends have witnessed. */
export interface Witness {
  /** Judges one event by all that came before it. */
  event?(sighting: Sighting, soFar: Witnessed, step: Step, say: Say): void;
  /** Judges a look by all that came before its end. */
  look?(soFar: Witnessed, step: Step, say: Say): void;
}

/** Follows one run of a target whose backends tell what they see. */
export function witnessing(witness: Witness): Watcher {
  const soFar = new Witnessed();
  return (step, say) => {
    const { command, before } = step;
    const { witnessed = [] } = step.after;
    if (command.do === 'setReplicaStatus')
      soFar.marked.add(tabletsIn(before, command.table, [command.partition])?.[command.bucket]?.tabletId ?? '');
    for (const sighting of cases(say, witnessed === before.witnessed ? [] : witnessed)) {
      witness.event?.(sighting, soFar, step, say);
      soFar.enter(sighting);
    }
    witness.look?.(soFar, step, say);
  };
}
