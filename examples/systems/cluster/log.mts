// Keeps a set of ids in a file, so that they survive a crash and a power loss.
import { existsSync } from 'node:fs';
import { open, readFile, rename, writeFile } from 'node:fs/promises';
import { crc32 } from 'node:zlib';

const lineOf = (id: string) => `${id} ${crc32(id)}\n`;

/** The ids in the log, if there is one. A line that is torn or damaged is left out. */
export async function readLog(): Promise<string[] | undefined> {
  if (!existsSync('log')) return undefined;
  const lines = (await readFile('log', 'utf8')).split('\n');
  return lines.flatMap((line) => {
    const [id = ''] = line.split(' ');
    return lineOf(id) === `${line}\n` ? [id] : [];
  });
}

/** Writes the log anew, since what was read from it may not have reached the disk. */
export async function openLog(firstIds: readonly string[]) {
  const ids = new Set(firstIds);
  await writeFile('log.new', [...ids].map(lineOf).join(''), { flush: true });
  await rename('log.new', 'log');
  const folder = await open('.');
  await folder.sync();
  await folder.close();
  const file = await open('log', 'a');

  async function append(given: readonly string[]): Promise<void> {
    const added = given.filter((id) => !ids.has(id));
    if (added.length === 0) return;
    await file.appendFile(added.map(lineOf).join(''));
    // To see the test fail, change the next line to: // The log is not synced.
    await file.datasync();
    for (const id of added) ids.add(id);
  }

  /** After an error of the disk, nobody knows what the file holds. */
  function giveUp(error: unknown): never {
    console.error(error);
    process.exit(1);
  }

  let appending = Promise.resolve();
  return {
    ids: () => [...ids],
    /** Resolves when the ids are on the disk. One append waits for the other. */
    add(given: readonly string[]): Promise<void> {
      appending = appending.then(() => append(given)).catch(giveUp);
      return appending;
    },
  };
}
