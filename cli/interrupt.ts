import { exits } from './exits.ts';

/**
 * Ends the process cleanly when the keyboard interrupts it: what was found is on disk already, so that only the target
 * needs to be told. The handler waits for the first turn of the event loop: while work never lets go of the thread, it could
 * not run and would only keep the interrupt from ending the process.
 *
 * @param bye called once; the process ends with 130 when it has settled, or at the next interrupt.
 * @returns takes the handler away again.
 */
export function onInterrupt(bye: () => Promise<void>): () => void {
  let asked = false;
  const leave = (): void => {
    if (asked) process.exit(exits.interrupted);
    asked = true;
    void bye().finally(() => process.exit(exits.interrupted));
  };
  const waiting = setImmediate(() => process.on('SIGINT', leave));
  return () => {
    clearImmediate(waiting);
    process.off('SIGINT', leave);
  };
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
