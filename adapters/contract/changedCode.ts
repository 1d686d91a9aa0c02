import { grouped } from '../../model/util/lists.ts';
import type { Code, Method, SourceLine } from './coverage.ts';

/** A method that another build lacks, or has with other instructions. */
export interface ChangedMethod {
  readonly method: Method;
  /** Those that are new or edited. Where the other build only has more, the line after that gap. */
  readonly lines: readonly SourceLine[];
  /** Those of them that the other build has too, and that only stand beside an added or deleted line, or jump there. */
  readonly bordering?: readonly SourceLine[];
}

/** What `code` has that `other` has not. */
export function changedMethods(code: Code, other: Code): readonly ChangedMethod[] {
  const namesakes = byName(other.methods);
  return [...byName(code.methods)].flatMap(([name, own]) => changedAmong(own, namesakes.get(name) ?? []));
}

/** The source files without probes whose class files differ, if only in line numbers. */
export function otherChangedFiles({ others: one }: Code, { others: other }: Code): readonly string[] {
  return Object.keys({ ...one, ...other })
    .filter((file) => one[file] !== other[file])
    .sort();
}

/** Lambdas keep their order, which alone tells which is used where. That of overloads means nothing. */
function byName(methods: readonly Method[]): ReadonlyMap<string, readonly Method[]> {
  const groups = grouped(methods, ({ file, name }) => `${file} ${name}`);
  for (const [key, group] of groups)
    if (!key.includes('.lambda$')) group.sort((one, other) => one.digest - other.digest);
  return groups;
}

function changedAmong(own: readonly Method[], others: readonly Method[]): readonly ChangedMethod[] {
  const partners = aligned(own, others);
  const unmatched = others.filter((_, nth) => !partners.includes(nth));
  return own.filter((_, nth) => partners[nth] === undefined).map((method) => againstNearest(method, unmatched));
}

function againstNearest(method: Method, candidates: readonly Method[]): ChangedMethod {
  const [nearest] = candidates
    .map((other) => ({ other, lines: changedLines(method.lines, other.lines) }))
    .sort((one, other) => one.lines.length - other.lines.length);
  if (nearest === undefined) return { method, lines: method.lines };
  // A modifier, or the extent of a `try`, belongs to no line.
  const lines = nearest.lines.length > 0 ? nearest.lines : method.lines.slice(0, 1);
  const partners = aligned(method.lines, nearest.other.lines);
  const kept = method.lines.filter((_, nth) => partners[nth] !== undefined);
  const hasSameLines = kept.length === Math.max(method.lines.length, nearest.other.lines.length);
  return { method, lines, bordering: hasSameLines ? [] : lines.filter((line) => kept.includes(line)) };
}

function changedLines(own: readonly SourceLine[], others: readonly SourceLine[]): readonly SourceLine[] {
  const partners = aligned(own, others);
  const leadsElsewhere = (target: number, otherTarget: number | undefined): boolean =>
    partners[target] !== undefined && partners[target] !== otherTarget && partners.includes(otherTarget);
  return own.filter(({ targets }, nth) => {
    const [partner, previous] = [partners[nth], nth === 0 ? -1 : partners[nth - 1]];
    if (partner === undefined || (previous !== undefined && partner > previous + 1)) return true;
    return targets.some((target, at) => leadsElsewhere(target, others[partner]?.targets[at]));
  });
}

type Digested = readonly { readonly digest: number }[];

/** For each of `own`, the index of its partner in a longest common subsequence. */
function aligned(own: Digested, others: Digested): readonly (number | undefined)[] {
  const common = commonLengths(own, others);
  let to = 0;
  return own.map(({ digest }, from) => {
    while (others[to]?.digest !== digest && common(from, to + 1) > common(from + 1, to)) to += 1;
    if (others[to]?.digest !== digest) return undefined;
    to += 1;
    return to - 1;
  });
}

/** The length of the longest common subsequence from any two indices on. */
function commonLengths(own: Digested, others: Digested): (from: number, to: number) => number {
  const width = others.length;
  const table = new Uint16Array(own.length * width);
  const common = (from: number, to: number): number => (to < width ? (table[from * width + to] ?? 0) : 0);
  for (let from = own.length - 1; from >= 0; from -= 1)
    for (let to = width - 1; to >= 0; to -= 1)
      table[from * width + to] =
        own[from]?.digest === others[to]?.digest
          ? 1 + common(from + 1, to + 1)
          : Math.max(common(from + 1, to), common(from, to + 1));
  return common;
}
