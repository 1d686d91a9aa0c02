/**
 * Names every duration with which the kit tests real systems, and gives its reason.
 *
 * A number is a time in milliseconds. A function derives one from the driver's `settleMs`, which has two meanings: it is
 * the deadline for what a system promises, and it is the length of a fault that the system does not answer. A sound
 * system that answers quickly therefore gets no longer run from a generous `settleMs`.
 */

/** The durations, in groups that are named after the code which uses them. The groups are in alphabetical order. */
export const durations = {
  /** The built-in clients of protocols. */
  clients: {
    /** How long a server may take to accept a connection. */
    connectMs: 5000,
    /** Longer than any server waits for its replicas by default, so that the kit sees what the server then answers. */
    callMs: 60_000,
    /** A member of etcd without a leader holds a call for seven seconds. Applications give up sooner, and try another. */
    etcdCallMs: 2000,
    /** After a call to a silent node of a Redis Cluster, the client asks the others who has the slot now. */
    redisClusterCallMs: 5000,
    /** An object store may wait for a silent node for some seconds before it answers without it. */
    s3CallMs: 15_000,
    /** How long the command WAIT of Redis lets the replicas take to confirm a write. */
    redisWaitMs: 1000,
    /** How long a call to MongoDB waits for a server that is down, or for a free connection. */
    mongodbServerMs: 1000,
    /** For so long a server that has failed a call gets no other, as with a load balancer. */
    avoidServerMs: 1000,
    /** For so long a leader that was found is taken to lead still. */
    trustLeaderMs: 200,
    /** A frozen server never answers whether it leads. */
    askForRoleMs: 1000,
    /** A Sentinel asks the primary for its replicas every ten seconds, and may itself be the last service to start. */
    sentinelDiscoveryMs: 25_000,
    /** How often the Sentinels are asked whether they have found all replicas. */
    sentinelPollMs: 200,
  },
  /** Stores that are two shell commands. */
  commands: {
    /** How long the writer in a container may take to acknowledge its first write. */
    firstAnswerMs: 30_000,
    /** A writer that has buffered its output prints it within this time once its input is closed. */
    flushMs: (startMs: number) => startMs / 4,
    /** The `settleMs` of a store file that names none. It leaves an interpreter the time to start on a busy machine. */
    usualSettleMs: 15_000,
    /** A read ends the writer cleanly, which could hide a flaw from the next kill. So it lets a busy writer go on for this long. */
    busyWriterMs: 1000,
    /** How often a read looks whether the writer has a pause. */
    pollMs: 10,
  },
  /** The copies of a compose file. */
  compose: {
    /** How long Compose may read the files. Included files and variables can stand for any amount of text. */
    readMs: 20_000,
    /** The `settleMs` of a block that names none, unless the servers are set to wait longer. */
    usualSettleMs: 30_000,
    /** What an election may take once the leader is known to be gone. */
    electionMs: 20_000,
    /** A server's timer beyond this hardly means a failover, and raises `settleMs` no further. */
    longestTimerMs: 600_000,
    /** The pauses before each further `docker compose up`, which let a slow first start become healthy. */
    upPausesMs: [2000, 5000, 10_000, 20_000],
    /** A lifecycle hook that hangs holds up a fault for no longer than this. */
    hookMs: 20_000,
    /** A first start initialises the data folders, and must fit into `runner.openMs`. */
    startMs: 200_000,
    /** How long an error that is the user's to fix may last, since a service may yet create the account or attach a replica. */
    lastingErrorMs: 20_000,
    /** How long a start may take once a helper has failed, which the cluster may not need after all. */
    withoutHelperMs: 90_000,
    /** How often a step of the start is repeated. */
    pollMs: 300,
    /** How long after each of its failures during the start a service is started again. */
    revivalPausesMs: [1000, 5000, 15_000],
    /** How long one attempt to create the tables may be repeated by the client itself. */
    prepareMs: 1000,
    /** A table that the client has just created may not be on every node yet. */
    newTableMs: 3000,
    /** Docker pauses before it restarts a container, so that one which keeps ending does not take the machine. */
    restartPauseMs: 1000,
    /** How long a `setup` is repeated if the client cannot ask whether the nodes have started. */
    unknownStartMs: 90_000,
    /** How long a fixed subnet is awaited while an earlier copy may still hold it. */
    subnetMs: 60_000,
  },
  /** Calls to the Docker engine. */
  containers: {
    /** Under load, the engine refuses some calls that it grants a moment later. */
    retryPausesMs: [100, 400, 1000, 2500],
    /** The engine frees a network or a volume only some time after its last container has gone. */
    removalPauseMs: 200,
    /** The guard removes all several times, since what the engine was asked for in the last moment may appear later. */
    guardPausesMs: [0, 1000, 3000],
  },
  /** Processes, disks and recordings on this machine. */
  host: {
    /** The clock by which the kernel dates files is coarser than that of `Date.now`. */
    fileClockTickMs: 20,
    /** The pause between two attempts of `retry`. */
    retryPauseMs: 200,
    /** How long `retry` goes on by default, which covers the first start of the usual servers. */
    retryMs: 60_000,
    /** A process that waits for a disk obeys a signal only afterwards. */
    signalMs: 5000,
    /** How often the kit looks whether a signal has taken effect. */
    signalPollMs: 10,
    /** SeaweedFS creates its volumes during the first requests. */
    seaweedCallMs: 60_000,
    /** An strace that cannot trace an empty shell within this time counts as not working. */
    straceTrialMs: 30_000,
    /** A traced thread stands still at each sync until the kit has read that in the log of strace. */
    straceLogPollMs: 1,
    /** How often the size of a program's log is checked. Endless output adds some hundred megabytes meanwhile. */
    logPollMs: 250,
  },
  /** The life of one system under test. */
  runner: {
    /** A first start may have to build images and to elect a leader. */
    openMs: 300_000,
    /** A driver's `close` gets this long at least, after which the kit ends its processes itself. */
    closeMs: 8000,
    /** How often the kit looks whether its time is over, and whether a server has ended. */
    pollMs: 50,
    /** A new system gives the cleaner history, so one that starts faster than this is replaced after any failure. */
    slowStartMs: 5000,
  },
};
