/**
 * The same as `{ ...record, ...change }`. On Node.js 20 each spread copy of a copy gets a hidden class of its own, which slows
 * down every function that reads such records. These copies share one.
 */
export function copyWith<T extends object>(record: T, change: Partial<NoInfer<T>>): T {
  return Object.assign({}, record, change);
}
