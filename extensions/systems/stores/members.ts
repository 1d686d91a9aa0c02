/**
 * Holds the parts that `replicated/kind.ts` and `sharded/kind.ts` share in defining their kinds of store: the driver
 * members of every store, the methods that a run can do without, the checkers that only observe, and the list of what
 * is not tried.
 */

import { adviceFor } from '../scenarios/advice.ts';
import type { Check } from '../scenarios/check.ts';
import type { MemberTypes } from '../scenarios/kind.ts';
import { facts } from './checks/facts.ts';
import { hits } from './checks/hits.ts';
import { narration } from './checks/narration.ts';
import { proofs } from './checks/proofs.ts';
import type { Store } from './driver/store.ts';
import { faults } from './faults/index.ts';
import { workloads } from './workloads/index.ts';

/** The members of every store's driver. */
export const storeMembers: MemberTypes<Store> = {
  nodes: 'names',
  write: 'function',
  read: 'function',
  stop: 'function',
  start: 'function',
  readValue: 'function?',
  valueBytes: 'count?',
  readNode: 'function?',
  freeze: 'function?',
  replace: 'function?',
  repair: 'function?',
  monotonicReads: 'boolean?',
  putKey: 'function?',
  deleteKey: 'function?',
  readKeys: 'function?',
  cutLinks: 'function?',
  cutPower: 'function?',
  syncDisks: 'function?',
  fillDisk: 'function?',
  damageFile: 'function?',
  stopGracefully: 'function?',
  crashPoints: 'function?',
  crashPointsMs: 'count?',
  strictPosix: 'boolean?',
};

/** The methods without which a run on any store can go on. */
export const dispensableOnStores: readonly (keyof Store)[] = [
  ...new Set<keyof Store>([
    'readValue',
    'readNode',
    'replace',
    'repair',
    ...[...workloads, ...faults].flatMap(({ needs }) => needs),
  ]),
];

/** The checks that judge nothing, and tell reports and goals what has happened. */
export const observers: readonly Check<Store, never>[] = [narration, proofs, hits, facts].map((checker) => ({
  properties: [],
  checker: () => checker,
}));

/** What no scenario tries on this store, beside the faults that it lacks. */
export function notTriedOn(driver: Store): readonly string[] {
  const unused = workloads.flatMap(({ title, needs }) => {
    const lacking = needs.filter((name) => driver[name] === undefined);
    return lacking.length === 0 ? [] : `${title} (${adviceFor(lacking, driver)})`;
  });
  return [
    ...(driver.readNode ? [] : ['looking at the copy of a single node: only what the application reads was judged']),
    ...unused,
    driver.readValue
      ? 'fetching every old value after every fault: new values are fetched at once, and older ones in turn'
      : `values, since only ids are stored (${adviceFor(['readValue'], driver)})`,
    'clock faults, transactions, and changes of membership during a fault',
  ];
}
