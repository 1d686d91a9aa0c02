import { createHash } from 'node:crypto';

/** Whether sweeps run whole, as `npm run test:all` asks. Otherwise they run a sample. */
export const isWhole: boolean = process.env.TABLETPROOF_TEST_WHOLE === '1';

/** How thorough randomised tests are: `TABLETPROOF_TEST_EFFORT=5 npm test` takes longer and is for a release. */
export const effort: number = Number(process.env.TABLETPROOF_TEST_EFFORT ?? 1);

/** Tests draw the same samples in every run, so that a pipeline never fails by chance; another seed draws others. */
export const testSeed: number = Number(process.env.TABLETPROOF_TEST_SEED ?? 20_240_101);

/** A case of a sweep, which has a name or is one. */
type Named = string | { readonly name: string } | readonly [name: string, ...rest: unknown[]];

/** The cases of a sweep that are run: `size` of them, or all if sweeps run whole. */
export function sampled<Case extends Named>(cases: readonly Case[], size: number): readonly Case[] {
  return isWhole ? cases : sampleOf(cases, size, testSeed);
}

/** Cases are ranked by a hash of seed and name, not by position, so that a new case displaces at most one other. */
export function sampleOf<Case extends Named>(cases: readonly Case[], size: number, seed: number): readonly Case[] {
  const rankOf = (each: Case): string =>
    createHash('sha256')
      .update(`${seed} ${nameOf(each)}`)
      .digest('hex');
  const lowest = new Set(cases.map(rankOf).sort().slice(0, size));
  return cases.filter((each) => lowest.has(rankOf(each)));
}

function nameOf(named: Named): string {
  if (typeof named === 'string') return named;
  return 'name' in named ? named.name : named[0];
}
