import type { Observation } from '../../../../adapters/adapter.ts';
import type { Answer } from '../../../../adapters/starrocks/connection/wire.ts';
import type { Failure } from '../../../../engine/index.ts';
import { Tasks } from '../../../../properties/questions/index.ts';

/** Tells whether a tablet has been dropped. */
export type IsDropped = (tabletId: string) => Promise<boolean>;

/** Asks the cluster. A release keeps the ids of dropped tablets until it restarts, so each of those is asked about only once. */
export function droppedTablets(ask: (sql: string) => Promise<Answer>): IsDropped {
  const dropped = new Set<string>();
  return async (id) => {
    if (!dropped.has(id) && /^\d+$/.test(id) && isOutOfCatalog(await ask(`SHOW TABLET ${id}`))) dropped.add(id);
    return dropped.has(id);
  };
}

/** IsSync is also false when replicas disagree with the tablet index, but then the row has all names. */
function isOutOfCatalog(answer: Answer): boolean {
  if (answer.kind !== 'rows') return false;
  const cell = (column: string) => answer.rows[0]?.[answer.columns.indexOf(column)];
  return cell('IsSync') === 'false' && cell('IndexName') === null;
}

/** A poll shows no tablets, so SC-1 takes each id without a task for that of a dropped one. This corrects the failure if a tablet exists. */
export async function withTabletsLookedUp(failure: Failure, seen: Observation, isDropped: IsDropped): Promise<Failure> {
  if (failure.kind !== 'id of a dropped tablet') return failure;
  for (const tablet of Tasks.idsWithoutTask(seen)) {
    if (await isDropped(tablet)) continue;
    const message = `tablet ${tablet} is held as scheduled, but no task of it waits or runs`;
    return { ...failure, kind: 'id without a task', message, subject: { tablet } };
  }
  return failure;
}
