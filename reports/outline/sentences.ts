const conjunction = new Intl.ListFormat('en');

/** Such as `crash, freeze, and power`. */
export function listed(words: readonly string[]): string {
  return conjunction.format(words);
}
