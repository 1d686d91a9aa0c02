/**
 * Declares what every driver has. A driver is the object that a user writes so that the kit can use and disturb a
 * system. `stores/driver/` and `backups/driver.ts` extend it for stores and backup jobs.
 */

/** What every driver has. */
export interface SystemDriver {
  /** The longest that a start, an election or a catch-up may take. It costs time only where something is wrong. */
  readonly settleMs: number;
  /** Promises that the design does not make: the id of a property or the name of a fault, with the reason. */
  readonly notPromised?: Readonly<Record<string, string>>;
  /** The faults that this machine does not allow, each with what to install or allow. */
  readonly unavailable?: Readonly<Record<string, string>>;
  /** Sentences that the certificate prints as they are, such as what the driver has assumed about the system. */
  readonly notes?: readonly string[];
  /** The faults among those, or in a backup job's `without`, for which only this machine is at fault. They are named before the run. */
  readonly machineLimits?: readonly string[];
  /** Those of them that only lack a program. A run that wants one of these cannot pass. */
  readonly missingPrograms?: readonly string[];
  /** Set by the kit: the optional methods that it has taken away because they never worked. `unavailable` has their errors. */
  readonly givenUp?: readonly string[];
  /** What the headline calls the system, such as `the service db`. The name of the target when absent. */
  readonly systemName?: string;
  /** The parts of the user's setup that the run leaves out, such as a backup, each with its remedy in parentheses. */
  readonly untestedParts?: readonly string[];
  /** The services that the run leaves out because the user has declared them caches. */
  readonly caches?: readonly string[];
  /** The user's data that no backup covers. */
  readonly withoutBackup?: readonly string[];
  /** The system's release, for the certificate. */
  readonly serverVersion?: string;
  /** How many systems may be open at once without `--jobs`. 1 when absent, which suits fixed ports. */
  readonly jobs?: number;
  /** Set where the kit has made the driver from a user's file. Messages then name what has failed, and no method. */
  readonly isFromFile?: boolean;
  /** Set by the kit where the driver and its programs run in a simulation. */
  readonly isSimulated?: boolean;
  /** Ends all processes, also frozen ones, and removes their data. */
  close(): Promise<unknown>;
}

/** One of several stores of a system. */
export interface NamedStore {
  readonly name: string;
  readonly system: OpenSystem;
  /** Does what takes too long for the deadline of an opening, such as pulling images. */
  readonly prepare?: (() => Promise<unknown>) | undefined;
}

/** The default export of a driver's file. Each call opens a new, empty system, which need not be ready yet. */
export type OpenSystem<Driver extends SystemDriver = SystemDriver> = ((size?: number) => Driver | Promise<Driver>) & {
  /** Set where the kit has read a compose file. It gives the file's backup job, which is checked in the same run. */
  readonly backups?: () => Promise<OpenSystem | undefined>;
  /** Gives all stores of such a file, if it has several. They are checked in the same run, and the first is this one. */
  readonly stores?: () => Promise<readonly NamedStore[]>;
};
