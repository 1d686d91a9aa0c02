/** Answers `choose` from a list, and 0 when it has run out. */
export function choiceTape(choices: readonly number[]): (count: number) => number {
  let next = 0;
  return (count) => {
    const choice = choices[next] ?? 0;
    next += 1;
    return choice % count;
  };
}
