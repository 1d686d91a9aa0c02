import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SyncAdapter } from '../../adapters/adapter.ts';
import { replayableIn } from '../../fixtures/read.ts';
import { replayAny } from '../../fixtures/replay.ts';
import { properties } from '../../properties/catalog.ts';
import { type Case, passes } from '../../reports/expectations/cases.ts';
import { indexFile } from '../../reports/expectations/pack.ts';
import { adapterOf, type Baseline } from './trial.ts';

/** A case of a pack, with the sites whose mutants could make a difference there. */
export interface PackCase {
  readonly file: string;
  readonly document: Case;
  readonly felt: ReadonlySet<number>;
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

/** The first case that the mutant of a site fails, as a runner without the kit would tell. */
export function finderOf(pack: readonly PackCase[], baseline: Baseline, site: number): string | undefined {
  const adapter = mutantAt(site, baseline);
  return pack.find(({ document, felt }) => felt.has(site) && fails(adapter, document))?.file;
}

/** Whether `replay` objects to the mutant in any case. If not, a case that it fails expects too much. */
export async function failsReplay(pack: readonly PackCase[], baseline: Baseline, site: number): Promise<boolean> {
  const adapter = mutantAt(site, baseline);
  for (const { document } of pack.filter(({ felt }) => felt.has(site))) {
    const replayed = replayAny(replayableIn(document, 'a case'), adapter, properties, baseline.profile);
    if ((await replayed.catch(() => ({ verdict: 'fail' }))).verdict === 'fail') return true;
  }
  return false;
}

function mutantAt(site: number, { model, profile }: Baseline): SyncAdapter {
  model.probe.mutate(site);
  return adapterOf(model, profile);
}

function fails(adapter: SyncAdapter, document: Case): boolean {
  try {
    return !passes(adapter, document);
  } catch {
    // A program that breaks off fails its runner too.
    return true;
  }
}
