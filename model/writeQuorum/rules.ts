import { type Cited, cited } from '../clauses.ts';
import { type Designed, designOf, offersQuorum } from '../design.ts';
import { majorityOf, parseWriteQuorum, quorumSize, type WriteQuorum } from '../replication/decisions/quorum.ts';
import {
  type ReplicaVersions,
  updateLastFailedVersion,
  updateVersion,
  updateVersions,
} from '../replication/decisions/versions.ts';
import type { Replica } from '../replication/state.ts';

/** How many replicas of a tablet reported success, of how many that had to. */
export interface Acknowledgements {
  readonly acknowledged: number;
  readonly quorum: number;
}

/** The versions of a replica that missed `version` (loads.md#publication). */
function markFailed(versions: ReplicaVersions, version: number): ReplicaVersions {
  return updateLastFailedVersion(versions, Math.max(versions.lastFailedVersion, version));
}

/** Decisions about loads, from the quorum to the publication, and which replicas a query reads. */
export interface WriteRules {
  /** How many replicas must report success. */
  quorumSize(replicationNum: number, writeQuorum: WriteQuorum): number;
  /** The value a client wrote, or undefined when it must be refused. */
  parseWriteQuorum(text: string): WriteQuorum | undefined;
  /** The quorum that a table gets when this one is asked for, or undefined when the design lacks it. */
  grantedQuorum(wanted: WriteQuorum, designed: Designed): WriteQuorum | undefined;
  /** The version that the next committed load gets. */
  nextVersion(committedVersion: number, loadsInFlight: number): number;
  /** Whether a load writes to this replica. */
  isWriteTarget(replica: Replica, backendAlive: boolean): boolean;
  /** Whether a load may start with so many replicas to write to. */
  admitsLoad(targets: number, quorum: number, replicationNum: number): boolean;
  /** Whether a replica that stored the load counts as holding the data. */
  countsAsSuccess(replica: Replica): boolean;
  /** Whether the load succeeds, given every tablet that it wrote. */
  loadSucceeds(tablets: readonly Acknowledgements[]): boolean;
  /** Whether a load that commits in two phases needs its quorum in this one. */
  checksQuorumAt(phase: 'prepare' | 'commit'): boolean;
  /** When a prepared load is aborted, unless it is committed before. */
  preparedUntilMs(preparedMs: number, timeoutMs: number): number;
  /** Whether a committed load may become visible now, given the version it follows. */
  mayPublish(visibleVersion: number, version: number): boolean;
  /** The versions of a replica once a load is visible; `published` says whether it has the data. */
  afterPublish(versions: ReplicaVersions, version: number, published: boolean): ReplicaVersions;
  /** What a report does to the versions that the FE knows. */
  updateVersions(current: ReplicaVersions, version: number, lastFailed: number, lastSuccess: number): ReplicaVersions;
  /** Whether a query may read this replica. */
  isReadable(replica: Replica, backendAlive: boolean, visibleVersion: number): boolean;
  /** Whether a tablet may be read while so many of its replicas answer, be they complete or not. */
  admitsRead(answering: number, replicationNum: number, designed: Designed): boolean;
}

export const referenceWriteRules: Cited<WriteRules> = {
  quorumSize: cited(['R03'], quorumSize),
  parseWriteQuorum: cited(['R04'], parseWriteQuorum),
  grantedQuorum: cited(['R04'], (wanted, designed) => (offersQuorum(designed, wanted) ? wanted : undefined)),
  nextVersion: cited(['R02'], (committedVersion) => committedVersion + 1),
  isWriteTarget: cited(['R02'], (replica, backendAlive) => backendAlive && !replica.bad && replica.state !== 'CLONE'),
  admitsLoad: cited(['R03', 'R13'], (targets, quorum) => targets >= quorum),
  countsAsSuccess: cited(
    ['R05'],
    (replica) => replica.lastFailedVersion < 0 && !replica.bad && replica.state !== 'CLONE',
  ),
  loadSucceeds: cited(['R03'], (tablets) => tablets.every((tablet) => tablet.acknowledged >= tablet.quorum)),
  checksQuorumAt: cited(['R03'], (phase) => phase === 'prepare'),
  preparedUntilMs: cited(['R02', 'R03'], (preparedMs, timeoutMs) => preparedMs + timeoutMs),
  mayPublish: cited(['R02'], (visibleVersion, version) => version === visibleVersion + 1),
  afterPublish: cited(['R05'], (versions, version, published) =>
    published ? updateVersion(versions, version) : markFailed(versions, version),
  ),
  updateVersions: cited(['R05'], updateVersions),
  isReadable: cited(
    ['R12'],
    (replica, backendAlive, visibleVersion) =>
      backendAlive &&
      !replica.bad &&
      (replica.state === 'NORMAL' || replica.state === 'DECOMMISSION') &&
      replica.lastFailedVersion < 0 &&
      replica.version >= visibleVersion,
  ),
  admitsRead: cited(
    ['R12'],
    (answering, replicationNum, designed) =>
      designOf(designed).reads === 'any' || answering >= majorityOf(replicationNum),
  ),
};
