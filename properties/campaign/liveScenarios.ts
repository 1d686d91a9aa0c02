import { type SyncAdapter, UnrestError } from '../../adapters/adapter.ts';
import type { Topology } from '../../model/scenario.ts';
import type { Property } from '../judging/index.ts';
import { coverageGuided, type Seek } from './generator/coverageGuided.ts';
import { drawFaultless } from './generator/faultless.ts';
import type { Random } from './generator/random.ts';
import { seeded, seededForRun } from './generator/seeded.ts';
import type { WalkOptions } from './generator/walk.ts';
import { jobsOf } from './jobs.ts';
import { inLanes } from './lanes.ts';
import { backlogsFor, type Episode, episodeOf } from './plan/episodes.ts';
import { Plan, type Play } from './plan/plan.ts';
import type { SituationResult } from './plan/progress.ts';
import { judgeScenario, scenariosEnd, type Underway, walkOptionsOf } from './scenarios.ts';
import { tallyOf } from './tally.ts';
import { isOver } from './timeLimit.ts';

/** So many scenarios without faults share the cluster at a time, for this part of the time after the plan. */
const SIDE_BY_SIDE = 12;
const SHARED_TIME = 0.4;
/** They come in batches, at whose end the cluster waits for the slowest. */
const BATCH = 4 * SIDE_BY_SIDE;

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
 * the next one is chosen meanwhile. Between two of them, scenarios without faults run side by side.
 */
export class LiveSearch {
  readonly #underway: Underway;
  readonly #random: Random;
  readonly #seek: Seek;
  readonly #plan: Plan | undefined;
  readonly #backlogs: Episode[];
  #turn = 0;

  constructor(underway: Underway, reference: SyncAdapter) {
    const { options, judged, gathered } = underway;
    const { topology } = options.adapter;
    const drawing = walkOptionsOf(options);
    const isChosen = ({ suite }: Property): boolean => options.suites.includes(suite);
    const length = canShare(topology) ? Math.min(options.length, MOST_COMMANDS) : options.length;
    // A campaign that is resumed must not draw its first scenarios again.
    const random = gathered.runs === 0 ? seeded(options.seed) : seededForRun(options.seed, gathered.runs);
    this.#underway = underway;
    this.#random = random;
    const seekOn = (where: WalkOptions): Seek =>
      coverageGuided({ ...where, length }, reference, judged.filter(isChosen), this.#isExercised);
    const { topology: _, ...anywhere } = drawing;
    const [usual, other] = [seekOn(drawing), options.adapter.takesAnyTopology === true ? seekOn(anywhere) : undefined];
    this.#seek = (from) => (other !== undefined && this.#turn % OTHER_CLUSTER_EVERY === 1 ? other(from) : usual(from));
    this.#plan = topology && new Plan({ ...drawing, topology }, random, options.properties.filter(isChosen), judged);
    const slow =
      topology && backlogsFor(topology, options.suites).map((each) => episodeOf(each, drawing, topology, random));
    this.#backlogs = (slow ?? []).filter(({ obstacle }) => obstacle === undefined);
  }

  /** Whether more scenarios are wanted, and there is time for them. */
  get isOpen(): boolean {
    return this.#runsLeft() > 0;
  }

  /** What became of the situations of the plan. */
  get situations(): readonly SituationResult[] {
    return this.#plan?.results() ?? [];
  }

  /**
   * Judges scenarios until their number or their time is reached. It can be called again when there is more time.
   *
   * @throws TargetError when the conversation breaks.
   */
  async run(): Promise<void> {
    await this.#playOpenEpisodes();
    // What has missed its moment gets a second chance at once.
    await this.#playOpenEpisodes();
    const sharing = timeShare();
    let chosen = this.isOpen ? await this.#seek(this.#random) : undefined;
    while (chosen !== undefined && this.isOpen) {
      this.#turn += 1;
      const next = this.#runsLeft() > 1 ? this.#seek(this.#random) : undefined;
      [chosen] = await Promise.all([next, this.#play([{ scenario: chosen }])]);
      if (this.#turn % REPLAY_EVERY === 0) await this.#playOpenEpisodes();
      while (this.#runsToSpare() > 0 && sharing.isBelow(SHARED_TIME)) await sharing.spend(() => this.#playFaultless());
      if (this.#turn % BACKLOG_EVERY === 0) await this.#play(this.#backlogs.splice(0, 1));
    }
  }

  readonly #isExercised = (id: string): boolean => (this.#underway.gathered.exercised.get(id) ?? 0) > 0;

  #runsLeft(): number {
    const { options, gathered } = this.#underway;
    return isOver(scenariosEnd(this.#underway)) ? 0 : options.runs - gathered.runs;
  }

  #runsToSpare(): number {
    return canShare(this.#underway.options.adapter.topology) ? this.#runsLeft() - RUNS_KEPT : 0;
  }

  async #playOpenEpisodes(): Promise<void> {
    for (const plays of this.#plan?.pass(this.#isExercised) ?? []) await this.#play(plays);
  }

  #playFaultless(): Promise<void> {
    const drawing = walkOptionsOf(this.#underway.options);
    const length = Math.min(BATCH, this.#runsToSpare());
    return this.#play(Array.from({ length }, () => ({ scenario: drawFaultless(drawing, this.#random) })));
  }

  #play(plays: readonly Play[]): Promise<void> {
    return judgeTogether(this.#underway, plays.slice(0, Math.max(0, this.#runsLeft())));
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

/** When one scenario breaks off, the others still end and clean up before the campaign does. */
async function judgeTogether(underway: Underway, plays: readonly Play[]): Promise<void> {
  const first = underway.gathered.runs + 1;
  const errors: unknown[] = [];
  await inLanes(SIDE_BY_SIDE, plays.entries(), async ([nth, { scenario, follow }]) => {
    if (errors.length > 0 || isOver(scenariosEnd(underway))) return;
    await judgeScenario(underway, scenario, first + nth, follow).catch((error: unknown) => {
      if (!(error instanceof UnrestError)) errors.push(error);
    });
    if (errors.length === 0) saveCheckpoint(underway);
  });
  if (errors.length > 0) throw errors[0];
}

/** Of the numbered jobs only the laws exist here, and those are done. */
function saveCheckpoint({ options, gathered }: Underway): void {
  options.onCheckpoint?.({ next: jobsOf(options).laws, open: [], tally: tallyOf(gathered) });
}
