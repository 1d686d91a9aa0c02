/** Those of `all` that are needed to help, given that all together do. Later ones are given up first. */
export function fewest<T>(all: readonly T[], helps: (taken: readonly T[]) => boolean): readonly T[] {
  return all.reduceRight((kept, one) => {
    const others = kept.filter((other) => other !== one);
    return helps(others) ? others : kept;
  }, all);
}
