/** The lowest name with this prefix that is not taken. */
export function freeName(prefix: string, taken: readonly string[]): string {
  for (let nth = 1; ; nth += 1) if (!taken.includes(`${prefix}${nth}`)) return `${prefix}${nth}`;
}
