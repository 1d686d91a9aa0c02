/** What a fault is. Each has one file in this folder, and a line in `index.ts`. */
import type { MachineFaults, Store } from '../driver.ts';
import type { Equipment, Machine } from '../nemesis/machine.ts';
import type { Nodes } from '../store/nodes.ts';

/** A step that begins or ends a fault. A scenario names nodes by their roles; an action gets their names. */
export interface FaultStep {
  readonly do: string;
  readonly nodes: readonly string[];
  /** One of the action's `ways`. */
  readonly how?: string;
  /** Decides what the action leaves to chance. */
  readonly pick?: number;
}

/** An open store, as each kind offers it to faults. */
export interface Cluster {
  readonly nodes: Nodes;
  /** Lets clients write, as far as the faults in force allow. */
  write(): Promise<void>;
  /** Ends all faults, waits until the cluster is at rest, and has its data checked. */
  settle(): Promise<void>;
  /** Makes the cluster choose its leaders anew, as far as that loses no data. */
  failOver(): Promise<void>;
  /** Whether the design survives the loss of this node's disk in a cluster at rest. */
  canLose(node: string): boolean;
  /** Stops a node, starts it with an empty disk, and settles. */
  replace(node: string): Promise<void>;
}

/** One sort of step. Shrinking drops steps, so it must do nothing where it does not apply. */
export interface Action {
  /** The step's `do`. */
  readonly name: string;
  /** For the schema of fixtures. */
  readonly description: string;
  /** How often random scenarios take it. An action that only ends a fault has 0. */
  readonly weight: number;
  /** How many nodes a random step hits. `some` are never all. */
  readonly hits: 'one' | 'some' | 'any';
  /** The step that ends what it has begun: an action on the same nodes, or `heal`. Absent if it ends by itself. */
  readonly endedBy?: string;
  /** Its variants. A step without `how` takes the first. */
  readonly ways?: readonly string[];
  /** Whether it reads the step's `pick`. */
  readonly picks?: boolean;
  describe(nodes: string, how: string | undefined): string;
  apply(step: FaultStep, cluster: Cluster): Promise<void>;
}

/** How the kit injects a fault itself, where the servers run under `Processes`. It may run in another process. */
export interface Supply {
  /** Without it, the driver gets no namespaces. */
  readonly equipment?: Equipment;
  /** The methods that the driver gets, unless it has the fault's first one. */
  methods(machine: Machine, driver: Pick<Store, 'nodes' | 'settleMs'>): MachineFaults;
}

/** A fault of a replicated or sharded store. */
export interface Fault {
  /** Its name in histories, in `--nemesis` and in `notPromised`. */
  readonly name: string;
  /** Its name in a list of what was not tried. Without one, the fault is always on. */
  readonly title?: string;
  /** The driver's methods that it calls. The first injects it, and returns the proof. */
  readonly needs: readonly (keyof Store)[];
  readonly supply?: Supply;
  readonly actions: readonly Action[];
  /** Ends it wherever it is in force. */
  end?(nodes: Nodes): Promise<void>;
}
