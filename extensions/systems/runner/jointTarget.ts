/**
 * Joins the parts of a system into one target, so that they get one verdict and one report. A part is a store or the
 * backup job of one. Each has its own systems and histories, and a scenario goes to the part that has its name and
 * plays its kind.
 */

import * as fc from 'fast-check';
import { TargetError } from '../../../adapters/adapter.ts';
import {
  type CaseFailure,
  type Checked,
  checkedInPart,
  failureWithinPart,
  type Goal,
  goalInPart,
  idInPart,
  idWithinPart,
  propertyInPart,
  withoutContext,
} from '../../../engine/search/index.ts';
import { sumOf } from '../../../model/util/lists.ts';
import type { SystemScenario } from '../scenarios/kind.ts';
import { sizeOf, withEarlier } from './earlierScenarios.ts';
import type { SearchedSystem } from './failedOpen.ts';
import { joinedScope, joinedVersion } from './jointScope.ts';
import { ATTEMPTS, type SystemFailure, type SystemRun } from './outcome.ts';
import { lacksStore } from './playable.ts';
import type { Playing } from './recordedSystem.ts';
import type { SystemTarget } from './target.ts';

/** A part of a joint target. */
export interface TargetPart {
  /** That of its store. A system with only one store has none, and its ids stay as they are. */
  readonly name: string | undefined;
  readonly isBackup: boolean;
  readonly target: SystemTarget;
}

/** A store that the run does not check. */
export interface AbsentPart {
  readonly name: string;
  /** Why it could not be opened. Without one, the user has selected other parts. */
  readonly problem?: string;
}

/** What a joint target knows beside its open parts. */
export interface JointOptions {
  readonly absent: readonly AbsentPart[];
  /** The store that plays a scenario which names none, as those from before the other stores were added do. */
  readonly firstName: string | undefined;
  /** How many scenarios of all parts together may run at once, if the user has said so. */
  readonly jobs: number | undefined;
}

/** The promise that keeps a run from conforming while one of its stores could not be opened. */
const canBeChecked = { id: 'DU-1', title: 'the store keeps its data' };

const ownedBy = (name: string | undefined, scenario: SystemScenario): SystemScenario =>
  name === undefined ? scenario : { ...scenario, part: name };

/** The first member of each list, then the second of each, and so on. */
function inTurn<Member>(lists: readonly (readonly Member[])[]): readonly Member[] {
  const rounds = Math.max(0, ...lists.map(({ length }) => length));
  return Array.from({ length: rounds }, (_, round) => lists.flatMap((list) => list.slice(round, round + 1))).flat();
}

/**
 * A scenario mostly waits, so several stores run more of them at once than one does, though at most twice as many.
 * If a store fits beside no copy of itself, as with fixed subnets, it fits beside no other store either.
 */
function usualLanes(stores: readonly TargetPart[]): number {
  const lanes = stores.map(({ target }) => target.lanes);
  return lanes.includes(1) ? 1 : Math.min(sumOf(lanes), 2 * Math.max(...lanes));
}

/**
 * The tables of all stores are filled before any other scenario runs. With one lane, each change of the store costs a
 * new system, so the stores then come one after the other.
 */
function goalsOf(parts: readonly TargetPart[], lanes: number): readonly Goal<SystemScenario>[] {
  const goalsIn = ({ name, target }: TargetPart) =>
    target.goals.map((goal) => goalInPart(name, goal, (each) => ownedBy(name, each)));
  const ofBackups = parts.filter(({ isBackup }) => isBackup).flatMap(goalsIn);
  const ofStores = parts.filter(({ isBackup }) => !isBackup).map(goalsIn);
  if (lanes > 1) return [...ofBackups, ...inTurn(ofStores)];
  const ranks = 1 + Math.max(0, ...ofStores.flat().map(({ measureRank = 0 }) => measureRank));
  const later = (goal: Goal<SystemScenario>, nth: number): Goal<SystemScenario> =>
    goal.measureRank === undefined ? goal : { ...goal, measureRank: nth * ranks + goal.measureRank };
  return [...ofBackups, ...ofStores.flatMap((goals, nth) => goals.map((goal) => later(goal, nth)))];
}

/** Draws the scenarios of the stores, since a backup service has only fixed ones. */
class JointScenarios extends fc.Arbitrary<SystemScenario> {
  private readonly stores: readonly [TargetPart, ...TargetPart[]];
  private readonly partFor: (scenario: SystemScenario) => TargetPart;
  /** Whose turn it is, until each store has had its usual number. */
  readonly #usualTurns: readonly TargetPart[];

  constructor(stores: readonly [TargetPart, ...TargetPart[]], partFor: (scenario: SystemScenario) => TargetPart) {
    super();
    this.stores = stores;
    this.partFor = partFor;
    this.#usualTurns = inTurn(stores.map((part) => Array.from({ length: part.target.defaults.runs }, () => part)));
  }

  get usualRuns(): number {
    return this.#usualTurns.length;
  }

  /** Each store gets the scenarios that it would get alone, in the same order. */
  nthOfRun(seed: number, nth: number): SystemScenario {
    const { stores, usualRuns } = this;
    const further = Math.max(0, nth - usualRuns);
    const part = this.#usualTurns[nth] ?? stores[further % stores.length] ?? stores[0];
    const earlier = this.#usualTurns.slice(0, nth).filter((each) => each === part).length;
    return ownedBy(part.name, part.target.generated(seed, earlier + Math.floor(further / stores.length)));
  }

  override generate(random: fc.Random): fc.Value<SystemScenario> {
    const { name, target } = this.stores[random.nextInt(0, this.stores.length - 1)] ?? this.stores[0];
    return withoutContext(ownedBy(name, target.arbitrary.generate(random).value));
  }

  override canShrinkWithoutContext(value: unknown): value is SystemScenario {
    return this.stores[0].target.arbitrary.canShrinkWithoutContext(value);
  }

  override shrink(scenario: SystemScenario): IteratorObject<fc.Value<SystemScenario>> {
    return this.partFor(scenario).target.arbitrary.shrink(scenario);
  }
}

/** The fixed scenarios of backup jobs run first. The limits of the search are those of the first store. */
export class JointTarget implements SearchedSystem {
  private readonly members: readonly [TargetPart, ...TargetPart[]];
  private readonly firstName: string | undefined;
  readonly attempts = ATTEMPTS;
  readonly sizeOf = sizeOf;
  readonly withEarlier = withEarlier;
  readonly defaults;
  readonly source?: string;
  readonly lanes;
  readonly version;
  readonly arbitrary;
  readonly properties;
  readonly goals: readonly Goal<SystemScenario>[];
  readonly onRequest;
  readonly omitted;
  readonly scope;
  readonly #broken: readonly AbsentPart[];
  /** The runs that are under way in each part. */
  readonly #running = new Map<TargetPart, Set<Promise<unknown>>>();

  constructor(parts: readonly [TargetPart, ...TargetPart[]], { absent, firstName, jobs }: JointOptions) {
    this.members = parts;
    this.firstName = firstName;
    const [first = parts[0], ...others] = parts.filter(({ isBackup }) => !isBackup);
    const broken = absent.filter(({ problem }) => problem !== undefined);
    this.#broken = broken;
    this.lanes = jobs ?? usualLanes([first, ...others]);
    this.arbitrary = new JointScenarios([first, ...others], (scenario) => this.#partFor(scenario));
    this.defaults = { ...first.target.defaults, runs: this.arbitrary.usualRuns };
    if (first.target.source !== undefined) this.source = first.target.source;
    this.version = joinedVersion(parts.map(({ name, target }) => ({ name, version: target.version })));
    this.properties = [
      ...parts.flatMap(({ name, target }) => target.properties.map((each) => propertyInPart(name, each))),
      ...broken.map(({ name }) => propertyInPart(name, canBeChecked)),
    ];
    this.goals = [
      ...goalsOf(parts, this.lanes),
      ...broken.map(({ name, problem }) => ({
        situation: { id: idInPart(name, 'opens'), text: `${name} serves` },
        decides: [idInPart(name, canBeChecked.id)],
        cases: [],
        obstacle: `${name} could not be checked: ${problem}`,
      })),
    ];
    this.onRequest = parts.flatMap(({ name, target }) =>
      target.onRequest.map((goal) => goalInPart(name, goal, (each) => ownedBy(name, each))),
    );
    this.omitted = parts.flatMap(({ name, target }) => target.omitted.map((each) => propertyInPart(name, each)));
    this.scope = joinedScope(
      parts.map(({ name, target }) => ({ name, scope: target.scope })),
      absent.map(({ name, problem = 'the options select other parts' }) => `the store ${name} (${problem})`),
    );
  }

  get notChecked() {
    return this.scope.notChecked;
  }

  get notSelected() {
    return this.scope.notSelected;
  }

  get notTried() {
    return this.scope.notTried;
  }

  get usualLimits() {
    return this.scope.usualLimits;
  }

  get pairs() {
    return this.scope.pairs;
  }

  get machineLimits() {
    return this.scope.machineLimits;
  }

  get systemName() {
    return this.scope.systemName;
  }

  get notes() {
    return this.scope.notes;
  }

  get faults() {
    return this.scope.faults;
  }

  get parts() {
    return this.scope.parts;
  }

  get untestedParts() {
    return this.scope.untestedParts;
  }

  get caches() {
    return this.scope.caches;
  }

  get withoutBackup() {
    return this.scope.withoutBackup;
  }

  get watched(): readonly string[] {
    return this.members.flatMap(({ name, target }) => target.watched.map((id) => idInPart(name, id)));
  }

  get histories(): readonly string[] {
    return this.members[0].target.histories;
  }

  /** The name of a part stands before its checks in `doctor`. */
  get checks() {
    const ofParts = this.members.flatMap(({ name: store, isBackup, target }) => {
      const prefix = [store, isBackup && 'backup'].flatMap((word) => (word ? `${word}: ` : [])).join('');
      return target.checks.map(({ name, needs, run }) => ({
        name: `${prefix}${name}`,
        ...(needs !== undefined && { needs: `${prefix}${needs}` }),
        run,
      }));
    });
    const ofBroken = this.#broken.map(({ name, problem = '' }) => ({
      name,
      run: async () => ({ level: 'failure' as const, found: problem }),
    }));
    return [...ofParts, ...ofBroken];
  }

  generated(seed: number, nth: number): SystemScenario {
    return this.arbitrary.nthOfRun(seed, nth);
  }

  canRun(scenario: SystemScenario): boolean {
    return this.#ownerOf(scenario)?.target.canRun(scenario) === true;
  }

  async run(scenario: SystemScenario, options: Playing): Promise<SystemRun> {
    const part = this.#ownerOf(scenario);
    if (part === undefined) throw this.#whyNobodyPlays(scenario);
    // With one lane, a second open system may not fit beside the first, as with fixed subnets.
    if (this.lanes === 1) for (const other of this.members) if (other !== part) await other.target.finish();
    const running = this.#running.get(part) ?? new Set();
    this.#running.set(part, running);
    // The whole has more lanes than a part, which must not get more systems than it would alone.
    while (running.size >= part.target.lanes) await Promise.race(running);
    const run = part.target.run(scenario, options);
    const ended: Promise<unknown> = Promise.allSettled([run]).then(() => running.delete(ended));
    running.add(ended);
    return run;
  }

  rerunMs(): number {
    return Math.max(...this.members.map(({ target }) => target.rerunMs()));
  }

  takeStrayRuns() {
    return this.members.flatMap(({ target }) => target.takeStrayRuns());
  }

  check(scenario: SystemScenario, run: SystemRun): Checked<SystemFailure> {
    const { name, isBackup, target } = this.#partFor(scenario);
    const checked = checkedInPart(name, target.check(scenario, run));
    if (name === undefined && !isBackup) return checked;
    // What one part loses makes no loss of another a lesser one.
    return { ...checked, failures: checked.failures.map(({ endsSearch: _, ...rest }) => rest) };
  }

  cut(scenario: SystemScenario, failure: SystemFailure): SystemScenario {
    const { name, target } = this.#partFor(scenario);
    return ownedBy(name, target.cut(scenario, failureWithinPart(failure)));
  }

  milder(scenario: SystemScenario, failure: SystemFailure): SystemScenario | undefined {
    return this.#partFor(scenario).target.milder(scenario, failureWithinPart(failure));
  }

  beyond(scenario: SystemScenario, failures: readonly CaseFailure[]): SystemScenario | undefined {
    return this.#partFor(scenario).target.beyond(scenario, failures.map(failureWithinPart));
  }

  without(scenario: SystemScenario, properties: readonly string[]): SystemScenario {
    return this.#partFor(scenario).target.without(scenario, properties.map(idWithinPart));
  }

  async finish(): Promise<void> {
    const outcomes = await Promise.allSettled(this.members.map(({ target }) => target.finish()));
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  }

  async close(): Promise<void> {
    await Promise.all(this.members.map(({ target }) => target.close()));
  }

  /** If no part of its store plays the kind of a scenario, the store gets it, and says what does not fit. */
  #ownerOf(scenario: SystemScenario): TargetPart | undefined {
    const { part = this.firstName } = scenario;
    const named = this.members.filter(({ name }) => name === undefined || name === part);
    return named.find(({ target }) => target.plays(scenario)) ?? named[0];
  }

  #partFor(scenario: SystemScenario): TargetPart {
    return this.#ownerOf(scenario) ?? this.members[0];
  }

  #whyNobodyPlays({ part = this.firstName }: SystemScenario): TargetError {
    const { problem } = this.#broken.find(({ name }) => name === part) ?? {};
    return problem === undefined ? lacksStore(part) : new TargetError('unable', problem);
  }
}
