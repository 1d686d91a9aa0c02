import { statusCodes } from '../../wire/messages/common.ts';
import { Refusal } from '../refusal.ts';
import type { Worker } from './worker.ts';

/** Does work for a tablet, and tells the kit of an object that it has not found. The frontend only waits or tries again, and shows no reason. */
export function notingMisses<T>(
  worker: Pick<Worker, 'noteMiss'>,
  tabletId: number,
  work: () => Promise<T>,
): Promise<T> {
  return work().catch((error: unknown) => {
    if (error instanceof Refusal && error.code === statusCodes.notFound) worker.noteMiss(tabletId, error.message);
    throw error;
  });
}
