/**
 * The errors that a frontend gives about replicas, backends, disks and snapshots, and those of backends that it passes on. Each is
 * known by a few words, so that no client's wrapping matters. The first kind that fits counts. `problems/meanings.ts` says what each means.
 */
const catalogue = [
  // A frontend wraps what a backend has said in words of its own, so the reasons of backends come first.
  ['versions', /too many (?:tablet )?versions|because of too large compaction score/],
  [
    'memory',
    /memory of \S{1,60}(?: \S{1,60})? exceed limit|mem(?:ory)?[ _]limit[ _]exceed|mem usage has exceed|primary-key index exceeds the limit/,
  ],
  ['damage', /bad (?:page|segment)|checksum mismatch|\bcorruption:|(?:tablet|updates) (?:is )?in error state/],
  ['full', /exceed limit usage|reach(?:e[ds])? (?:its )?capacity limit/],
  ['no space', /no space left on device|no available capacity|does not fit tablet with size|disk used exceed limit/],
  ['unreadable', /no queryable replica|have no alive replicas|OlapScanNode fail, scan info is invalid(?!,)/],
  ['invisible', /publish timeout|will be visible (?:later|after)|publish on tablet \d+ failed/],
  ['running loads', /running txns on db \d+ is/],
  ['unwritable', /lost replicas|Commit failed\. txn|(?:less th[ae]n|<) quorum|write failed on backend/],
  [
    'missed versions',
    /version already been compacted|fail(?:ed)? to find path in version_graph|missed_versions|version is invalid\. tablet|replica's version is stale|capture_consistent_versions/,
  ],
  ['medium', /find enough hosts? with storage medium/],
  ['placement', /replication num should be less than|find enough (?:host|backend)|find \d+ different hosts/],
  ['too few stay', /insufficient BE number/],
  ['too little room stays', /insufficient disk space if these/],
  ['only replica', /have only one replica/],
  ['location', /any backend with location|LOCATION_MISMATCH/],
  [
    'colocation',
    /colocate (?:tables must|group does not|redundant replicas)|COLOCATE_MISMATCH|backend num per bucket|have different replication number/,
  ],
  [
    'heartbeat',
    /Unmatched (?:cluster id|token|node type|backend ip)|invalid cluster id|Out-dated epoch|saved address not match|not equal to (?:to )?backend local|heartbeat with localhost ip|not compiled with SHARED_DATA/,
  ],
  ['node not found', /(?:backend|compute) node not found|backend not found\. Check/],
  [
    'no compute node',
    /no (?:alive|available) (?:compute )?node|no compute node found|number of available CN nodes|failed to get primary backend|in warehouse \S+ is not available/,
  ],
  [
    'no backend',
    /no (?:alive|available) backend|no backend (?:or compute node )?alive|find (?:available backends|backend to execute)/,
  ],
  [
    'node lost',
    /backend \S{1,60} is (?:down|missing|not available)|any backend is down|crash of backends|\b(?:BE is|be or cn) not alive|can't get backend|computeNode ?\d* has been dropped|get bad heartbeat/,
  ],
  [
    'unstable',
    /table is unstable|is not stable|has few healthy replica|normal replica number of tablet|failed to choose replica/,
  ],
  [
    'altering',
    /state is not NORMAL|in alter process|schema change operation is in progress|is under \w+ but job does not/,
  ],
  [
    'creation',
    /(?:fail(?:ed)? to create|create(?: rollup)?) (?:tablet|replicas|partition)(?: failed|:|\[| for restore)|table creation timed out|unfinished replicas|create replica task fail|failed to update (?:partition\S+ )?tablet meta/,
  ],
  ['publication', /fail to publish version/],
  ['discarded', /rejected from agent-task-pool/],
  ['no destination', /unable to find dest path|only one path on backend/],
  ['no source', /unable to find source replica/],
  [
    'task',
    /path busy|unable to choose dest replica|unable to delete any redundant|wait txn before|set watermark txn|full clone needs to delay|working slots not exist|source replica is in dest backend|path hash is (?:not set|changed)|clone task does not match|(?:clone|storage migrate) fail|load tablet from snapshot|tablet(?:_meta)? already exist|fail(?:ed)? to (?:make|download) snapshot|fail(?:ed)? to clone/,
  ],
  ['leaving', /lefts \d+ replicas to decommission/],
  [
    'no tablet',
    /(?:tablet|replica) (?:\d+ )?(?:does ?n.t|dose not|is not) exist|(?:can't|cannot) find tablet|fail(?:ed)? to get tablet|tablet (?:\d+ )?not found/,
  ],
  [
    'address',
    /(?:backend|compute node) ?(?:\[\S{1,200}\] |:? \S{1,200} )?(?:does not exist|already exists)|backend \[\S{1,200}\] not found|not found (?:backend|compute node)|invalid BE format/,
  ],
  ['disk state', /disk:? \S{1,200} (?:does not exist|is in (?:DISABLED|DECOMMISSIONED) state)/],
  ['quota', /replica number exceeds quota/],
  [
    'value',
    /replication num should larger than|invalid replication number|unknown write quorum|has different replication num/,
  ],
  ['snapshot mode', /snapshot only support share data/],
  ['volume', /unknown storage volume|failed to get storage volume/],
  [
    'snapshot job',
    /upload image failed|checkpoint (?:failed|journal id) for|capture consistent journal id|snapshot job has been failed|because of automated cluster snapshot/,
  ],
  [
    'restore',
    /no cluster snapshot found|get snapshot name from snapshot path|get local image version|'value' in properties entry/,
  ],
  ['report', /fail(?:ed)? to report (?:task|disk|olap|tablet)|report queue size exceeds/],
  // Any other kind may have this as its reason.
  [
    'connection',
    /TTransportException|THRIFT_(?:EAGAIN|RPC_ERROR)|RpcException|rpc failed|exec rpc error|couldn't open transport|\[E1008\]|\[E11[0-3]\]|task exec error\. backend/,
  ],
] as const;

/** What an error is about. */
export type Complaint = (typeof catalogue)[number][0];

export const complaints: readonly Complaint[] = catalogue.map(([complaint]) => complaint);

const patterns = catalogue.map(([complaint, { source }]) => [complaint, new RegExp(source, 'i')] as const);
const anyPattern = new RegExp(catalogue.map(([, { source }]) => source).join('|'), 'i');

/** Undefined when the catalogue does not have the error. */
export function complaintIn(text: string): Complaint | undefined {
  return anyPattern.test(text) ? patterns.find(([, words]) => words.test(text))?.[0] : undefined;
}
