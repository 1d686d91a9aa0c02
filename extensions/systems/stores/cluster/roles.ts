/**
 * Resolves the roles by which scenario steps refer to nodes, such as `leader` or `follower1`, into the names of a
 * store's nodes. It asks the driver which node leads.
 */

import { durations } from '../../../host/durations.ts';
import { wrongAnswer } from '../../history/answers.ts';
import { MethodFailure, type Run } from '../../history/run.ts';
import { replicationOf } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import { rolesOf } from '../goals/shorthands.ts';
import { movingRoles, type NodeRef, wordsFor } from '../goals/step.ts';
import { isLeaderless } from '../state/quorum.ts';
import type { Nodes } from './nodes.ts';

/** The roles on one open system. */
export class Roles {
  private readonly driver: Store;
  private readonly run: Run;
  private readonly nodes: Nodes;
  #names = new Map<NodeRef, string>();

  constructor(driver: Store, run: Run, nodes: Nodes) {
    this.driver = driver;
    this.run = run;
    this.nodes = nodes;
  }

  /** Gives out the roles for a scenario. Where no node leads, the last one is called the leader. */
  async assign(): Promise<void> {
    const { driver, run } = this;
    const { members } = this.nodes;
    const leader = await this.#runningLeader(run.settleMs);
    if (leader === undefined && replicationOf(driver).leader)
      throw new MethodFailure('leader', run.problemWith('leader') ?? 'names no node, though all run');
    const ranked = members.toSorted((one, other) => Number(one === leader) - Number(other === leader));
    const places = members.map((node, nth) => [`node${nth + 1}`, node] as const);
    this.#names = new Map([
      ...places,
      ...ranked.map((node, rank) => [rolesOf({ nodes: members })[rank] ?? '', node] as const),
    ]);
    run.observe('leader', ranked.at(-1));
  }

  /** Such as `a (leader)`. */
  describe(ref: NodeRef): string {
    const node = ref === 'lastStarted' ? this.nodes.lastStarted[0] : this.#names.get(ref);
    const leads = node === this.#names.get('leader') && !isLeaderless(this.driver);
    return node === undefined ? wordsFor(ref) : `${node}${leads ? ' (leader)' : ''}`;
  }

  /** @param electionMs how long to wait for a leader, if a role depends on who that is. */
  async named(refs: readonly NodeRef[], electionMs: number): Promise<readonly string[]> {
    const { members, lastStarted } = this.nodes;
    const needsLeader = refs.some((ref) => movingRoles.has(ref) && ref !== 'lastStarted');
    const newLeader = needsLeader ? await this.#runningLeader(electionMs) : undefined;
    const newFollowers = members.filter((node) => node !== (newLeader ?? this.#names.get('leader')));
    const moving: Readonly<Record<NodeRef, string | readonly string[] | undefined>> = {
      newLeader,
      newFollower: newFollowers[0],
      newFollowers,
      lastStarted: lastStarted[0],
    };
    const named = new Set(refs.flatMap((ref) => this.#names.get(ref) ?? moving[ref] ?? []));
    return [...named].filter((node) => members.includes(node));
  }

  /** The node that leads now, if the driver names one within `ms`. */
  async leader(ms?: number): Promise<string | undefined> {
    const driver = replicationOf(this.driver);
    if (driver.leader === undefined) return driver.fixedLeader;
    const ask = async (): Promise<string | undefined> => {
      const leader = (await driver.leader?.()) || undefined;
      if (leader !== undefined && this.nodes.membership.left.has(leader)) return undefined;
      if (leader !== undefined && !this.nodes.members.includes(leader))
        throw wrongAnswer('leader', leader, 'one of the nodes');
      return leader;
    };
    return this.run.attempt({ method: 'leader', kept: (value) => ({ value }) }, ask, ms);
  }

  /** Waits up to `ms` until the driver names another leader than the one with which the scenario began. */
  async awaitSuccessor(ms: number): Promise<void> {
    const former = this.#names.get('leader');
    await this.run.until(
      async () => ((await this.leader(Math.min(ms, durations.waits.askForLeaderMs))) ?? former) !== former,
      ms,
    );
  }

  async #runningLeader(ms: number): Promise<string | undefined> {
    let leader: string | undefined;
    const isKnown = await this.run.until(async () => {
      leader = await this.leader(ms);
      return replicationOf(this.driver).leader === undefined || this.nodes.running().some((node) => node === leader);
    }, ms);
    return isKnown ? leader : undefined;
  }
}
