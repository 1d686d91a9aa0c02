/** The entrance of the instrumented copy of the model. */
export { memoryAdapter } from '../../adapters/memory.ts';
export * as probe from './probe.ts';
