const BLOCK = 512;

/**
 * A tar archive of one file, which is the only form in which an engine takes files for a container.
 * @param name at most 99 characters of ASCII
 */
export function archiveOf(name: string, content: Uint8Array): Buffer {
  const header = Buffer.alloc(BLOCK);
  const number = (value: number, at: number, digits: number) =>
    header.write(value.toString(8).padStart(digits, '0'), at);
  header.write(name, 0);
  // The node may run as any user.
  number(0o644, 100, 7);
  number(0, 108, 7);
  number(0, 116, 7);
  number(content.length, 124, 11);
  number(Math.floor(Date.now() / 1000), 136, 11);
  header.write('0', 156);
  header.write('ustar\u000000', 257);
  // The checksum counts its own field as blanks.
  header.fill(' ', 148, 156);
  number(
    header.reduce((sum, byte) => sum + byte),
    148,
    7,
  );
  const padding = (BLOCK - (content.length % BLOCK)) % BLOCK;
  return Buffer.concat([header, content, Buffer.alloc(padding + 2 * BLOCK)]);
}
