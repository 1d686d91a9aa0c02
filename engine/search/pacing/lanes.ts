/** Works through items in their order, at most `lanes` at a time. After an error no further item is begun. */
export async function inLanes<T>(lanes: number, items: Iterable<T>, work: (item: T) => Promise<void>): Promise<void> {
  // All lanes take from one generator, and the loop that an error ends closes it for the others.
  const shared = (function* () {
    yield* items;
  })();
  const lane = async (): Promise<void> => {
    for (const item of shared) await work(item);
  };
  await Promise.all(Array.from({ length: lanes }, lane));
}
