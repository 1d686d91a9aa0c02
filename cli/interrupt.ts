import { endProcess } from '../adapters/module/exiting.ts';
import { exits } from './exits.ts';

/** A supervisor may send `SIGTERM` twice at once, so a second one does not end the cleaning up. This time does. */
const GRACE_MS = 30_000;

let hasSignal = false;

/** Whether an interrupt is being handled, which ends the process when it has cleaned up. */
export function isInterrupted(): boolean {
  return hasSignal;
}

/**
 * Ends the process cleanly on Ctrl-C, or when CI cancels it by `SIGTERM`. The handlers wait for the first turn of the event loop: while
 * work never lets go of the thread, they could not run and would only keep the signal from ending the process.
 *
 * @param bye called once; the process ends with 130 when it has settled, or at the next Ctrl-C.
 * @returns takes the handlers away again.
 */
export function onInterrupt(bye: () => Promise<void>): () => void {
  const signals = ['SIGINT', 'SIGTERM'] as const;
  const exit = (): void => endProcess(exits.interrupted);
  let leaving: Promise<void> | undefined;
  const leave = (signal: NodeJS.Signals): void => {
    if (signal === 'SIGTERM') setTimeout(exit, GRACE_MS).unref();
    else if (leaving !== undefined) exit();
    hasSignal = true;
    leaving ??= bye().finally(exit);
  };
  const waiting = setImmediate(() => {
    for (const signal of signals) process.on(signal, leave);
  });
  return () => {
    clearImmediate(waiting);
    for (const signal of signals) process.off(signal, leave);
  };
}

/** Does work that cleans up after itself. Ctrl-C aborts its signal, and the process ends with 130 once the work has. */
export function interruptible<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const interrupt = new AbortController();
  const ended = work(interrupt.signal);
  const removeHandler = onInterrupt(async () => {
    interrupt.abort();
    await Promise.allSettled([ended]);
  });
  return ended.finally(removeHandler);
}

/**
 * Waits for work, but gives `soFar` at once on Ctrl-C. The terminal also interrupts the target's processes, so what
 * fails after that is no finding.
 */
export function untilInterrupt<T>(signal: AbortSignal, work: Promise<T>, soFar: () => T): Promise<T> {
  return new Promise((resolve, reject) => {
    const end = (): void => resolve(soFar());
    if (signal.aborted) end();
    signal.addEventListener('abort', end);
    void work.then(resolve, reject).finally(() => signal.removeEventListener('abort', end));
  });
}

/**
 * What is being opened, such that an interrupt closes it first. A running cluster is changed from the start of its opening, so that is
 * waited for; a second interrupt ends the process at once.
 */
export async function closedOnInterrupt<Open extends { close(): Promise<void> }>(
  opening: Promise<Open>,
): Promise<Open> {
  let closing: Promise<void> | undefined;
  const close = (): Promise<void> => {
    closing ??= opening.then((opened) => opened.close());
    return closing;
  };
  const calm = onInterrupt(close);
  opening.catch(calm);
  return { ...(await opening), close: () => close().finally(calm) };
}

/** Settles when the process is asked to end. */
export function askedToEnd(): Promise<void> {
  return new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => resolve());
  });
}
