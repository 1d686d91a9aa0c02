import type { Command, CommandKind, Outcome, Topology } from '../../../model/scenario.ts';
import type { Sighting } from '../../adapter.ts';
import type { Wire } from '../connection/wire.ts';

/** The steps of a load that is not sent at once. */
export const loaderKinds: readonly CommandKind[] = ['beginLoad', 'prepareLoad', 'commitLoad', 'abortLoad'];

/** What only the owner of the backends can have in a scenario, beside faults. */
export const ownerKinds: readonly CommandKind[] = [
  ...loaderKinds,
  'addBackend',
  'dropBackend',
  'decommissionBackend',
  'cancelDecommission',
];

/** A load that is written now and committed later. */
export interface TwoStepLoad {
  readonly database: string;
  readonly table: string;
  readonly label: string;
  readonly partitions: readonly string[];
  /** Their cells, in the order of the table's columns. */
  readonly rows: readonly (readonly (string | number)[])[];
  /** The names of the cells, unless they are p, k and v. Only real backends take others. */
  readonly columns?: string;
}

/** Whoever runs all backends of a frontend for the kit alone. */
export interface Owner extends Partial<Simulated> {
  /** Makes the cluster what a scenario begins with. No other scenario runs unless it has the same topology and leaves it so. */
  shape(wire: Wire, topology: Topology, commands: readonly Command[] | undefined): Promise<void>;
  /** The same, without waiting until the statistics of the frontend show it. */
  enlist(wire: Wire, topology: Topology): Promise<unknown>;
  /** Starts an empty backend, and gives the address by which it can be added. */
  startBackend(): Promise<string>;
  /** Cuts the first of these nodes off from the others. Each is the host of a backend, `leader`, `follower1` or `follower2`. */
  cutOff?(nodes: readonly string[]): Promise<void>;
  /** Cuts the power of these nodes, and starts them again. `frontends` stands for all frontends. */
  cutPower?(nodes: readonly string[]): Promise<void>;
  /** Fills the disks of these backends. */
  fillDisks?(nodes: readonly string[]): Promise<void>;
  /** Ends all partitions, and frees all full disks. */
  reconnect?(): Promise<void>;
  /** Takes the place of the script that loses a replica. Gives the reason if it has not. */
  dropTablet?(host: string, tabletId: number): Promise<string | undefined>;
  /** Keeps the backends from converting these tablets, or lets them go on. */
  holdAlters?(tabletIds: readonly number[], isOn: boolean): Promise<void>;
  /** Lets the clones of these tablets end before their drops arrive. A backend of 3.4 can crash when both happen at once. */
  delayDrops?(tabletIds: readonly number[]): Promise<void>;
}

/** Whoever makes loads in several steps. */
export interface Loader {
  /** Writes a load, which keeps its label. */
  beginLoad(load: TwoStepLoad): Promise<Outcome>;
  /** Prepares it. If that is refused, it is aborted. */
  prepareLoad(database: string, label: string): Promise<Outcome>;
  /** Commits or aborts it. */
  endLoad(database: string, label: string, how: 'commitLoad' | 'abortLoad'): Promise<Outcome>;
}

/** What backends offer that the kit plays. */
export interface Simulated extends Loader {
  /** What the backends have seen of these tablets since they were last asked, in order. */
  sightings(tabletIds: readonly string[]): Promise<readonly Sighting[]>;
  /** Gives a function that throws an `UnreliableError` if the backends have failed from now on where real ones would not. */
  vouch(): () => void;
}

/** Whether the kit plays the backends. They can have any disks then. */
export function isSimulated(owner: Owner | undefined): owner is Owner & Simulated {
  return owner?.sightings !== undefined;
}
