import { setFlagsFromString } from 'node:v8';

/**
 * Flags that make the engine inline less. A run spreads its time over a thousand small functions, and with the
 * engine's defaults, compiling them takes almost half of the processor time of the first minute: time that other threads then lack.
 */
export const compilerFlags: readonly string[] = [
  '--max-inlined-bytecode-size-cumulative=100',
  '--no-turbo-loop-peeling',
  // A full collection throws away the compiled code of closures, which every run makes anew: so it should be rare.
  '--heap-growing-percent=300',
  // Little survives a step, and the other cores have work of their own.
  '--no-parallel-scavenge',
];

/** Sets them for all threads of this process. Only the kit's own programs call this: the user's process keeps its flags. */
export function tuneCompiler(): void {
  for (const flag of compilerFlags) setFlagsFromString(flag);
}

/** These save about a seventh of a default certificate, and would make a campaign of many minutes a quarter slower. */
export const shortRunFlags: readonly string[] = [
  // An inlined `map` or `find` is compiled for one kind of array, and thrown away when an empty one comes.
  '--no-turbo-inline-array-builtins',
];

/** Makes the engine compile still less, for a campaign that is over before better code would pay. */
export function tuneForShortRun(): void {
  for (const flag of shortRunFlags) setFlagsFromString(flag);
}

/** Makes the engine collect sooner, for a large text that is read once: it leaves much garbage, and little compiled code to lose. */
export function tuneForLargeText(): void {
  setFlagsFromString('--heap-growing-percent=30');
}
