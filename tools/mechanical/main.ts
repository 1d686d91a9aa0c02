import { Command, InvalidArgumentError, Option } from 'commander';
import * as fc from 'fast-check';
import { campaignDefaults } from '../../engine/index.ts';
import { profileNamed, profileNames, profiles } from '../../model/profile.ts';
import { allowedMutants } from './allowed.ts';
import { instrumentedAt } from './instrument.ts';
import { failsReplay, finderOf, packIn } from './pack.ts';
import { allSites, type Site } from './sites.ts';
import { baselineOf, fateOf } from './trial.ts';

/** Looks for blind spots of the properties: `npm run mutate`. It ends with 1 if a mutant shows, passes, and is not in `allowed.tsv`. */

interface Options {
  readonly sample?: number;
  readonly seed: number;
  readonly runs: number;
  readonly profile: string;
  readonly pack?: string;
}

function wholeNumber(text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new InvalidArgumentError('It must be a whole number, 1 or more.');
  return Number(text);
}

const program = new Command('npm run mutate --')
  .description('change the model in one small place at a time, and check it as a default certificate does')
  .argument('[place...]', 'only the sites whose file:line or function contains one of these texts')
  .option('--sample <n>', 'only so many sites, drawn at random', wholeNumber)
  .option('--seed <n>', 'seed of the sample', wholeNumber, 1)
  .option('--runs <n>', 'number of scenarios', wholeNumber, campaignDefaults.runs)
  .option('--pack <folder>', 'also run these test vectors on each mutant, and count what they find by themselves')
  .addOption(
    new Option('--profile <name>', 'the profile that the model follows and is checked by')
      .choices(profileNames)
      .default('documented-3.4'),
  )
  .parse();

function chosenOf(all: readonly Site[], places: readonly string[], { sample, seed }: Options): readonly Site[] {
  const isNamed = ({ file, line, key }: Site): boolean =>
    places.length === 0 || places.some((place) => `${file}:${line} ${key}`.includes(place));
  const rank = ({ key }: Site): number => fc.hash(`${fc.hash(key) * 31 + seed} ${key}`);
  const named = all.filter(isNamed);
  return sample === undefined ? named : named.toSorted((one, other) => rank(one) - rank(other)).slice(0, sample);
}

const options = program.opts<Options>();
const all = allSites();
const sites = chosenOf(all, program.args, options);
if (sites.length === 0) program.error(`no site is in ${program.args.join(' or ')}`);
const allowed = allowedMutants();
const profile = profileNamed(options.profile) ?? profiles['documented-3.4'];
const baseline = await baselineOf(await instrumentedAt(sites), profile, options.runs);
const counts = { caught: 0, allowed: 0, shown: 0, silent: 0, idle: 0 };
const pack = options.pack === undefined ? undefined : packIn(options.pack, baseline);
const reach = { bugs: 0, found: 0, tooStrict: 0 };
for (const [number, { key, line }] of sites.entries()) {
  const { is, detail, throws } = await fateOf(baseline, number);
  const fate = is === 'shown' && allowed.has(key) ? 'allowed' : is;
  counts[fate] += 1;
  process.stdout.write(`${fate}\t${line}\t${key}\t${detail}\n`);
  if (pack === undefined || throws) continue;
  const finder = finderOf(pack, baseline, number);
  const isTooStrict = is !== 'caught' && finder !== undefined && !(await failsReplay(pack, baseline, number));
  reach.bugs += Number(is === 'caught');
  reach.found += Number(is === 'caught' && finder !== undefined);
  reach.tooStrict += Number(isTooStrict);
  if (is === 'caught' || finder !== undefined)
    process.stdout.write(`\ttest vectors: ${finder ?? 'missed'}${isTooStrict ? ', although replay passes' : ''}\n`);
}
const sums = Object.entries(counts).map(([fate, count]) => `${count} ${fate}`);
process.stdout.write(`${sites.length} of ${all.length} sites: ${sums.join(', ')}\n`);
if (pack !== undefined)
  process.stdout.write(
    `the test vectors find ${reach.found} of the ${reach.bugs} that are caught and do not throw, and fail ${reach.tooStrict} that replay passes\n`,
  );
process.exitCode = counts.shown + reach.tooStrict > 0 ? 1 : 0;
