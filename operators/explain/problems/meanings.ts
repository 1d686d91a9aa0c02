import type { Complaint } from '../evidence/index.ts';
import type { Cause, Harm, Question } from '../problem.ts';
import * as ask from '../questions.ts';
import { readable, tabletRules, writable } from './tabletWords.ts';

/** What an error says by itself. It has a cause, or else questions. */
export interface Meaning {
  readonly cause?: Cause;
  readonly harm: Harm;
  readonly what: string;
  readonly why: string;
  readonly advice?: string;
  /** The best first. `replicas` are those of the tablet that it names, `disks` those of the living backends. */
  readonly asks?: readonly (Question | 'replicas' | 'disks')[];
  /** Where the views show one of these causes, the error belongs to that problem. */
  readonly followsFrom?: readonly Cause[];
}

const down: readonly Cause[] = ['backend-dead', 'heartbeat-refused', 'source-on-dead-backend'];
const crowded: readonly Cause[] = ['disk-full', 'no-room', 'disk-offline', 'reports-missing'];
const [pending, history] = [ask.tasks('pending'), ask.tasks('history')];
const mayHavePassed = 'If all are alive now, LastStartTime shows whether one has restarted, and be.out why.';

function outside(harm: Harm, what: string, subject: string, advice: string): Meaning {
  const why = `The kit has no rules for ${subject}, so no further answer would tell it more.`;
  return { cause: 'outside-model', harm, what, why, advice };
}

function refused(what: string, why: string, advice: string, ...asks: NonNullable<Meaning['asks']>): Meaning {
  return { cause: 'statement-refused', harm: 'uneven', what, why, advice, asks };
}

/** For each kind of error in the catalogue. */
export const meanings: Readonly<Record<Complaint, Meaning>> = {
  versions: outside(
    'unwritable',
    'a tablet gets new versions faster than compaction merges them',
    'compaction',
    'load larger batches less often, and look for failed compactions in be.WARNING',
  ),
  memory: outside(
    'unwritable',
    'a backend has reached a limit of its memory',
    'the memory of backends',
    'see in the message which limit it is, and raise it or run less at a time',
  ),
  damage: outside(
    'unreadable',
    'a backend says that its copy of a tablet is damaged',
    'the files of a backend',
    'look for the tablet in be.WARNING and check the disk; keep every replica until another one is known to be intact',
  ),
  full: {
    harm: 'unwritable',
    what: 'a load was refused for a full disk',
    why: 'The limit holds for each disk. None that the text shows is above it, so room may have been made since.',
    asks: [ask.backends, 'disks'],
  },
  'no space': {
    harm: 'unwritable',
    what: 'a statement or a node has found no room on the disks that it knows of',
    why: 'A frontend counts only the disks that living backends have reported. If those have room, it may be a follower that lags, and does not know them yet.',
    asks: [ask.backends, 'disks'],
    followsFrom: [...crowded, ...down],
  },
  unreadable: {
    harm: 'unreadable',
    what: 'a query has found no replica that it can read',
    why: `${readable} A message that names no tablet may also have another reason; otherwise fe.log has the tablet.`,
    asks: [ask.backends, 'replicas', ask.statistic],
  },
  invisible: {
    harm: 'invisible',
    what: 'a load was committed, and was not visible yet when its client was answered',
    why: tabletRules['load-not-published'].why,
    asks: [ask.backends, ask.versions],
  },
  'running loads': {
    harm: 'unwritable',
    what: 'a load was refused, because its database has reached the limit of running transactions',
    why: 'Committed loads count until they are visible. If they fill the limit, a higher limit does not help.',
    asks: [ask.backends, ask.versions],
    followsFrom: ['load-not-published'],
  },
  unwritable: {
    harm: 'unwritable',
    what: 'a load has missed its write quorum',
    why: writable,
    asks: [ask.backends, 'replicas', ask.statistic],
  },
  'missed versions': {
    harm: 'unreadable',
    what: 'a backend does not have the version of a tablet that it was asked for',
    why: 'Either its replica lags, or compaction has merged that version away. The kit has no rules for compaction.',
    asks: ['replicas', ask.backends],
  },
  medium: {
    harm: 'unwritable',
    what: 'too few backends can take replicas on the storage medium that a table asks for',
    why: 'With enable_strict_storage_medium_check, each replica needs a living backend with a disk of that medium that has room.',
    advice: 'give the table the storage_medium that the disks have',
    asks: [ask.backends, 'disks'],
  },
  placement: {
    harm: 'unwritable',
    what: 'a table or partition was refused, because too few backends could take its replicas',
    why: 'Each replica needs a host of its own, with a backend that is alive, is not leaving, has reported a disk with room, and fits any location label of the table.',
    asks: [ask.backends, 'disks'],
    followsFrom: crowded,
  },
  'too few stay': {
    cause: 'too-few-backends',
    harm: 'uneven',
    what: 'a decommission was refused, because too few backends would stay',
    why: "It begins only if as many backends stay as the replication_num of every table asks for. The cluster's own tables in _statistics_ count too.",
    advice: 'keep the backend, or add another one first',
  },
  'too little room stays': {
    cause: 'no-room',
    harm: 'uneven',
    what: 'a decommission was refused, because the other backends lack room for its data',
    why: 'It begins only if the backends that stay have as much free as those that leave hold.',
    advice: 'add a backend or disks first',
    asks: [ask.backends],
  },
  'only replica': refused(
    'a backend was not dropped, because it has the only replica of some tablets',
    'The refusal protects that data.',
    'decommission the backend while it runs, which copies its replicas first',
    ask.backends,
  ),
  location: {
    ...outside(
      'weakened',
      'the location labels of the backends do not give a table the places that it asks for',
      'location labels',
      'compare labels.location in SHOW CREATE TABLE with Location in SHOW BACKENDS: replicas are to lie in different locations that match',
    ),
    cause: 'location-labels',
    followsFrom: ['location-labels'],
  },
  colocation: outside(
    'weakened',
    'a table or its replicas do not fit their colocate group',
    'colocate groups',
    `compare the table with its group in ${ask.colocation.statement}`,
  ),
  heartbeat: {
    cause: 'heartbeat-refused',
    harm: 'weakened',
    what: 'a backend runs, but refuses the heartbeat of the leader',
    why: 'It counts as dead until it accepts a heartbeat. Starting it again does not change what it objects to.',
    asks: [ask.backends],
    followsFrom: ['heartbeat-refused'],
  },
  'node not found': {
    harm: 'unreadable',
    what: 'a query has found no node to run on',
    why: `A query uses only nodes that are alive and not on the blocklist, where a frontend puts those that it cannot reach. ${mayHavePassed}`,
    asks: [ask.backends, ask.computeNodes],
    followsFrom: [...down, 'backend-blocklisted'],
  },
  'no compute node': {
    harm: 'unreadable',
    what: 'no compute node was available',
    why: `With shared data all work needs a living node in the warehouse. ${mayHavePassed}`,
    asks: [ask.computeNodes, ask.backends],
    followsFrom: down,
  },
  'no backend': {
    harm: 'unwritable',
    what: 'the frontend has found no backend that is alive',
    why: `Loads and queries need a node that was added, answers its heartbeat and is not leaving. ${mayHavePassed}`,
    asks: [ask.backends, ask.computeNodes],
    followsFrom: down,
  },
  'node lost': {
    harm: 'weakened',
    what: 'a backend was down or could not be reached',
    why: `Work that runs on a backend fails with it. ${mayHavePassed}`,
    asks: [ask.backends, ask.computeNodes],
    followsFrom: down,
  },
  unstable: {
    harm: 'weakened',
    what: 'a job on a table cannot go on, because a tablet is unhealthy or is being moved',
    why: 'A change or a backup of a table needs healthy tablets. The tasks of the scheduler show what it objects to.',
    asks: [ask.backends, history, pending, 'replicas', ask.statistic],
  },
  altering: {
    cause: 'schema-change',
    harm: 'weakened',
    what: 'a table is being altered, and other work on it has to wait',
    why: 'A table takes one change at a time, and most repairs wait for it too.',
    advice:
      'wait for the job that SHOW ALTER TABLE COLUMN, ROLLUP or OPTIMIZE, or SHOW RESTORE lists. If all have ended and the state stays, the table is stuck in it: keep the table, and copy its rows into a new one',
    followsFrom: ['schema-change'],
  },
  creation: {
    harm: 'unwritable',
    what: 'backends have not created or changed replicas when they were told to',
    why: 'If they are alive and have room, they were too slow or have failed. The kit has no rules for that: be.WARNING of the backends that the message names has the reason.',
    asks: [ask.backends],
    followsFrom: [...down, ...crowded],
  },
  publication: outside(
    'invisible',
    'a node has failed to publish a load',
    'loads with shared data',
    'look for the tablet in the log of the node that the message names',
  ),
  discarded: {
    harm: 'weakened',
    what: 'the leader FE has discarded tasks for backends, because all threads that send them were busy',
    why: 'A committed load whose task was among them may never be published.',
    asks: [ask.versions],
    followsFrom: ['load-not-published'],
  },
  'no destination': {
    harm: 'weakened',
    what: 'a repair finds no backend that can take a new replica',
    why: tabletRules['no-room'].why,
    asks: [ask.backends, pending, history, 'replicas'],
    followsFrom: ['too-few-backends', 'no-free-backend', 'no-room', 'location-labels'],
  },
  'no source': {
    harm: 'unreadable',
    what: 'a repair finds no replica to copy from',
    why: readable,
    asks: [ask.backends, 'replicas', history],
    followsFrom: ['no-complete-replica', 'source-on-dead-backend'],
  },
  task: {
    harm: 'weakened',
    what: 'a task of the tablet scheduler has had to wait, or has failed',
    why: 'It is tried again. The lists of tasks show whether that goes on.',
    asks: [ask.backends, history, pending, 'replicas'],
    followsFrom: ['slots-busy', 'slots-leaked', 'clones-fail', 'clones-time-out', 'waits-for-loads'],
  },
  leaving: {
    harm: 'weakened',
    what: 'a backend that is decommissioned still has replicas',
    why: 'It leaves when all of them have been made anew on other backends.',
    asks: [ask.backends, ask.statistic],
    followsFrom: ['too-few-backends', 'decommission-under-way', 'recycle-bin'],
  },
  'no tablet': {
    harm: 'unreadable',
    what: 'a tablet or a replica was not where it was looked for',
    why: 'Either it was moved or dropped while the statement ran, so that a second try succeeds, or its backend has lost it.',
    asks: ['replicas', ask.backends],
  },
  address: refused(
    'a node was named that the cluster does not have, or has already',
    'A node is known by its host and its heartbeat port, exactly as they were added.',
    'take IP and HeartbeatPort from the list of nodes',
    ask.backends,
  ),
  'disk state': refused(
    'a disk was named that the backend does not have, or that is out of use already',
    'A disk is known by its root path.',
    'take RootPath and State from the list of disks',
    ask.backends,
    'disks',
  ),
  quota: refused(
    'a database has as many replicas as its quota allows',
    'No table or partition is made beyond the quota.',
    'raise the replica quota of the database',
  ),
  value: refused(
    'a number of replicas or a write quorum was refused',
    'replication_num is at least 1, and for a restore that of the table that exists. write_quorum is MAJORITY, ONE or ALL.',
    'correct the property',
  ),
  'snapshot mode': refused(
    'automated snapshots need a cluster with shared data',
    'A snapshot has only metadata, and relies on the data in the object store.',
    'use BACKUP for this cluster',
  ),
  volume: refused(
    'a storage volume was not found',
    'Snapshots and tables need a volume that exists, in exactly that spelling.',
    'name one that is listed, or create it',
    ask.volumes,
  ),
  'snapshot job': {
    harm: 'unrestorable',
    what: 'a snapshot job has failed, or holds up other work',
    why: 'A new job starts in each interval. The list of jobs shows whether the later ones have finished.',
    asks: [ask.jobs],
    followsFrom: ['snapshot-jobs-fail', 'snapshot-job-hangs'],
  },
  report: {
    harm: 'weakened',
    what: 'a report of a backend has not got through to the leader',
    why: 'A backend learns the address of the leader from its heartbeat, and reports to its rpc_port. So it must have been added, be alive, and reach that port.',
    asks: [ask.backends],
    followsFrom: [...down, 'reports-missing'],
  },
  connection: {
    harm: 'weakened',
    what: 'a call from one node to another has failed',
    why: `The other node was down, overloaded or cut off. The kit has no rules for the network. ${mayHavePassed}`,
    asks: [ask.backends],
    followsFrom: [...down, 'reports-missing', 'backend-blocklisted'],
  },
  restore: {
    ...refused(
      'a frontend could not restore from a snapshot',
      'cluster_snapshot.yaml must name the folder of a finished snapshot, and a volume that can read it.',
      'check the file with tabletproof validate, and list that folder in the bucket',
    ),
    harm: 'unrestorable',
  },
};
