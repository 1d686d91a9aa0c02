import { join } from 'node:path';
import type { Sighting } from '../../../adapters/adapter.ts';
import type { TwoStepLoad } from '../../../adapters/starrocks/live/owner.ts';
import type { Command, DiskSpec, Outcome } from '../../../model/scenario.ts';
import type { Aim } from '../backends/faults.ts';
import type { Login } from '../backends/streamLoads.ts';
import type { Address } from '../wire/network.ts';

/** How a frontend is started. */
export interface Boot {
  /** Laid out as a release is, as the supervisor sees it. */
  readonly folder: string;
  /** Tried in turn where that one does not exist. */
  readonly otherFolders?: readonly string[];
  /** Lines for `fe.conf`. Later ones overrule earlier ones. */
  readonly configuration: readonly string[];
  /** Tells the agent what to hook, if it is stepped. */
  readonly hasSharedData?: boolean;
  /** The socket on which the kit waits for the agent, if it is stepped. */
  readonly agentSocket?: string;
  /** Its backends report as seldom as real ones. */
  readonly hasDefaultTimings?: boolean;
  /** More options for Java. */
  readonly javaOptions?: readonly string[];
  /** It starts from the classes that an earlier JVM of this supervisor has saved, if one has. */
  readonly cachesClasses?: boolean;
  /** Whether a debugger may attach. */
  readonly isDebugged: boolean;
  /** Its journal and images are removed first. */
  readonly isFresh?: boolean;
  /** The text of a `cluster_snapshot.yaml` from which it restores the cluster. */
  readonly restoreFile?: string;
  /** Its end is no news, and whoever wants to know of it asks. */
  readonly mayEnd?: boolean;
}

/** What the kit asks of the supervisor, each with its argument and its result. */
export interface Orders {
  /** Starts the frontend, and kills the one before, if there is one. Its journal stays. */
  boot(boot: Boot): null;
  /** Compiles the agent that steps a frontend, unless this cache has it. @returns its jar */
  buildAgent(given: { readonly boot: Boot; readonly cache: string }): string;
  kill(nothing: null): null;
  /** @returns how the frontend has ended by itself; null when it has not */
  howEnded(nothing: null): string | null;
  /** @returns what the frontend says of its restore over HTTP; null when it does not answer */
  restoreState(login: Login): 'restoring' | 'finished' | null;
  /** Passes connections on to the socket of the store. @returns where the frontend and the nodes find it */
  relayStore(nothing: null): string;
  startComputeNode(nothing: null): Address;
  heardSince(ms: number): readonly string[];
  startBackend(disks: readonly DiskSpec[]): Address;
  /** Leaves only the backends on these hosts, with these disks. */
  shape(backends: readonly { readonly host: string; readonly disks: readonly DiskSpec[] }[]): null;
  /** @returns why nothing has happened; null when it has */
  inject(fault: Aim & { readonly command: Command; readonly host: string }): string | null;
  heal(nothing: null): null;
  sightings(tabletIds: readonly string[]): readonly Sighting[];
  beginLoad(load: TwoStepLoad & Login): Outcome;
  prepareLoad(load: Pick<TwoStepLoad, 'database' | 'label'>): Outcome;
  endLoad(load: Pick<TwoStepLoad, 'database' | 'label'> & { readonly how: 'commitLoad' | 'abortLoad' }): Outcome;
}

export type OrderName = keyof Orders;
export type Given<Name extends OrderName> = Parameters<Orders[Name]>[0];
export type Result<Name extends OrderName> = ReturnType<Orders[Name]>;

/** One line from the kit. */
export interface Order<Name extends OrderName = OrderName> {
  readonly id: number;
  readonly name: Name;
  readonly given: Given<Name>;
}

/** One line from the supervisor: the answer to an order, or news. */
export type Word =
  | { readonly id: number; readonly result: string }
  | { readonly id: number; readonly error: string }
  | { readonly news: 'notOffered'; readonly what: string }
  | { readonly news: 'frontendEnded'; readonly how: string };

/** How the name of a supervisor's folder begins. Six random characters follow. */
export const FOLDER_PREFIX = 'tabletproof-keeper-';

/** The sockets by which the kit and the supervisor reach each other, in a folder that only the user may enter. */
export function socketsIn(folder: string) {
  const at = (name: string): string => join(folder, name);
  return { orders: at('orders'), mysql: at('mysql'), debugger: at('debugger'), store: at('store'), agent: at('agent') };
}
