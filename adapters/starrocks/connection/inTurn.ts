/** Does a piece of work once all that were handed in before it have ended, well or not. */
export type InTurn = <T>(work: () => Promise<T>) => Promise<T>;

/** A queue that is empty. */
export function turns(): InTurn {
  let last: Promise<unknown> = Promise.resolve();
  return (work) => {
    const result = last.then(work);
    last = result.catch(() => undefined);
    return result;
  };
}
