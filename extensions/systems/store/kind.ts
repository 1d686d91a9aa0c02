/** What the replicated and the sharded kind have in common. */
import type { Store } from '../driver.ts';
import type { MemberTypes } from '../kind.ts';
import { workloads } from '../workloads/index.ts';

/** The members of every store's driver. */
export const storeMembers: MemberTypes<Store> = {
  ...{ nodes: 'names', write: 'function', read: 'function', stop: 'function', start: 'function' },
  ...{ readNode: 'function?', freeze: 'function?', replace: 'function?', monotonicReads: 'boolean?' },
  ...{ putKey: 'function?', deleteKey: 'function?', readKeys: 'function?', syncDisks: 'function?' },
};

/** What no scenario tries on this store, beside the faults that it lacks. */
export function notTriedOn(driver: Store): readonly string[] {
  const unused = workloads.flatMap(({ title, needs }) => {
    const lacking = needs.filter((name) => driver[name] === undefined);
    return lacking.length === 0 ? [] : `${title} (add ${lacking.join(', ')} to the driver)`;
  });
  return [...unused, 'clock faults, transactions, and changes of membership during a fault'];
}
