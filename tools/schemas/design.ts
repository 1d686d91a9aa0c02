import { allQuorums, type Departures, MOST_KEPT } from '../../model/design.ts';
import type { WriteQuorum } from '../../model/replication/decisions/quorum.ts';
import { between, definition, listOf, oneOf, optional, someOf } from '../../model/util/schema.ts';

export const design = definition<Departures>('design', 'The choices in which a system differs from StarRocks.', {
  writeQuorums: optional('The write quorums that a table can have.', listOf(someOf<WriteQuorum>(allQuorums), 3, 1)),
  reads: optional('With quorum, a query needs a majority of the replicas.', oneOf(['any', 'quorum'])),
  keep: optional('How many snapshots stay.', between(1, MOST_KEPT)),
  slots: optional('In turn, a clone may hold one slot while it waits for the other.', oneOf(['together', 'in turn'])),
  groups: optional('With one, there is a single replica group.', oneOf(['tables', 'one'])),
});
