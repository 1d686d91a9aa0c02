import { writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Code, SeedCorpus } from '../../adapters/adapter.ts';
import { type FrontendAdapter, startFrontend } from '../../cli/startFrontend.ts';
import { readSeedCorpus, seedCorpusFile } from '../../extensions/simulation/virtualTime/seedCorpus.ts';
import { distil } from './distil.ts';
import { fixtureWaysOn, joinedWays } from './fixtures.ts';
import { type Sample, search } from './search.ts';

const [folder = '', runs = '800'] = process.argv.slice(2);
if (folder === '' || !/^\d+$/.test(runs))
  throw new Error('usage: npm run seeds -- FRONTEND_FOLDER [RUNS]. With 0 runs, only the fixtures are measured again');

async function onFrontend<T>(
  hasSharedData: boolean,
  work: (adapter: FrontendAdapter, code: Code) => Promise<T>,
): Promise<T> {
  const adapter = await startFrontend(folder, { clock: 'virtual', frontends: 1, hasSharedData });
  try {
    const code = await adapter.stepping?.code?.();
    if (code === undefined) throw new Error('this frontend does not list its code');
    return await work(adapter, code);
  } finally {
    for (const remark of adapter.remarks()) process.stderr.write(`${remark}\n`);
    await adapter.close();
  }
}

async function searched(adapter: FrontendAdapter, code: Code): Promise<SeedCorpus> {
  const samples: Sample[] = [];
  for await (const sample of search(adapter, Number(runs))) samples.push(sample);
  return distil(code, samples);
}

const { scenarios, ways } = Number(runs) === 0 ? readSeedCorpus() : await onFrontend(false, searched);
const fixtures = joinedWays(await onFrontend(false, fixtureWaysOn), await onFrontend(true, fixtureWaysOn));
writeFileSync(seedCorpusFile, gzipSync(JSON.stringify({ scenarios, ways, fixtures })));
process.stdout.write(
  `the corpus has ${scenarios.length} scenarios, and fixtures for ${Object.keys(fixtures).length} methods\n`,
);
