import type { Abilities, Capability, ConfigSwitch, Stepping } from '../../../adapters/adapter.ts';
import type { DiskFault } from '../../../model/commands/unmodelled.ts';
import type { Profile } from '../../../model/profile.ts';
import type { State } from '../../../model/replication/state.ts';
import type { Command, Topology } from '../../../model/scenario.ts';
import type { Suite } from '../../../properties/questions/index.ts';
import { oneIn, oneOf, type Random } from '../random.ts';
import type { Row } from '../sourceTable.ts';
import type { CommandGenerator, Emphasis } from './generators.ts';

/** What is decided of a scenario before its first command. */
export interface Plan<S = State> {
  /** What the scenario is mostly about. */
  readonly suite: Suite;
  readonly topology: Topology;
  /** What is drawn first, in this order. */
  readonly opening: readonly CommandGenerator<S>[];
  /** What is drawn afterwards, each kind as often as it weighs. */
  readonly generators: readonly CommandGenerator<S>[];
  readonly length: number;
  /** Whether it ends with time for every repair. */
  readonly settles: boolean;
}

/** After this many draws of disabled generators, the enabled ones are listed. */
const DRAWS_IN_VAIN = 50;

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
  /** Every other random walk of a campaign gets tablets of unequal sizes. */
  readonly takesSkew?: boolean;
  /** This walk has them. */
  readonly isSkewed?: boolean;
  /** A dense walk also draws the commands that only such targets have. New faults are among those, so that they change no other walk. */
  readonly drawsDenseCommands?: boolean;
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
    generators: drawGenerators(emphasis, capabilities, random),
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
  { opening, generators }: Plan<S>,
  state: S,
  random: Random,
  serial: number,
): Command | undefined {
  const first = opening[serial - 1];
  const generator = first?.isEnabled(state) === true ? first : drawEnabled(generators, state, random);
  return generator?.draw(state, random, serial);
}

/** Drawing again until a generator is enabled is as fair as drawing among the enabled ones, and asks fewer of them. */
function drawEnabled<S>(
  generators: readonly CommandGenerator<S>[],
  state: S,
  random: Random,
): CommandGenerator<S> | undefined {
  for (let draws = 0; draws < DRAWS_IN_VAIN && generators.length > 0; draws += 1) {
    const generator = oneOf(random, generators);
    if (generator.isEnabled(state)) return generator;
  }
  const enabled = generators.filter((generator) => generator.isEnabled(state));
  return enabled.length === 0 ? undefined : oneOf(random, enabled);
}

/** Near the maximum, because short runs find almost nothing. */
function drawLength(most: number, random: Random): number {
  return oneIn(random, 8) ? 1 + random.below(most) : most - random.below(Math.max(1, Math.ceil(most / 4)));
}

/** Half of the runs do without some kinds of commands, so that others get room. */
function drawGenerators<S>(
  emphasis: Emphasis<S>,
  capabilities: ReadonlySet<Capability>,
  random: Random,
): readonly CommandGenerator<S>[] {
  const generators = oneIn(random, 2) ? emphasis.generators : emphasis.calmGenerators;
  const able = generators.filter(({ kind }) => capabilities.has(kind));
  if (oneIn(random, 2)) return able;
  const kinds = [...new Set(able.map(({ kind }) => kind))];
  const without = new Set(kinds.filter((kind) => !emphasis.indispensable.includes(kind) && oneIn(random, 3)));
  return able.filter(({ kind }) => !without.has(kind));
}

/** What scenarios are drawn from. */
export interface WalkOptions extends PlanOptions {
  /** The suites that are judged, with commas between; each scenario is mostly about one of them. */
  readonly suite: string;
  /** The kit plays the backends of the target. */
  readonly sharesFaults?: boolean;
  /** The target changes schemas, but only in the scenarios of one source. So `capabilities` lacks those commands. */
  readonly scriptsSchemaChanges?: boolean;
  /** Those that the target's code reads. */
  readonly switches?: readonly ConfigSwitch[];
  readonly targetSources?: TargetSources;
  /** With these, all scenarios are about them. */
  readonly diskFaults?: readonly DiskFault[];
}

/** The scenario sources that a target brings, by their place in the table of `sources.ts`. */
export interface TargetSources {
  /** For the checks inside the target. */
  inspection(options: WalkOptions): readonly Row[];
  schemaChanges(options: WalkOptions): readonly Row[];
  /** They replace the whole table. */
  sharedData(options: WalkOptions): readonly Row[];
  /** After so many runs with shared data, every kind of restore has been tried. */
  readonly runsForRestores?: number;
}

/** The contract of adapters cannot name the engine's types, so this member is added here. */
export interface SteppingWithSources extends Stepping {
  readonly sources?: TargetSources;
}

/** The sources that an adapter brings. */
export function sourcesOf({
  stepping,
}: {
  readonly stepping?: SteppingWithSources;
}): Pick<WalkOptions, 'targetSources'> {
  return stepping?.sources === undefined ? {} : { targetSources: stepping.sources };
}
