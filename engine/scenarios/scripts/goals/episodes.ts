import type { Capability } from '../../../../adapters/adapter.ts';
import { plainCluster } from '../../../../model/plainCluster.ts';
import type { Command, Scenario, Topology } from '../../../../model/scenario.ts';
import type { Suite } from '../../../../properties/questions/index.ts';
import type { Random } from '../../random.ts';
import { fitted } from '../../tablets/fitting.ts';
import type { WalkOptions } from '../../walking/plan.ts';
import type { Roles } from './script.ts';
import { type Script, type Stage, stagesOf } from './situation.ts';
import { disaster, protectedData } from './snapshots/restores.ts';
import { failingStore, killedFrontend, switchingOff } from './snapshots/retention.ts';
import { successiveSnapshots } from './snapshots/snapshots.ts';
import * as Backlogs from './tablets/backlogs.ts';
import {
  compactedVersions,
  laggingReplicas,
  loadDuringClone,
  missingReplicas,
  twoFullClones,
} from './tablets/clones.ts';
import { brokenDisk, decommissions, leavingBackend, lostData, newLeader, passingFault } from './tablets/members.ts';
import { unevenTable } from './tablets/moves.ts';
import { openLoads } from './tablets/openLoads.ts';
import { latePublication, stalledPublication, twoLaggingReplicas } from './tablets/publication.ts';
import { busyDestination, busySources, earlyHints, onlySource, withdrawnHints } from './tablets/queue.ts';
import { everyReplica, failingWrites, majority, oneReplica } from './tablets/quorum.ts';
import { badReplicas, laggingSurplus, surplusReplicas } from './tablets/removal.ts';
import { statements } from './tablets/statements.ts';
import { deadBackend, deadDestination, hangingClones } from './tablets/timeouts.ts';

/** Writes an episode for the cluster that is there. */
export type Author = (roles: Roles, topology: Topology) => Script;

/**
 * The plan for replicated tablets, the most valuable episode first. Those in one row need nothing but tables of their own, and run side by
 * side. One that must act between two rounds of the scheduler has the cluster to itself, even if it breaks nothing. Those up to the new leader
 * need no clone, which a frontend cannot make in its first 20 s.
 */
const forTablets: Groups = [
  [majority],
  [everyReplica],
  [oneReplica],
  [withdrawnHints],
  [newLeader],
  [twoFullClones, badReplicas, missingReplicas, earlyHints, statements],
  [laggingReplicas],
  [unevenTable],
  [busyDestination],
  [onlySource],
  [hangingClones],
  [deadBackend],
  [loadDuringClone],
  [failingWrites],
  [surplusReplicas],
  [busySources],
  [latePublication],
  [compactedVersions],
  [openLoads],
  [decommissions],
];

/** After a backend has left, a frontend needs up to 20 s until it knows the next one, so that episode is the very last. */
const lastForTablets: Groups = [
  [passingFault],
  [laggingSurplus],
  [stalledPublication],
  [twoLaggingReplicas],
  [deadDestination],
  [lostData],
  [brokenDisk],
  [leavingBackend],
];

/** The plan for shared data where the store is the kit's. Each episode has a cluster of its own. */
const forOwnStore: Groups = [[protectedData], [switchingOff], [failingStore], [disaster], [killedFrontend]];

/** Episodes in groups that run side by side. */
export type Groups = readonly (readonly Author[])[];

/** The episodes of the plan for this kind of cluster. No MUST depends on the `last` ones, which give way to those that one depends on. */
export function planFor(
  { sharedData }: Topology,
  capabilities?: ReadonlySet<Capability>,
): { readonly first: Groups; readonly last: Groups } {
  if (sharedData === undefined) return { first: forTablets, last: lastForTablets };
  if (capabilities?.has('failStore') === true) return { first: forOwnStore, last: [] };
  return { first: [[({ misses }, topology) => successiveSnapshots(topology, misses)]], last: [] };
}

const backlogs: readonly (readonly [Author, ...Suite[]])[] = [
  [Backlogs.droppedDatabase, 'replication'],
  [Backlogs.failingRepairs, 'operations'],
  [Backlogs.hangingRepair, 'operations'],
  [Backlogs.missedCommit, 'replication'],
  [Backlogs.emptiedBackend, 'replication', 'balancing'],
  [Backlogs.backlog, 'operations', 'balancing'],
  [Backlogs.crowdedTables, 'balancing'],
];

/** The slow episodes about these suites, for the time after the plan. */
export function backlogsFor({ sharedData }: Topology, chosen: readonly Suite[]): readonly Author[] {
  if (sharedData !== undefined) return [];
  return backlogs.filter(([, ...suites]) => suites.some((each) => chosen.includes(each))).map(([author]) => author);
}

/** A script as it is played once. */
export interface Episode {
  readonly scenario: Scenario;
  readonly stages: readonly Stage[];
  /** Why this target cannot play it. */
  readonly obstacle: string | undefined;
}

/** An episode that waits longer than this at a time is left out, as on a cluster that is not tuned. */
const LONGEST_SECONDS = 120;
/** Tables of the plan have up to three replicas. */
const FEWEST_BACKENDS = 3;

/** Writes an episode, with backends drawn for its roles. */
export function episodeOf(
  author: Author,
  options: WalkOptions,
  topology: Topology,
  random: Random,
  misses = 0,
): Episode {
  const { profile, suite, capabilities } = options;
  const all = topology.backends.map(({ name }) => name);
  const [one = '', other = ''] = [...all, ...all].slice(random.below(Math.max(1, all.length)));
  const roles = { one, other, all, profile, capabilities, misses, isPlayed: options.sharesFaults === true };
  const stages = stagesOf(author(roles, topology)).map((stage) => ({
    ...stage,
    commands: fitted(stage.commands, options).commands,
  }));
  const commands = stages.flatMap((stage) => stage.commands);
  return {
    scenario: { profile: profile.name, suite, topology, commands, choices: commands.map(() => []) },
    stages,
    obstacle: obstacleTo(commands, options, topology),
  };
}

const scriptsForTablets = [...forTablets.flat(), ...lastForTablets.flat(), ...backlogs.map(([author]) => author)];

/** How many scripts about tablets there are. */
export const scriptCount = scriptsForTablets.length;

/** The nth script about tablets, from 0, on a cluster of its own. Undefined after the last, and where the target cannot run it. */
export function scriptedScenario(nth: number, options: WalkOptions, random: Random): Scenario | undefined {
  return scriptedEpisode(nth, options, random)?.scenario;
}

/** The same script with its stages, which name the properties that it exercises. */
export function scriptedEpisode(nth: number, options: WalkOptions, random: Random): Episode | undefined {
  const author = scriptsForTablets[nth];
  if (author === undefined) return undefined;
  const simulated = { ...options, sharesFaults: true };
  const episode = episodeOf(author, simulated, plainCluster(FEWEST_BACKENDS + 1), random);
  return episode.obstacle === undefined && episode.scenario.commands.length <= options.length ? episode : undefined;
}

function obstacleTo(commands: readonly Command[], options: WalkOptions, topology: Topology): string | undefined {
  if (topology.sharedData === undefined && topology.backends.length < FEWEST_BACKENDS)
    return `they take ${FEWEST_BACKENDS} backends`;
  const lacking = new Set(fitted(commands, options).lacking);
  if (lacking.size > 0) return `the target cannot do ${[...lacking].join(', ')}`;
  const isSlow = commands.some((command) => command.do === 'advance' && command.seconds > LONGEST_SECONDS);
  return isSlow ? `they take waits of over ${LONGEST_SECONDS} s (see --tune)` : undefined;
}
