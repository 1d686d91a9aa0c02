import type { RunResult } from '../engine/index.ts';
import { reachedText } from './situations.ts';
import { racePhrases } from './story/races.ts';
import { counted, plain } from './text.ts';

type Extent = Pick<
  RunResult,
  'situations' | 'races' | 'reach' | 'overlaps' | 'branches' | 'leftOut' | 'remarks' | 'bailed' | 'list'
> & { readonly runs?: number };

/** How far a run went, in short phrases that stand beside its verdict; none when there is nothing to add to that. */
export function extentPhrases(result: Extent): readonly string[] {
  const { bailed, branches, leftOut, remarks = [] } = result;
  return [
    ...(bailed ? ['ended early by --bail'] : []),
    ...listLines(result),
    ...reachedText(result),
    ...overlapLines(result),
    ...racePhrases(result),
    ...(branches === undefined ? [] : [`reached ${branches.reached} of ${branches.total} branches`]),
    ...(leftOut === undefined ? [] : [`not checked: ${leftOut.suites.join(', ')}`]),
    ...(remarks.length === 0 ? [] : [counted(remarks.length, 'remark')]),
  ];
}

/** The same as one line, or none. */
export function extentLines(result: Extent): readonly string[] {
  const phrases = extentPhrases(result);
  return phrases.length === 0 ? [] : [phrases.join('; ')];
}

/** Why suites were left out, and what the kit's own side of the target could not do. */
export function remarkLines({ leftOut, remarks = [] }: Extent): readonly string[] {
  return [
    ...(leftOut === undefined ? [] : [`not checked: ${leftOut.suites.join(', ')}; ${leftOut.reason}`]),
    ...remarks.map((remark) => `remark: ${plain(remark)}`),
  ];
}

function listLines({ list, runs = 0 }: Extent): readonly string[] {
  if (list === undefined) return [];
  return [`ran ${runs < list.runs ? `only ${runs} of the` : 'all'} ${list.runs} scenarios of list ${list.version}`];
}

function overlapLines({ overlaps }: Extent): readonly string[] {
  if (overlaps === undefined) return [];
  const { pairs, triples } = overlaps;
  const met = `${pairs.met} of ${pairs.total} pairs of an event and an activity, and ${triples.met} of ${triples.total} triples`;
  return [`met ${met}; report.json lists the others`];
}
