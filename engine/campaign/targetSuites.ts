import type { Adapter } from '../../adapters/adapter.ts';
import { UsageError } from '../../adapters/usageError.ts';
import type { Suite } from '../../properties/questions/index.ts';

/**
 * The suites by which a target is judged. A replica group without tables has only `quorum`: the others demand tasks, which it cannot
 * show however sound it is.
 *
 * @param isChosen whether the user has named the wanted suites.
 * @throws UsageError if the user has named another suite for such a group.
 */
export function suitesForTarget(adapter: Adapter, wanted: readonly Suite[], isChosen: boolean): readonly Suite[] {
  if (adapter.isBareGroup !== true) return wanted;
  const other = isChosen ? wanted.find((suite) => suite !== 'quorum') : undefined;
  if (other === undefined) return ['quorum'];
  throw new UsageError(
    `a replica group without tables cannot be checked on ${other}: choose the suite quorum, or take createTable and show the usual rows`,
  );
}
