/** Defines the workload of keys that are overwritten and deleted, and chooses the key of each of its writes. */

import { isObject } from '../../../../model/util/json.ts';
import { wrongAnswer } from '../../history/answers.ts';
import type { Answer, Store } from '../driver/store.ts';
import { nameOfValue, valueName, valueNamed } from './keyValues.ts';
import { lifeOf, type PlannedWrite } from './lives.ts';
import type { NextWrite, Wish, Workload } from './workload.ts';

/** So many keys are written again after an unknown outcome. An outage leaves many more, which would crowd out the old keys. */
const KEYS_IN_DOUBT = 4;

/** A key whose life is not over. */
interface LiveKey {
  readonly key: string;
  readonly left: PlannedWrite[];
  /** How many of its writes are under way. */
  pending: number;
  /** How many deletions were sent, and how many of those have been acknowledged or refused. */
  readonly deletions: { sent: number; ended: number };
  /** Whether a put is acknowledged that no deletion can follow. */
  isPresent: boolean;
}

/** The keys of one open system, or of one recording. */
class LiveKeys {
  private readonly store: Store;
  private readonly numberedAfter: number;
  private readonly seed: number;
  /** Those whose last answer was an acknowledgement, the oldest first. */
  readonly #waiting: LiveKey[] = [];
  /** Those with a write that may still arrive. */
  readonly #inDoubt: LiveKey[] = [];
  /** The key that the next writer takes, whether or not its last write is answered by then. */
  #contended: LiveKey | undefined;
  #turn = 0;
  #count = 0;
  #isServing = true;

  constructor(store: Store, numberedAfter: number, seed: number) {
    this.store = store;
    this.numberedAfter = numberedAfter;
    this.seed = seed;
  }

  readonly next = (wish?: Wish): NextWrite => {
    const { store } = this;
    this.#turn += 1;
    const live = (wish === 'new key' ? undefined : this.#knownKey()) ?? this.#newKey();
    const { key, left, deletions } = live;
    const planned = left.shift();
    // Many programs fail on the deletion of a missing key, and SQL does not acknowledge it. So a put takes its place.
    const isDeletion = planned?.isDeletion === true && live.isPresent;
    if (isDeletion) {
      deletions.sent += 1;
      live.isPresent = false;
    }
    const endedBefore = deletions.ended;
    const isFollowedAtOnce = this.#mayOverlap && wish === undefined && left[0]?.isBeside === true;
    if (isFollowedAtOnce) this.#contended = live;
    live.pending += 1;
    const onAnswer = (answer: Answer | undefined): void => {
      live.pending -= 1;
      if (isDeletion && (answer === 'ok' || answer === 'failed')) deletions.ended += 1;
      if (!isDeletion && answer === 'ok' && deletions.sent === endedBefore) live.isPresent = true;
      this.#isServing = answer === 'ok';
      if (live.pending === 0 && live !== this.#contended && left.length > 0) this.#putBack(live, answer, planned);
    };
    if (isDeletion) return { method: 'deleteKey', args: [key], send: () => store.deleteKey?.(key), onAnswer };
    const name = valueName(this.numberedAfter + this.#turn, wish === 'plain' ? undefined : planned?.bytes);
    return { method: 'putKey', args: [key, name], send: () => store.putKey?.(key, valueNamed(name)), onAnswer };
  };

  /** A driver that does not declare this may rely on one write of a key at a time, and one without an answer is not over. */
  get #mayOverlap(): boolean {
    return this.store.concurrentKeyWrites === true;
  }

  #knownKey(): LiveKey | undefined {
    const contended = this.#contended;
    this.#contended = undefined;
    if (contended !== undefined) return contended;
    // Old keys lie in older files and snapshots than recent ones. An outage must not use them up.
    if (!this.#isServing || this.#turn % 2 === 1) return undefined;
    return this.#inDoubt.pop() ?? (this.#turn % 8 === 0 ? this.#waiting.pop() : this.#waiting.shift());
  }

  #newKey(): LiveKey {
    this.#count += 1;
    const left = [...lifeOf(this.#count, this.seed, this.store)];
    const key = `k${this.numberedAfter + this.#count}`;
    return { key, left, pending: 0, deletions: { sent: 0, ended: 0 }, isPresent: false };
  }

  #putBack(live: LiveKey, answer: Answer | undefined, planned: PlannedWrite | undefined): void {
    if (answer === 'ok' && planned?.isLarge) this.#waiting.unshift(live);
    else if (answer === 'ok') this.#waiting.push(live);
    else if (answer !== 'failed' && this.#mayOverlap && this.#inDoubt.length < KEYS_IN_DOUBT) this.#inDoubt.push(live);
  }
}

/** Keys that are overwritten and deleted. A history shows each as `key=value`, with the name of a long value. */
export const keys: Workload = {
  title: 'overwrites and deletions',
  needs: ['putKey', 'deleteKey', 'readKeys'],
  writeMethods: ['putKey', 'deleteKey'],
  writers: 2,
  writes: (store, numberedAfter = 0, seed = 0) => new LiveKeys(store, numberedAfter, seed).next,
  readMethod: () => 'readKeys',
  async read(store, node) {
    const answer: unknown = await (node === undefined ? store.readKeys?.() : store.readKeys?.(node));
    const entries = answer instanceof Map ? [...answer] : isObject(answer) ? Object.entries(answer) : undefined;
    if (entries?.every(([, value]) => typeof value === 'string'))
      return entries.map(([key, value]) => `${key}=${nameOfValue(String(value))}`);
    throw wrongAnswer('readKeys', answer, 'an object with a string for each key');
  },
  changeOf({ method, args: [key, value] = [] }) {
    if (method === 'putKey') return { key: String(key), item: `${key}=${value}` };
    return method === 'deleteKey' ? { key: String(key), item: undefined } : undefined;
  },
  keyOf: (item) => item.slice(0, item.indexOf('=')),
};
