import { writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { startFrontend } from '../../cli/startFrontend.ts';
import { seedCorpusFile } from '../../extensions/simulation/virtualTime/seedCorpus.ts';
import { distil } from './distil.ts';
import { type Sample, search } from './search.ts';

const [folder, runs = '800'] = process.argv.slice(2);
if (folder === undefined || !/^[1-9]\d*$/.test(runs)) throw new Error('usage: npm run seeds -- FRONTEND_FOLDER [RUNS]');

const adapter = await startFrontend(folder, { clock: 'virtual', frontends: 1 });
try {
  const code = await adapter.stepping?.code?.();
  if (code === undefined) throw new Error('this frontend does not list its code');
  const samples: Sample[] = [];
  for await (const sample of search(adapter, Number(runs))) samples.push(sample);
  for (const remark of adapter.remarks()) process.stderr.write(`${remark}\n`);
  const corpus = distil(code, samples);
  writeFileSync(seedCorpusFile, gzipSync(JSON.stringify(corpus)));
  process.stdout.write(`kept ${corpus.scenarios.length} of ${runs} scenarios\n`);
} finally {
  await adapter.close();
}
