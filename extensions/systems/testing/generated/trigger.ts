/**
 * Watches the calls to a generated store's driver, and sets off the store's planted flaw when its condition holds: a
 * certain fault hits a certain role, such as the leader, idle or under load, for the nth time.
 */

import type { Answer } from '../../stores/driver/store.ts';
import { pause } from '../memoryCluster.ts';
import { cutOffBy } from './account.ts';
import type { GeneratedDriver } from './soundStore.ts';

/** The faults under which a flaw can strike. A power loss and a shutdown also end the process, and so count as a crash too. */
export const triggerFaults = [
  'crash',
  'freeze',
  'partition',
  'power',
  'disk-full',
  'corruption',
  'rolling-restart',
  'empty disk',
] as const;

type TriggerFault = (typeof triggerFaults)[number];

/** What the fault must hit. `one node` is for designs without a leader. */
export const roles = ['the leader', 'a follower', 'one node', 'a majority', 'all nodes'] as const;

/** When a flaw strikes. */
export interface Condition {
  readonly fault: TriggerFault;
  readonly role: (typeof roles)[number];
  readonly load: 'always' | 'idle' | 'under load';
  /** It strikes from the nth time on at which all of the above holds, on one store. */
  readonly nth: number;
  /** A timeout: it strikes only once the fault has lasted so long. */
  readonly afterMs?: number;
  /** A page or a buffer: it strikes only once so many writes were stored during the fault. */
  readonly afterWrites?: number;
}

/** How long an empty disk counts as a fault. */
export const REFILL_MS = 3000;

/** Sets off a flaw, and tells its effect where it strikes. */
export interface Trigger {
  /** Whether the condition holds now. */
  readonly isActive: boolean;
  /** The nodes that have the fault. */
  readonly hit: ReadonlySet<string>;
  /** The nodes that are known not to run. */
  readonly down: ReadonlySet<string>;
  /** The node that led when the fault began. */
  readonly leader: string | undefined;
  /** The key on which it has struck last, if that was on one. */
  readonly key?: string | undefined;
  /** Called each time that the condition begins to hold. */
  onStrike: () => void;
  /** The same driver, with its calls noted. */
  watching(driver: GeneratedDriver): GeneratedDriver;
}

/** Waits for a fault on a role. */
export class FaultTrigger implements Trigger {
  private readonly condition: Condition;
  private readonly sound: GeneratedDriver;
  private readonly callMs: number;
  isActive = false;
  readonly hit = new Set<string>();
  readonly down = new Set<string>();
  leader: string | undefined;
  onStrike = (): void => {};
  #matches = false;
  #times = 0;
  #writing = 0;
  /** What is still missing for a strike, while the rest of the condition holds. */
  #waiting: { writes: number } | undefined;

  constructor(condition: Condition, sound: GeneratedDriver, callMs: number) {
    this.condition = condition;
    this.sound = sound;
    this.callMs = callMs;
  }

  watching(driver: GeneratedDriver): GeneratedDriver {
    const { putKey, deleteKey } = driver;
    const write = (id: string, value?: string): Promise<Answer> => {
      this.#noteWrite();
      return this.#counting(driver.write(id, value));
    };
    const keys = putKey && {
      putKey: (key: string, value: string) => this.#counting(putKey(key, value)),
      deleteKey: (key: string) => this.#counting(deleteKey?.(key)),
    };
    return Object.assign({ ...driver }, this.#watchedFaults(), { write, ...keys });
  }

  /** The members of the sound driver that begin and end faults. */
  #watchedFaults(): Partial<GeneratedDriver> {
    const { sound } = this;
    const stop = (node: string) =>
      this.#during('crash', [node], () => sound.stop(node)).finally(() => this.down.add(node));
    const start = (node: string) => {
      this.down.delete(node);
      this.#end(['crash', 'power', 'rolling-restart'], [node]);
    };
    return {
      stop,
      start: async (node) => {
        start(node);
        return sound.start(node);
      },
      replace: async (node) => {
        start(node);
        this.#end(['corruption'], [node]);
        setTimeout(() => this.#end(['empty disk'], [node]), REFILL_MS);
        return this.#during('empty disk', [node], async () => sound.replace?.(node));
      },
      ...(sound.freeze && {
        freeze: (node: string, on: boolean) => {
          if (on) this.down.add(node);
          else this.down.delete(node);
          return this.#toggle('freeze', node, on, async () => sound.freeze?.(node, on));
        },
      }),
      ...(sound.cutPower && this.#watchedDisks()),
      cutLinks: (links) => {
        this.#end(['partition'], sound.nodes);
        return this.#during('partition', cutOffBy(links, sound.nodes), async () => sound.cutLinks?.(links));
      },
      stopGracefully: (node) => this.#during('rolling-restart', [node], async () => sound.stopGracefully?.(node)),
    };
  }

  /** Counts a write as load while it is under way, but not for longer than a healthy write can take. */
  #noteWrite(): void {
    this.#writing += 1;
    setTimeout(() => {
      this.#writing -= 1;
    }, this.callMs - 1);
  }

  /** Counts a write if it is acknowledged. */
  async #counting(sent: Promise<Answer> | undefined): Promise<Answer> {
    const answer = (await sent) ?? 'unknown';
    if (answer === 'ok' && this.#waiting !== undefined && --this.#waiting.writes <= 0) this.#strike(this.#waiting);
    return answer;
  }

  #watchedDisks(): Partial<GeneratedDriver> {
    const { sound } = this;
    return {
      fillDisk: (node, on) => this.#toggle('disk-full', node, on, async () => sound.fillDisk?.(node, on)),
      cutPower: (nodes) => this.#during('power', nodes, async () => sound.cutPower?.(nodes)),
      damageFile: (node, ...how) => this.#during('corruption', [node], async () => sound.damageFile?.(node, ...how)),
    };
  }

  #arm(): void {
    const { afterMs, afterWrites } = this.condition;
    const waiting = { writes: afterWrites ?? Number.POSITIVE_INFINITY };
    this.#waiting = waiting;
    if (afterMs !== undefined) setTimeout(() => this.#strike(waiting), afterMs);
    else if (afterWrites === undefined) this.#strike(waiting);
  }

  #strike(waiting: object): void {
    if (this.#waiting !== waiting || !this.#matches) return;
    this.#waiting = undefined;
    this.isActive = true;
    this.onStrike();
  }

  #toggle(fault: TriggerFault, node: string, on: boolean, call: () => Promise<unknown>): Promise<unknown> {
    if (!on) this.#end([fault], [node]);
    return this.#during(fault, on ? [node] : [], call);
  }

  /** The condition is looked at a moment later, when the calls for the other nodes of the same step have come too. */
  async #during(fault: TriggerFault, nodes: readonly string[], call: () => Promise<unknown>): Promise<unknown> {
    if (fault !== this.condition.fault || nodes.length === 0) return call();
    const { sound } = this;
    const isFirst = this.hit.size === 0;
    for (const node of nodes) this.hit.add(node);
    if (isFirst && 'quorum' in sound) this.leader = sound.fixedLeader ?? (await sound.leader?.());
    await pause(1);
    const proof = await call();
    const matches = this.#role === this.condition.role;
    const begins = matches && !this.#matches && this.#hasWantedLoad;
    this.#matches = matches;
    this.isActive &&= matches;
    this.#times += Number(begins);
    if (begins && this.#times >= this.condition.nth) this.#arm();
    return proof;
  }

  #end(faults: readonly TriggerFault[], nodes: readonly string[]): void {
    if (!faults.includes(this.condition.fault)) return;
    for (const node of nodes) this.hit.delete(node);
    this.#matches &&= this.#role === this.condition.role;
    this.isActive &&= this.#matches;
  }

  get #role(): Condition['role'] | undefined {
    const { size } = this.hit;
    const all = this.sound.nodes.length;
    if (size === 0) return undefined;
    if (2 * size > all) return size === all ? 'all nodes' : 'a majority';
    if (this.condition.role === 'one node') return 'one node';
    return this.hit.has(this.leader ?? '') ? 'the leader' : 'a follower';
  }

  get #hasWantedLoad(): boolean {
    const { load } = this.condition;
    return load === 'always' || this.#writing >= 2 === (load === 'under load');
  }
}
