import { writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { openBackends } from '../cli/backend/open.ts';
import type { Operation, Sequence } from '../extensions/cluster/backend/model/operations.ts';
import { runRound } from '../extensions/cluster/backend/search/round.ts';

/**
 * Records what real backends keep through a power loss, for `extensions/cluster/backend/powerLosses.test.ts`:
 * `recordPowerLosses.ts FOLDER`, as root. Each sequence runs alone, since the load of another tablet would sync the disk.
 */

const [folder] = process.argv.slice(2);
if (folder === undefined) throw new Error('usage: recordPowerLosses.ts FOLDER');

const cut = { do: 'kill', on: 2, by: 'power' } as const;
const clone = { do: 'clone', on: 2, from: 1 } as const;
const migrate = { do: 'migrate', on: 2, disk: 'SSD' } as const;
const create = (on: number): Operation => ({ do: 'create', on });
const write = (load: number, ...to: number[]) => ({ do: 'write', load, to, keys: [load] }) as const;
const publish = (load: number, on: number): Operation => ({ do: 'publish', load, on });
/** Sent to each replica, since a primary one may not have found a restarted backend again. */
const loaded = (load: number, ...to: number[]): readonly Operation[] => [
  { ...write(load, ...to), direct: true },
  ...to.map((on) => publish(load, on)),
];
const both = [create(1), create(2), ...loaded(1, 1, 2)];

const lives: readonly (readonly Operation[])[] = [
  [create(2), cut, create(2), write(1, 2), cut, publish(1, 2), cut],
  [...both, write(2, 1, 2), cut, publish(2, 1), publish(2, 2)],
  [create(1), ...loaded(1, 1), clone, cut, clone, ...loaded(2, 1, 2), cut],
  [...both, ...loaded(2, 1), clone, cut, clone, { ...cut, synced: 'HDD' }],
  [...both, { do: 'drop', on: 2, force: true }, cut, migrate, cut],
  [...both, migrate, { ...cut, synced: 'HDD' }],
  [...both, { do: 'create', on: 2, shadow: true }, ...loaded(2, 1, 2), { do: 'alter', on: 2 }, cut],
];
const sequences = (['duplicate', 'primary'] as const).flatMap((keys) =>
  lives.map((operations): Sequence => ({ keys, change: 'convert', operations })),
);

const group = openBackends(`backend:${folder}`, undefined, true);
try {
  const played = [];
  for (const sequence of sequences) {
    const round = await runRound({ group, isOver: () => false }, [sequence]);
    played.push({ sequence, steps: round.played[0]?.steps });
  }
  const file = new URL('../extensions/cluster/backend/testing/powerLosses.json.gz', import.meta.url);
  writeFileSync(file, gzipSync(JSON.stringify({ version: group.version, played }), { level: 9 }));
} finally {
  await group.close();
}
