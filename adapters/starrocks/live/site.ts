import type { Profile } from '../../../model/profile.ts';
import type { Capability } from '../../adapter.ts';
import type { InTurn } from '../connection/inTurn.ts';
import type { Pool } from '../connection/pool.ts';
import type { Wire } from '../connection/wire.ts';
import type { HttpLoads } from '../loads/httpLoads.ts';
import type { TargetBucket } from '../privateCluster/sharedDataSession.ts';
import type { FaultInjector } from './faultInjector.ts';
import type { Homes } from './homes.ts';
import type { Leftovers } from './leftovers.ts';
import type { Owner } from './owner.ts';
import type { TargetClock } from './targetClock.ts';
import type { Tuned } from './tune.ts';
import type { Journal } from './undo/journal.ts';

/** What the scenarios of a run on one system have in common. */
export interface Site {
  /** Connections to the leader. */
  readonly pool: Pool;
  readonly clock: TargetClock;
  readonly homes: Homes;
  readonly faults: FaultInjector | undefined;
  /** Present where the backends are the kit's own. */
  readonly owner?: Owner | undefined;
  /** Present where loads can be sent over HTTP. */
  readonly httpLoads?: HttpLoads | undefined;
  /** The tables of scenarios have primary keys. That needs loads over HTTP. */
  readonly hasPrimaryKeys?: boolean | undefined;
  /** It was started for a single scenario, which may do anything to it. */
  readonly isSingleUse?: boolean | undefined;
  /** What the system promises, with the numbers that are in force. */
  readonly profile: Profile;
  /** What scenarios may do there; a command that is not among it is not sent. */
  readonly capabilities: ReadonlySet<Capability>;
  /** Notes in the cluster what must be put back after a kill; nothing is when undefined. */
  readonly journal: Journal | undefined;
  /** Where a cluster with shared data keeps it. */
  readonly bucket?: TargetBucket;
  /** Nobody else has tables there. */
  readonly isAlone: boolean;
  /** What scenarios have left behind. */
  readonly leftovers: Leftovers;
  /** Lets scenarios that run side by side read the views of the whole cluster together. */
  readonly shareViews: (wire: Wire, isCrowded?: boolean) => Wire;
  /** Begins each piece of work when those before it have ended. */
  readonly inTurn: InTurn;
  /** Tells the user something in one line. */
  readonly tell: (line: string) => void;
  /** What was shortened for the run, which a frontend forgets that is started anew. */
  readonly tuned?: Tuned | undefined;
}
