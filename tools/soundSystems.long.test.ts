import { expect, onTestFinished, test } from 'vitest';
import { tempFolder } from '../adapters/testing/cleanup.ts';
import { isWhole } from '../adapters/testing/effort.ts';
import { builtProgram } from '../cli/testing/builtProgram.ts';
import { certified } from './certified.ts';
import { bucketKeys, startProgram } from './released/startProgram.ts';

// A system that can do everything gets the default certificate: all suites, and no list of deviations.
// Over MySQL it has the twenty runs of the manual's example, as the default number takes a quarter of an hour.

const folder = tempFolder();

const conforms = { code: 0, verdict: expect.stringMatching(/^conforms: /) };

// `.ci/run` gets this one from `npm run certify`.
test.runIf(isWhole)('memory:', async () => {
  expect(await certified(folder, [])).toEqual(conforms);
});

test.runIf(isWhole)('mysql:, and recording: of that run', { timeout: 3_600_000 }, async () => {
  const { url, s3, end } = await startProgram(builtProgram, ['--s3-port', '0']);
  onTestFinished(end);
  const bucket = { ...bucketKeys, TABLETPROOF_S3_ENDPOINT: s3?.endpoint };
  const judged = await certified(folder, ['--target', url, '--allow-destructive', '--runs', '20'], bucket);
  expect(judged).toEqual(conforms);
  const recording = 'recording:tabletproof-report/recording.jsonl.gz';
  expect(await certified(folder, ['--target', recording, '--out', 'again'])).toEqual(judged);
});
