/**
 * The properties of the model that are still checked after a pause. They promise what must never happen to rows, however slow a thread is.
 * The others expect a round to be whole when the views are read, or something to happen in time.
 */
export const validUnderPauses: ReadonlySet<string> = new Set(['DU-1', 'DU-3', 'SC-15', 'WQ-3', 'WQ-8']);
