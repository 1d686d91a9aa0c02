import type { LawCall } from '../../../adapters/adapter.ts';
import { essenceOf } from '../../../properties/questions/index.ts';
import { fits } from '../../campaign/earlier.ts';
import { lawsOf } from '../../campaign/jobs.ts';
import type { CampaignOptions, StoredBug } from '../../campaign/options.ts';
import { type Found, findingKey, type LastingHarm } from '../../running/findings.ts';
import { askAgain } from '../../running/laws.ts';
import { isOver } from '../../running/pacing/timeLimit.ts';
import { cutAfter, identityOf } from '../../scenarios/edits.ts';
import { measureHarm } from '../../shrinking/recovery/measure.ts';
import type { OldBug, OldBugResult } from '../../verdict/types.ts';
import { schedulesFor } from '../examining/schedules.ts';
import { Examination } from './examination.ts';
import { firstOf } from './matching.ts';
import { replayOn } from './replay.ts';
import type { BaselineTriage } from './triage.ts';

/** A bug is not gone until its scenario has passed under so many other schedules too. */
const OTHER_SCHEDULES = 10;

/** Brings the old bugs of earlier runs up to date with what one campaign has shown. */
export class Tracker {
  readonly #options: CampaignOptions;
  readonly #triage: BaselineTriage;
  readonly #stored: ReadonlyMap<string, StoredBug>;
  /** Whether each stored bug that the search has not met still shows; absent if that could not be tried. */
  readonly #shows = new Map<string, boolean | undefined>();
  readonly #measured = new Map<string, Pick<OldBug, 'harm' | 'isShrunk'>>();

  constructor(options: CampaignOptions, triage: BaselineTriage) {
    this.#options = options;
    this.#triage = triage;
    this.#stored = new Map(options.oldBugs?.map((bug) => [findingKey(bug), bug]));
  }

  /** How many bugs `update` would work on. */
  get pending(): number {
    return this.#unseen().length + this.#unshrunk().length;
  }

  /** Looks for bugs that are gone, then shrinks and measures the others. What finds no time is left to the next run. */
  async update(): Promise<void> {
    const { endMs } = this.#triage.budget;
    for (const bug of this.#unseen()) if (!isOver(endMs)) this.#shows.set(findingKey(bug), await this.#stillShows(bug));
    for (const found of this.#unshrunk()) if (!isOver(endMs)) await this.#shrink(found);
  }

  /** The harm of the shortest scenario of an old bug, if this run or an earlier one has measured it. */
  harmOf(key: string): LastingHarm | undefined {
    return this.#measuresOf(key).harm;
  }

  /**
   * The stored bugs, and those that were seen for the first time.
   * @param reported the old failures that the result has a counterexample of
   */
  results(reported: readonly Pick<OldBug, 'property' | 'kind'>[], today: string): readonly OldBugResult[] {
    const seen = reported.map(({ property, kind }): OldBugResult => {
      const key = findingKey({ property, kind });
      const stored = this.#stored.get(key);
      const dates = { firstSeen: stored?.firstSeen ?? today, lastSeen: today };
      return { property, kind, status: statusWhenSeen(stored), ...dates, ...this.#measuresOf(key) };
    });
    const others = [...this.#stored].filter(([key]) => !seen.some((each) => findingKey(each) === key));
    return [...seen, ...others.flatMap(([key, bug]) => this.#withoutCounterexample(key, bug, today) ?? [])];
  }

  #withoutCounterexample(key: string, stored: StoredBug, today: string): OldBugResult | undefined {
    const { evidence: _, goneSince, ...bug } = stored;
    const shows = this.#isSeen(key) || this.#shows.get(key);
    if (shows === true) return { ...bug, status: statusWhenSeen(stored), lastSeen: today };
    if (goneSince !== undefined) return undefined;
    return shows === false ? { ...bug, status: 'gone', goneSince: today } : { ...bug, status: 'not tried' };
  }

  #isSeen(key: string): boolean {
    const { old, oldLaws, upheld } = this.#triage;
    return old.has(key) || oldLaws.has(key) || upheld.has(key);
  }

  #unseen(): readonly StoredBug[] {
    return [...this.#stored.values()].filter((bug) => bug.goneSince === undefined && !this.#isSeen(findingKey(bug)));
  }

  #unshrunk(): readonly Found[] {
    const { old, upheld } = this.#triage;
    return [...old].flatMap(([key, found]) => (this.#measuresOf(key).isShrunk || upheld.has(key) ? [] : [found]));
  }

  /** What is stored holds as long as the scenario is the same. */
  #measuresOf(key: string): Pick<OldBug, 'harm' | 'isShrunk'> {
    const [stored, found] = [this.#stored.get(key), this.#triage.old.get(key)];
    const scenario = stored && 'scenario' in stored.evidence ? stored.evidence.scenario : undefined;
    const isSame =
      found && scenario && identityOf(cutAfter(found.scenario, found.failure.index)) === identityOf(scenario);
    const { harm, isShrunk } = this.#measured.get(key) ?? (isSame ? stored : undefined) ?? {};
    return { ...(harm && { harm }), ...(isShrunk && { isShrunk }) };
  }

  async #shrink(met: Found): Promise<void> {
    const [{ pair, budget, old }, key] = [this.#triage, findingKey(met.failure)];
    const { scenario, failure, target } = await new Examination(pair, budget, met.failure).shortest(met.scenario);
    const isShrunk = !isOver(budget.endMs);
    // The shorter scenario may show another bug, which the baseline lacks.
    old.delete(key);
    await this.#triage.weigh({ ...met, scenario, failure }, { base: await replayOn(pair.base, scenario), target });
    const found = old.get(key) ?? met;
    old.set(key, found);
    if (!isShrunk) return;
    const { adapter, profile } = pair.target;
    const harm = await measureHarm(adapter, cutAfter(found.scenario, found.failure.index), profile, failure);
    this.#measured.set(key, { ...(harm && { harm }), ...(budget.executions > 0 && { isShrunk }) });
  }

  async #stillShows(bug: StoredBug): Promise<boolean | undefined> {
    const [{ target }, { evidence }] = [this.#triage.pair, bug];
    if ('calls' in evidence) return this.#isStillBroken(bug, evidence.calls);
    const { scenario } = evidence;
    if (!target.properties.some(({ id }) => id === bug.property) || !fits(scenario, target.adapter)) return undefined;
    for (const schedule of [undefined, ...schedulesFor(0, target.hasSchedulesFor(scenario) ? OTHER_SCHEDULES : 0)]) {
      const run = await replayOn(target, scenario, schedule);
      if (firstOf(bug, run) !== undefined) return true;
      if (!run.isComplete || run.refusedPauses.length > 0) return undefined;
    }
    return false;
  }

  async #isStillBroken({ property, kind }: StoredBug, calls: readonly LawCall[]): Promise<boolean | undefined> {
    const { adapter, profile } = this.#options;
    const whole = lawsOf(this.#options).find(({ id }) => id === property);
    const law = whole && (essenceOf(whole).find((each) => each.kind === kind) ?? whole);
    // Questions from a file may make no sense any more.
    const asked = law && (await askAgain(law, calls, adapter, profile).catch(() => undefined));
    return asked === undefined || asked.exercised === 0 ? undefined : asked.counterexample !== undefined;
  }
}

function statusWhenSeen(stored: StoredBug | undefined): OldBugResult['status'] {
  if (stored === undefined) return 'first seen';
  return stored.goneSince === undefined ? 'seen' : 'back';
}
