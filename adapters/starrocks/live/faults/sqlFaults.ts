import { setTimeout as wait } from 'node:timers/promises';
import type { Command, CommandKind } from '../../../../model/scenario.ts';
import { type Pool, withWire } from '../../connection/pool.ts';
import type { Wire } from '../../connection/wire.ts';
import { unblock } from '../blocklist.ts';
import { type FaultInjector, FaultRefused, type FaultyBackend } from '../faultInjector.ts';
import type { Owner } from '../owner.ts';
import { eventually, patiently } from '../patience.ts';
import { COLLECTS, MAX_VERSIONS, REPORT_SECONDS, REPORTS } from '../safeSettings.ts';
import { type Item, settingOf } from '../undo/items.ts';
import type { Journal } from '../undo/journal.ts';
import { faultyBackends } from './backends.ts';
import { type Placed, trustedReplica } from './losses.ts';
import { type ReplicaFault, runScript } from './scripts.ts';

/** The faults that StarRocks offers by SQL. */
export const sqlFaultKinds = ['failWrites', 'loseReplica', 'compact'] as const;
export type SqlFault = (typeof sqlFaultKinds)[number];

/** A release gives a replica up at the second report without it. One may be under way, and a busy frontend is late with them. */
const NOTICE_MS = 3 * REPORT_SECONDS * 1000 + 14_000;

/** The item that says how often the frontend hears of the tablets of a backend, and its value. */
export async function reportsOf(
  wire: Wire,
  backendId: string,
): Promise<{ readonly item: Item; readonly seconds: number }> {
  const collects = await settingOf(wire, { name: COLLECTS });
  const item = collects === undefined ? { backendId, name: REPORTS } : { name: COLLECTS };
  return { item, seconds: Number(collects ?? (await settingOf(wire, item))) };
}

/** A replica that was dropped, and until when the frontend is given time to hear of it. */
interface Loss extends Placed {
  readonly replicaId: string;
  readonly untilMs: number;
}

/** Makes the writes of a backend fail, or work again. */
export function turnWrites(wire: Wire, settings: Journal, backendId: string, fail: boolean): Promise<void> {
  const item = { backendId, name: MAX_VERSIONS };
  return fail ? settings.set(wire, item, '0') : settings.reset(wire, item);
}

/** Faults by SQL, beside those of the user's programs. */
export class SqlFaults implements FaultInjector {
  readonly commands: FaultInjector['commands'];
  readonly #kinds: readonly CommandKind[];
  readonly #programs: FaultInjector | undefined;
  readonly #pool: Pool;
  readonly #settings: Journal;
  readonly #drop: Owner['dropTablet'];
  /** Ids of backends. A crashed one cannot be told anything, so it is told when it is back. */
  readonly #failing = new Set<string>();
  readonly #crashed = new Set<string>();
  /** From when on all backends report often: each first waits out the interval that it has begun. */
  #oftenFromMs = 0;
  /** What the frontend may not have heard of yet. */
  readonly #losses = new Set<Loss>();

  /** @param kinds what is done by SQL; all else is left to the programs */
  constructor(
    kinds: readonly SqlFault[],
    programs: FaultInjector | undefined,
    pool: Pool,
    settings: Journal,
    drop?: Owner['dropTablet'],
  ) {
    this.commands = new Set([...kinds, ...(programs?.commands ?? [])]);
    this.#kinds = kinds;
    this.#programs = programs;
    this.#pool = pool;
    this.#settings = settings;
    this.#drop = drop;
  }

  /** Lets the backends report often, if replicas are to be lost. */
  async begin(wire: Wire, backends: readonly FaultyBackend[]): Promise<void> {
    for (const { id } of backends) {
      const waitedOut = await this.#reportOften(wire, id);
      this.#oftenFromMs = Math.max(this.#oftenFromMs, performance.now() + waitedOut * 1000);
    }
  }

  async inject(command: Command, backend: FaultyBackend | undefined): Promise<void> {
    if (backend === undefined) return this.#programs?.inject(command, backend);
    const isOwn = this.#kinds.includes(command.do);
    if (isOwn && command.do === 'failWrites') return this.#failWrites(backend.id, command.on);
    if (isOwn && (command.do === 'loseReplica' || command.do === 'compact'))
      return this.#onReplica(command.do, backend);
    if (command.do === 'crashBackend') this.#crashed.add(backend.id);
    await this.#programs?.inject(command, backend);
    if (command.do === 'restartBackend' && this.#crashed.delete(backend.id)) await this.#configure(backend.id);
  }

  async confirm(): Promise<void> {
    await this.#programs?.confirm?.();
  }

  /** A dropped tablet keeps its files, so a restart would bring it back before anybody has missed it. */
  async prepare({ do: kind }: Command): Promise<void> {
    if (kind === 'loseReplica') await until(this.#oftenFromMs);
    if (kind === 'crashBackend') for (const loss of this.#losses) await this.#awaitNotice(loss);
  }

  /** Every step is taken whatever becomes of the others: a program that fails must not leave a backend refusing loads. */
  async heal(): Promise<void> {
    const affected = new Set([...this.#failing, ...this.#crashed]);
    this.#failing.clear();
    this.#crashed.clear();
    const failures: unknown[] = [];
    const keep = (error: unknown): void => void failures.push(error);
    await this.#programs?.heal().catch(keep);
    for (const id of affected) await this.#configure(id).catch(keep);
    if (failures.length > 0) throw failures[0];
  }

  async #failWrites(id: string, on: boolean): Promise<void> {
    if (on) this.#failing.add(id);
    else this.#failing.delete(id);
    if (!this.#crashed.has(id)) await this.#change(id, (wire) => turnWrites(wire, this.#settings, id, on));
  }

  async #onReplica(fault: ReplicaFault, { id, name, host, tabletId }: FaultyBackend): Promise<void> {
    if (tabletId === undefined || this.#crashed.has(id)) throw new FaultRefused(`${name} has no such data, or is down`);
    const placed = { id, tabletId };
    const replicaId = fault === 'loseReplica' ? await this.#trusted(placed) : undefined;
    const dropped = fault === 'loseReplica' ? this.#drop?.(host, Number(tabletId)) : undefined;
    const why = await (dropped ?? withWire(this.#pool, (wire) => runScript(wire, fault, placed)));
    if (why !== undefined) throw new FaultRefused(why);
    if (replicaId !== undefined) this.#losses.add({ ...placed, replicaId, untilMs: performance.now() + NOTICE_MS });
  }

  /** A frontend that never gives the replica up is for the properties to judge. */
  async #awaitNotice(loss: Loss): Promise<void> {
    const isNoticed = async () => (await this.#trusted(loss)) !== loss.replicaId || undefined;
    if (performance.now() < loss.untilMs) await eventually(loss.untilMs - performance.now(), isNoticed);
    this.#losses.delete(loss);
  }

  #trusted(placed: Placed): Promise<string | undefined> {
    return patiently(() => withWire(this.#pool, (wire) => trustedReplica(wire, placed)));
  }

  /** Gives a backend all that it should have now: a restart has made it forget. One that was dropped cannot be told. */
  #configure(id: string): Promise<void> {
    return this.#change(id, async (wire) => {
      if (!(await faultyBackends(wire)).some((each) => each.id === id)) return;
      await turnWrites(wire, this.#settings, id, this.#failing.has(id));
      await this.#reportOften(wire, id);
    });
  }

  /** @returns the interval that the backend waits out first; a frontend that asks goes by the new one at once */
  async #reportOften(wire: Wire, backendId: string): Promise<number> {
    if (!this.#kinds.includes('loseReplica')) return 0;
    const { item, seconds } = await reportsOf(wire, backendId);
    if (!(seconds > REPORT_SECONDS)) return 0;
    await this.#settings.set(wire, item, String(REPORT_SECONDS));
    return item.backendId === undefined ? 0 : seconds;
  }

  /** Such statements run on backends, and fail while the frontend still counts on one that has crashed, or passes this one by. */
  #change(id: string, change: (wire: Wire) => Promise<void>): Promise<void> {
    return patiently(() =>
      withWire(this.#pool, (wire) =>
        change(wire).catch(async (error: unknown) => {
          await unblock(wire, id);
          throw error;
        }),
      ),
    );
  }
}

function until(momentMs: number): Promise<void> {
  return wait(Math.max(0, momentMs - performance.now()));
}
