import type * as fc from 'fast-check';
import { type ChangedMethod, carriesOut, type Hits } from '../../../adapters/adapter.ts';
import { findingKey } from '../../../engine/index.ts';
import { failureOf } from '../../../engine/running/checker/incidents.ts';
import { requestScenarios } from '../../../engine/scenarios/pauses/firstActor.ts';
import { effortOf, Races } from '../../../engine/scenarios/pauses/races.ts';
import { type Focus, focusOn } from '../../../engine/scenarios/pauses/windows.ts';
import { shuffled } from '../../../engine/scenarios/random.ts';
import { chanceFor, generateOnce } from '../../../engine/scenarios/seeded.ts';
import { isOver } from '../../../engine/search/pacing/timeLimit.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { isCycle } from '../../../properties/incidents.ts';
import { stepsAlike } from '../examining/counterparts.ts';
import { isPaused, stepsBeforePause } from '../traces/divergence.ts';
import type { Pair } from '../traces/pair.ts';
import type { Trace } from '../traces/trace.ts';
import type { Both, Side } from '../types.ts';
import type { Concurrency } from './aim.ts';
import type { ChangeCoverage } from './changeCoverage.ts';
import type { Drawn } from './draw.ts';

/** What a finding calls the source of a race. */
const RACE_SOURCE = 'edit-pause';

/** Races get so many times the effort of the other scenarios, by what the change touches. Those run on two builds, and read more. */
const shares = {
  lock: { first: 3.5, later: 1 },
  state: { first: 0.5, later: 0.25 },
  nothing: { first: 0, later: 0 },
} satisfies Record<Concurrency, object>;
const LIKELY_RACES = 200;
/** The effort that is saved up while no run reaches the change. */
const MOST_SAVED = 2_000;
/** The work of so many changed methods is recorded in one run. */
const MOST_METHODS = 60;
/** One in so many races runs on both builds whatever the target shows, since only the base can show what was fixed. */
const ON_BOTH = 8;
const REQUESTS_AT_ONCE = 4;
/** One in so many runs records the loops near the change in its place, and their windows get this share of the weight. */
const nearby = { every: 4, share: 0.5 };
/** No failure is examined more often. */
const MOST_SUSPICIONS = 6;

/** Sets a second actor against the changed code. Most races end well, so the base runs those in which the target fails. */
export class RaceSearch {
  readonly #pair: Pair;
  readonly #chance: fc.Random;
  readonly #endMs: number;
  readonly #onRace: ((words: string) => void) | undefined;
  readonly #races: Races;
  /** How often each failure has been handed on. */
  readonly #suspected = new Map<string, number>();
  #changed: readonly ChangedMethod[] = [];
  /** The scenarios of single requests that are still to be recorded. */
  #requests: Scenario[] | undefined;
  /** The builds have differed in the last scenario, or a thread was held there. */
  #haveParted = false;
  #effort = 0;
  #count = 0;
  #measured = 0;
  /** The cycles of locks that the base has shown. Nearly every race has one of them. */
  readonly #oldCycles = new Set<string>();

  constructor(pair: Pair, seed: number, endMs: number, onRace?: (words: string) => void) {
    this.#pair = pair;
    this.#chance = chanceFor(seed, RACE_SOURCE, 0);
    this.#endMs = endMs;
    this.#onRace = onRace;
    this.#races = new Races(pair.target.adapter);
  }

  /** How many races have been tried. */
  get count(): number {
    return this.#count;
  }

  /** Runs a scenario on both builds, and notes where the target could be held near its changed code. */
  async measure(
    scenario: Scenario,
    coverage: Pick<ChangeCoverage, 'racing' | 'nearby'> | undefined,
    onHits: (side: Side, hits: Hits) => void,
  ): Promise<Both<Trace>> {
    const { target } = this.#pair;
    this.#changed = target.adapter.capabilities.has('pause') ? (coverage?.racing ?? []) : [];
    this.#measured += 1;
    const loops = this.#changed.length > 0 && this.#measured % nearby.every === 0 ? (coverage?.nearby ?? []) : [];
    const focus = isPaused(scenario) ? focusOn([]) : this.#drawnFocus(loops.length > 0 ? loops : this.#changed);
    this.#requests ??= this.#requestsLike(scenario);
    const traces = await this.#pair.both((build) =>
      build === target
        ? build.measure(scenario, (hits) => onHits('target', hits), { methods: [...focus.keys()] })
        : build.measure(scenario, (hits) => onHits('base', hits)),
    );
    for (const cycle of traces.base.incidents.map(failureOf).filter(isCycle)) this.#oldCycles.add(findingKey(cycle));
    // Builds that have parted would meet different races.
    const alike = focus.size === 0 ? 0 : stepsAlike(scenario, traces);
    this.#haveParted = alike < scenario.commands.length;
    this.#races.add(
      { ...scenario, commands: scenario.commands.slice(0, alike) },
      traces.target.trails ?? [],
      focus,
      this.#chance,
      loops.length > 0 ? nearby.share : 1,
    );
    return traces;
  }

  /** Counts the scenario of the search that was measured last. While the builds differ without a race, the time is for that. */
  earn(scenario: Scenario, concurrency: Concurrency = 'lock'): void {
    const share = this.#haveParted ? -1 : shares[concurrency][this.#count < LIKELY_RACES ? 'first' : 'later'];
    this.#effort = Math.min(MOST_SAVED, this.#effort + share * effortOf(scenario));
  }

  /** Tries the races that are due, up to one that both builds must run. */
  async next(): Promise<Drawn | undefined> {
    while (this.#effort > 0 && !isOver(this.#endMs)) {
      await this.#recordRequests();
      const scenario = this.#races.next(this.#chance);
      if (scenario === undefined) return undefined;
      this.#count += 1;
      this.#effort -= effortOf(scenario);
      this.#onRace?.(`trying race ${this.#count}`);
      if (this.#count % ON_BOTH === 0 || (await this.#isSuspect(scenario))) return { scenario, source: RACE_SOURCE };
    }
    return undefined;
  }

  #drawnFocus(methods = this.#changed): Focus {
    return generateOnce(this.#chance, (random) => focusOn(shuffled(random, methods).slice(0, MOST_METHODS)));
  }

  #requestsLike(scenario: Scenario): Scenario[] {
    if (scenario.topology.sharedData !== undefined) return [];
    const all = generateOnce(this.#chance, (random) => requestScenarios(scenario, random));
    return all.filter(({ commands }) => commands.every((each) => carriesOut(this.#pair.target.adapter, each)));
  }

  async #recordRequests(): Promise<void> {
    for (const scenario of this.#requests?.splice(0, REQUESTS_AT_ONCE) ?? []) {
      const focus = this.#drawnFocus();
      const { trails = [] } = await this.#pair.target.screen(scenario, { methods: [...focus.keys()] });
      this.#races.add(scenario, trails, focus, this.#chance);
    }
  }

  /** Whether the target fails in a new way, or in one in which the base does not. */
  async #isSuspect(scenario: Scenario): Promise<boolean> {
    const own = failuresIn(scenario, await this.#pair.target.screen(scenario));
    const open = own.filter((key) => !this.#oldCycles.has(key) && (this.#suspected.get(key) ?? 0) < MOST_SUSPICIONS);
    const isKnown = open.length > 0 && open.every((key) => this.#suspected.has(key));
    const shared = isKnown ? failuresIn(scenario, await this.#pair.base.screen(scenario)) : [];
    const left = open.filter((key) => !shared.includes(key));
    for (const key of left) this.#suspected.set(key, (this.#suspected.get(key) ?? 0) + 1);
    return left.length > 0;
  }
}

function failuresIn(scenario: Scenario, { incidents, broken }: Trace): readonly string[] {
  const harmful = incidents.filter(({ isHarmless }) => isHarmless !== true).map(failureOf);
  return [
    ...new Set([...harmful, ...broken].filter(({ index }) => index >= stepsBeforePause(scenario)).map(findingKey)),
  ];
}
