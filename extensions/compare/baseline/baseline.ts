import type { Adapter } from '../../../adapters/adapter.ts';
import type { CampaignContext } from '../../../engine/campaign/context.ts';
import { keep } from '../../../engine/campaign/findings.ts';
import type { CampaignOptions } from '../../../engine/campaign/options.ts';
import { policyFor } from '../../../engine/campaign/policy.ts';
import { withHarm } from '../../../engine/campaign/shrinkFinding.ts';
import { resultBesideBaseline } from '../../../engine/index.ts';
import type { CampaignBaseline } from '../../../engine/runCampaign.ts';
import { type Counterexample, unshrunk } from '../../../engine/running/findings.ts';
import type { EndMs } from '../../../engine/search/pacing/timeLimit.ts';
import { witnessed } from '../../../engine/shrinking/minimize.ts';
import { checked } from '../../../engine/tolerating/accusations.ts';
import type { Totals } from '../../../engine/verdict/result.ts';
import type { CampaignResult } from '../../../engine/verdict/types.ts';
import { exerciseVacuous } from './overtime.ts';
import { Tracker } from './tracker.ts';
import { BaselineTriage, type UpheldFailure } from './triage.ts';

/** The time that is kept for each old bug that needs work, and the most of a time limit that all of them get. */
const forOldBugs = { eachMs: { sync: 1_000, async: 60_000 }, share: 1 / 5 };

/** The part of a campaign that holds its failures against an earlier build. */
export class Baseline implements CampaignBaseline {
  /** Those of the campaign: it replays the stored bugs first, and leaves time for them at its end. */
  readonly options: CampaignOptions;
  readonly #triage: BaselineTriage;
  readonly #tracker: Tracker | undefined;
  readonly #remarks: string[] = [];

  /** @throws RangeError if the options have threads, a checkpoint or a list of known deviations */
  constructor(given: CampaignOptions, baseline: Adapter, endMs: EndMs) {
    const { adapter, oldBugs, earlier = [], timeLimitMs = 0, reportMs } = given;
    if ((given.pool ?? given.runElsewhere ?? given.resumed ?? given.known) !== undefined)
      throw new RangeError('a campaign with a baseline takes none of pool, runElsewhere, resumed and known');
    this.#triage = new BaselineTriage(given, baseline, endMs);
    this.#tracker = oldBugs && new Tracker(given, this.#triage);
    const stored = (oldBugs ?? []).map(({ property, evidence }) => ({ property, ...evidence }));
    const keptMs = (): number =>
      Math.min(forOldBugs.share * timeLimitMs, forOldBugs.eachMs[adapter.mode] * (this.#tracker?.pending ?? 0));
    this.options = {
      ...given,
      triage: this.#triage,
      earlier: [...earlier, ...stored],
      reportMs: (findings) => (reportMs?.(findings) ?? 0) + keptMs(),
    };
  }

  /** Exercises what is still vacuous, updates the old bugs, and adds the new failures. Those must not be shrunk without the baseline. */
  async conclude(context: CampaignContext): Promise<void> {
    const { totals, budget, shrunk } = context;
    await budget.guard(() => exerciseVacuous(context));
    if (!budget.hasBailed) await budget.guard(async () => this.#tracker?.update());
    for (const [key, upheld] of this.#triage.upheld) {
      if (!this.#counts(key, upheld)) continue;
      keep(this.options, totals, upheld.found);
      shrunk.add(key);
      totals.counterexamples.push(await this.#traced(upheld));
    }
  }

  /** The result of the campaign, with the old failures as tolerated ones. */
  resultOf(totals: Totals): CampaignResult {
    const { today = new Date().toISOString().slice(0, 'YYYY-MM-DD'.length) } = this.options;
    return resultBesideBaseline(this.options, totals, this.#old(), (reported) => {
      const oldBugs = this.#tracker?.results(reported, today);
      const baseline = { target: this.#triage.pair.base.adapter.target, ...(oldBugs && { oldBugs }) };
      return { baseline, ...(this.#remarks.length > 0 && { remarks: this.#remarks }) };
    });
  }

  #old(): readonly Counterexample[] {
    const scenarios = [...this.#triage.old].map(([key, found]) => {
      const harm = this.#tracker?.harmOf(key);
      return { ...unshrunk(found, this.options.properties), ...(harm && { harm }) };
    });
    return [...this.#triage.oldLaws.values(), ...scenarios].map((each) => checked(this.options, each));
  }

  /** Whether a rare failure counts is known only now, when the baseline has had all its chances. */
  #counts(key: string, { age, found }: UpheldFailure): boolean {
    if (age === 'incomparable')
      this.#remarks.push(`'${key}' counts as new, since the baseline cannot run all of its scenario`);
    if (age !== 'rare') return true;
    const isOld = this.#triage.shownByBaseline.has(key) || this.#triage.old.has(key);
    const verdict = isOld
      ? 'old, since the baseline shows it in other scenarios'
      : 'new, since the baseline never shows it';
    this.#remarks.push(`'${key}' of run ${found.run} needs a rare schedule. It counts as ${verdict}`);
    if (isOld && !this.#triage.old.has(key)) this.#triage.noteOld(found);
    return !isOld;
  }

  /** A stepped target tells its steps and its harm later, when a fresh process has confirmed the finding. */
  async #traced({ found, foundCommands, shrinkExecutions }: UpheldFailure): Promise<Counterexample> {
    const { adapter, profile, properties } = this.#triage.pair.target;
    const isUntold = policyFor(this.options).confirmsAfresh;
    const traced = await witnessed(found.scenario, found, { adapter, profile, properties, executions: 0, isUntold });
    return { ...(isUntold ? traced : await withHarm(this.options, traced)), foundCommands, shrinkExecutions };
  }
}
