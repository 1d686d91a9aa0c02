import type { Cause, Harm, Problem } from '../problem.ts';
import { leaves, placeable, readable, tabletRules, writable } from '../rules.ts';

type View = 'backends' | 'computeNodes' | 'statistic' | 'versions' | 'volumes' | 'jobs';
type Asked = View | 'pending' | 'history' | 'replicas' | 'disks';

/** What an error says by itself. It has a cause, or else questions. */
export interface Meaning extends Pick<Problem, 'harm' | 'what' | 'why' | 'clauses' | 'lookAt'> {
  /** A few words by which it is known, so that no client's wrapping matters. */
  readonly says: RegExp;
  /** More of its stock words, which elsewhere would be the sign of another kind. */
  readonly alsoSays?: RegExp;
  readonly cause?: Cause;
  readonly advice?: string;
  /** The best first. `replicas` are those of the tablet that it names, `disks` those of the living backends. */
  readonly asks?: readonly Asked[];
  /** Where the views show one of these causes, the error belongs to that problem. */
  readonly followsFrom?: readonly Cause[];
}

const down: readonly Cause[] = ['backend-dead', 'heartbeat-refused', 'source-on-dead-backend'];
const crowded: readonly Cause[] = ['disk-full', 'no-room', 'disk-offline', 'reports-missing'];
const mayHavePassed = 'If all are alive now, LastStartTime shows whether one has restarted, and be.out why.';

const labelUsed =
  /label[ _]?already[ _]?(?:exists|used)|label \S{1,140} has (?:already )?been used|Existing_?JobStatus\W{1,8}RUNNING/;
const checkIfDown = /any backend (?:node )?is down/;

/** The one way to learn the outcome of a load that has ended with an error. */
export const lookUpLabel =
  'look up the label of the load first, at /api/DATABASE/get_load_state?label=LABEL on the leader';

function outside(says: RegExp, harm: Harm, what: string, subject: string, advice: string): Meaning {
  const why = `The kit has no rules for ${subject}, so no further answer would tell it more.`;
  return { says, cause: 'outside-model', harm, what, why, advice };
}

function refused(says: RegExp, what: string, why: string, advice: string, ...asks: Asked[]): Meaning {
  return { says, cause: 'statement-refused', harm: 'uneven', what, why, advice, asks };
}

function objecting(says: RegExp, objection: string, advice: string): Meaning {
  const why = 'It counts as dead until it accepts a heartbeat. Starting it again does not change what it objects to.';
  const [cause, what] = ['heartbeat-refused', `a backend runs, but ${objection}`] as const;
  return { says, cause, harm: 'weakened', what, why, advice, asks: ['backends'], followsFrom: [cause] };
}

const catalogue = {
  // A frontend wraps what a backend has said in words of its own, so the reasons of backends come first.
  versions: outside(
    /too many (?:tablet )?versions|because of too large compaction score/,
    'unwritable',
    'a tablet gets new versions faster than compaction merges them',
    'compaction',
    'load larger batches less often, and look for failed compactions in be.WARNING',
  ),
  memory: outside(
    /memory of \S{1,60}(?: \S{1,60})? exceed limit|mem(?:ory)?[ _]limit[ _]exceed|mem usage has exceed|primary-key index exceeds the limit/,
    'unwritable',
    'a backend has reached a limit of its memory',
    'the memory of backends',
    'see in the message which limit it is, and raise it or run less at a time',
  ),
  damage: outside(
    /bad (?:page|segment)|checksum mismatch|\bcorruption:|(?:tablet|updates) (?:is )?in error state/,
    'unreadable',
    'a backend says that its copy of a tablet is damaged',
    'the files of a backend',
    'look for the tablet in be.WARNING and check the disk; keep every replica until another one is known to be intact',
  ),
  full: {
    says: /exceed limit usage|reach(?:e[ds])? (?:its )?capacity limit/,
    harm: 'unwritable',
    what: 'a load was refused for a full disk',
    why: 'The limit holds for each disk. None that the text shows is above it, so room may have been made since.',
    asks: ['backends', 'disks'],
  },
  'no space': {
    says: /no space left on device|no available capacity|does not fit tablet with size|disk used exceed limit/,
    harm: 'unwritable',
    what: 'a statement or a node has found no room on the disks that it knows of',
    why: 'A frontend counts only the disks that living backends have reported. If those have room, it may be a follower that lags, and does not know them yet.',
    asks: ['backends', 'disks'],
    followsFrom: [...crowded, ...down],
  },
  unreadable: {
    says: /no queryable replica|have no alive replicas|OlapScanNode fail, scan info is invalid(?!,)/,
    harm: 'unreadable',
    what: 'a query has found no replica that it can read',
    why: `${readable} A message that names no tablet may also have another reason; otherwise fe.log has the tablet.`,
    asks: ['backends', 'replicas', 'statistic'],
  },
  invisible: {
    says: /\bpublish(?:ing)?[ _-]?(?:version )?time(?:d? )?out(?![_a-z]| ?=)|PublishTimeoutE|not been published before|will be visible (?:later|after)|publish on tablet \d+ failed|wait for publishing partition|stat(?:us|e)(?: is)?\W{1,8}COMMITTED\b|transactions in the COMMITTED state/,
    alsoSays: /(?:less th[ae]n|<) quorum/,
    harm: 'invisible',
    what: 'a load was committed, and was not visible yet when its client was answered',
    ...tabletRules['load-not-published'],
    asks: ['replicas', 'versions', 'backends'],
  },
  'label committed': {
    says: /Existing_?JobStatus\W{1,8}(?:FINISHED|VISIBLE)|(?:has|is) already (?:been )?(?:committed|visible)(?<=\b(?:transaction|txn|task|label)\b.{0,180})/,
    alsoSays: labelUsed,
    cause: 'statement-refused',
    harm: 'uneven',
    what: 'the load with this label is committed already, so its batch is stored',
    why: 'A label is accepted only once, which keeps a batch from being stored twice. The refusal tells of the first batch that had the label.',
    advice: 'count that batch as loaded, and do not send it under a new label',
  },
  'label used': {
    says: labelUsed,
    harm: 'uneven',
    what: 'a load was refused, because an earlier one has its label',
    why: 'The earlier load is committed, or still runs and may commit. Under a new label the same rows would be stored twice.',
    lookAt: lookUpLabel,
  },
  'running loads': {
    says: /running txns on db \d+ is/,
    harm: 'unwritable',
    what: 'a load was refused, because its database has reached the limit of running transactions',
    why: 'Committed loads count until they are visible. If they fill the limit, a higher limit does not help.',
    asks: ['backends', 'versions'],
    followsFrom: ['load-not-published'],
  },
  unwritable: {
    says: /lost replicas|Commit failed\. txn|(?:less th[ae]n|<) quorum|write failed on backend/,
    alsoSays: checkIfDown,
    harm: 'unwritable',
    what: 'a load has missed its write quorum',
    why: writable,
    asks: ['backends', 'replicas', 'statistic'],
  },
  'missed versions': {
    says: /version already been compacted|fail(?:ed)? to find path in version_graph|missed_versions|version is invalid\. tablet|replica's version is stale|capture_consistent_versions|get_applied_rowsets.{0,40}failed|version not found/,
    harm: 'unreadable',
    what: 'a backend does not have the version of a tablet that it was asked for',
    why: 'Either its replica lags, or compaction has merged that version away. The kit has no rules for compaction.',
    asks: ['replicas', 'backends'],
  },
  medium: {
    says: /find enough hosts? with storage medium/,
    harm: 'unwritable',
    what: 'too few backends can take replicas on the storage medium that a table asks for',
    why: 'With enable_strict_storage_medium_check, each replica needs a living backend with a disk of that medium that has room.',
    lookAt: 'compare the storage_medium of the table with that of the disks',
    asks: ['backends', 'disks'],
  },
  placement: {
    says: /replication num should be less than|find enough (?:host|backend)|find \d+ different hosts/,
    alsoSays: /number of available CN nodes/,
    harm: 'unwritable',
    what: 'a table or partition was refused, because too few backends could take its replicas',
    why: placeable,
    asks: ['backends', 'disks'],
    followsFrom: crowded,
  },
  'too few stay': {
    says: /insufficient BE number/,
    cause: 'too-few-backends',
    harm: 'uneven',
    what: 'a decommission was refused, because too few backends would stay',
    why: "It begins only if as many backends stay as the replication_num of every table asks for. The cluster's own tables in _statistics_ count too.",
    advice: 'keep the backend, or add another one first',
  },
  'too little room stays': {
    says: /insufficient disk space if these/,
    cause: 'no-room',
    harm: 'uneven',
    what: 'a decommission was refused, because the other backends lack room for its data',
    why: 'It begins only if the backends that stay have as much free as those that leave hold.',
    advice: 'add a backend or disks first',
    asks: ['backends'],
  },
  'only replica': refused(
    /have only one replica/,
    'a backend was not dropped, because it has the only replica of some tablets',
    'The refusal protects that data.',
    'decommission the backend while it runs, which copies its replicas first',
    'backends',
  ),
  location: {
    ...outside(
      /any backend with location|LOCATION_MISMATCH/,
      'weakened',
      'the location labels of the backends do not give a table the places that it asks for',
      'location labels',
      'compare labels.location in SHOW CREATE TABLE with Location in SHOW BACKENDS: replicas are to lie in different locations that match',
    ),
    cause: 'location-labels',
    followsFrom: ['location-labels'],
  },
  colocation: outside(
    /colocate (?:tables must|group does not|redundant replicas)|COLOCATE_MISMATCH|backend num per bucket|have different replication number/,
    'weakened',
    'a table or its replicas do not fit their colocate group',
    'colocate groups',
    "compare the table with its group in SHOW PROC '/colocation_group'",
  ),
  'other cluster': objecting(
    /Unmatched (?:cluster id|token)|invalid cluster id|^invalid token\.?$/,
    'belongs to another cluster',
    'find out whether the storage of the backend comes from another cluster, or the frontend has started without its old metadata, and bring the matching one back; keep the files of the backend, which may be the only copy',
  ),
  'newer leader': objecting(
    /Out-dated epoch/,
    'has heard from a newer leader',
    'check that only one frontend leads, and that it has the newest metadata',
  ),
  'other address': objecting(
    /saved address not match|Unmatched backend ip|heartbeat with localhost ip|not equal to (?:to )?backend local/,
    'does not agree with the frontend on their addresses',
    'set priority_networks of both so that each has the address under which it was added',
  ),
  'other kind': objecting(
    /Unmatched node type|not compiled with SHARED_DATA/,
    'is another kind of node than the cluster expects',
    'run the kind of node that was added, backend or compute node, in a build for the run mode of the cluster',
  ),
  'node not found': {
    says: /(?:backend|compute) node not found|backend not found\. Check/,
    alsoSays: checkIfDown,
    harm: 'unreadable',
    what: 'a query has found no node to run on',
    why: `A query uses only nodes that are alive and not on the blocklist, where a frontend puts those that it cannot reach. ${mayHavePassed}`,
    asks: ['backends', 'computeNodes'],
    followsFrom: [...down, 'backend-blocklisted'],
  },
  'no compute node': {
    says: /no (?:alive|available) (?:compute )?node|no compute node found|number of available CN nodes|failed to get primary backend|in warehouse \S+ is not available/,
    harm: 'unreadable',
    what: 'no compute node was available',
    why: `With shared data all work needs a living node in the warehouse. ${mayHavePassed}`,
    asks: ['computeNodes', 'backends'],
    followsFrom: down,
  },
  'no backend': {
    says: /no (?:alive|available) backend|no backend (?:or compute node )?alive|find (?:available backends|backend to execute)/,
    harm: 'unwritable',
    what: 'the frontend has found no backend that is alive',
    why: `Loads and queries need a node that was added, answers its heartbeat and is not leaving. ${mayHavePassed}`,
    asks: ['backends', 'computeNodes'],
    followsFrom: down,
  },
  'node lost': {
    says: /backend \S{1,60} is (?:down|missing|not available)|any backend is down|crash of backends|\b(?:BE is|be or cn) not alive|can't get backend|computeNode ?\d* has been dropped|get bad heartbeat/,
    harm: 'weakened',
    what: 'a backend was down or could not be reached',
    why: `Work that runs on a backend fails with it. ${mayHavePassed}`,
    asks: ['backends', 'computeNodes'],
    followsFrom: down,
  },
  unstable: {
    says: /table is unstable|is not stable|has few healthy replica|normal replica number of tablet|failed to choose replica/,
    harm: 'weakened',
    what: 'a job on a table cannot go on, because a tablet is unhealthy or is being moved',
    why: 'A change or a backup of a table needs healthy tablets.',
    asks: ['backends', 'history', 'pending', 'replicas', 'statistic'],
  },
  altering: {
    says: /state(?:\(\w+\))? is not NORMAL|in alter process|schema change operation is in progress|is under \w+ but job does not/,
    cause: 'schema-change',
    harm: 'weakened',
    what: 'a table is being altered, and other work on it has to wait',
    why: 'A table takes one change at a time, and most repairs wait for it too.',
    advice:
      'wait for the job that SHOW ALTER TABLE COLUMN, ROLLUP or OPTIMIZE, or SHOW RESTORE lists. If all have ended and the state stays, the table is stuck in it: keep the table, and copy its rows into a new one',
    followsFrom: ['schema-change'],
  },
  creation: {
    says: /(?:fail(?:ed)? to create|create(?: rollup)?) (?:tablet|replicas|partition)(?: failed|:|\[| for restore)|table creation timed out|unfinished replicas|create replica task fail|failed to update (?:partition\S+ )?tablet meta/,
    harm: 'unwritable',
    what: 'backends have not created or changed replicas when they were told to',
    why: 'If they are alive and have room, they were too slow or have failed. The kit has no rules for that: be.WARNING of the backends that the message names has the reason.',
    asks: ['backends'],
    followsFrom: [...down, ...crowded],
  },
  publication: outside(
    /fail to publish version/,
    'invisible',
    'a node has failed to publish a load',
    'loads with shared data',
    'look for the tablet in the log of the node that the message names',
  ),
  discarded: {
    says: /rejected from agent-task-pool/,
    harm: 'weakened',
    what: 'the leader FE has discarded tasks for backends, because all threads that send them were busy',
    why: 'A committed load whose task was among them may never be published.',
    asks: ['versions'],
    followsFrom: ['load-not-published'],
  },
  'no destination': {
    says: /unable to find dest path|only one path on backend/,
    harm: 'weakened',
    what: 'a repair finds no backend that can take a new replica',
    why: placeable,
    asks: ['backends', 'pending', 'history', 'replicas'],
    followsFrom: ['too-few-backends', 'no-free-backend', 'no-room', 'location-labels'],
  },
  'no source': {
    says: /unable to find source replica/,
    harm: 'unreadable',
    what: 'a repair finds no replica to copy from',
    why: readable,
    asks: ['backends', 'replicas', 'history'],
    followsFrom: ['no-complete-replica', 'source-on-dead-backend'],
  },
  task: {
    says: /path busy|unable to choose dest replica|unable to delete any redundant|wait txn before|set watermark txn|full clone needs to delay|working slots not exist|source replica is in dest backend|path hash is (?:not set|changed)|clone task does not match|(?:clone|storage migrate) fail|load tablet from snapshot|tablet(?:_meta)? already exist|fail(?:ed)? to (?:make|download) snapshot|fail(?:ed)? to clone|cloning existing tablet skipped/,
    harm: 'weakened',
    what: 'a task of the tablet scheduler has had to wait, has failed or has changed nothing',
    why: 'The scheduler repeats it by itself.',
    asks: ['backends', 'history', 'pending', 'replicas'],
    followsFrom: ['slots-busy', 'slots-leaked', 'clones-fail', 'clones-time-out', 'waits-for-loads'],
  },
  leaving: {
    says: /lefts \d+ replicas to decommission/,
    harm: 'weakened',
    what: 'a backend that is decommissioned still has replicas',
    why: leaves,
    asks: ['backends', 'statistic'],
    followsFrom: ['too-few-backends', 'decommission-under-way', 'recycle-bin'],
  },
  'no tablet': {
    says: /(?:tablet|replica) (?:\d+ )?(?:does ?n.t|dose not|is not) exist|(?:can't|cannot) find tablet|fail(?:ed)? to get tablet|tablet (?:\d+ )?not found/,
    harm: 'unreadable',
    what: 'a tablet or a replica was not where it was looked for',
    why: 'Either it was moved or dropped while the statement ran, or its backend has lost it.',
    asks: ['replicas', 'backends'],
  },
  address: refused(
    /(?:backend|compute node) ?(?:\[\S{1,200}\] |:? \S{1,200} )?(?:does not exist|already exists)|backend \[\S{1,200}\] not found|not found (?:backend|compute node)|invalid BE format/,
    'a node was named that the cluster does not have, or has already',
    'A node is known by its host and its heartbeat port, exactly as they were added.',
    'take IP and HeartbeatPort from the list of nodes',
    'backends',
  ),
  'disk state': refused(
    /disk:? \S{1,200} (?:does not exist|is in (?:DISABLED|DECOMMISSIONED) state)/,
    'a disk was named that the backend does not have, or that is out of use already',
    'A disk is known by its root path.',
    'take RootPath and State from the list of disks',
    'backends',
    'disks',
  ),
  quota: refused(
    /replica number exceeds quota/,
    'a database has as many replicas as its quota allows',
    'No table or partition is made beyond the quota.',
    'raise the replica quota of the database',
  ),
  value: refused(
    /replication num should larger than|invalid replication number|unknown write quorum|has different replication num/,
    'a number of replicas or a write quorum was refused',
    'replication_num is at least 1, and for a restore that of the table that exists. write_quorum is MAJORITY, ONE or ALL.',
    'correct the property',
  ),
  'snapshot mode': refused(
    /snapshot only support share data/,
    'automated snapshots need a cluster with shared data',
    'A snapshot has only metadata, and relies on the data in the object store.',
    'use BACKUP for this cluster',
  ),
  volume: refused(
    /unknown storage volume|failed to get storage volume/,
    'a storage volume was not found',
    'Snapshots and tables need a volume that exists, in exactly that spelling.',
    'name one that is listed, or create it',
    'volumes',
  ),
  'snapshot job': {
    says: /upload image failed|checkpoint (?:failed|journal id) for|capture consistent journal id|snapshot job has been failed|because of automated cluster snapshot/,
    harm: 'unrestorable',
    what: 'a snapshot job has failed, or holds up other work',
    why: 'A new job starts in each interval, and may have finished since.',
    asks: ['jobs'],
    followsFrom: ['snapshot-jobs-fail', 'snapshot-job-hangs'],
  },
  'snapshot removal': {
    says: /fail(?:ed)? to (?:delete|remove|clear) (?=.{0,300}?automated[_ ]cluster[_ ]snapshot)/,
    harm: 'unrestorable',
    what: 'the files of a snapshot could not be deleted',
    why: 'Old snapshots are deleted when a job finishes, and when snapshots are switched off.',
    clauses: ['S07'],
    lookAt:
      'check that the storage volume of each snapshot job exists, and that the leader FE reaches it and may delete there',
    asks: ['jobs'],
  },
  restore: {
    says: /no cluster snapshot found|get snapshot name from snapshot path|get local image version|'value' in properties entry/,
    cause: 'statement-refused',
    harm: 'unrestorable',
    what: 'a frontend could not restore from a snapshot',
    why: 'cluster_snapshot.yaml must name the folder of a finished snapshot, and a volume that can read it.',
    advice: 'check the file with tabletproof validate, and list that folder in the bucket',
  },
  report: {
    says: /fail(?:ed)? to report (?:task|disk|olap|tablet)|report queue size exceeds/,
    harm: 'weakened',
    what: 'a report of a backend has not got through to the leader',
    why: 'A backend learns the address of the leader from its heartbeat, and reports to its rpc_port. So it must have been added, be alive, and reach that port.',
    asks: ['backends'],
    followsFrom: [...down, 'reports-missing'],
  },
  // Any other kind may have this as its reason.
  connection: {
    says: /TTransportException|THRIFT_(?:EAGAIN|RPC_ERROR)|RpcException|rpc failed|exec rpc error|couldn't open transport|\[E1008\]|\[E11[0-3]\]|task exec error\. backend/,
    harm: 'weakened',
    what: 'a call from one node to another has failed',
    why: `The other node was down, overloaded or cut off. The kit has no rules for the network. ${mayHavePassed}`,
    asks: ['backends'],
    followsFrom: [...down, 'reports-missing', 'backend-blocklisted'],
  },
} satisfies Record<string, Meaning>;

/** What an error is about. */
export type Complaint = keyof typeof catalogue;

/** The errors that a frontend gives about replicas, backends, disks and snapshots, and those of backends that it passes on. */
export const meanings: Readonly<Record<Complaint, Meaning>> = catalogue;

export const complaints = Object.keys(catalogue).filter((name): name is Complaint => name in catalogue);

const patterns = complaints.map((complaint) => {
  const { says, alsoSays = says } = meanings[complaint];
  return { complaint, sign: new RegExp(says, 'i'), words: new RegExp(`${says.source}|${alsoSays.source}`, 'gi') };
});

/** Every kind of which a text has a sign. Words count only for the first kind that has them. */
export function complaintsIn(text: string): readonly Complaint[] {
  const found: Complaint[] = [];
  let rest = text;
  for (const { complaint, sign, words } of patterns) {
    if (!sign.test(rest)) continue;
    found.push(complaint);
    rest = rest.replace(words, '\n');
  }
  return found;
}

/** Whether an error of this kind proves that its load was committed. */
export function provesCommit(complaint: Complaint | undefined): boolean {
  return complaint === 'invisible' || complaint === 'publication' || complaint === 'label committed';
}
