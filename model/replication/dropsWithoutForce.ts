import type { Outcome, Recycle } from '../scenario.ts';
import { noOrdinals, ordinalsIn } from '../util/ordinals.ts';
import { isCommitted } from '../writeQuorum/counting.ts';
import { dropBackend } from './backends.ts';
import { advance } from './clock.ts';
import { backendNamed, type Draft, tabletAt } from './draft.ts';
import { homeOf } from './facts.ts';
import { tableNamed } from './names.ts';
import { done, refused } from './outcomes.ts';
import { dropTable } from './tables.ts';

/** A backend stays while it has a tablet whose replication number is 1 (statements.md#drops-without-force). */
export function dropBackendWithoutForce(draft: Draft, name: string): Outcome {
  const held = draft.state.holdings.get(backendNamed(draft.state, name)?.id ?? -1) ?? noOrdinals;
  return draft.planted.keepsOnlyReplica() && ordinalsIn(held).some((ordinal) => isUnreplicated(draft, ordinal))
    ? refused(`tables on the backend '${name}' have only one replica`)
    : dropBackend(draft, name);
}

function isUnreplicated(draft: Draft, ordinal: number): boolean {
  const tablet = tabletAt(draft, ordinal);
  return tablet !== undefined && homeOf(draft.state, tablet)?.partition.replicationNum === 1;
}

/** Nothing happens in the recycle bin that would not happen outside of it (statements.md#drops-without-force). */
export function recycle(draft: Draft, { table: name, partition, seconds }: Recycle): Outcome {
  const table = tableNamed(draft.state, name);
  if (table?.partitions.some((each) => each.name === (partition ?? each.name)) !== true)
    return refused('there is no such table or partition');
  if (
    draft.planted.sparesCommitted() &&
    draft.state.loads.some((load) => load.tableId === table.id && isCommitted(load))
  )
    return refused('a committed load is not visible yet');
  if (!draft.planted.keepsRecycled()) dropTable(draft, { do: 'dropTable', table: name });
  advance(draft, seconds * 1000);
  return done;
}
