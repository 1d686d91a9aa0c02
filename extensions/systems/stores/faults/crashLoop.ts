/**
 * Takes nodes down and starts them again many times within one step, which only a simulation can afford. A single crash
 * seldom hits the few milliseconds of an election or a recovery, and what one crash has damaged may show only after the
 * next. `Math.random` follows the scenario's seed.
 */

import * as fc from 'fast-check';
import { between, oneOf, optional } from '../../../../model/util/schema.ts';
import { counted } from '../../../../model/util/words.ts';
import { durations } from '../../../host/durations.ts';
import { type Countdown, canAim, strikeAmid } from './amid.ts';
import type { Action, Cluster, FaultStep } from './fault.ts';

/** What the crashes of a loop are aimed at. */
const focuses = ['elections', 'writes'] as const;

/** One of {@link focuses}. */
export type Focus = (typeof focuses)[number];

/** The parameters of a crash loop. */
export interface Repetition {
  readonly rounds?: number;
  /** `elections` when absent. */
  readonly during?: Focus;
}

/** How a fault takes nodes down. */
type TakeDown = (nodes: readonly string[], cluster: Cluster) => Promise<void>;

/** How often a round has each of its features. */
interface Shares {
  readonly allNodes: number;
  /** Of the other rounds. Only the leader's crash brings an election. */
  readonly leader: number;
  readonly burst: number;
  /** Of the aims. The others are at file operations. */
  readonly messages: number;
  /** Of each further crash. */
  readonly further: readonly number[];
}

const SHARES: Readonly<Record<Focus, Shares>> = {
  elections: { allNodes: 0.15, leader: 0.9, burst: 0.15, messages: 0.75, further: [0.8, 0.15] },
  writes: { allNodes: 0.4, leader: 0.2, burst: 1, messages: 0.2, further: [0.25] },
};

const USUAL_ROUNDS = 6;

/** So large a share of the nodes stays down for a moment. The others return while messages to them are under way. */
const DOWNTIME_SHARE = 0.15;

const chance = (share: number): boolean => Math.random() < share;
const upTo = (most: number): number => 1 + Math.floor(Math.random() * most);
const anyOne = (nodes: readonly string[]): string[] => nodes.slice(upTo(nodes.length) - 1).slice(0, 1);

/** A moment at which a node has just written or said something, and so could forget it. */
function drawAim({ messages }: Shares): Countdown {
  if (chance(messages)) return { from: chance(0.8) ? 'answer' : 'message', after: 1 };
  return chance(0.7) ? { from: 'now', after: upTo(upTo(4)) } : { from: 'new file', after: upTo(4) };
}

/** The kit does not know the store's timers, so short pauses are about as likely as long ones. */
function pause({ nodes: { run } }: Cluster): Promise<void> {
  return run.sleep(durations.simulation.aimMs(run.settleMs) ** Math.random());
}

async function drawVictims(
  running: readonly string[],
  shares: Shares,
  { roles, liveness }: Cluster,
): Promise<readonly string[]> {
  if (chance(shares.allNodes)) return running;
  const leader = chance(shares.leader) ? await roles.leader(liveness.patienceMs) : undefined;
  return leader !== undefined && running.includes(leader) ? [leader] : anyOne(running);
}

/** Gives the nodes that crash first in a round, at the instant at which they do: in a calm, or each amid its own writes. */
async function firstCrash(running: readonly string[], shares: Shares, cluster: Cluster): Promise<readonly string[]> {
  const { nodes, load, liveness } = cluster;
  const victims = await drawVictims(running, shares, cluster);
  if (!load.isRunning || !chance(shares.burst)) return pause(cluster).then(() => victims);
  await load.stir(liveness.refusalMs);
  if (canAim(nodes.driver) && chance(0.8)) {
    const aim = drawAim(shares);
    await Promise.all(victims.map((node) => strikeAmid([node], aim, nodes)));
  }
  return victims;
}

/** Gives the node that crashes while the cluster deals with an earlier crash, if one reaches the aim. */
async function furtherCrash(
  running: readonly string[],
  shares: Shares,
  { nodes }: Cluster,
): Promise<readonly string[]> {
  const struck = await strikeAmid(chance(0.75) ? running : anyOne(running), drawAim(shares), nodes);
  return struck === undefined ? [] : [struck];
}

/** The next round could repair the harm of this one, so a write and some reads come first. A driver may send each to another node. */
async function useStore({ nodes, client, liveness }: Cluster): Promise<void> {
  const { run } = nodes;
  const isWritten = async (): Promise<boolean> => (await client.write(liveness.patienceMs)) === 'ok';
  await run.sleep(Math.random() * liveness.patienceMs);
  if (!(await run.until(isWritten, durations.simulation.aimMs(run.settleMs)))) return;
  for (const _ of nodes.members) await client.read(liveness.patienceMs);
}

async function playRound(
  running: readonly string[],
  shares: Shares,
  cluster: Cluster,
  takeDown: TakeDown,
): Promise<void> {
  const { nodes } = cluster;
  const restart = async (victims: readonly string[]): Promise<void> => {
    await takeDown(victims, cluster);
    if (chance(DOWNTIME_SHARE)) await pause(cluster);
    await nodes.start(victims);
  };
  await restart(await firstCrash(running, shares, cluster));
  for (const share of shares.further)
    if (canAim(nodes.driver) && chance(share))
      await restart(await furtherCrash(nodes.running(running), shares, cluster));
  await useStore(cluster);
}

/** The first rounds of a shorter loop are the same, so one of these fails too if the last rounds did no harm. */
export function withFewerRounds(step: FaultStep & Repetition): readonly (FaultStep & Repetition)[] {
  const { rounds = 1 } = step;
  return [...new Set([Math.floor(rounds / 2), rounds - 1])].flatMap((fewer) =>
    fewer > 0 ? { ...step, rounds: fewer } : [],
  );
}

/**
 * The crash loop of a fault.
 * @param verb such as `crash`.
 */
export function crashLoop(name: string, verb: string, weight: number, takeDown: TakeDown): Action<Repetition> {
  return {
    name,
    description: `In each round, the kit will ${verb} and start one or all of these nodes, often hit another just after a message or a file operation, and then write and read.`,
    weight,
    isCrashLoop: true,
    hits: 'any',
    parameters: {
      schema: { rounds: optional(between(1, 1000)), during: optional(oneOf(focuses)) },
      arbitrary: fc.record({ rounds: fc.constant(USUAL_ROUNDS), during: fc.constantFrom(...focuses) }),
    },
    describe: (nodes, { rounds = USUAL_ROUNDS, during = 'elections' }) =>
      `${verb} and start any of ${nodes} during ${during}, in ${counted(rounds, 'round')}`,
    async apply({ nodes: hit, rounds = USUAL_ROUNDS, during = 'elections' }, cluster) {
      const { nodes } = cluster;
      for (let round = 0; round < rounds && nodes.running(hit).length > 0 && !nodes.run.isFailing; round += 1)
        await playRound(nodes.running(hit), SHARES[during], cluster, takeDown);
    },
  };
}
