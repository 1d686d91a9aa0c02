/** Prints how `explain` does on drawn states of the reference: `npx tsx tools/explained.ts [SEED] [STATES OF EACH SUBJECT]`. */
import * as fc from 'fast-check';
import { distortions, trialOfTexts } from '../operators/explain/testing/distortions.ts';
import { subjects, tallyOf } from '../operators/explain/testing/subjects.ts';
import type { Trial } from '../operators/explain/testing/trial.ts';

const [seed = 1, numRuns = 100] = process.argv.slice(2).map(Number);

function print(name: string, trials: readonly Trial[], withCases: boolean): void {
  const { stuck, named, wrongCauses, triedRemedies, vainRemedies } = tallyOf(trials);
  const lines = [
    `${name}: ${named} of ${stuck} named, ${wrongCauses.length} wrong, ${vainRemedies.length} of ${triedRemedies} remedies in vain`,
    ...(withCases ? [...wrongCauses, ...vainRemedies] : []).map((text) => `  ${text}`),
  ];
  process.stdout.write(`${lines.join('\n')}\n`);
}

const all: Trial[] = [];
for (const [name, draw] of Object.entries(subjects)) {
  const trials = await draw({ seed, numRuns });
  print(name, trials, true);
  all.push(...trials);
}
print('all', all, false);

for (const [name, texts] of Object.entries(distortions)) {
  const { named, offences } = trialOfTexts(fc.sample(texts, { seed, numRuns }));
  const lines = [
    `${name}: a cause named in ${named} of ${numRuns} texts, ${offences.length} wrong or harmful`,
    ...offences,
  ];
  process.stdout.write(`${lines.join('\n  ')}\n`);
}
