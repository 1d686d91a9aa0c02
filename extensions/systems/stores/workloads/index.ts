import { expiry } from './expiry.ts';
import { ids } from './ids.ts';
import { keys } from './keys.ts';
import { transactions } from './transactions.ts';
import type { Workload } from './workload.ts';

/** Every workload. A store gets those for which its driver has the methods. */
export const workloads: readonly Workload[] = [ids, keys, expiry, transactions];
