/** Prints how `explain` does on drawn states of the reference: `npx tsx tools/explained.ts [SEED] [STATES OF EACH SUBJECT]`. */
import { subjects, tallyOf } from '../reports/explaining/testing/subjects.ts';

const [seed = 1, numRuns = 100] = process.argv.slice(2).map(Number);

for (const [name, draw] of Object.entries(subjects)) {
  const { stuck, named, wrongCauses, triedRemedies, vainRemedies } = tallyOf(await draw({ seed, numRuns }));
  const lines = [
    `${name}: ${named} of ${stuck} named, ${wrongCauses.length} wrong, ${vainRemedies.length} of ${triedRemedies} remedies in vain`,
    ...[...wrongCauses, ...vainRemedies].map((text) => `  ${text}`),
  ];
  process.stdout.write(`${lines.join('\n')}\n`);
}
