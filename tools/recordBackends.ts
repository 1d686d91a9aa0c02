import { writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { openBackends } from '../cli/backend/open.ts';
import { searchCases } from '../engine/search/index.ts';
import { knownBackendBugs } from '../extensions/cluster/backend/fixture.ts';
import { backendTarget } from '../extensions/cluster/backend/search/target.ts';

/** Records one round of a search on real backends, for `extensions/cluster/backend/recorded.test.ts`: `recordBackends.ts FOLDER SEED`. */

const [folder, seed = '1'] = process.argv.slice(2);
if (folder === undefined) throw new Error('usage: recordBackends.ts FOLDER [SEED]');

const group = openBackends(`backend:${folder}`);
const target = backendTarget({
  group,
  known: knownBackendBugs(),
  onRound: (round) => {
    const played = round.played.map(({ sequence, steps }) => ({ sequence, steps }));
    const file = new URL(
      `../extensions/cluster/backend/${group.version.replace(/[^\w.-]/g, '')}.json.gz`,
      import.meta.url,
    );
    writeFileSync(file, gzipSync(JSON.stringify(played), { level: 9 }));
  },
});
const options = { seed: Number(seed), runs: 96, shrinkExecutions: 0 };
const { steps, counts, findings } = await searchCases(target, options).finally(() => group.close());

const lines = findings.map(({ status, run, failure }) => `${status}, run ${run}: ${failure.message}`);
process.stdout.write([`${steps} operations; the simulator agrees in ${counts.alike}`, ...lines, ''].join('\n'));
