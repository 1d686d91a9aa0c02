import type { SyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { variantsUnder, variedAdapter } from '../../adapters/variants/catalog.ts';
import { type Random, seeded } from '../../engine/index.ts';
import { showHistory } from '../../model/commands/script.ts';
import type { Profile } from '../../model/profile.ts';
import { type Rules, referenceRules } from '../../model/replication/rules.ts';
import type { Command, Scenario } from '../../model/scenario.ts';
import { referenceSnapshotRules, type SnapshotRules } from '../../model/snapshot/rules.ts';
import type { Sight } from './expectation.ts';
import { sighting } from './sights.ts';

/** So many members mix variants, decide by chance, and have clocks of their own. */
const MIXED = 40;
const VARIANTS_OF_A_MIX = 6;

/** More than the free decisions of most commands; the rest are 0. */
const DECISIONS = 48;

/** Of two systems, one may notice a crash or end a step of a job at once, and the other a few seconds later. */
const MOST_DRIFT_SECONDS = 12;

/** A sound system. It runs a scenario and gives what is seen after each command. */
export type Member = (scenario: Scenario) => readonly Sight[];

/** Runs scenarios on a system as they are written. */
export function memberOf(adapter: SyncAdapter): Member {
  return ({ topology, commands, choices }) => {
    const [session, sight] = [adapter.open(topology), sighting()];
    return commands.map((command, nth) => sight(session.apply(command, choices[nth] ?? []), session.observe()));
  };
}

/**
 * Sound systems that differ in all that the kit knows the documents to leave open: each sound variant by itself, mixes of them, and some that act sooner.
 * What one of them does otherwise cannot be expected.
 *
 * @param seed of the mixes. Another one gives a panel that has had no say in the expectations.
 */
export function panelOf(profile: Profile, hasSharedData: boolean, seed = 0): readonly Member[] {
  const variants = variantsUnder(profile).filter(({ clauses }) =>
    clauses.some((id) => id.startsWith(hasSharedData ? 'S' : 'R')),
  );
  const random = seeded(seed);
  const mixes = Array.from({ length: MIXED }, (_, nth) => {
    const mix = variants.filter(() => nth % 2 === 1 && random.below(variants.length) < VARIANTS_OF_A_MIX);
    return wayward(variedAdapter(profile, mix), seed * MIXED + nth);
  });
  return [
    ...mixes,
    ...(hasSharedData ? offBeat : restless)(profile, seed),
    ...variants.map((variant) => memberOf(variedAdapter(profile, [variant]))),
  ];
}

/**
 * Systems that begin their first snapshot at ON, so that every job has another number than on the reference, and systems that count
 * the interval from the end of a job, so that each comes later.
 */
function offBeat(profile: Profile, seed: number): readonly Member[] {
  const dues: readonly SnapshotRules['jobDueMs'][] = [
    ({ lastStartedMs, onSinceMs }, intervalMs) =>
      lastStartedMs === undefined ? onSinceMs : lastStartedMs + intervalMs,
    (...given) => referenceSnapshotRules.jobDueMs(...given) + 1000 * MOST_DRIFT_SECONDS,
  ];
  return dues.flatMap((jobDueMs) => {
    const snapshotRules = { ...referenceSnapshotRules, jobDueMs };
    const adapter = memoryAdapter(profile, { rules: referenceRules, snapshotRules });
    return [memberOf(adapter), wayward(adapter, seed + 1)];
  });
}

/**
 * Balancers that move a replica to any backend with less load, even if that one then has more. The documents do not say when to stop, so
 * wherever a backend is free, nobody knows where a replica lies after a wait.
 */
function restless(profile: Profile, seed: number): readonly Member[] {
  const rules: Rules = {
    ...referenceRules,
    balancesBetween: (source, destination) => source !== destination && source !== 'LOW' && destination !== 'HIGH',
    improves: (source, destination) => source.before > destination.before,
  };
  const adapter = memoryAdapter(profile, { rules });
  const quick = memoryAdapter({ ...profile, statisticsIntervalMs: 5_000 }, { rules });
  return [adapter, quick].flatMap((each) => [memberOf(each), wayward(each, seed + 1), wayward(each, seed + 2)]);
}

/**
 * Whether balancing may be expected. It is no capability, and a small system has none. Nor can that show the history of its
 * scheduler to an operator, so that it skips a case which looks there.
 */
export function watchesBalancing(commands: readonly Command[]): boolean {
  return commands.some((command) => command.do === 'showProc' && command.path === showHistory.path);
}

/** Where balancing may not be expected, a system without it has a say too. */
export function withoutBalancing({ commands, topology }: Scenario, profile: Profile): readonly Member[] {
  if (watchesBalancing(commands) || topology.sharedData !== undefined) return [];
  return [memberOf(memoryAdapter(profile, { rules: { ...referenceRules, mostMoves: () => 0 } }))];
}

/** A member whose rounds fall on other moments, who is quicker or slower, and who takes each free decision by chance. */
function wayward(adapter: SyncAdapter, seed: number): Member {
  return ({ topology, commands }) => {
    const random = seeded(seed);
    // Many systems break ties by the order of the backends.
    const backends = topology.backends
      .map((backend) => ({ backend, rank: random.below(1_000) }))
      .sort((left, right) => left.rank - right.rank)
      .map(({ backend }) => backend);
    const [session, sight] = [adapter.open({ ...topology, backends }), sighting()];
    const apply = (command: Command) => session.apply(command, decisions(random));
    // The interval of snapshots is documented. How long a repair takes is not.
    const pace = topology.sharedData === undefined ? ([0.5, 1, 2][seed % 3] ?? 1) : 1;
    const drifts = seed % 4 < 2;
    const drift = (): number => (drifts ? random.below(MOST_DRIFT_SECONDS + 1) : 0);
    if (topology.sharedData === undefined) apply({ do: 'advance', seconds: 1 + random.below(60) });
    return commands.map((command) => {
      const seconds = (command.do === 'advance' ? Math.ceil(command.seconds * pace) : 0) + drift();
      const outcome = command.do === 'advance' ? apply({ ...command, seconds }) : apply(command);
      if (command.do !== 'advance' && seconds > 0) apply({ do: 'advance', seconds });
      return sight(outcome, session.observe());
    });
  };
}

function decisions(random: Random): readonly number[] {
  const first = random.below(2 ** 30);
  // One draw for each would cost more than the command.
  return Array.from(
    { length: DECISIONS },
    (_, nth) => Math.imul(first ^ Math.imul(nth, 0x9e3779b1), 0x85ebca6b) >>> 12,
  );
}
