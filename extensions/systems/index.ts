/**
 * Exports the public API `tabletproof/systems`: the types, clients and helpers with which users write a driver for a
 * real store or backup job, and the functions that check one.
 */

/** `tabletproof/systems`: what the driver of a real system needs. */
export type { Backups, Snapshot, StoreFaults, StoreRequest } from './backups/driver.ts';
export { backupJob } from './backups/job/open.ts';
export * from './clients/index.ts';
export { commandStore } from './commands/open.ts';
export { composeSystem } from './compose/index.ts';
export * from './drivers/index.ts';
export { stdioSystem } from './drivers/stdio/open.ts';
export { checkHistory, checkSystem, type SystemOptions, type SystemResult } from './runner/checkSystem.ts';
export type { OpenSystem, SystemDriver } from './scenarios/driver.ts';
export type { Allowance, Budget } from './stores/driver/budget.ts';
export { type Procedure, procedures, type StepFunction } from './stores/driver/procedures.ts';
export type { Restarts } from './stores/driver/restarts.ts';
export type { Copy, Replica, Sharded } from './stores/driver/sharded.ts';
export type { Answer, MachineFaults, Replicated, Store } from './stores/driver/store.ts';
