import { setTimeout } from 'node:timers/promises';
import type * as fc from 'fast-check';
import type { Adapter, SyncAdapter } from '../../adapters/adapter.ts';
import type { Scenario, Topology } from '../../model/scenario.ts';
import type { Property } from '../../properties/questions/index.ts';
import { baseSuitesOf, demandOn, inScopeOf } from '../../properties/subjects.ts';
import type { CampaignContext } from '../campaign/context.ts';
import { fixedTrials } from '../campaign/fixedScenarios.ts';
import { jobsOf } from '../campaign/jobs.ts';
import { Steering } from '../campaign/steering/steering.ts';
import { retryTogether } from '../campaign/tester.ts';
import type { ScenarioTrial } from '../campaign/trial.ts';
import { walkOptionsOf } from '../campaign/walkOptions.ts';
import type { RealTimeWorkload } from '../campaign/workload.ts';
import type { Follow } from '../running/execute.ts';
import { sizedInTurn } from '../scenarios/edits.ts';
import { backlogsFor, type Episode, episodeOf } from '../scenarios/scripts/goals/episodes.ts';
import { chanceFor, generateOnce } from '../scenarios/seeded.ts';
import type { RealTimeSource } from '../scenarios/sources.ts';
import type { WalkOptions } from '../scenarios/walking/plan.ts';
import type { Batches } from '../search/interfaces.ts';
import { areSettled } from '../verdict/goals.ts';
import { tallyOf } from '../verdict/tally.ts';
import type { CampaignResult } from '../verdict/types.ts';
import { openingAudits } from './auditedWorkload.ts';
import { BATCH_SIZE, drawBatch, drawCluster } from './batches/batch.ts';
import { faultsDue, SCHEDULES_PER_CYCLE } from './batches/faultSchedule.ts';
import { coverageGuided, type Seek } from './coverageGuided.ts';
import { Plan, type Play } from './plan/plan.ts';
import { wholeWalks } from './wholeWalks.ts';

/** After the plan, batches have the first cluster for this part of the time. */
const BATCH_TIME = 0.5;

/** The opening of the plan is reckoned to take this part of the time. While its rest would not fit, batches pause. */
const TIME_FOR_PLAN = 0.85;
const PAUSE_MS = 500;

/** An election takes half as long as a whole batch, so only one batch in so many changes the leader. */
const BATCHES_PER_LEADER = 5;

/** After so many chosen scenarios, episodes that have missed their moment are played again, and one of the slow ones has its turn. */
const REPLAY_EVERY = 4;
const BACKLOG_EVERY = 6;

/** Where a target takes any, one in so many chosen scenarios has other backends and disks. The change costs it up to 20 s each way. */
const OTHER_CLUSTER_EVERY = 2;

/** A chosen scenario is cut where it has shown most, nearly always before this length. Drawing more only makes choosing slow. */
const MOST_COMMANDS = 60;

/** So many runs are kept for chosen scenarios: only those exercise the rare properties that a certificate needs. */
const RUNS_KEPT = 100;

type Trials = AsyncGenerator<readonly ScenarioTrial[], void>;

/** Gives a cluster, which it may have to start. */
type Start = () => Promise<Adapter>;

/**
 * The scenarios for a target whose time passes by itself. The plan comes first. After it a chosen scenario has the cluster to itself, and
 * the next one is chosen meanwhile. Between two of them a batch has its turn. Further clusters get batches from the start, or
 * share the plan where there are none.
 */
export class LiveWorkload implements RealTimeWorkload {
  readonly #context: CampaignContext;
  readonly #seek: () => Promise<Scenario>;
  readonly #plan: Plan | undefined;
  readonly #backlogs: Episode[];
  readonly #steering: Steering;
  /** Each source counts its scenarios from here, since a campaign that is resumed must not draw its first ones again. */
  readonly #firstDraw: number;
  /** How many batches were drawn for each cluster. */
  readonly #batches = new Map<number, number>();
  readonly #spares: readonly Start[];
  #begun = 0;
  #turn = 0;

  constructor(context: CampaignContext, reference: SyncAdapter) {
    const { options, judged, totals } = context;
    const { topology } = options.adapter;
    const drawing = walkOptionsOf(options);
    const suites = baseSuitesOf(options.suites);
    const isChosen = ({ suite }: Property): boolean => suites.some((each) => each === suite);
    // The fixed scenarios decide all that a subject demands, so its scenarios need be neither chosen nor cut.
    const sought = judged.filter(
      (each) => isChosen(each) && !['main', 'optional'].includes(demandOn(each, options.suites, judged, options.only)),
    );
    const length = canShare(topology) ? Math.min(options.length, MOST_COMMANDS) : options.length;
    this.#context = context;
    this.#spares = (options.adapter.mode === 'async' && options.adapter.spares) || [];
    this.#steering = new Steering(reference);
    this.#firstDraw = totals.runs;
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
        generateOnce(this.#chanceFor('backlog', nth), (random) => episodeOf(each, drawing, topology, random)),
      );
    this.#backlogs = (slow ?? []).filter(({ obstacle }) => obstacle === undefined);
  }

  get runsFixedScenarios(): boolean {
    return this.#spares.length > 0;
  }

  get hasMore(): boolean {
    return this.#runsLeft() > 0;
  }

  /** What became of the situations of the plan, and how far the batches have come. */
  get account(): Pick<CampaignResult, 'situations' | 'reach'> {
    const [situations, { reach }] = [this.#plan?.results() ?? [], this.#steering];
    return { ...(situations.length === 0 ? {} : { situations }), ...(reach === undefined ? {} : { reach }) };
  }

  *stages(): Generator<readonly Batches<ScenarioTrial>[]> {
    const { adapter } = this.#context.options;
    const audits = openingAudits(this.#context);
    if (this.#spares.length > 0 && !canShare(adapter.topology) && this.hasMore) {
      yield [audits];
      const groups = this.#plan?.opening() ?? [];
      yield [async () => adapter, ...this.#spares].map((start, nth) => this.#shareOfPlan(groups, start, nth));
    }
    yield [this.#onFirst(audits), ...this.#spares.map((start, nth) => this.#onSpare(start, nth + 1))];
  }

  async *#fixed(start: Start): Trials {
    if (!areSettled(this.#context.totals.goals)) yield* fixedTrials(this.#context, start);
  }

  /** Where there are no batches, each cluster takes the next episode as soon as it is free. */
  async *#shareOfPlan(groups: Iterable<readonly Play[]>, start: Start, nth: number): Trials {
    if (nth === 0) yield* this.#fixed(start);
    const adapter = await start();
    for (const plays of groups) yield* this.#play('script', plays, adapter);
  }

  async *#onFirst(audits: Iterable<readonly ScenarioTrial[]>): Trials {
    const { adapter } = this.#context.options;
    yield* audits;
    yield* this.#playOpenEpisodes();
    // What has missed its moment gets a second chance at once.
    yield* this.#playOpenEpisodes();
    const startMs = performance.now();
    let batchMs = 0;
    let chosen = this.hasMore ? await this.#seek() : undefined;
    while (chosen !== undefined && this.hasMore) {
      this.#turn += 1;
      const next = this.#runsLeft() > 1 ? this.#seek() : Promise.resolve(undefined);
      chosen = yield* meanwhile(next, this.#play('chosen', [{ scenario: chosen }]));
      if (this.#turn % REPLAY_EVERY === 0) yield* this.#playOpenEpisodes();
      while (this.#runsToSpare() > 0 && batchMs < BATCH_TIME * (performance.now() - startMs)) {
        const fromMs = performance.now();
        yield* this.#playBatch(adapter, await this.#drawBatch(0));
        batchMs += performance.now() - fromMs;
      }
      if (this.#turn % BACKLOG_EVERY === 0) yield* this.#play('backlog', this.#backlogs.splice(0, 1));
    }
  }

  /** The fixed scenarios, and then nothing but batches. Each is drawn while the one before runs. */
  async *#onSpare(start: Start, nth: number): Trials {
    if (nth === 1) yield* this.#fixed(start);
    if (this.#runsToSpare() <= 0) return;
    let [adapter, batch] = await Promise.all([start(), this.#drawBatch(nth)]);
    while (this.#runsToSpare() > 0) {
      batch = yield* meanwhile(this.#drawBatch(nth), this.#playBatch(adapter, batch));
      while (this.#runsToSpare() > 0 && this.#isPlanLate()) await setTimeout(PAUSE_MS);
    }
  }

  /** The certificate rests on the plan, so on a busy machine batches leave the processor to it. */
  #isPlanLate(): boolean {
    const { timeLimitMs } = this.#context.options;
    if (timeLimitMs === undefined || this.#plan === undefined) return false;
    const leftMs = this.#context.budget.searchEndMs - performance.now();
    return 1 - this.#plan.progress > leftMs / (timeLimitMs * TIME_FOR_PLAN);
  }

  readonly #isExercised = (id: string): boolean => (this.#context.totals.exercised.get(id) ?? 0) > 0;

  #chanceFor(source: RealTimeSource, nth: number): fc.Random {
    return chanceFor(this.#context.options.seed, source, this.#firstDraw + nth);
  }

  #runsLeft(): number {
    const { options, totals, budget } = this.#context;
    return budget.isSearchOver ? 0 : options.runs - Math.max(this.#begun, totals.runs);
  }

  #runsToSpare(): number {
    return canShare(this.#context.options.adapter.topology) ? this.#runsLeft() - RUNS_KEPT : 0;
  }

  async *#playOpenEpisodes(): Trials {
    for (const plays of this.#plan?.pass(this.#isExercised) ?? []) yield* this.#play('script', plays);
  }

  /** @param nth of the cluster that it is for, from 0 */
  async #drawBatch(nth: number): Promise<readonly Scenario[]> {
    const { options } = this.#context;
    const { adapter } = options;
    const count = this.#batches.get(nth) ?? 0;
    this.#batches.set(nth, count + 1);
    const chanceAt = (turn: number): fc.Random => this.#chanceFor('batch', 1_000_000 * nth + turn);
    // Changing the backends takes up to 20 s, so they stay for a whole cycle of fault schedules.
    const ofCycle = chanceAt(count - (count % SCHEDULES_PER_CYCLE));
    const topology = generateOnce(ofCycle, (random) => drawCluster(adapter, random));
    if (topology === undefined) return [];
    const isLeaderKept = count % BATCHES_PER_LEADER !== 1;
    const leftOut = [
      ...(isLeaderKept ? ['changeLeader'] : []),
      ...((adapter.mode === 'async' && adapter.unsharedKinds) || []),
    ];
    const drawing = {
      ...walkOptionsOf(options),
      capabilities: new Set([...adapter.capabilities].filter((each) => !leftOut.includes(each))),
      topology,
      due: generateOnce(ofCycle, (random) => faultsDue(count, random)),
    };
    return drawBatch(drawing, BATCH_SIZE, this.#steering, chanceAt(count));
  }

  async *#playBatch(adapter: Adapter, scenarios: readonly Scenario[]): Trials {
    const members = scenarios
      .slice(0, Math.max(0, this.#runsToSpare()))
      .map((scenario) => this.#begin('batch', { scenario }, adapter));
    const batch = {};
    yield members.map((member) => ({ ...member, batch }));
    await retryTogether(
      this.#context,
      members.map(({ origin }) => origin),
      adapter,
    );
    saveCheckpoint(this.#context);
  }

  async *#play(source: RealTimeSource, plays: readonly Play[], adapter = this.#context.options.adapter): Trials {
    const trials = plays.slice(0, Math.max(0, this.#runsLeft())).map((play) => this.#begin(source, play, adapter));
    if (trials.length === 0) return;
    yield trials.map((trial) => ({ ...trial, onChecked: () => saveCheckpoint(this.#context) }));
    saveCheckpoint(this.#context);
  }

  /** Gives a scenario its number and its sizes, and has the steering learn from it. */
  #begin(source: RealTimeSource, { scenario, follow }: Play, adapter: Adapter): ScenarioTrial {
    this.#begun = Math.max(this.#begun, this.#context.totals.runs) + 1;
    const steer = this.#steering.follow();
    const both: Follow = (...step) => {
      follow?.(...step);
      steer(...step);
    };
    const sized = sizedInTurn(scenario, this.#begun - 1, this.#context.options.adapter);
    const origin = { scenario: inScopeOf(this.#context.options.suites, sized), run: this.#begun, source };
    return { origin, adapter, follow: both, survivesUnrest: true };
  }
}

/** Hands on trials while other work goes on, and then gives the result of that. */
async function* meanwhile<T>(work: Promise<T>, trials: Trials): AsyncGenerator<readonly ScenarioTrial[], T> {
  const ended = Promise.allSettled([work]);
  try {
    yield* trials;
  } finally {
    await ended;
  }
  return work;
}

/** A snapshot covers the whole cluster, so scenarios on shared data would disturb each other. */
function canShare(topology: Topology | undefined): boolean {
  return topology !== undefined && topology.sharedData === undefined;
}

/** Of the numbered jobs only the laws exist here, and those are done. */
function saveCheckpoint({ options, totals }: CampaignContext): void {
  options.onCheckpoint?.({ next: jobsOf(options).laws, open: [], tally: tallyOf(totals) });
}
