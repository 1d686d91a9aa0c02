import { writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { openBackends } from '../extensions/cluster/backend/cli/open.ts';
import { knownBackendBugs } from '../extensions/cluster/backend/fixture.ts';
import { searchBackends, standingOf } from '../extensions/cluster/backend/search/search.ts';

/** Records one round of a search on real backends, for `extensions/cluster/backend/recorded.test.ts`: `recordBackends.ts FOLDER SEED`. */

const [folder, seed = '1'] = process.argv.slice(2);
if (folder === undefined) throw new Error('usage: recordBackends.ts FOLDER [SEED]');

const group = openBackends(`backend:${folder}`);
const { operations, alike, findings } = await searchBackends({
  ...{ group, seed: Number(seed), runs: 96, shrinkExecutions: 0, known: knownBackendBugs() },
  onRound: (round) => {
    const played = round.played.map(({ sequence, steps }) => ({ sequence, steps }));
    const file = new URL(
      `../extensions/cluster/backend/${group.version.replace(/[^\w.-]/g, '')}.json.gz`,
      import.meta.url,
    );
    writeFileSync(file, gzipSync(JSON.stringify(played), { level: 9 }));
  },
}).finally(() => group.close());

const lines = findings.map((each) => `${standingOf(each)}, run ${each.foundRun}: ${each.message}`);
process.stdout.write([`${operations} operations; the simulator agrees in ${alike}`, ...lines, ''].join('\n'));
