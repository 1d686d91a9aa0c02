/**
 * Joins a store and its backup job into one target, so that they get one verdict and one report. Each part has its own
 * systems and histories, and a scenario goes to the part whose kind it names.
 */

import * as fc from 'fast-check';
import type { Checked } from '../../../engine/search/index.ts';
import type { Shrinks } from '../../../properties/fastCheck.ts';
import { serviceBackups } from '../backups/service.ts';
import { HistoryFiles } from '../history/files.ts';
import type { OpenSystem } from '../scenarios/driver.ts';
import { propertiesOf, type SystemScenario } from '../scenarios/kind.ts';
import { sizeOf, withEarlier } from './earlierScenarios.ts';
import type { SearchedSystem } from './failedOpen.ts';
import { ATTEMPTS, joinedScope, type SystemFailure, type SystemRun } from './outcome.ts';
import type { Selection } from './plan.ts';
import type { Playing } from './recordedSystem.ts';
import { SystemTarget, type TargetOptions } from './target.ts';

const isOfBackups = ({ system }: SystemScenario): boolean => system === serviceBackups.name;

/** Draws the scenarios of the store. A backup service has only fixed ones. */
class JointScenarios extends fc.Arbitrary<SystemScenario> {
  constructor(
    private readonly store: SystemTarget,
    private readonly backups: SystemTarget,
  ) {
    super();
  }

  override generate(random: fc.Random): fc.Value<SystemScenario> {
    return this.store.arbitrary.generate(random);
  }

  override canShrinkWithoutContext(value: unknown): value is SystemScenario {
    return this.store.arbitrary.canShrinkWithoutContext(value);
  }

  override shrink(scenario: SystemScenario): Shrinks<SystemScenario> {
    return (isOfBackups(scenario) ? this.backups : this.store).arbitrary.shrink(scenario);
  }
}

/** A store and its backup job. The limits of the search are those of the store. */
export class JointTarget implements SearchedSystem {
  readonly attempts = ATTEMPTS;
  readonly isUsuallyBrief = true;
  readonly sizeOf = sizeOf;
  readonly withEarlier = withEarlier;
  readonly usualShrink;
  readonly usualTimeMs;
  readonly usualAfterViolationMs;
  readonly usualGeneratedShare;
  readonly usualRuns;
  readonly source?: string;
  readonly lanes;
  readonly version;
  readonly arbitrary;
  readonly properties;
  readonly goals;
  readonly onRequest;
  readonly omitted;
  readonly notChecked;
  readonly notSelected;
  readonly notTried;
  readonly usualLimits;
  readonly notes;
  readonly faults;
  readonly #parts: readonly SystemTarget[];

  constructor(
    private readonly store: SystemTarget,
    private readonly backups: SystemTarget,
  ) {
    this.#parts = [store, backups];
    this.usualShrink = store.usualShrink;
    this.usualTimeMs = store.usualTimeMs;
    this.usualAfterViolationMs = store.usualAfterViolationMs;
    this.usualGeneratedShare = store.usualGeneratedShare;
    this.onRequest = store.onRequest;
    this.usualRuns = store.usualRuns;
    if (store.source !== undefined) this.source = store.source;
    this.lanes = store.lanes;
    this.version = store.version;
    this.arbitrary = new JointScenarios(store, backups);
    this.properties = this.#parts.flatMap(({ properties }) => properties);
    this.goals = [...backups.goals, ...store.goals];
    this.omitted = this.#parts.flatMap(({ omitted }) => omitted);
    const scope = joinedScope(this.#parts);
    this.notChecked = scope.notChecked;
    this.notSelected = scope.notSelected;
    this.notTried = scope.notTried;
    this.usualLimits = scope.usualLimits;
    this.notes = scope.notes;
    this.faults = scope.faults;
  }

  get histories(): readonly string[] {
    return this.store.histories;
  }

  get checks() {
    const ofBackups = this.backups.checks.map(({ name, needs, run }) => ({
      name: `backup: ${name}`,
      ...(needs !== undefined && { needs: `backup: ${needs}` }),
      run,
    }));
    return [...this.store.checks, ...ofBackups];
  }

  canRun(scenario: SystemScenario): boolean {
    return this.#partFor(scenario).canRun(scenario);
  }

  async run(scenario: SystemScenario, options: Playing): Promise<SystemRun> {
    const part = this.#partFor(scenario);
    // With one lane, a second open system may not fit beside the first, as with fixed subnets.
    if (this.lanes === 1) await (part === this.store ? this.backups : this.store).finish();
    return part.run(scenario, options);
  }

  rerunMs(): number {
    return Math.max(...this.#parts.map((part) => part.rerunMs()));
  }

  takeStrayRuns() {
    return this.#parts.flatMap((part) => part.takeStrayRuns());
  }

  check(scenario: SystemScenario, run: SystemRun): Checked<SystemFailure> {
    return this.#partFor(scenario).check(scenario, run);
  }

  cut(scenario: SystemScenario, failure: SystemFailure): SystemScenario {
    return this.#partFor(scenario).cut(scenario, failure);
  }

  milder(scenario: SystemScenario, failure: SystemFailure): SystemScenario | undefined {
    return this.#partFor(scenario).milder(scenario, failure);
  }

  async finish(): Promise<void> {
    const outcomes = await Promise.allSettled(this.#parts.map((part) => part.finish()));
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  }

  async close(): Promise<void> {
    await Promise.all(this.#parts.map((part) => part.close()));
  }

  #partFor(scenario: SystemScenario): SystemTarget {
    return isOfBackups(scenario) ? this.backups : this.store;
  }
}

/** What a selection leaves of one part; undefined if it names only what belongs to the other. */
function selectionFor(isBackups: boolean, { suites, properties, scenarios }: Selection): Selection | undefined {
  const ids = propertiesOf(serviceBackups).map(({ id }) => id);
  const own = {
    suites: suites?.filter((suite) => (suite === serviceBackups.mainSubject) === isBackups),
    properties: properties?.filter((id) => ids.includes(id) === isBackups),
    scenarios: scenarios?.filter((text) => /backup/i.test(text) === isBackups),
  };
  const isLeftOut =
    (suites?.length && !own.suites?.length) ||
    (properties?.length && !own.properties?.length) ||
    (scenarios?.length && !own.scenarios?.length);
  return isLeftOut ? undefined : own;
}

/**
 * Opens a system, together with its backup job if it has one. Only the parts that the options select are opened.
 * @param cases those that will be replayed, if the target is opened for that.
 * @throws as `SystemTarget.open` does.
 */
export async function openTarget(
  open: (nodes?: number) => unknown,
  openBackups: OpenSystem | undefined,
  options: TargetOptions,
  cases?: readonly unknown[],
): Promise<SystemTarget | JointTarget> {
  const isReplayed = (isBackups: boolean): boolean =>
    !cases?.length || cases.some((each) => (Object(each).system === serviceBackups.name) === isBackups);
  const ofStore = isReplayed(false) ? selectionFor(false, options) : undefined;
  const ofBackups = isReplayed(true) ? selectionFor(true, options) : undefined;
  if (openBackups === undefined || ofBackups === undefined) return SystemTarget.open(open, options);
  const forBackups = { ...options, ...ofBackups, nemesis: undefined, firstSystems: 1 };
  if (ofStore === undefined) return SystemTarget.open(openBackups, forBackups);
  const files = new HistoryFiles(options);
  const ofJob = SystemTarget.open(openBackups, { ...forBackups, files });
  const { firstSystems = 1 } = options;
  // Unless several systems are known to fit beside each other, the store waits for the backup job.
  if (firstSystems === 1) await ofJob.then((backups) => (backups.lanes === 1 ? backups.finish() : undefined));
  const forStore = { ...options, ...ofStore, files, firstSystems: Math.max(1, firstSystems - 1) };
  const outcomes = await Promise.allSettled([ofJob, SystemTarget.open(open, forStore)]);
  const [backups, store] = outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? outcome.value : []));
  if (backups !== undefined && store !== undefined) return new JointTarget(store, backups);
  await backups?.close();
  throw outcomes.find((outcome) => outcome.status === 'rejected')?.reason;
}
