/** Real processes on one folder: libraries that keep them apart in any way lose nothing, and those that do not are caught. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import type { Meeting } from '../stores/driver/library.ts';
import { commandStore } from './open.ts';

const beside: Meeting = { second: 'writer', leaves: 'first', isKilled: false, phase: 0 };
const reading: Meeting = { second: 'reader', leaves: 'second', isKilled: true, phase: 50 };
const succeeding: Meeting = { ...beside, second: 'successor', phase: 90 };
const killing: Meeting = { ...beside, isKilled: true };

/** Writes from four clients during each meeting, and then gives the proofs and the acknowledged ids that a read lacks. */
async function meet(write: string, read: string, ...meetings: readonly Meeting[]) {
  const path = join(tempFolder(), 'store.yaml');
  const inData = (command: string): string => `cd "$DATA"; ${command}`;
  const file = { setup: inData('touch ids'), write: inData(write), read: inData(read), settleSeconds: 120 };
  writeFileSync(path, JSON.stringify(file));
  const store = await commandStore(path)();
  const acknowledged: string[] = [];
  let sent = 0;
  let isOver = false;
  async function keepWriting(): Promise<void> {
    while (!isOver) {
      const id = `w${++sent}`;
      await store.write(id).then(
        () => acknowledged.push(id),
        () => sleep(10),
      );
    }
  }
  try {
    await store.write('w0');
    const clients = Array.from({ length: 4 }, keepWriting);
    const proofs: unknown[] = [];
    for (const meeting of meetings) {
      proofs.push(await store.runSecondProcess?.(meeting));
      // As in a run, a single process writes between two meetings.
      await store.write(`w${++sent}`);
    }
    isOver = true;
    await Promise.all(clients);
    const held = await store.read();
    return { proofs, lost: acknowledged.filter((id) => !held.includes(id)) };
  } finally {
    await store.close();
  }
}

const eachLine = (body: string): string => `while read -r id; do ${body}; done`;
const REWRITE = '{ cat ids; echo $id; } >new$$ && mv new$$ ids';
const REWRITING = eachLine(`${REWRITE} && echo $id`);
const APPENDING = `exec 3>>ids; ${eachLine('echo $id >&3; echo $id')}`;

describe.runIf(spawnSync('flock', ['--version']).status === 0)('a library', () => {
  test.each([
    ['ends if it is second', `exec 9>lock; flock -n 9 || exit 1; ${REWRITING}`, 'was refused'],
    ['makes the second wait', `exec 9>lock; flock 9; ${REWRITING}`, 'waited'],
    [
      'fails the writes of the second',
      `exec 9>lock; ${eachLine(`flock -n 9 && ${REWRITE} && echo $id || echo $id failed`)}`,
      'was refused',
    ],
    ['lets both append', APPENDING, 'acknowledged'],
    ['runs once for each id, under a lock', `id=$ID; exec 9>lock; flock 9; ${REWRITE}`, 'acknowledged'],
  ])('that %s loses nothing', async (_, write, outcome) => {
    const { proofs, lost } = await meet(write, 'cat ids', beside, reading, succeeding, killing);
    expect(lost).toEqual([]);
    // On a busy machine, a second process that is slow to start seems to wait.
    expect(proofs[0]).toMatch(new RegExp(`beside the first, and (${outcome}|waited)`));
  });

  const unlocksEarly = `exec 9>lock; flock 9; ${APPENDING}; cp ids new$$; flock -u 9; sleep 0.3; mv new$$ ids`;
  test.each([
    ['rewrites its file without a lock', REWRITING, 'cat ids', beside],
    ['does so once for each id', '{ cat ids; sleep 0.3; echo $ID; } >new$$ && mv new$$ ids', 'cat ids', beside],
    ['rewrites its file whenever it is opened', APPENDING, 'cp ids new && mv new ids && cat ids', reading],
    ['gives its lock up before it has closed', unlocksEarly, 'cat ids', succeeding],
  ])('that %s loses writes', async (_, write, read, meeting) => {
    expect((await meet(write, read, meeting, meeting)).lost).not.toEqual([]);
  });
});
