import { setTimeout } from 'node:timers/promises';
import { UnrestError } from '../../adapter.ts';
import type { SqlLook } from '../views/look.ts';
import { hasSameOwnPart, isIdle, isSameMoment, looseEnds } from './stillness.ts';

/** How long a look counts as current when nobody has done anything: much less than a round of the scheduler. */
const MOMENT_MS = 100;

/** How long history and disks may go unread while nothing else changes: a round of the scheduler. */
const IDLE_MS = 1_000;

/** How long the views may go on changing while they are read. Over a slow connection a whole backlog may have to drain first. */
const UNREST_MS = 120_000;

/** How long a loose end must last until it is believed, and how often it is looked at meanwhile. */
const LOOSE_MS = 2_000;
const LOOSE_POLL_MS = 50;

/** The views of a running cluster, by what they cost. */
export interface Views {
  /** Reads tables, open tasks, slots and hints. History and disks are as they were last read. */
  glance(): Promise<SqlLook>;
  /** Reads the history, up to 1,000 wide rows, and the disks, one statement a backend. */
  readCostly(): Promise<void>;
  /** Others change the cluster all the time, so that only the scenario's own part is compared. */
  readonly isCrowded?: boolean;
}

/** Takes consistent looks at a cluster that does not stand still, with as few statements as possible. */
export class SteadyLooks {
  readonly #views: Views;
  readonly #now: () => number;
  /** The last look that read everything, unless the scenario has changed something since. */
  #full: { readonly look: SqlLook; readonly atMs: number } | undefined;
  /** The last look, until it is used again or a command is sent. */
  #fresh: { readonly look: SqlLook; readonly atMs: number } | undefined;
  /** Since when each loose end of the last look has been there. */
  #looseSinceMs: ReadonlyMap<string, number> = new Map();

  constructor(views: Views, now: () => number = () => performance.now()) {
    this.#views = views;
    this.#now = now;
  }

  /** Notes that a command is about to be sent. */
  noteCommand(effect: 'reads' | 'changes'): void {
    this.#fresh = undefined;
    if (effect === 'changes' && this.#views.isCrowded !== true) this.#full = undefined;
  }

  /**
   * What there is now. The look after one command also serves as the look before the next, but only once, so that polling sees changes.
   * @throws UnrestError when the views never stand still
   */
  async take(): Promise<SqlLook> {
    const fresh = this.#fresh;
    this.#fresh = undefined;
    if (fresh !== undefined && this.#now() - fresh.atMs < MOMENT_MS) return fresh.look;
    const look = await this.#read();
    this.#fresh = { look, atMs: this.#now() };
    return look;
  }

  async #read(): Promise<SqlLook> {
    const full = this.#full;
    // Where statements are dear, the last look serves as the first of the two glances that must agree.
    if (this.#views.isCrowded === true && full !== undefined && this.#now() - full.atMs >= IDLE_MS)
      return this.#confirmed(full.look);
    const first = await this.#views.glance();
    return this.#isUnchanged(first) ? first : this.#confirmed(first);
  }

  #isUnchanged(look: SqlLook): boolean {
    const full = this.#full;
    if (full === undefined || this.#now() - full.atMs >= IDLE_MS) return false;
    if (this.#views.isCrowded === true) return hasSameOwnPart(full.look, look);
    return isIdle(look) && isSameMoment(full.look, look);
  }

  #isBelievable(look: SqlLook): boolean {
    const nowMs = this.#now();
    this.#looseSinceMs = new Map(looseEnds(look).map((end) => [end, this.#looseSinceMs.get(end) ?? nowMs]));
    return [...this.#looseSinceMs.values()].every((sinceMs) => nowMs - sinceMs >= LOOSE_MS);
  }

  /** What is read between two glances that agree belongs to the same moment. */
  async #confirmed(first: SqlLook): Promise<SqlLook> {
    const endMs = this.#now() + UNREST_MS;
    // Pauses must not grow: the further apart two glances are, the likelier a round falls between them.
    for (let before = first; this.#now() < endMs;) {
      await this.#views.readCostly();
      const after = await this.#views.glance();
      const look = agreed(before, after);
      if (look !== undefined && this.#isBelievable(look)) {
        this.#full = { look, atMs: this.#now() };
        return look;
      }
      if (look !== undefined) await setTimeout(LOOSE_POLL_MS);
      before = after;
    }
    throw new UnrestError(`no two readings of the views agreed within ${UNREST_MS / 1000} s`);
  }
}

/** Others may never pause. What they keep changing is left out, so that nobody judges it. */
function agreed(before: SqlLook, after: SqlLook): SqlLook | undefined {
  if (isSameMoment(before, after)) return after;
  return hasSameOwnPart(before, after) ? { ...after, slots: [], load: { HDD: [], SSD: [] } } : undefined;
}
