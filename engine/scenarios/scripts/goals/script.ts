import type { Capability, Observation, TabletView } from '../../../../adapters/adapter.ts';
import {
  createTable,
  replicate,
  rounds,
  setting,
  slotsPerPath,
  times,
  wait,
} from '../../../../model/commands/script.ts';
import type { Profile } from '../../../../model/profile.ts';
import type { Command } from '../../../../model/scenario.ts';
import { Cluster } from '../../../../properties/questions/index.ts';

/** The backends in the roles of an episode, and what is known of the target. */
export interface Roles {
  readonly one: string;
  readonly other: string;
  readonly all: readonly string[];
  /** The numbers in force. */
  readonly profile: Profile;
  readonly capabilities: ReadonlySet<Capability>;
  /** How often the episode was played before, and has missed one of its situations. */
  readonly misses: number;
  /** The kit plays the backends. Only those know all fields of a fault. */
  readonly isPlayed?: boolean;
}

/** A release picks moves and ages waiting tasks this often. SC-5 allows three such rounds. */
export const STATISTICS_MS = 20_000;

/** The fewest slots that a release allows. */
export const fewSlots = slotsPerPath(2);

/** A release waits five seconds for a backend that does not publish, although a quorum has. */
export const quickPublication = setting('quorum_publish_wait_time_ms', 1_000);

/** Creates a table with one partition. */
export function table(name: string, replicationNum: number, buckets: number, writeQuorum = 'ONE'): Command {
  return createTable({ table: name, replicationNum, buckets, writeQuorum });
}

/** Reads the first tablet of a table from every backend. Those that have none of it refuse. */
export function readEverywhere(name: string, { all }: Roles): Command[] {
  return all.map((backend) => ({ do: 'readReplica', table: name, partition: 'p1', bucket: 0, backend }));
}

/** Commands that make a situation likelier, without those that the target cannot carry out. */
export function ifSupported({ capabilities }: Roles, ...commands: readonly Command[]): Command[] {
  return commands.filter((command) => capabilities.has(command.do));
}

/**
 * A table with a replica of each tablet on every backend. The last ones are added by repairs: made at once, all tablets would list their
 * backends in one order, and a target that takes the first of several would decide alike for all of them.
 */
export function tableEverywhere(name: string, buckets: number, { all, profile }: Roles): Command[] {
  return [
    table(name, all.length - 1, buckets),
    replicate(name, all.length),
    { do: 'repairTable', table: name },
    wait(queueingMs(profile) + CLOSE_LOOKS * profile.schedulerIntervalMs),
  ];
}

/** A repair is queued, runs and is cleaned up within so many rounds. Some properties can judge it only if they see each of them. */
const CLOSE_LOOKS = 6;

/**
 * Waits this long in all, at first with a look after each round. No wait lasts once the cluster is at rest, so that only a wrong decision
 * costs the time that it takes to prove it.
 */
export function untilRest(ms: number, profile: Profile): Command[] {
  const eachMs = Math.max(profile.checkerIntervalMs, STATISTICS_MS / 2);
  const leftMs = ms - CLOSE_LOOKS * profile.schedulerIntervalMs;
  return [...rounds(CLOSE_LOOKS, profile), ...times(Math.max(0, Math.ceil(leftMs / eachMs)), [wait(eachMs)])];
}

/** A release calls a backend dead after the fourth missed heartbeat. */
export function deathMs({ heartbeatIntervalMs }: Profile): number {
  return 5 * heartbeatIntervalMs;
}

/** The first round of the checker may only start the delay of a repair. */
export function queueingMs({ checkerIntervalMs, repairDelayMs }: Profile): number {
  return 2 * (checkerIntervalMs + repairDelayMs);
}

/** Until a repair that has no delay has been queued and has begun. */
export function startMs({ checkerIntervalMs, schedulerIntervalMs }: Profile): number {
  return checkerIntervalMs + schedulerIntervalMs;
}

/** A little longer than CK-1 lets an unhealthy tablet go without a task. */
export function neglectMs({ backendDownToleranceMs, repairDelayMs, checkerIntervalMs }: Profile): number {
  return backendDownToleranceMs + 3 * repairDelayMs + 4 * checkerIntervalMs;
}

/** Whether a look shows such a tablet. */
export function someTablet(seen: Observation, isSuch: (tablet: TabletView) => boolean): boolean {
  return Cluster.allTablets(seen).some(isSuch);
}
