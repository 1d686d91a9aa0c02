/** Carries out the fault commands of a scenario on the machines of a cluster that the kit has started, and remembers what `heal` must end. */
import { isSwitch } from '../../../model/commands/faults.ts';
import type { FaultSwitch } from '../../../model/commands/switches.ts';
import type { Command, CommandKind } from '../../../model/scenario.ts';
import { TargetError } from '../../adapter.ts';
import type { FaultInjector, FaultyBackend } from '../live/faultInjector.ts';

/** How a backend can be taken from the others: its processes die, are frozen, or cannot be reached. */
export type Outage = 'kill' | 'pause' | 'disconnect';

/** The actions beyond the model that hold the messages of a backend until `endDelays`. */
export const delays = ['delayTasks', 'delayAnswers', 'stallAlters'] as const;

/** The beginning or the end of a fault that lasts. */
export interface FaultChange {
  readonly host: string;
  readonly name: FaultSwitch | (typeof delays)[number];
  readonly on: boolean;
  /** It hits all tablets when absent. */
  readonly tabletIds?: readonly string[] | undefined;
}

/** The machines of backends that the kit has started, as containers or as processes. They are named by their hosts. */
export interface Machines {
  /** The faults that {@link turn} makes. */
  readonly switches: readonly FaultSwitch[];
  takeAway(host: string, outage: Outage): Promise<void>;
  bringBack(host: string, outage: Outage): Promise<void>;
  /** Turns a fault on or off. It stays on while its backend is away. */
  turn(change: FaultChange): Promise<void>;
  /** @throws TargetError with its log for a node that has ended by itself */
  expectRunning(): Promise<void>;
}

/** What else decides the faults of such machines. */
export interface NodeFaultOptions {
  /** What `crashBackend` does to b1, b2, ..., again from the first after the last. So a scenario that is run again sees the same. */
  readonly outages: readonly Outage[];
  /** How error messages call whatever makes the faults, such as "the build in the folder". */
  readonly injectorName: string;
  readonly changeLeader?: () => Promise<void>;
}

/** The faults of a cluster that the kit has started. */
export class NodeFaults implements FaultInjector {
  readonly commands: ReadonlySet<CommandKind>;
  readonly #machines: Machines;
  readonly #options: NodeFaultOptions;
  readonly #away = new Map<string, Outage>();
  readonly #turnedOn: FaultChange[] = [];

  constructor(machines: Machines, options: NodeFaultOptions) {
    const ofLeader = options.changeLeader === undefined ? [] : (['changeLeader'] as const);
    this.commands = new Set(['crashBackend', 'restartBackend', ...machines.switches, ...ofLeader, 'heal']);
    this.#machines = machines;
    this.#options = options;
  }

  async inject(command: Command, backend: FaultyBackend | undefined): Promise<void> {
    if (command.do === 'heal') return this.heal();
    if (command.do === 'changeLeader') return this.#options.changeLeader?.();
    if (backend === undefined) throw new TargetError('unable', `${this.nameOfInjector()} cannot do ${command.do}`);
    const { host, onlyTablets: tabletIds } = backend;
    if (command.do === 'crashBackend') return this.#crash(backend);
    if (command.do === 'restartBackend') return this.#restart(host);
    if (isSwitch(command)) return this.#turn({ host, name: command.do, on: command.on, tabletIds });
    if (command.do !== 'unmodelled')
      throw new TargetError('unable', `${this.nameOfInjector()} cannot do ${command.do}`);
    for (const name of delays)
      if ([name, 'endDelays'].includes(command.action)) await this.#turn({ host, name, on: command.action === name });
  }

  async heal(): Promise<void> {
    for (const change of this.#turnedOn.splice(0)) await this.#machines.turn({ ...change, on: false });
    await Promise.all([...this.#away.keys()].map((host) => this.#restart(host)));
    await this.confirm();
  }

  /** A node that has ended by itself is not started again: the cluster would be blamed for what happened meanwhile. */
  confirm(): Promise<void> {
    return this.#machines.expectRunning();
  }

  /** Whether a backend has been crashed, and not restarted. */
  isAway(host: string): boolean {
    return this.#away.has(host);
  }

  nameOfInjector(): string {
    return this.#options.injectorName;
  }

  #turn(change: FaultChange): Promise<void> {
    if (change.on) this.#turnedOn.push(change);
    return this.#machines.turn(change);
  }

  async #crash({ host, name, isSharedByScenarios }: FaultyBackend): Promise<void> {
    if (this.#away.has(host)) return;
    // Calls to a frozen or disconnected backend hang for minutes. Where many scenarios share the cluster, those calls would take all
    // threads of the other backends, so the backend is killed instead.
    const outages = isSharedByScenarios === true ? [] : this.#options.outages;
    const outage = outages[(Number(/\d+$/.exec(name)) - 1) % outages.length] ?? 'kill';
    this.#away.set(host, outage);
    await this.#machines.takeAway(host, outage);
  }

  async #restart(host: string): Promise<void> {
    const outage = this.#away.get(host);
    if (outage === undefined) return;
    await this.#machines.bringBack(host, outage);
    this.#away.delete(host);
  }
}
