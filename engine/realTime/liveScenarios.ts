import { setTimeout } from 'node:timers/promises';
import { type Adapter, type AsyncAdapter, type SyncAdapter, UnrestError } from '../../adapters/adapter.ts';
import type { Scenario, Topology } from '../../model/scenario.ts';
import type { Property } from '../../properties/questions/index.ts';
import { baseSuitesOf, demandOn, inScopeOf } from '../../properties/subjects.ts';
import { runFixedScenarios } from '../campaign/fixedScenarios.ts';
import { jobsOf } from '../campaign/jobs.ts';
import { Steering } from '../campaign/steering/steering.ts';
import { judgeScenario, scenariosEnd, type Underway, walkOptionsOf } from '../campaign/underway.ts';
import type { Follow } from '../running/execute.ts';
import { isOver } from '../running/pacing/timeLimit.ts';
import { sizedInTurn } from '../scenarios/edits.ts';
import type { Random } from '../scenarios/random.ts';
import { backlogsFor, type Episode, episodeOf } from '../scenarios/scripts/goals/episodes.ts';
import { seededFor } from '../scenarios/seeded.ts';
import type { RealTimeSource } from '../scenarios/sources.ts';
import type { WalkOptions } from '../scenarios/walking/plan.ts';
import { areSettled } from '../verdict/goals.ts';
import { tallyOf } from '../verdict/tally.ts';
import type { CampaignResult } from '../verdict/types.ts';
import { coverageGuided, type Seek } from './coverageGuided.ts';
import { CROWD_SIZE, drawCluster, drawCrowd } from './crowds/crowd.ts';
import { judgeCrowd } from './crowds/judgeCrowd.ts';
import { deal, WEATHERS_A_DECK } from './crowds/weather.ts';
import { Plan, type Play } from './plan/plan.ts';
import { wholeWalks } from './wholeWalks.ts';

/** After the plan, crowds have the first cluster for this part of the time. */
const CROWDED_TIME = 0.5;

/** The opening of the plan is reckoned to take this part of the time. While its rest would not fit, crowds pause. */
const TIME_FOR_PLAN = 0.85;
const PAUSE_MS = 500;

/** A new leader takes as long as half a crowd, so only one in so many has one. */
const CROWDS_A_LEADER = 5;

/** After so many chosen scenarios, episodes that have missed their moment are played again, and one of the slow ones has its turn. */
const REPLAY_EVERY = 4;
const BACKLOG_EVERY = 6;

/** Where a target takes any, one in so many chosen scenarios has other backends and disks. The change costs it up to 20 s each way. */
const OTHER_CLUSTER_EVERY = 2;

/** A chosen scenario is cut where it has shown most, nearly always before this length. Drawing more only makes choosing slow. */
const MOST_COMMANDS = 60;

/** So many runs are kept for chosen scenarios: only those exercise the rare properties that a certificate needs. */
const RUNS_KEPT = 100;

/**
 * The search on a target whose time passes by itself. The plan comes first. After it a chosen scenario has the cluster to itself, and
 * the next one is chosen meanwhile. Between two of them a crowd has its turn. Further clusters get crowds from the start, or
 * share the plan where there are none.
 */
export class LiveSearch {
  readonly #underway: Underway;
  readonly #seek: () => Promise<Scenario>;
  readonly #plan: Plan | undefined;
  readonly #backlogs: Episode[];
  readonly #steering: Steering;
  /** Each source counts its scenarios from here, since a campaign that is resumed must not draw its first ones again. */
  readonly #firstDraw: number;
  /** How many crowds were drawn for each cluster. */
  readonly #crowds = new Map<number, number>();
  /** The first of them ends the search. */
  readonly #errors: unknown[] = [];
  #begun = 0;
  #turn = 0;

  constructor(underway: Underway, reference: SyncAdapter) {
    const { options, judged, gathered } = underway;
    const { topology } = options.adapter;
    const drawing = walkOptionsOf(options);
    const suites = baseSuitesOf(options.suites);
    const isChosen = ({ suite }: Property): boolean => suites.some((each) => each === suite);
    // The fixed scenarios decide all that a subject demands, so its scenarios need be neither chosen nor cut.
    const sought = judged.filter(
      (each) => isChosen(each) && !['main', 'optional'].includes(demandOn(each, options.suites, judged, options.only)),
    );
    const length = canShare(topology) ? Math.min(options.length, MOST_COMMANDS) : options.length;
    this.#underway = underway;
    this.#steering = new Steering(reference);
    this.#firstDraw = gathered.runs;
    const seekOn = (where: WalkOptions): Seek =>
      sought.length === 0
        ? wholeWalks(where)
        : coverageGuided({ ...where, length }, reference, sought, this.#isExercised);
    const { topology: _, ...anywhere } = drawing;
    const [usual, other] = [seekOn(drawing), options.adapter.takesAnyTopology === true ? seekOn(anywhere) : undefined];
    this.#seek = () => {
      const seek = other !== undefined && this.#turn % OTHER_CLUSTER_EVERY === 1 ? other : usual;
      return seek(this.#chanceFor('chosen', this.#turn));
    };
    this.#plan =
      topology &&
      new Plan({ ...drawing, topology }, this.#chanceFor('script', 0), options.properties.filter(isChosen), judged);
    const slow =
      topology &&
      backlogsFor(topology, suites).map((each, nth) =>
        episodeOf(each, drawing, topology, this.#chanceFor('backlog', nth)),
      );
    this.#backlogs = (slow ?? []).filter(({ obstacle }) => obstacle === undefined);
  }

  /** Whether it runs the fixed scenarios itself, on one cluster while another has the plan. */
  get runsFixedScenarios(): boolean {
    const { adapter } = this.#underway.options;
    return adapter.mode === 'async' && (adapter.spares ?? []).length > 0;
  }

  /** Whether more scenarios are wanted, and there is time for them. */
  get isOpen(): boolean {
    return this.#runsLeft() > 0;
  }

  /** What became of the situations of the plan, and how far the crowds have come. */
  get account(): Pick<CampaignResult, 'situations' | 'reach'> {
    const [situations, { reach }] = [this.#plan?.results() ?? [], this.#steering];
    return { ...(situations.length === 0 ? {} : { situations }), ...(reach === undefined ? {} : { reach }) };
  }

  /**
   * Judges scenarios until their number or their time is reached. It can be called again when there is more time.
   *
   * @throws TargetError when the conversation breaks; the scenarios that are under way still end and clean up.
   */
  async run(): Promise<void> {
    const { adapter } = this.#underway.options;
    const spares = adapter.mode === 'async' ? (adapter.spares ?? []) : [];
    if (spares.length > 0 && !canShare(adapter.topology))
      await this.#dividePlan([() => this.#playFixed(async () => adapter).then(() => adapter), ...spares]);
    await this.#allOf([this.#onFirst(), ...spares.map((start, nth) => this.#onSpare(start, nth + 1))]);
  }

  async #playFixed(start: () => Promise<Adapter>): Promise<void> {
    if (!areSettled(this.#underway.gathered.goals)) await runFixedScenarios(this.#underway, start);
  }

  async #allOf(works: readonly Promise<void>[]): Promise<void> {
    await Promise.all(works.map((work) => work.catch((error: unknown) => this.#errors.push(error))));
    if (this.#errors.length > 0) throw this.#errors[0];
  }

  /** Where there are no crowds, each cluster takes the next episode as soon as it is free. */
  #dividePlan(clusters: readonly (() => Promise<Adapter>)[]): Promise<void> {
    const groups = this.#plan?.opening() ?? [];
    const work = async (start: () => Promise<Adapter>): Promise<void> => {
      const adapter = await start();
      for (const plays of groups) await this.#play('script', plays, adapter);
    };
    return this.#allOf(this.isOpen ? clusters.map(work) : []);
  }

  async #onFirst(): Promise<void> {
    const { adapter } = this.#underway.options;
    await this.#playOpenEpisodes();
    // What has missed its moment gets a second chance at once.
    await this.#playOpenEpisodes();
    const sharing = timeShare();
    let chosen = this.isOpen ? await this.#seek() : undefined;
    while (chosen !== undefined && this.isOpen) {
      this.#turn += 1;
      const next = this.#runsLeft() > 1 ? this.#seek() : undefined;
      [chosen] = await Promise.all([next, this.#play('chosen', [{ scenario: chosen }])]);
      if (this.#turn % REPLAY_EVERY === 0) await this.#playOpenEpisodes();
      while (this.#runsToSpare() > 0 && sharing.isBelow(CROWDED_TIME))
        await sharing.spend(async () => this.#playCrowd(adapter, await this.#drawCrowd(0)));
      if (this.#turn % BACKLOG_EVERY === 0) await this.#play('backlog', this.#backlogs.splice(0, 1));
    }
  }

  /** The fixed scenarios, and then nothing but crowds. Each is drawn while the one before runs. */
  async #onSpare(start: () => Promise<AsyncAdapter>, nth: number): Promise<void> {
    if (nth === 1) await this.#playFixed(start);
    if (this.#runsToSpare() <= 0) return;
    let [adapter, crowd] = await Promise.all([start(), this.#drawCrowd(nth)]);
    while (this.#runsToSpare() > 0) {
      [crowd] = await Promise.all([this.#drawCrowd(nth), this.#playCrowd(adapter, crowd)]);
      while (this.#runsToSpare() > 0 && this.#isPlanLate()) await setTimeout(PAUSE_MS);
    }
  }

  /** The certificate rests on the plan, so on a busy machine crowds leave the processor to it. */
  #isPlanLate(): boolean {
    const { timeLimitMs } = this.#underway.options;
    if (timeLimitMs === undefined || this.#plan === undefined) return false;
    const leftMs = scenariosEnd(this.#underway) - performance.now();
    return 1 - this.#plan.progress > leftMs / (timeLimitMs * TIME_FOR_PLAN);
  }

  readonly #isExercised = (id: string): boolean => (this.#underway.gathered.exercised.get(id) ?? 0) > 0;

  #chanceFor(source: RealTimeSource, nth: number): Random {
    return seededFor(this.#underway.options.seed, source, this.#firstDraw + nth);
  }

  #runsLeft(): number {
    const isEnded =
      this.#errors.length > 0 ||
      this.#underway.gathered.interrupted !== undefined ||
      isOver(scenariosEnd(this.#underway));
    return isEnded ? 0 : this.#underway.options.runs - Math.max(this.#begun, this.#underway.gathered.runs);
  }

  #runsToSpare(): number {
    return canShare(this.#underway.options.adapter.topology) ? this.#runsLeft() - RUNS_KEPT : 0;
  }

  async #playOpenEpisodes(): Promise<void> {
    for (const plays of this.#plan?.pass(this.#isExercised) ?? []) await this.#play('script', plays);
  }

  /** @param nth of the cluster that it is for, from 0 */
  async #drawCrowd(nth: number): Promise<readonly Scenario[]> {
    const { options } = this.#underway;
    const { adapter } = options;
    const count = this.#crowds.get(nth) ?? 0;
    this.#crowds.set(nth, count + 1);
    const chanceFor = (turn: number): Random => this.#chanceFor('batch', 1_000_000 * nth + turn);
    // A target that takes any backends gets others with each deck. The change costs it up to 20 s.
    const ofDeck = chanceFor(count - (count % WEATHERS_A_DECK));
    const topology = drawCluster(adapter, ofDeck);
    if (topology === undefined) return [];
    const isLeaderKept = count % CROWDS_A_LEADER !== 1;
    const leftOut = [
      ...(isLeaderKept ? ['changeLeader'] : []),
      ...((adapter.mode === 'async' && adapter.unsharedKinds) || []),
    ];
    const drawing = {
      ...walkOptionsOf(options),
      capabilities: new Set([...adapter.capabilities].filter((each) => !leftOut.includes(each))),
      topology,
      hand: deal(count, ofDeck),
    };
    return drawCrowd(drawing, CROWD_SIZE, this.#steering, chanceFor(count));
  }

  async #playCrowd(adapter: Adapter, scenarios: readonly Scenario[]): Promise<void> {
    const members = scenarios
      .slice(0, Math.max(0, this.#runsToSpare()))
      .map((scenario) => this.#begin('batch', { scenario }));
    await judgeCrowd(this.#underway, members, adapter);
    saveCheckpoint(this.#underway);
  }

  /** All begin at once. When one breaks off, the others still end and clean up. */
  async #play(source: RealTimeSource, plays: readonly Play[], adapter = this.#underway.options.adapter): Promise<void> {
    const judge = async (play: Play): Promise<void> => {
      const { follow, ...played } = this.#begin(source, play);
      await judgeScenario(this.#underway, played, follow, adapter).catch((error: unknown) => {
        if (!(error instanceof UnrestError)) this.#errors.push(error);
      });
      if (this.#errors.length === 0) saveCheckpoint(this.#underway);
    };
    await Promise.all(plays.slice(0, Math.max(0, this.#runsLeft())).map(judge));
  }

  /** Gives a scenario its number and its sizes, and has the steering learn from it. */
  #begin(source: RealTimeSource, { scenario, follow }: Play) {
    this.#begun = Math.max(this.#begun, this.#underway.gathered.runs) + 1;
    const steer = this.#steering.follow();
    const both: Follow = (...step) => {
      follow?.(...step);
      steer(...step);
    };
    const sized = sizedInTurn(scenario, this.#begun - 1, this.#underway.options.adapter);
    return { scenario: inScopeOf(this.#underway.options.suites, sized), run: this.#begun, source, follow: both };
  }
}

/** Keeps one kind of work to a share of the time from now on. */
function timeShare() {
  const startMs = performance.now();
  let spentMs = 0;
  return {
    isBelow: (share: number): boolean => spentMs < share * (performance.now() - startMs),
    spend: async (work: () => Promise<void>): Promise<void> => {
      const fromMs = performance.now();
      await work();
      spentMs += performance.now() - fromMs;
    },
  };
}

/** A snapshot covers the whole cluster, so scenarios on shared data would disturb each other. */
function canShare(topology: Topology | undefined): boolean {
  return topology !== undefined && topology.sharedData === undefined;
}

/** Of the numbered jobs only the laws exist here, and those are done. */
function saveCheckpoint({ options, gathered }: Underway): void {
  options.onCheckpoint?.({ next: jobsOf(options).laws, open: [], tally: tallyOf(gathered) });
}
