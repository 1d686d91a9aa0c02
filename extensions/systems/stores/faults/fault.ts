/**
 * Declares `Fault`, the interface that each fault of a store implements: its steps, the driver methods that it needs,
 * and its fixed scenarios. `Cluster` is what those steps act on. Each fault has one file in this folder, and a line in
 * `index.ts`.
 */

import type * as fc from 'fast-check';
import type { AnyMembers, Members } from '../../../../model/util/schema.ts';
import type { Equipment, Machine } from '../../../host/machine.ts';
import type { FixedGoal } from '../../scenarios/check.ts';
import type { NamedFault } from '../../scenarios/faultSelection.ts';
import type { Nodes } from '../cluster/nodes.ts';
import type { Sharded } from '../driver/sharded.ts';
import type { MachineFaults, Replicated, Store } from '../driver/store.ts';
import type { FaultStep } from '../goals/faultStep.ts';
import type { ShardStep } from '../goals/shardStep.ts';
import type { ReplicatedStep } from '../goals/step.ts';

export type { FaultStep };

/** An open store, as each kind offers it to faults. */
export interface Cluster {
  readonly nodes: Nodes;
  /** Lets clients write and read, as far as the faults in force allow. */
  write(): Promise<void>;
  /** Ends all faults, waits until the cluster is at rest, and has its data checked. */
  settle(): Promise<void>;
  /** The same, and ends the load too. */
  quiesce(): Promise<void>;
  /** Makes the cluster choose its leaders anew, as far as that loses no data. */
  failOver(): Promise<void>;
  /** Whether the design survives the loss of this node's disk in a cluster at rest. */
  canLose(node: string): boolean;
  /** Stops a node of a cluster at rest, once the others have all that it holds. */
  retire(node: string): Promise<void>;
  /** Stops a node, starts it with an empty disk, and settles. */
  replace(node: string): Promise<void>;
}

/**
 * One sort of step. Shrinking drops steps, so it must do nothing where it does not apply.
 * @typeParam Parameters the further members of its steps. All are optional, so that a step needs only its nodes.
 */
export interface Action<Parameters extends object = object> {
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
  /** How fixtures store its parameters, and how random scenarios draw them. */
  readonly parameters?: {
    readonly schema: Members<Parameters> & AnyMembers;
    readonly arbitrary: fc.Arbitrary<Parameters>;
  };
  describe(nodes: string, parameters: Parameters): string;
  apply(step: FaultStep & Parameters, cluster: Cluster): Promise<void>;
}

/** How the kit injects a fault itself, where the servers run under `Processes`. It may run in another process. */
export interface Supply {
  /** Without it, the driver gets no namespaces. */
  readonly equipment?: Equipment;
  /** What this machine must install or allow beside that, if anything. */
  obstacle?(): Promise<string | undefined>;
  /** The values that a driver gets where the fault is asked for by name, unless it has its own. */
  readonly whenNamed?: Partial<Store>;
  /** The methods that the driver gets, unless it has the fault's first one. */
  methods(machine: Machine, driver: Pick<Store, 'nodes' | 'settleMs'>): MachineFaults;
}

/** A fault of a replicated or sharded store. */
export interface Fault extends NamedFault {
  /** Completes "b was ..." in a certificate. A fault of links uses the text of its events instead. */
  readonly state?: string;
  /**
   * How many nodes it can hit at once. The report names the targets within that reach which it has not hit. If its first
   * action outlasts the step, the kinds' grids bring it to each of them, under load and idle.
   */
  readonly reach?: 'minority' | 'all';
  readonly needs: readonly (keyof Store)[];
  /** It does not begin on a node that has one of these faults. */
  readonly conflicts?: readonly string[];
  readonly supply?: Supply;
  readonly actions: readonly Action[];
  /** For a fault that is not mixed with others: the one step of its random scenarios, or undefined if it has none. */
  aloneAtRandom?(driver: Store): fc.Arbitrary<FaultStep> | undefined;
  /** Ends it wherever it is in force. */
  end?(nodes: Nodes): Promise<void>;
  obstacle?(driver: Store): string | undefined;
  /** Its fixed scenarios for a replicated store. The first should be quick, since it runs before the other faults' second. */
  replicatedGoals?(driver: Replicated): readonly FixedGoal<Replicated, ReplicatedStep>[];
  /** Its fixed scenarios for a sharded store. They should be few, since such nodes tend to start slowly. */
  shardedGoals?(driver: Sharded): readonly FixedGoal<Sharded, ShardStep>[];
}
