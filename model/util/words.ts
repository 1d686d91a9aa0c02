/** `1 command`, `2 commands`. */
export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

/** A word as somebody has written it. */
export function quoted(word: string): string {
  return `"${word}"`;
}

/** `failWrites` as `fail_writes`. */
export function snakeCase(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

/** `300 bytes`, `1.5 GiB`. */
export function bytesText(bytes: number): string {
  const units = ['KiB', 'MiB', 'GiB', 'TiB'].filter((_, nth) => bytes >= 1024 ** (nth + 1));
  return units.length === 0
    ? counted(bytes, 'byte')
    : `${Number((bytes / 1024 ** units.length).toPrecision(4))} ${units.at(-1)}`;
}
