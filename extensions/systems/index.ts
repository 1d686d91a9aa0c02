/**
 * Exports the public API `tabletproof/systems`: the types, clients and helpers with which users write a driver for a
 * real store or backup job, and the functions that check one.
 */

/** `tabletproof/systems`: what the driver of a real system needs. */
export type { Backups, Snapshot, StoreFaults, StoreRequest } from './backups/driver.ts';
export { backupJob } from './backups/job/open.ts';
export { checkHistory, checkSystem, type SystemOptions, type SystemResult } from './check.ts';
export * from './clients/index.ts';
export { composeSystem } from './compose/index.ts';
export type { Answer, MachineFaults, OpenSystem, Replicated, Store, SystemDriver } from './driver.ts';
export type { Copy, Replica, Sharded } from './sharded/driver.ts';
export { stdioSystem } from './stdio/open.ts';
export * from './support/index.ts';
