export { firstOf, retry } from './attempts.ts';
export { locate } from './guard.ts';
export { ports } from './ports.ts';
export { Processes, type ProgramOptions, type RunOptions } from './processes.ts';
