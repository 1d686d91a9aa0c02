import { oneIn, oneOf } from '../../../../engine/scenarios/random.ts';
import type { Stage } from '../../../../engine/scenarios/swarm/stage.ts';
import type { Activity, BackendAction, ClusterAction, TableAction } from '../../../../model/commands/unmodelled.ts';
import type { Command } from '../../../../model/scenario.ts';

/** An action on the whole cluster. */
export const onCluster = (action: ClusterAction): Command => ({ do: 'unmodelled', action });
/** An action on a backend. */
export const onBackend = (action: BackendAction, backend: string): Command => ({ do: 'unmodelled', action, backend });
/** Waits until this is under way. */
export const awaiting = (activity: Activity): Command => ({ do: 'unmodelled', action: 'await', activity });

/** A stage whose table was created on as many backends as it has replicas, so that it is known where they lie. */
export class Cast {
  readonly stage: Stage;
  /** The backends that had the first replicas. */
  readonly holders: readonly string[];
  /** The one of them whose replicas are repaired or removed. */
  readonly focus: string;

  constructor(stage: Stage) {
    this.stage = stage;
    this.holders = stage.topology.backends.map(({ name }) => name);
    this.focus = oneOf(stage.random, this.holders);
  }

  /** One of these. */
  any<T>(...values: readonly T[]): T {
    return oneOf(this.stage.random, values);
  }

  /** Often the focus, and else any. */
  backend(): string {
    return oneIn(this.stage.random, 2) ? this.focus : this.stage.backend();
  }

  /** An action on the table. */
  onTable(action: TableAction): Command {
    return { do: 'unmodelled', action, table: this.stage.table };
  }

  /** Gives the table so many more replicas than it was created with. */
  replicas(more: number): Command {
    const { table, creation } = this.stage;
    return { do: 'alterReplicationNum', table, replicationNum: Math.max(1, creation.replicationNum + more) };
  }
}
