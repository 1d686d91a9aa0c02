/** A number in the ids of snapshots that grows by one with each. */

const numbersIn = (id = ''): readonly string[] => id.match(/\d+/g) ?? [];

/** Whether a number goes from nines to the next power of ten between two ids in a row. */
export function hasGainedDigit(ids: readonly string[]): boolean {
  return ids.some((id, nth) => {
    const next = numbersIn(ids[nth + 1]);
    return numbersIn(id).some((digits, place) => /^9+$/.test(digits) && Number(next[place]) === Number(digits) + 1);
  });
}

/** How many more runs the counter in these ids needs to gain a digit; undefined if they have none. */
export function runsToNextDigit(ids: readonly string[]): number | undefined {
  const first = numbersIn(ids[0]);
  const counter = numbersIn(ids.at(-1)).find(
    (digits, place) => Number(digits) - Number(first[place]) === ids.length - 1,
  );
  return counter === undefined ? undefined : 10 ** counter.length - Number(counter);
}
