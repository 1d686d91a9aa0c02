import { type ChangedMethod, type Code, type Hits, otherChangedFiles } from '../../../adapters/adapter.ts';
import type { Prefix } from '../../../engine/scenarios/edits.ts';
import { loopsAround, writersFor } from '../../../engine/scenarios/pauses/neighbours.ts';
import { withUsersOfFields } from '../../../engine/scenarios/pauses/windows.ts';
import { EVERY_STATEMENT } from '../../simulation/scenarios/everyStatement.ts';
import type { Both, CodeChange, ComparisonOptions, MethodCoverage, Side } from '../types.ts';
import type { Drawn, Guide } from './draw.ts';
import { Edits } from './edits.ts';

/** Changed files get probes on demand, unless there are more than in any pull request. */
const MOST_FILES = 200;

/** Follows how much of the code in which the builds differ has run, and knows the ways to it. Only the base can show the way to a deleted line. */
export class ChangeCoverage implements Guide {
  readonly changed: readonly ChangedMethod[];
  readonly otherFiles: readonly string[];
  /** The methods of the target in which a race may be new. */
  readonly racing: readonly ChangedMethod[];
  /** Those in which that is less likely. */
  readonly nearby: readonly ChangedMethod[];
  readonly #edits: Both<Edits>;

  constructor(base: Code, target: Code) {
    this.#edits = { base: new Edits(base, target), target: new Edits(target, base) };
    this.changed = [...this.#edits.target.changed, ...this.#edits.base.changed];
    this.racing = [...withUsersOfFields(this.ofTarget, target), ...writersFor(this.ofTarget, target)];
    this.nearby = loopsAround(this.ofTarget, target);
    this.otherFiles = otherChangedFiles(target, base);
  }

  /** Notes what a run has hit on one build. */
  add(side: Side, drawn: Drawn, hits: Hits): void {
    this.#edits[side].add(drawn, hits);
  }

  /** Notes what a run has hit that must not steer the search. */
  note(side: Side, hits: Hits): void {
    this.#edits[side].note(hits);
  }

  /** The methods that the target has otherwise, or alone. */
  get ofTarget(): readonly ChangedMethod[] {
    return this.#edits.target.changed;
  }

  /** What the next run may vary. */
  prefixes(): readonly Prefix[] {
    return [...this.#edits.base.prefixes(), ...this.#edits.target.prefixes()];
  }

  /** Whether a source keeps missing the changed methods, which others reach. Of code without probes nobody knows that. */
  isAstray(source: string): boolean {
    return source !== EVERY_STATEMENT && this.otherFiles.length === 0 && this.#edits.target.isAstray(source);
  }

  /** Whether some changed method of the target may not have run yet. */
  hasUnentered(): boolean {
    return this.otherFiles.length > 0 || this.#edits.target.hasUnentered();
  }

  /** The last step in which the latest run has entered a method of the changed files for the first time. */
  get noveltyAt(): number | undefined {
    return this.#edits.target.noveltyAt;
  }

  /** The source files that differ. */
  get files(): readonly string[] {
    return [...new Set([...this.changed.map(({ method }) => method.file), ...this.otherFiles])];
  }

  /** What differs, and what of it has not run so far on the builds that run. */
  summary(sides: readonly Side[]): CodeChange {
    const byMethod = sides.flatMap((side) => this.#edits[side].coverage().map((each) => ({ side, ...each })));
    return codeChangeOf([...new Set(this.changed.map(({ method }) => method.name))], this.otherFiles, byMethod);
  }
}

/** Adds up the lines of the target. */
export function codeChangeOf(
  methods: readonly string[],
  otherFiles: readonly string[],
  byMethod: readonly MethodCoverage[],
): CodeChange {
  const places = (linesOf: (method: MethodCoverage) => readonly number[]): string[] => {
    const own = byMethod.flatMap((each) =>
      each.side === 'target' ? linesOf(each).map((line) => `${each.file}:${line}`) : [],
    );
    return [...new Set(own)].sort(new Intl.Collator('en', { numeric: true }).compare);
  };
  const all = places(({ lines }) => lines);
  const ran = new Set(places(({ lines, neverRan }) => lines.filter((line) => !neverRan.includes(line))));
  const partlyRan = places(({ untaken }) => untaken).filter((place) => ran.has(place));
  const noneRan =
    methods.length + otherFiles.length > 0 && byMethod.every((each) => each.neverRan.length === each.lines.length);
  return {
    methods,
    otherFiles,
    lines: all.length,
    neverRan: all.filter((place) => !ran.has(place)),
    partlyRan,
    byMethod,
    ...(noneRan && { noneRan }),
  };
}

/** Undefined unless both builds tell their code. */
export async function changeCoverageOf({ base, target }: ComparisonOptions): Promise<ChangeCoverage | undefined> {
  const [before, after] = await Promise.all([
    'mode' in base ? base.stepping?.code?.() : base.code,
    target.stepping?.code?.(),
  ]);
  if (before === undefined || after === undefined) return undefined;
  const files = otherChangedFiles(before, after);
  if ('mode' in base && files.length > 0 && files.length <= MOST_FILES) {
    const [old = before, own = after] = await Promise.all(
      [base, target].map(({ stepping }) => stepping?.code?.(files)),
    );
    return new ChangeCoverage(old, own);
  }
  if ('mode' in base || base.recordedBy === undefined) return new ChangeCoverage(before, after);
  return new ChangeCoverage(probedAlike(before, after), probedAlike(after, before));
}

/** Without the files that have probes under only one of two kits. Their digests are of different kinds, and would always differ. */
function probedAlike(code: Code, other: Code): Code {
  const probed = new Set(other.methods.map(({ file }) => file));
  return {
    ...code,
    methods: code.methods.filter(({ file }) => probed.has(file) || !(file in other.others)),
    others: Object.fromEntries(
      Object.entries(code.others).filter(([file]) => !probed.has(file) || file in other.others),
    ),
  };
}
