import type { Replicated } from '../stores/driver/store.ts';

/** The smallest store, for tests of the search and the reports. It loses all data at those crashes that `loses` chooses. */
export function forgetting(loses: (crashes: number) => boolean): Replicated {
  const ids: string[] = [];
  let [isUp, crashes] = [true, 0];
  const read = async () => (isUp ? [...ids] : Promise.reject(new Error('<down>')));
  return {
    ...{ nodes: ['a'], quorum: 1, settleMs: 5000, serverVersion: 'single 1.0', read, readNode: read },
    write: async (id) => (isUp && ids.push(id) ? 'ok' : Promise.reject(new Error(`cannot store <${id}>`))),
    stop: async () => {
      isUp = false;
      if (loses(++crashes)) ids.length = 0;
    },
    start: async () => {
      isUp = true;
    },
    close: async () => {},
  };
}
