/** The real timers and clock, for code of the kit that may run while `fakeTimers` has replaced the global ones. */

export const realSetTimeout = setTimeout;
export const realSetImmediate = setImmediate;
export const realNow = performance.now.bind(performance);
