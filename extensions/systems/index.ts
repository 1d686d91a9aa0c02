/** `tabletproof/systems`: what the driver of a real system needs. */
export { checkSystem, type SystemOptions, type SystemResult } from './check.ts';
export type { Answer, OpenSystem, Replicated, Store, SystemDriver } from './driver.ts';
export * from './support/index.ts';
