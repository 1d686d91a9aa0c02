import type { Audited, Catalog } from '../../../adapters/adapter.ts';
import type { History } from './history.ts';

/** The events after which a backend may fail to create a tablet, or to say so in time. */
const hindering = [
  ...['crashBackend', 'restartBackend', 'dropBackend', 'dropBackendWithoutForce', 'rejoin'],
  ...['failDisk', 'removeDisk', 'fillDisk', 'timeOutCall', 'slowTasks', 'delayTasks', 'delayAnswers'],
];

/**
 * Whether the tablets that the inverted index has beyond the catalog are those of a creation that was hindered: none of them
 * has ever been in use. The client's error cannot tell, since loads and jobs create tablets without passing theirs on.
 */
export async function isLeakOfCreation(
  target: Pick<Audited, 'mayBeIndexed'>,
  catalog: Catalog,
  history: History,
): Promise<boolean> {
  const mayHaveFailed = history.colocatedAfterResize.size > 0 || hindering.some((event) => history.happened.has(event));
  if (!mayHaveFailed) return false;
  for (const id of history.formerTablets(catalog)) if (await target.mayBeIndexed(id)) return false;
  return true;
}
