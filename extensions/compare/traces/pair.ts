import { type Disagreement, DisagreementError } from '../../../adapters/adapter.ts';
import type { Scenario } from '../../../model/scenario.ts';
import type { Both, CanonicalRow } from '../types.ts';
import type { Build } from './build.ts';
import { type Divergence, divergenceOf } from './divergence.ts';
import type { Trace } from './trace.ts';
import { divided, endingWith, followedBy, joined, lastWait } from './waits.ts';

/** On a stepped system so many looks cost less than another run. */
const LOOKS_IN_A_WAIT = 30;

/** Two builds that run side by side. */
export class Pair implements Both<Build> {
  readonly base: Build;
  readonly target: Build;
  readonly isStepped: boolean;

  constructor(base: Build, target: Build) {
    this.base = base;
    this.target = target;
    this.isStepped = base.adapter.stepping !== undefined && target.adapter.stepping !== undefined;
  }

  /** Within so many seconds each daemon has had a few rounds. */
  get settlingSeconds(): number {
    return this.isStepped ? 8 : 60;
  }

  /** The scenario and that time. A build that breaks the same promise a moment later does not keep it. */
  settled(scenario: Scenario): Scenario {
    return followedBy(scenario, [{ do: 'advance', seconds: this.settlingSeconds }]);
  }

  /** Does the same with both. If one fails, the other still ends first. */
  async both<T>(work: (build: Build) => Promise<T>): Promise<Both<T>> {
    // One adapter need not be able to hold two clusters at a time.
    if (this.base.adapter === this.target.adapter)
      return { base: await work(this.base), target: await work(this.target) };
    const [base, target] = [work(this.base), work(this.target)];
    await Promise.allSettled([base, target]);
    return { base: await base, target: await target };
  }

  /** Runs a scenario, and finds the first second in which the builds differ. */
  async diverge(scenario: Scenario, ignored: readonly string[]): Promise<Divergence | undefined> {
    const found = await this.#compare(this.isStepped ? divided(scenario, LOOKS_IN_A_WAIT) : scenario, ignored);
    return found && this.narrowed(found);
  }

  /** Ends the last wait as soon as the builds differ. Later, the cause is hard to tell from its effects. */
  async narrowed(found: Divergence): Promise<Divergence> {
    if (found.step === 0) return found;
    if (!this.isStepped) return this.#bisected(found, 0);
    if (lastWait(found.scenario) > 1) return (await this.diverge(found.scenario, found.ignored)) ?? found;
    const scenario = joined(found.scenario);
    return { ...found, scenario, step: scenario.commands.length };
  }

  /** Dividing a wait would hand its decisions to other events, so it is shortened instead. */
  async #bisected(found: Divergence, sameSeconds: number): Promise<Divergence> {
    const middle = Math.floor((sameSeconds + lastWait(found.scenario)) / 2);
    if (middle <= sameSeconds) return found;
    const earlier = await this.#compare(endingWith(found.scenario, [middle]), found.ignored);
    return earlier === undefined ? this.#bisected(found, middle) : this.#bisected(earlier, sameSeconds);
  }

  async #compare(scenario: Scenario, ignored: readonly string[]): Promise<Divergence | undefined> {
    return divergenceOf(scenario, await this.both((build) => build.run(scenario)), ignored);
  }
}

/** @throws DisagreementError if the build does not do the same again in these steps */
export async function expectRepeatable(build: Build, scenario: Scenario, earlier: Trace): Promise<void> {
  const found = divergenceOf(scenario, { base: earlier, target: await build.run(scenario) });
  if (found === undefined) return;
  const [{ name, column }] = found.differences;
  const { target } = build.adapter;
  throw new DisagreementError(
    `${target} differs from itself: two runs of one scenario disagree on ${name} (${column}) after step ${found.step}`,
    { target, scenario: found.scenario, step: found.step, answers: answersIn(found) },
  );
}

/** Each row that differs is given whole, since the message of a refusal is not compared, but tells most. */
function answersIn({ differences, base, target }: Divergence): Disagreement['answers'] {
  return [...new Set(differences.map(({ name }) => name))].map((about) => ({
    about,
    first: rowText(base.get(about)),
    second: rowText(target.get(about)),
  }));
}

function rowText(row: CanonicalRow | undefined): string {
  const cells = Object.entries(row?.cells ?? {}).map(([column, value]) => `${column}: ${value}`);
  return cells.join('; ');
}
