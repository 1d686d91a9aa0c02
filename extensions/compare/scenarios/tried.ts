/** Decides which changed lines count as tried. That a line has run is not enough, if it has had nothing to decide or to work on. */

import type { ChangedMethod, SourceLine } from '../../../adapters/adapter.ts';
import { grouped } from '../../../model/util/lists.ts';
import type { MethodCoverage } from '../types.ts';
import { type Edit, guardsOf, writtenLinesOf } from './aim.ts';

/** So many guards of each kind are kept for the report. */
const MOST_GUARDS = 3;

/** All probes of a line. It counts as tried once each has been hit. */
export function probesOf({ probe, branches, lookUps = [] }: SourceLine): readonly number[] {
  return [probe, ...branches, ...lookUps];
}

/**
 * What has been tried of each method. Overloads count as one.
 * @param ran the probes that any scenario has hit
 * @param atStart those that were hit while the build started
 */
export function coverageOf(
  edits: readonly Edit[],
  ran: ReadonlySet<number>,
  atStart: ReadonlySet<number>,
): Omit<MethodCoverage, 'side'>[] {
  return [...grouped(edits, ({ method }) => `${method.file} ${method.name}`).values()].flatMap((group) => {
    const [{ method }] = group;
    const all = group.flatMap(editedLinesOf);
    const numbers = (isMeant: (line: SourceLine) => boolean): number[] =>
      [...new Set(all.filter(isMeant).map(({ number }) => number))].sort((one, other) => one - other);
    // The compiler copies a `finally` block for each way out of it, and a probe of any copy counts for all.
    const hasHitAll = (line: SourceLine, kind: 'branches' | 'lookUps'): boolean => {
      const copies = all.filter(({ number, digest }) => number === line.number && digest === line.digest);
      return (line[kind] ?? []).every((_, nth) => copies.some((copy) => ran.has(copy[kind]?.[nth] ?? -1)));
    };
    const entered = new Set(numbers(({ probe }) => ran.has(probe)));
    if (all.length === 0) return [];
    const byKind = grouped(guardsOf(group), ({ kind }) => (kind === 'caller' ? undefined : kind));
    const guards = [...byKind.values()].flatMap((each) => each.slice(0, MOST_GUARDS));
    return {
      file: method.file,
      method: method.name,
      lines: numbers(() => true),
      neverRan: numbers(({ number }) => !entered.has(number)),
      atStart: numbers(({ number, probe }) => !entered.has(number) && atStart.has(probe)),
      untaken: numbers((line) => !hasHitAll(line, 'branches')),
      deciding: numbers((line) => probesOf(line).length > 1),
      empty: numbers((line) => !hasHitAll(line, 'lookUps')),
      ...(guards.length > 0 && { guards }),
    };
  });
}

function editedLinesOf(changed: ChangedMethod): readonly SourceLine[] {
  return withoutRethrows({ ...changed, lines: writtenLinesOf(changed) });
}

/** The compiler copies a `finally` block for exceptions, and gives their rethrow the line of its closing brace. Nobody has written that. */
function withoutRethrows({ method, lines }: ChangedMethod): readonly SourceLine[] {
  return lines.filter((line) => {
    const earlier = method.lines.slice(0, method.lines.indexOf(line));
    const copy = earlier.pop();
    const isBare = line.call === undefined && line.targets.length === 0;
    const isCopied =
      copy?.call !== undefined && earlier.some(({ number, call }) => number === copy.number && call !== undefined);
    return !(isBare && isCopied && line.number === copy.number + 1);
  });
}
