import type { Profile } from '../../../../model/profile.ts';
import type { Command, CommandKind } from '../../../../model/scenario.ts';
import { TargetError } from '../../../adapter.ts';
import { askRows } from '../../connection/ask.ts';
import { type Pool, withWire } from '../../connection/pool.ts';
import type { Wire } from '../../connection/wire.ts';
import { cell, rows, rowsIn } from '../../sharedData/catalog.ts';
import { inOrderOfPaths } from '../../views/diskOrder.ts';
import type { FaultInjector, FaultyBackend } from '../faultInjector.ts';
import { startLimitMs } from '../health.ts';
import { eventually, patiently } from '../patience.ts';
import { type Heartbeats, hasAnswered, heartbeatsOf, isSilent } from './heartbeats.ts';

const POLL_MS = 100;
/** A release calls a backend dead after so many missed heartbeats; one more for the round that is under way. */
const HEARTBEATS = 5;
/** However often heartbeats are due, a busy frontend may be this late with them. */
const LEAST_MS = 10_000;
/** Disks are reported once a minute, and an election may take as long. */
const NOTICE_MS = 90_000;

/**
 * Faults that are seen to bite. Properties take a fault for granted, so a program that does nothing would make a sound cluster look
 * broken, and so would a backend that still boots.
 */
export class ConfirmedFaults implements FaultInjector {
  readonly commands: FaultInjector['commands'];
  readonly #faults: FaultInjector;
  readonly #pool: Pool;
  readonly #profile: Profile;
  readonly #harmless: ReadonlySet<string>;
  /** By their ids. */
  readonly #crashed = new Map<string, FaultyBackend>();

  readonly #paths = new Map<string, readonly string[]>();

  /** @param harmless ids of the backends on which failWrites was tried and made no write fail */
  constructor(faults: FaultInjector, pool: Pool, profile: Profile, harmless: ReadonlySet<string>) {
    this.commands = faults.commands;
    this.#faults = faults;
    this.#pool = pool;
    this.#profile = profile;
    this.#harmless = harmless;
  }

  /** A crash is only confirmed by {@link confirm}, so that several in a row take the time of one. */
  async inject(command: Command, backend: FaultyBackend | undefined): Promise<void> {
    if (command.do === 'changeLeader') return this.#changeLeader(command);
    if (backend === undefined) return this.#faults.inject(command, backend);
    if (command.do === 'failWrites' && command.on && this.#harmless.has(backend.id))
      throw this.#noBite(command.do, `${backend.name} stored a load all the same`);
    const wasCrashed = this.#crashed.has(backend.id);
    if (command.do === 'restartBackend') this.#crashed.delete(backend.id);
    // A disk that fails may leave the list, and the next one then has its place.
    const path = command.do === 'failDisk' && !wasCrashed ? await this.#pathOf(backend, command.disk) : undefined;
    await this.#faults.inject(command, backend);
    if (command.do === 'crashBackend') this.#crashed.set(backend.id, backend);
    if (command.do === 'restartBackend' && wasCrashed) await this.#awaitBoot([backend]);
    if (path !== undefined) await this.#awaitOffline(backend, path);
  }

  async heal(): Promise<void> {
    const crashed = [...this.#crashed.values()];
    this.#crashed.clear();
    await this.#faults.heal();
    if (crashed.length > 0) await this.#awaitBoot(crashed);
  }

  /** Waits until every crashed backend is silent. One that something has restarted is found out as well. */
  async confirm(): Promise<void> {
    await this.#faults.confirm?.();
    if (this.#crashed.size === 0) return;
    const limitMs = Math.max(LEAST_MS, HEARTBEATS * this.#profile.heartbeatIntervalMs);
    let first: Heartbeats | undefined;
    let answering: FaultyBackend | undefined;
    await this.#until(limitMs, async (wire) => {
      const now = await heartbeatsOf(wire);
      const earlier = first ?? now;
      first = earlier;
      const unproven = [...this.#crashed.values()].filter(({ id }) => !isSilent(now, id));
      answering = unproven.find(({ id }) => hasAnswered(earlier, now, id));
      return unproven.length === 0;
    });
    if (answering !== undefined)
      throw this.#noBite('crashBackend', `${answering.name} has answered heartbeats for another ${limitMs / 1000} s`);
  }

  /** A backend that was away only briefly is shown as alive all the time, so a new heartbeat is what counts. One that was dropped gets none. */
  async #awaitBoot(backends: readonly FaultyBackend[]): Promise<void> {
    const before = await this.#read(heartbeatsOf);
    const limitMs = startLimitMs(this.#profile);
    let late = backends;
    const isBack = await this.#until(limitMs, async (wire) => {
      const now = await heartbeatsOf(wire);
      late = late.filter(({ id }) => now.has(id) && !hasAnswered(before, now, id));
      return late.length === 0;
    });
    if (isBack) return;
    const names = late.map(({ name, host }) => `${name} (${host})`).join(', ');
    throw this.#noBite('restartBackend', `${limitMs / 1000} s later there is no heartbeat of ${names}`);
  }

  /** By the disks that the backend had before the first of them failed. */
  async #pathOf({ id }: FaultyBackend, disk: number): Promise<string | undefined> {
    const paths =
      this.#paths.get(id) ?? (await this.#read((wire) => disksOf(wire, id))).map((row) => cell(row, 'RootPath'));
    this.#paths.set(id, paths);
    return paths[disk];
  }

  async #awaitOffline({ id, name }: FaultyBackend, path: string): Promise<void> {
    const isOffline = await this.#until(NOTICE_MS, async (wire) => {
      const shown = (await disksOf(wire, id)).find((row) => cell(row, 'RootPath') === path);
      return shown === undefined || cell(shown, 'State') !== 'ONLINE';
    });
    if (!isOffline) throw this.#noBite('failDisk', `disk ${path} of ${name} is ONLINE ${NOTICE_MS / 1000} s later`);
  }

  async #changeLeader(command: Command): Promise<void> {
    const before = await this.#read(leaderOf);
    await this.#faults.inject(command, undefined);
    const hasChanged = await this.#until(
      NOTICE_MS,
      async (wire) => ![before, undefined].includes(await leaderOf(wire)),
    );
    if (!hasChanged) throw this.#noBite(command.do, `the same process leads ${NOTICE_MS / 1000} s later`);
  }

  async #until(limitMs: number, isSo: (wire: Wire) => Promise<boolean>): Promise<boolean> {
    const look = async (): Promise<true | undefined> => (await this.#read(isSo)) || undefined;
    return (await eventually(limitMs, look, POLL_MS, 2 * POLL_MS)) === true;
  }

  #read<T>(read: (wire: Wire) => Promise<T>): Promise<T> {
    return patiently(() => withWire(this.#pool, read));
  }

  #noBite(kind: CommandKind, seen: string): TargetError {
    const means = this.#faults.nameOfInjector?.(kind) ?? 'what makes the faults';
    return new TargetError('unable', `${kind} does not bite: ${seen}; correct ${means}`);
  }
}

async function disksOf(wire: Wire, backendId: string) {
  return rowsIn(inOrderOfPaths(await askRows(wire, `SHOW PROC '/backends/${backendId}'`)));
}

/** The leader and when it was started: a single frontend takes over from itself by a restart. */
async function leaderOf(wire: Wire): Promise<string | undefined> {
  const leader = (await rows(wire, 'SHOW FRONTENDS')).find((row) => /^(leader|master)$/i.test(cell(row, 'Role')));
  return leader === undefined ? undefined : `${cell(leader, 'Name')} ${cell(leader, 'StartTime')}`;
}
