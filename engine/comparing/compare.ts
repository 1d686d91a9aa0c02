import { TargetError, UnreliableError } from '../../adapters/adapter.ts';
import { endAfter } from '../running/pacing/timeLimit.ts';
import { yielding } from '../running/pacing/yielding.ts';
import { holdingOf, isAccepted } from './acceptances.ts';
import { type Sides, sidesOf } from './bases.ts';
import { type ChangeCoverage, changeCoverageOf } from './changeCoverage.ts';
import { changesOf } from './examining/causes.ts';
import { Findings } from './examining/findings.ts';
import { brokenLaws, lawSymptoms } from './laws.ts';
import { runNumbers } from './scenarios/draw.ts';
import type { Acceptance, Change, ComparisonOptions, ComparisonResult, Symptom } from './types.ts';

/** The ends of the time limit that are kept for the last scenario's differences: for shrinking and checking, and for checking alone. */
const reserves = { search: { share: 0.15, mostMs: 30_000 }, shrinking: { share: 0.06, mostMs: 10_000 } };

/**
 * Runs the same scenarios on two builds, and tells what the target does differently. The adapters stay open.
 * @throws TargetError if a build has no virtual clock. One that breaks off later gives a result with a `reason`.
 */
export async function compareBuilds(options: ComparisonOptions): Promise<ComparisonResult> {
  const comparison = new Comparison(options);
  try {
    await comparison.search();
    return comparison.result();
  } catch (error) {
    if (error instanceof TargetError) return comparison.result(error);
    throw error;
  }
}

class Comparison {
  readonly #options: ComparisonOptions;
  readonly #endMs: number;
  readonly #sides: Sides;
  #findings: Findings;
  #coverage: ChangeCoverage | undefined;
  #laws: readonly Symptom[] = [];
  #holding: readonly Acceptance[] = [];

  constructor(options: ComparisonOptions) {
    this.#options = options;
    this.#endMs = endOf(options, reserves.search);
    this.#sides = sidesOf(options, endOf(options, reserves.shrinking));
    this.#findings = new Findings(this.#sides.examiner, []);
  }

  async search(): Promise<void> {
    const [options, sides, yieldNowAndThen] = [this.#options, this.#sides, yielding()];
    this.#laws = lawSymptoms({ base: await sides.lawsOfBase(), target: await brokenLaws(sides.target, sides.seed) });
    this.#holding = await holdingOf(options.accepted ?? [], sides, this.#laws);
    this.#findings = new Findings(sides.examiner, this.#holding);
    this.#coverage = await changeCoverageOf(options);
    for (const number of runNumbers({ ...options, runs: options.runs ?? sides.runs }, this.#endMs)) {
      const run = await sides.run(number, this.#coverage);
      if (run === undefined) return;
      await this.#findings.add(run);
      if (options.bail === true && this.#symptoms().length > 0) return;
      await yieldNowAndThen();
    }
  }

  /** @param error what has ended the search. Nothing counts that was found on a build which differs from itself. */
  result(error?: TargetError): ComparisonResult {
    const { base, target, accepted = [] } = this.#options;
    const { counts } = this.#findings;
    const { cycles, remarks } = this.#findings.incidents;
    const changes = error instanceof UnreliableError ? [] : changesOf(this.#symptoms());
    const reason = error?.message ?? (counts.commands === 0 ? 'no command was run' : undefined);
    const lapsed = accepted.filter((each) => !this.#holding.includes(each));
    return {
      verdict: verdictOf(changes, reason),
      ...(reason === undefined ? {} : { reason }),
      ...{ base: base.target, target: target.target, profile: this.#sides.target.profile.name, seed: this.#sides.seed },
      ...counts,
      changes,
      accepted: this.#holding,
      ...(this.#coverage && { code: this.#coverage.summary() }),
      ...(cycles.length > 0 && { cycles }),
      remarks: [
        ...this.#sides.remarks,
        ...remarks,
        ...new Set(lapsed.map(({ kind }) => `the entry '${kind}' accepts nothing: its example goes differently now`)),
      ],
    };
  }

  #symptoms(): Symptom[] {
    return [...this.#findings.symptoms, ...this.#laws].filter((symptom) => !isAccepted(symptom, this.#holding));
  }
}

function endOf({ timeLimitMs }: ComparisonOptions, { share, mostMs }: typeof reserves.search): number {
  return endAfter(timeLimitMs && timeLimitMs - Math.min(mostMs, share * timeLimitMs));
}

function verdictOf([worst]: readonly Change[], reason: string | undefined): ComparisonResult['verdict'] {
  if (worst?.severity === 'violation') return 'violates';
  if (reason !== undefined) return 'unknown';
  return worst === undefined ? 'unchanged' : 'changed';
}
