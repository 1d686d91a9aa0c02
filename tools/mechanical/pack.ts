import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SyncAdapter } from '../../adapters/adapter.ts';
import { type Case, passes } from '../../fixtures/expected/cases.ts';
import { indexFile } from '../../fixtures/expected/pack.ts';
import { replayableIn } from '../../fixtures/read.ts';
import { replayAny } from '../../fixtures/replay.ts';
import type { Profile } from '../../model/profile.ts';
import { properties } from '../../properties/catalog.ts';
import { adapterOf, type Baseline } from './trial.ts';

/** A case of a pack, with the sites whose mutants could make a difference there. */
export interface PackCase {
  readonly file: string;
  readonly document: Case;
  readonly felt: ReadonlySet<number>;
}

/** What a pack makes of a mutant. A case finds it only if its `replay` fails too; otherwise it expects too much. */
export interface PackFate {
  readonly foundBy?: string;
  readonly tooStrict: readonly string[];
}

/** Reads a pack, and plays it on the model while no site is mutated. */
export function packIn(folder: string, { model, profile }: Baseline): readonly PackCase[] {
  const read = (file: string): string => readFileSync(join(folder, file), 'utf8');
  const lines = read(indexFile).trim().split('\n').slice(1);
  const adapter = adapterOf(model, profile);
  model.probe.mutate(-1);
  return lines.map((line) => {
    const [file = ''] = line.split('\t');
    const document: Case = JSON.parse(read(file));
    if (!passes(adapter, document)) throw new Error(`${file} fails on the reference`);
    return { file, document, felt: model.probe.takeFelt() };
  });
}

/** Runs the cases on the mutant of one site, as a runner without the kit would, until one finds it. */
export async function packFateOf(
  pack: readonly PackCase[],
  { model, profile }: Baseline,
  site: number,
): Promise<PackFate> {
  const adapter = adapterOf(model, profile);
  const tooStrict: string[] = [];
  model.probe.mutate(site);
  for (const { file, document } of pack.filter(({ felt }) => felt.has(site))) {
    const verdict = await verdictOf(document, adapter, profile);
    if (verdict === 'found') return { foundBy: file, tooStrict };
    if (verdict === 'too strict') tooStrict.push(file);
  }
  return { tooStrict };
}

async function verdictOf(document: Case, adapter: SyncAdapter, profile: Profile) {
  try {
    if (passes(adapter, document)) return 'passed';
    const { verdict } = await replayAny(replayableIn(document, 'a case'), adapter, properties, profile);
    return verdict === 'pass' ? 'too strict' : 'found';
  } catch {
    // A program that breaks off fails its runner too.
    return 'found';
  }
}
