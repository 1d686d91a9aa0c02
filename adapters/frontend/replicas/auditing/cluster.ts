import type { Machine } from '../../backends/machine.ts';
import type { Tablet } from '../../backends/tablet.ts';
import type { Catalog } from './catalog.ts';

/** A backend that the leader knows. */
export interface Member {
  /** As the scenario names it. */
  readonly name: string;
  readonly isAlive: boolean;
  readonly isDecommissioned: boolean;
  /** By the leader's index of tablets. */
  readonly replicaCount: number;
  readonly machine: Pick<Machine, 'isUp' | 'storage' | 'switches'>;
}

/** A task of the scheduler. */
export interface ScheduledTask {
  readonly tabletId: number;
  /** `lost` if its tablet is registered, but in neither queue. */
  readonly state: 'pending' | 'running' | 'lost';
  readonly isMove: boolean;
}

/** What the leader believes at one moment, beside what the backends hold. */
export interface Cluster {
  readonly catalog: Catalog;
  /** By their ids. */
  readonly members: ReadonlyMap<number, Member>;
  readonly tasks: readonly ScheduledTask[];
  /** The tasks that have ended, as they were last read. */
  readonly ended: readonly Readonly<Record<'TabletId' | 'ErrMsg', string>>[];
}

/** What a backend really holds of a tablet. */
export function copyOn({ members }: Cluster, backendId: number, tabletId: number): Tablet | undefined {
  return members.get(backendId)?.machine.storage.tablets.get(tabletId);
}
