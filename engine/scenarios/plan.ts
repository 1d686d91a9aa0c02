import type { Abilities, Capability } from '../../adapters/adapter.ts';
import type { Profile } from '../../model/profile.ts';
import type { State } from '../../model/replication/state.ts';
import type { Command, Topology } from '../../model/scenario.ts';
import type { Suite } from '../../properties/questions/index.ts';
import type { Emphasis, Letter, Start } from './alphabet.ts';
import { dense } from './dense.ts';
import { lagByStalling } from './draws/rush.ts';
import { showBalanceLetter } from './draws/statements.ts';
import { emphases, type TabletSuite, withShows } from './emphasis.ts';
import { oneIn, oneOf, type Random } from './random.ts';
import { inRealTime, onCluster } from './realTime.ts';
import { drawEpisode } from './scripts/openings/episodes.ts';
import { drawSuite, isSharedDataSuite } from './suites.ts';

/** What is decided of a scenario before its first command. */
export interface Plan<S = State> {
  /** What the scenario is mostly about. */
  readonly suite: Suite;
  readonly topology: Topology;
  /** What is drawn first, in this order. */
  readonly opening: readonly Letter<S>[];
  /** What is drawn afterwards, each kind as often as it weighs. */
  readonly letters: readonly Letter<S>[];
  readonly length: number;
  /** Whether it ends with time for every repair. */
  readonly settles: boolean;
}

/** After so many letters that were drawn in vain it is looked which of them are enabled at all. */
const DRAWS_IN_VAIN = 50;

/** One in so many scenarios opens with a rare event. */
const EPISODE_ONE_IN = 3;

/** What a plan is drawn for. */
export interface PlanOptions extends Abilities {
  readonly profile: Profile;
  /** The suites that are judged, with commas between. */
  readonly suite?: string;
  /** The most commands before the scenario settles. */
  readonly length: number;
  /** The cluster that is there, when the scenario gets none of its own. */
  readonly topology?: Topology;
  /** The target is stepped, so that waiting is what costs most. */
  readonly isDense?: boolean;
}

/**
 * Draws a plan for a scenario about tablets.
 *
 * @param suite the suites of which one is emphasised, with commas between.
 * @throws RangeError when a suite is unknown or about something else.
 */
export function drawPlan(suite: string, options: PlanOptions, random: Random): Plan {
  const { length, capabilities, topology, profile } = options;
  const drawn = drawSuite(suite, capabilities, random);
  if (isSharedDataSuite(drawn)) throw new RangeError(`the suite '${drawn}' is not about tablets`);
  const usual = capabilities.has('virtualTime') ? inVirtualTime(drawn, options) : inRealTime(emphases[drawn], profile);
  const emphasis = profile.edition === undefined ? usual : withBalanceViews(usual);
  const plan = planOf(topology === undefined ? emphasis : onCluster(emphasis, topology), length, capabilities, random);
  const stalls =
    profile.loadsThrough !== 'eachReplica' && capabilities.has('virtualTime') && capabilities.has('stallPublish');
  return stalls ? { ...plan, opening: plan.opening.map(lagByStalling) } : plan;
}

/** About one in twenty commands looks at the views of balance. */
function withBalanceViews(emphasis: Emphasis): Emphasis {
  const more = (letters: readonly Letter[]): readonly Letter[] => [
    ...letters,
    ...Array.from({ length: Math.ceil(letters.length / 20) }, () => showBalanceLetter),
  ];
  return { ...emphasis, letters: more(emphasis.letters), calmLetters: more(emphasis.calmLetters) };
}

/** Where time costs nothing, scenarios also play rare events, and show their states to the properties of statements. */
function inVirtualTime(
  suite: TabletSuite,
  { profile, capabilities, topology, suite: judged, isDense }: PlanOptions,
): Emphasis {
  const isShown = suite !== 'operations' && judged?.split(',').includes('operations') === true;
  const own = isDense === true ? dense(emphases[suite]) : emphases[suite];
  const emphasis = isShown ? withShows(own) : own;
  if (topology !== undefined) return emphasis;
  const start = (random: Random): Start =>
    (oneIn(random, EPISODE_ONE_IN) ? drawEpisode(suite, profile, capabilities, random, isDense) : undefined) ??
    emphasis.start(random);
  return { ...emphasis, start };
}

/** Draws a plan for a scenario of at most `most` commands before it settles, with this emphasis. */
export function planOf<S>(
  emphasis: Emphasis<S>,
  most: number,
  capabilities: ReadonlySet<Capability>,
  random: Random,
): Plan<S> {
  const { topology, opening } = emphasis.start(random);
  return {
    suite: emphasis.suite,
    topology,
    opening: opening.filter(({ kind }) => capabilities.has(kind)),
    letters: drawLetters(emphasis, capabilities, random),
    length: drawLength(most, random),
    settles: oneIn(random, 2) && capabilities.has('heal'),
  };
}

/**
 * Draws the command that comes next among those that are enabled in this state.
 *
 * @param serial the number of the command in its scenario, from 1.
 * @returns undefined when nothing is enabled that the target can do.
 */
export function drawCommand<S>(
  { opening, letters }: Plan<S>,
  state: S,
  random: Random,
  serial: number,
): Command | undefined {
  const first = opening[serial - 1];
  const letter = first?.isEnabled(state) === true ? first : drawEnabled(letters, state, random);
  return letter?.draw(state, random, serial);
}

/** Drawing again until a letter is enabled is as fair as drawing among the enabled ones, and asks fewer of them. */
function drawEnabled<S>(letters: readonly Letter<S>[], state: S, random: Random): Letter<S> | undefined {
  for (let draws = 0; draws < DRAWS_IN_VAIN && letters.length > 0; draws += 1) {
    const letter = oneOf(random, letters);
    if (letter.isEnabled(state)) return letter;
  }
  const enabled = letters.filter((letter) => letter.isEnabled(state));
  return enabled.length === 0 ? undefined : oneOf(random, enabled);
}

/** Near the maximum, because short runs find almost nothing. */
function drawLength(most: number, random: Random): number {
  return oneIn(random, 8) ? 1 + random.below(most) : most - random.below(Math.max(1, Math.ceil(most / 4)));
}

/** Half of the runs do without some kinds of commands, so that others get room. */
function drawLetters<S>(
  emphasis: Emphasis<S>,
  capabilities: ReadonlySet<Capability>,
  random: Random,
): readonly Letter<S>[] {
  const letters = oneIn(random, 2) ? emphasis.letters : emphasis.calmLetters;
  const able = letters.filter(({ kind }) => capabilities.has(kind));
  if (oneIn(random, 2)) return able;
  const kinds = [...new Set(able.map(({ kind }) => kind))];
  const without = new Set(kinds.filter((kind) => !emphasis.indispensable.includes(kind) && oneIn(random, 3)));
  return able.filter(({ kind }) => !without.has(kind));
}
