import type { Observation, TabletView } from '../../../adapters/adapter.ts';
import { tabletText } from '../../../model/commands/words.ts';
import { Cluster, Tablets } from '../../../properties/questions/index.ts';
import type { Player } from './player.ts';

/** What the views show of backends and replicas, without ids and times, so that two clusters can be in the same situation. */
export type Situation = readonly Fact[];

/** The states of the backends, or of the replicas of one tablet from the oldest on. */
interface Fact {
  readonly subject: string;
  readonly states: readonly (readonly [backend: string, state: string])[];
}

/** For each backend of a fixture, the one that has its part on a cluster. Those that are absent keep their names. */
export type Renaming = ReadonlyMap<string, string>;

/** The situation that a player has seen last. */
export function situationOf({ seen, steps }: Pick<Player, 'seen' | 'steps'>): Situation {
  const backends = seen.backends.map(
    ({ name, alive, decommissioned }) =>
      [name, `${alive ? 'alive' : 'dead'}${decommissioned ? ' and leaving' : ''}`] as const,
  );
  const atCreation = (tablet: TabletView): TabletView =>
    steps.map(({ after }) => Cluster.tabletWithId(after, tablet.tabletId)).find(Boolean) ?? tablet;
  const tablets = Cluster.allTablets(seen).map((tablet) => factOf(tablet, atCreation(tablet), seen));
  return [{ subject: BACKENDS, states: backends }, ...tablets];
}

const BACKENDS = 'backends';

function factOf(tablet: TabletView, atCreation: TabletView, seen: Observation): Fact {
  const rows = tablet.replicas.toSorted((one, other) => Number(one.ReplicaId) - Number(other.ReplicaId));
  const states = rows.map((row) => {
    const marks = [
      ...(row.State === 'NORMAL' ? [] : [row.State]),
      ...(row.State === 'CLONE' ? [] : [`version ${row.Version}`]),
      ...(Tablets.isBad(row) ? ['bad'] : []),
      ...(Tablets.rowWithId(atCreation, row.ReplicaId) === undefined ? ['new'] : []),
    ];
    return [seen.backends.find(({ id }) => id === row.BackendId)?.name ?? 'nowhere', marks.join(' ')] as const;
  });
  const altering = Cluster.table(seen, tablet.table)?.altering === true ? ' under an alter' : '';
  return { subject: `${tabletText(tablet)} at version ${tablet.visibleVersion}${altering}`, states };
}

/** A line for each fact, with these names. */
export function linesOf(situation: Situation, names: Renaming = new Map(), isInOrder = false): readonly string[] {
  return situation
    .map(({ subject, states }) => {
      const texts = states.map(([backend, state]) => `${names.get(backend) ?? backend} ${state}`);
      return `${subject}: ${(isInOrder && subject !== BACKENDS ? texts : texts.sort()).join(', ')}`;
    })
    .sort();
}

/** With more backends than these to exchange, the search for a renaming would take longer than a look. */
const MOST_EXCHANGED = 6;

/**
 * Finds names under which a situation is the expected one. The age of replicas decides which of them a frontend removes, so names that
 * also keep their order come first.
 *
 * @param names those that hold so far
 * @param free the backends of the fixture that may still exchange their parts
 */
export function renamingFor(
  expected: Situation,
  seen: Situation,
  names: Renaming,
  free: readonly string[],
): Renaming | undefined {
  const exchanged = free.slice(0, MOST_EXCHANGED);
  const candidates = permutations(exchanged.map((name) => names.get(name) ?? name)).map(
    (parts) => new Map([...names, ...exchanged.map((name, nth) => [name, parts[nth] ?? name] as const)]),
  );
  const fitting = (isInOrder: boolean): Renaming | undefined => {
    const wanted = linesOf(seen, undefined, isInOrder).join();
    return candidates.find((each) => linesOf(expected, each, isInOrder).join() === wanted);
  };
  return fitting(true) ?? fitting(false);
}

/** The first thing in which a situation is not the expected one. */
export function differenceText(expected: Situation, seen: Situation, names: Renaming): string {
  const [wanted, found] = [linesOf(expected, names), linesOf(seen)];
  const lacking = wanted.find((line) => !found.includes(line)) ?? 'nothing';
  return `the simulation has "${lacking}", and the cluster "${found.find((line) => !wanted.includes(line)) ?? 'nothing'}"`;
}

function permutations(items: readonly string[]): readonly (readonly string[])[] {
  if (items.length === 0) return [[]];
  return items.flatMap((first, nth) => permutations(items.toSpliced(nth, 1)).map((rest) => [first, ...rest]));
}
