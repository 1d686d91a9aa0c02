import type { Wire } from '../../connection/wire.ts';
import { cell, rowsIn } from '../../sharedData/catalog.ts';

/** A replica as the frontend knows it. */
export interface Placed {
  readonly id: string;
  readonly tabletId: string;
}

/**
 * The id of the replica that the frontend counts on, of that tablet on that backend.
 * @returns undefined when it counts on none: the replica is gone or marked as bad, or its table is dropped
 */
export async function trustedReplica(wire: Wire, { id, tabletId }: Placed): Promise<string | undefined> {
  const tablet = await wire.ask(`SHOW TABLET ${tabletId}`);
  const [row] = tablet.kind === 'rows' ? rowsIn(tablet) : [];
  // The target has said it, so only a path of numbers is followed.
  const [path] =
    /\/dbs\/\d+\/\d+\/partitions\/\d+\/\d+\/\d+/.exec(row === undefined ? '' : cell(row, 'DetailCmd')) ?? [];
  const listed = path === undefined ? undefined : await wire.ask(`SHOW PROC '${path}'`);
  const replica = (listed?.kind === 'rows' ? rowsIn(listed) : []).find((each) => cell(each, 'BackendId') === id);
  return replica === undefined || cell(replica, 'IsBad') === 'true' ? undefined : cell(replica, 'ReplicaId');
}
