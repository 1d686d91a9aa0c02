/**
 * Declares `Fault`, the interface that each fault of a store implements: its steps, the driver methods that it needs,
 * and its fixed scenarios. `Cluster` is what those steps act on. Each fault has one file in this folder, and a line in
 * `index.ts`.
 */

import type * as fc from 'fast-check';
import type { AnyMembers, Members } from '../../../../model/util/schema.ts';
import type { Equipment, Machine } from '../../../host/machine.ts';
import type { NamedFault } from '../../scenarios/faultSelection.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { EndedFault, Nodes } from '../cluster/nodes.ts';
import type { MachineFaults, Store } from '../driver/store.ts';
import type { StoreGoal } from '../goals/shorthands.ts';
import type { FaultStep } from '../goals/step.ts';

export type { Cluster, FaultStep };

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
  /** How random scenarios draw the parameters of that step, if it has any. */
  readonly ending?: fc.Arbitrary<object>;
  /** Whether a store works on under it, so that it can last for a whole random scenario beside the other faults. */
  readonly isBackground?: boolean;
  /** Whether it repeats its fault many times, which only the random scenarios of a simulation do. */
  readonly isCrashLoop?: boolean;
  /** How fixtures store its parameters, and how random scenarios draw them. */
  readonly parameters?: {
    readonly schema: Members<Parameters> & AnyMembers;
    readonly arbitrary: fc.Arbitrary<Parameters>;
  };
  /** Whether random scenarios take it on this store; true when absent. */
  suits?(driver: Store): boolean;
  describe(nodes: string, parameters: Parameters): string;
  apply(step: FaultStep & Parameters, cluster: Cluster): Promise<void>;
}

/** How the kit injects a fault itself, where the servers run under `Processes`. It may run in another process. */
export interface Supply {
  /** Without it, the driver gets no namespaces. */
  readonly equipment?: Equipment;
  /** What this machine must install or allow beside that, if anything. */
  obstacle?(): Promise<string | undefined>;
  /** The program whose absence is one such obstacle. */
  readonly program?: string;
  /** The values that a driver gets where the fault is asked for by name, unless it has its own. */
  readonly whenNamed?: Partial<Store>;
  /** The methods that the driver gets, unless it has the fault's first one. */
  methods(machine: Machine, driver: Pick<Store, 'nodes' | 'settleMs'>): MachineFaults;
}

/** What a report says of harm that a fault has done alone. */
export interface Blame {
  /** Those whose violations it explains. */
  readonly properties: readonly string[];
  /** Begins the message. */
  readonly circumstance: string;
  /** What to change. No setting of a server and no budget is proposed beside it. */
  readonly advice: string;
}

/** A fault of a store. */
export interface Fault extends NamedFault, EndedFault {
  /** Completes "b was ..." in a certificate. For a fault of links, the certificate has the text of its events instead. */
  readonly state?: string;
  /** Completes "the leader ..." in the table of a report, also for several nodes. Without it, the fault has no row. */
  readonly incident?: string;
  /**
   * How many nodes it can hit at once. The report names the targets within that reach which it has not hit. Random
   * scenarios are steered to each of them, under load and idle.
   */
  readonly reach?: 'minority' | 'all';
  readonly needs: readonly (keyof Store)[];
  /** It does not begin on a node that has one of these faults. */
  readonly conflicts?: readonly string[];
  readonly supply?: Supply;
  readonly blame?: Blame;
  readonly actions: readonly Action[];
  /** For a fault that is not mixed with others: the one step of its random scenarios, or undefined if it has none. */
  aloneAtRandom?(driver: Store): fc.Arbitrary<FaultStep> | undefined;
  /** A step that may end a random scenario, since it stops the load or gives the cluster up. Undefined if there is none. */
  lastAtRandom?(driver: Store): fc.Arbitrary<FaultStep> | undefined;
  obstacle?(driver: Store): string | undefined;
  /**
   * Its fixed scenarios. The first should be quick and do for any store: it runs before the other faults' second, and
   * it is the only one for which the verdict on a sharded store waits.
   */
  goals?(driver: Store): readonly StoreGoal[];
}

/** The members of a fault that real processes cannot have. */
export const onlySimulated = {
  appliesTo: ({ isSimulated }) => isSimulated === true,
  misplaced: 'only a simulation has it; add --simulate',
} satisfies Partial<Fault>;

/** The action that ends a fault wherever it is in force, if it has hit one of the step's nodes. */
export function endingAction(name: string, fault: string, what: string, end: (nodes: Nodes) => Promise<void>): Action {
  return {
    name,
    description: `Ends ${what}, if one of these nodes is hit.`,
    weight: 0,
    hits: 'any',
    describe: () => `end ${what}`,
    async apply(step, { nodes }) {
      if (nodes.outages.under(fault).some((node) => step.nodes.includes(node))) await end(nodes);
    },
  };
}
