import type { Wire } from '../../../starrocks/connection/wire.ts';
import type { Catalog } from '../auditing/catalog.ts';
import type { History } from '../auditing/history.ts';

/** The events after which a backend may fail to create a tablet, or to say so in time. */
const hindering = [
  ...['crashBackend', 'restartBackend', 'dropBackend', 'dropBackendWithoutForce', 'rejoin'],
  ...['failDisk', 'removeDisk', 'fillDisk', 'timeOutCall', 'slowTasks', 'delayTasks', 'delayAnswers'],
];

/**
 * Whether the tablets that the inverted index has beyond the catalog are those of a creation that was hindered: none of them
 * has ever been in use. The client's error cannot tell, since loads and jobs create tablets without passing theirs on.
 */
export async function isLeakOfCreation(wire: Pick<Wire, 'ask'>, catalog: Catalog, history: History): Promise<boolean> {
  const mayHaveFailed = history.colocatedAfterResize.size > 0 || hindering.some((event) => history.happened.has(event));
  if (!mayHaveFailed) return false;
  for (const id of history.formerTablets(catalog)) if (await mayBeIndexed(wire, id)) return false;
  return true;
}

async function mayBeIndexed(wire: Pick<Wire, 'ask'>, tabletId: number): Promise<boolean> {
  const answer = await wire.ask(`SHOW TABLET ${tabletId}`);
  return answer.kind !== 'rows' || answer.rows[0]?.[answer.columns.indexOf('TableId')] !== '-1';
}
