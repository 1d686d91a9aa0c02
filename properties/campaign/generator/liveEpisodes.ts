import type { Command, Scenario } from '../../../model/scenario.ts';
import type { Suite } from '../../judging/index.ts';
import { failingWrites, missedCommit, readCopies, stalledPublication } from './live/loads.ts';
import { crowdedTables, emptiedBackend, undisturbedMoves } from './live/moves.ts';
import {
  backlog,
  busyDestination,
  competingRepairs,
  droppedDatabase,
  failingRepairs,
  hangingRepair,
  lostBackend,
} from './live/repairs.ts';
import type { Cast } from './live/script.ts';
import { edgeStatements } from './live/statements.ts';
import type { Random } from './random.ts';
import type { WalkOptions } from './walk.ts';

/**
 * Scripted scenarios for a running cluster. Backlogs, timeouts and moves take a minute to build up, so among the few scenarios that
 * there is time for, a random walk hardly ever gets there.
 */

/** An episode that would wait longer than this is left out, as on a cluster that is not tuned. */
const LONGEST_SECONDS = 120;
/** Three replicas and a backend to spare. */
const FEWEST_BACKENDS = 4;

interface Episode {
  readonly script: (cast: Cast) => readonly Command[];
  readonly suites: readonly Suite[];
  /** The MUSTs that little else exercises. */
  readonly aims: readonly string[];
}

/** What a certificate needs comes first. */
const episodes: readonly Episode[] = [
  { script: edgeStatements, suites: ['operations'], aims: ['SQL-9', 'SQL-10', 'SQL-14', 'CK-7'] },
  { script: failingWrites, suites: ['replication'], aims: ['WQ-7', 'WQ-20'] },
  { script: competingRepairs, suites: ['replication', 'operations', 'balancing'], aims: ['SC-2', 'SC-3', 'SL-12'] },
  { script: failingRepairs, suites: ['operations'], aims: ['CK-5'] },
  { script: emptiedBackend, suites: ['replication', 'balancing'], aims: ['SL-9', 'LB-10'] },
  { script: readCopies, suites: ['replication'], aims: ['CL-4', 'CL-8'] },
  { script: stalledPublication, suites: ['replication'], aims: ['WQ-16'] },
  { script: busyDestination, suites: ['operations', 'balancing'], aims: ['SL-6', 'CK-4'] },
  { script: undisturbedMoves, suites: ['balancing'], aims: ['LB-18'] },
  { script: droppedDatabase, suites: ['replication'], aims: [] },
  { script: lostBackend, suites: ['replication'], aims: [] },
  { script: hangingRepair, suites: ['operations'], aims: [] },
  { script: backlog, suites: ['operations', 'balancing'], aims: [] },
  { script: crowdedTables, suites: ['balancing'], aims: [] },
  { script: missedCommit, suites: ['replication'], aims: [] },
];

/**
 * The episodes about these suites that the target can play, with backends drawn for their roles.
 * @param wanted ids of properties; if given, only the episodes that aim at one of them are drawn
 */
export function drawEpisodes(
  { profile, suite, capabilities, topology }: WalkOptions,
  random: Random,
  wanted?: readonly string[],
): Scenario[] {
  if (topology === undefined || topology.backends.length < FEWEST_BACKENDS) return [];
  const all = topology.backends.map(({ name }) => name);
  const [one = '', other = ''] = [...all, ...all].slice(random.below(all.length));
  const isPossible = (command: Command): boolean =>
    capabilities.has(command.do) && (command.do !== 'advance' || command.seconds <= LONGEST_SECONDS);
  return episodes
    .filter(({ suites }) => suites.some((each) => suite.split(',').includes(each)))
    .filter(({ aims }) => wanted === undefined || aims.some((id) => wanted.includes(id)))
    .map(({ script }) => script({ one, other, all, profile }))
    .filter((commands) => commands.every(isPossible))
    .map((commands) => ({ profile: profile.name, suite, topology, commands, choices: commands.map(() => []) }));
}
