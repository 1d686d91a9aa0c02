/**
 * Names every duration with which the kit tests real systems, and gives its reason.
 *
 * A number is a time in milliseconds. Most functions derive one from the driver's `settleMs`, so that a store which
 * settles quickly is not waited for long. `settleMs` itself has two meanings: it is the deadline for what a system
 * promises, and it is the length of a fault of the table that the system does not answer.
 */

/** The durations, in groups that are named after the code which uses them. The groups are in alphabetical order. */
export const durations = {
  /** Backup jobs. The `settleMs` of a job file is the deadline of one command. */
  backups: {
    /** The `settleMs` of a job file that sets none. */
    usualSettleMs: 30_000,
    /** A job may start a program for each of thousands of files. */
    withLargeData: (settleMs: number) => 10 * settleMs,
    /** A fault lasts until the job ends. Database drivers and scripts commonly try for up to a minute before they give up. */
    lastingFault: (settleMs: number) => 3 * settleMs,
    /** A run may first wait for a lock to expire, and then needs its own time. So may a restore or a listing. */
    run: (commandMs: number) => 2 * commandMs,
    /** A new machine lists and restores all backups before the loss, after it, and again after `setup`. */
    newMachine: (commandMs: number, backups: number) => 4 * commandMs * (backups + 2),
    /** Beside a running job a listing may be torn, but not for so long. The next run could repair real damage. */
    tornListing: (intervalMs: number) => intervalMs / 4,
    /** A trial run that hangs under libfaketime is given up, and the job is checked without that library. */
    trialRun: (settleMs: number) => 2 * settleMs,
    /** Runs that name their backups by the second get seconds of their own, with a little to spare. */
    nextSecondMs: 1020,
    /** A second run that is silent for so much longer than a clean run takes is waiting for the lock of the first. */
    overlapPatience: (cleanRunMs: number) => 500 + 1.5 * cleanRunMs,
    /** A second run that polls for a lock is never silent, and is not waited for longer than this. */
    longestOverlap: (patienceMs: number) => 3 * patienceMs,
    /** A run is held for so long while its source changes. A writer that takes longer waits for a lock of the job. */
    writerPatienceMs: 4000,
    /** The kit's own SQLite writer waits this long for a lock, and so gives up before the run goes on. */
    sqliteLockMs: 1000,
    /** The fault of a restore ends after this time, since a restore may retry for as long as it lasts. */
    restoreFaultMs: 3000,
    /** The store behind the kit's proxy may be a real one on a busy machine. */
    storeRequestMs: 60_000,
  },
  /** Single calls of a driver's methods. */
  calls: {
    /** A method that must work, such as `start`, may itself wait for the system. */
    usualMs: (settleMs: number) => 2 * settleMs,
    /** An operator's work, such as replacing a disk, may change the membership twice and copy all data. */
    operatorMs: (settleMs: number) => 5 * settleMs,
    /** A system that recovers is not pestered with a call that it has refused. */
    retryPauseMs: (settleMs: number) => Math.min(500, settleMs / 50),
    /** A wait polls less often the longer it lasts, and so overshoots by about a twentieth. */
    pollPauseMs: (spentMs: number) => Math.min(500, 20 + spentMs / 20),
  },

  /** The trial of a changed setting, and the comparison of two stores. */
  changes: {
    /** One measurement of latency or rate takes this long, which gives even a store that syncs some dozen writes. */
    loadMs: 400,
    /** A write that is under way at the end of a measurement gets this much longer. */
    lastWriteMs: 1000,
    /** Unless the user sets a limit, the trials end after this time. */
    trialsMs: 600_000,
    /** The script of a migration calls Compose a dozen times, and waits for servers to save and to stop. */
    scriptMs: 180_000,
    /** Two times of a table that are closer than this do not differ, since the kit polls and shares the machine. */
    noiseMs: 500,
  },
  /** The built-in clients of protocols. */
  clients: {
    /** How long a server may take to accept a connection. */
    connectMs: 5000,
    /** The pause before connecting again after so many failures. It stays short, since it lengthens a measured stall. */
    backOffMs: (failures: number) => Math.min(5 * 2 ** failures, 200),
    /** Longer than any server waits for its replicas by default, so that the kit sees what the server then answers. */
    callMs: 60_000,
    /** A member of etcd without a leader holds a call for seven seconds. Applications give up sooner, and try another. */
    etcdCallMs: 2000,
    /** After a call to a silent node of a Redis Cluster, the client asks the others who has the slot now. */
    redisClusterCallMs: 5000,
    /** An object store may wait for a silent node for some seconds before it answers without it. */
    s3CallMs: 15_000,
    /** How long a server may take to pass on, and then to discard, the log that a client has filled. */
    discardLogMs: 10_000,
    /** MongoDB keeps its oplog until a checkpoint has passed it, and takes one every minute. `fsync` does not count. */
    mongodbCheckpointMs: 75_000,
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
    /** How long one of two processes gets to do its part beside the other, given how long a start takes. */
    besideMs: (startMs: number) => 3 * startMs + 200,
    /** How long one of them gets to close while the other goes on. */
    closingMs: (startMs: number) => 3 * startMs + 1000,
    /** The longest meeting of two processes. Each of its waits may take a few times as long as the slowest start. */
    encounterMs: (settleMs: number) => 20 * settleMs,
    /** How long the lock of a killed process may take to expire. It ends before the wait for the store, which then names the lock. */
    staleLockMs: (settleMs: number) => 0.9 * settleMs,
    /** How often a read looks whether the writer has a pause. */
    pollMs: 10,
  },

  /** The copies of a compose file. */
  compose: {
    /** How long Compose may read the files. Included files and variables can stand for any amount of text. */
    readMs: 20_000,
    /** The `settleMs` of a block that names none, unless the servers are set to wait longer. */
    usualSettleMs: 30_000,
    /** How long a write to a single server that is down or frozen is watched. */
    loneWriteMs: 1000,
    /** What an election may take once the leader is known to be gone. */
    electionMs: 20_000,
    /** A server's timer beyond this hardly means a failover, and raises `settleMs` no further. */
    longestTimerMs: 600_000,
    /** The pauses before each further `docker compose up`, which let a slow first start become healthy. */
    upPausesMs: [2000, 5000, 10_000, 20_000],
    /** A lifecycle hook that hangs holds up a fault for no longer than this. */
    hookMs: 20_000,
    /** How long a start may go on while no log says anything new. MySQL is silent while it builds its data folder. */
    startMs: 200_000,
    /** From then on, nothing in a log counts as progress of a start. */
    longestStartMs: 1_200_000,
    /** A replaced node may initialise for as long as its copy took to start, within the time for an operator's work. */
    initialiseAgainMs: (startMs: number, settleMs: number) => Math.min(startMs, 3 * settleMs),
    /** How long a node that keeps ending, or is unhealthy, waits for other services that say nothing new. */
    forOthersMs: 60_000,
    /** How often the logs are read during a start. */
    readLogsEveryMs: 3000,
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

  /** The backup service of a compose file. */
  composeBackup: {
    /** The least deadline for a command or a start of the database. MySQL needs half of it to recover on a slow machine. */
    settleMs: 60_000,
    /** A job may lock the writers out while it is held, so the kit waits no longer for their writes. */
    writerMs: 3000,
    /** How often the kit looks whether a job is held or a database serves, and how often it writes beside a backup. */
    pollMs: 50,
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

  /** The search of a store's crash states and failed calls. How much it tries is counted, and not timed. */
  crashPoints: {
    /** A default run leaves out a search whose states would take longer than this, and says so. */
    longestSearchMs: 180_000,
    /** Some servers sync each of their files when they start. Slowed syncs may add this much to such a start. */
    slowStartMs: 3000,
    /** Reading a large recording may take this long. */
    longestCallMs: 300_000,
    /** How often the kit looks whether a server has ended, a call has failed or a load is done. */
    pollMs: 40,
    /** A client rests this long after a write that was refused. */
    retryMs: 20,
    /** A client that outlasts a budget rests this long between its writes, which no store takes for being idle. */
    steadyRestMs: 20,
    /** A follower that has caught up is recorded for this long, in which it may sync or rename its copy. */
    afterCatchUpMs: 300,
    /** A store that starts under strace, on any folders, must serve within this time. */
    startMs: (settleMs: number) => 2 * settleMs,
    /** How long each sync is held up. A long wait shows an early acknowledgement, and a short one lets a long load end. */
    syncDelaysMs: { long: 60, ofCatchUp: 20, usual: 5, ofSnapshot: 2, short: 1 },
    /** Without their leader, followers have nobody to wait for but each other. */
    withoutLeaderMs: (settleMs: number) => settleMs / 2,
    /** How long a follower is recorded while it catches up. One that need not do so is hardly awaited. */
    catchUpMs: (settleMs: number, isPromised: boolean) => settleMs / (isPromised ? 2 : 10),
    /** Some stores notice that a node is behind only at the next write, which comes after this part of the wait. */
    nudgeMs: (patienceMs: number) => patienceMs / 4,
    /** How long the kit waits for the writes of earlier steps, and for the name of the leader. */
    questionMs: (settleMs: number) => settleMs / 4,
    /** A try that began at this time of a wait is left behind then, since its server may be gone. */
    abandonTryMs: (triedMs: number, settleMs: number) => 2 * triedMs + settleMs / 10,
    /** A store is started hundreds of times, so the first looks whether it serves come quickly. */
    startPollMs: (spentMs: number) => Math.min(200, 2 + spentMs / 20),
    /** An operator restores the quorum only if the nodes have not done so within this time. */
    unaidedMs: (settleMs: number) => settleMs / 3,
    /** Before this time, given that of a usual start, a client's refusal may only mean that the store is not up. */
    refusalMs: (startMs: number) => 1.5 * startMs,
    /** The refusal is awaited at least this long. */
    refusalDeadlineMs: (startMs: number) => 2 * startMs,
    /** A load ends early if no write is acknowledged for this long. */
    stallMs: (settleMs: number) => settleMs / 2,
    /** A load ends after this time, even if a store that acknowledges by a slow timer has not taken all of it. */
    loadDeadlineMs: (settleMs: number) => 4 * settleMs,
    /** The writes that are under way when a load ends get this long. */
    lastAnswersMs: (settleMs: number) => settleMs / 20,
    /** A store may answer before all its nodes have joined, so a write is lost only if reads lack it for this long. */
    lagMs: (settleMs: number) => settleMs / 4,
    /** The first try of a state gets at least this long. What fails by then is tried again with all of `settleMs`. */
    firstTryMs: (settleMs: number) => settleMs / 5,
    /** After a failed call, the next write is sent if one has no answer for this long, given the usual time of a write. */
    nextWriteMs: (writeMs: number) => 3 * writeMs + 50,
    /** After a failed call, a store that acknowledges nothing is watched this long, given the time of its start. */
    silenceMs: (startMs: number) => 2 * startMs + 1000,
    /** strace holds up the syncs and timers of a store, so the `lostMs` of its budget is stretched to this. */
    stretchedMs: (lostMs: number) => 1.25 * lostMs + 500,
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

  /** The writers and readers that run during a scenario. */
  load: {
    /** The first few writes of a load show that it works, and a slow store gets time for them. */
    firstWritesMs: (settleMs: number) => settleMs / 4,
    /** A store with little data may never have flushed or rotated a file, but more data is not worth a long wait. */
    warmUpMs: (settleMs: number) => Math.min(1000, settleMs / 10),
    /** The load runs at full speed for this long before a fault, so that losses of a second or two are comparable. */
    fullSpeedMs: 2000,
    /** During a long wait a writer makes one write in this time. That still times a stall closely. */
    pacedWriteMs: 20,
    /** The rest after a call that has failed, so that refusals do not fill the history. */
    afterFailureMs: (settleMs: number) => Math.min(50, 1 + settleMs / 50),
    /** The rest after a call that a driver in this process has answered at once, so that the steps get their turn. */
    afterInstantMs: (settleMs: number) => Math.min(100, settleMs / 100),
    /** The rest after fetching a value, where each id has one, and where few have. */
    afterValueMs: 5,
    rareValueMs: 100,
    /** A read that takes longer is followed by a rest of the time that it has taken beyond this. */
    quickReadMs: 100,
    /** A silence of this length is no ordinary pause between two answers, and further writes are sent. */
    probeAfterMs: (healthyWriteMs: number) => Math.max(100, 2 * healthyWriteMs),
    /** Those writes come ever more seldom, which times a stall to a twelfth and leaves few calls hanging. */
    probeEveryMs: (silentMs: number) => Math.max(100, silentMs / 12),
    /** After each such time, the kit looks whether more writers have raised the rate. */
    hurryRoundMs: 1000,
    /** A writer in a hurry gives up on a write that takes much longer than its last, but never at once. */
    impatienceMs: (latencyMs: number) => 2.5 * latencyMs,
    leastImpatienceMs: (answerMs: number) => answerMs / 8,
    /** Transactions run for this long, so that many of them overlap. */
    transactionsMs: 2000,
    /** Most expiring keys go within a scenario, some while a node is away. The last shows a fault that expires keys early. */
    livesMs: [2000, 5000, 2000, 3_600_000],
    /** Stores round the times of expiry, and count them by another clock than the history's. */
    expiryRoundingMs: 100,
  },

  /** The lengths of the faults in scenarios that look for violations. Those of the table come from the store. */
  outages: {
    /** No step of a fixture may wait for longer, so that a typing error does not hang a run. */
    longestWaitMs: 600_000,
    /** A fixed wait is shortened to this on a store that settles quickly. */
    longestHoldMs: (settleMs: number) => settleMs / 15,
    /** Random scenarios gain more from many faults than from long ones. */
    randomWaitMs: (settleMs: number) => Math.ceil(Math.min(1000, settleMs / 20)),
    /** A store that may lose the writes of some time saves at least that often. The table tests the longer budgets. */
    savingCycleMs: (lostMs: number) => Math.min(1.2 * lostMs, 5000),
    /** A fault comes at the latest so long after a compaction has begun. */
    amidCompactionMs: (settleMs: number) => Math.ceil(Math.min(1000, settleMs / 10)),
    /** Idle links carry little, and a system needs time to act on their silence. */
    shortCutMs: 2000,
    /** A server first uses up the files that it has allocated in advance. */
    shortFullDiskMs: 1000,
    /** Systems that give up on their replicas commonly do so within ten seconds. */
    withoutQuorumMs: (settleMs: number) => Math.min(settleMs, 12_000),
    /** Stores commonly keep what a node misses for some seconds, or up to a size. */
    longMs: (settleMs: number) => Math.min(4 * settleMs, 20_000),
    /** The round timeouts that programmers choose. */
    commonTimeoutsMs: [1000, 2000, 5000, 10_000],
    /** A cluster is left idle for a little longer than the longest of them. */
    idleMs: 10_500,
    /** A slow store gets this long for the writes of a long outage, and for the old keys before it. */
    writingMs: (outageMs: number) => Math.min(60_000, 3 * outageMs),
    oldKeysMs: (outageMs: number) => outageMs / 2,
    /** A full copy may take less than a second, so a node is often asked whether it receives one. */
    copyPollMs: 10,
    /** The node is read this often meanwhile, in case its copy is over already. */
    copyReadMs: 1000,
    /** So long after its start a node may be amid its copy, for a driver that cannot tell. */
    amidCopyMs: [100, 400, 1500],
    /** A certificate gives the length of a fault without any call only if it lasts longer. */
    worthTellingMs: 1000,
  },

  /** The steps on a store that shows where its replicas are. Such nodes tend to be slow. */
  placement: {
    /** The load waits at least this long for an answer. */
    answerMs: (settleMs: number) => settleMs / 20,
    /** The load gets this long for the writes of one step. */
    stepLoadMs: (settleMs: number) => settleMs / 30,
    /** How long writes are tried that the store may refuse: under one fault, and where a success is unlikely. */
    tryMs: (settleMs: number) => settleMs / 3,
    briefTryMs: (settleMs: number) => settleMs / 12,
    /** A node that has returned gets this long to serve or to receive a copy. Nothing is demanded of it. */
    joinMs: (settleMs: number) => settleMs / 6,
    /** If the last copies took longer, a new cluster is quicker than copying this one's data again. */
    slowCopyingMs: (settleMs: number) => settleMs / 3,
    /** A listing is gathered from several nodes, and a cancelled copy lingers. So a briefer overlap proves nothing. */
    overlapMs: (settleMs: number) => settleMs / 60,
    /** Copies are watched until each could have been seen for a whole overlap. */
    watchMs: (overlapMs: number) => 2 * overlapMs,
  },

  /** The rehearsal of an operator's procedures. */
  procedures: {
    /** A step may move all data. */
    stepMs: (settleMs: number) => 3 * settleMs,
    /** After a step has failed, waiting long for the next ones would only cost time. */
    afterFailureMs: (settleMs: number) => settleMs / 3,
    /** The fixed scenarios interrupt a step after this time, some of which its command needs to start. */
    interruptAfterMs: (settleMs: number) => Math.ceil(Math.min(600, settleMs / 20)),
    /** The fault that interrupts it lasts long enough for the procedure to run into it. */
    outageMs: (settleMs: number) => settleMs / 4,
    /** A command that is killed gets this long to end. */
    killedMs: (settleMs: number) => settleMs / 10,
    /** The load then meets what the command has left half done. */
    afterKillMs: 2000,
    /** A tool may look at the cluster for this long before it moves anything. */
    beginMs: (settleMs: number) => settleMs / 6,
    /** The load runs for this long in each state between two steps. */
    mixedStateMs: (settleMs: number) => Math.min(4000, settleMs / 7),
  },

  /** The life of one system under test. */
  runner: {
    /** A call that takes this long counts as hanging, when the kit asks whether a system is silent. */
    slowCallMs: (settleMs: number) => settleMs / 10,
    /** A first start may have to build images and to elect a leader. */
    openMs: 300_000,
    /** A driver's `close` gets this long at least, after which the kit ends its processes itself. */
    closeMs: 8000,
    /** How often the kit looks whether its time is over, and whether a server has ended. */
    pollMs: 50,
    /** A driver in a process of its own reports ended servers twice as often as the kit looks for them. */
    tellExitsMs: 25,
    /** A new system gives the cleaner history, so one that starts faster than this is replaced after any failure. */
    slowStartMs: 5000,
    /** A system that is slow to start, such as one in many containers, is also slow to remove. */
    removalMs: (settleMs: number, startMs: number) =>
      Math.max(1000, Math.min(8000, 2 * settleMs), settleMs, 2 * startMs),
    /** A driver's clients may wait for a frozen node, so its processes are ended early in the time for `close`. */
    beforeKillMs: (closeMs: number) => closeMs / 4,
    /** An engine that hangs must not keep a finding from being reported, so its logs get no more time. */
    readLogsMs: 10_000,
    /** The process that holds a driver's namespaces gets this long to release a system. */
    releaseMs: 6000,
    /** That process is kept for this long, since the next system usually follows at once. */
    idleMs: 5000,
    /** The time limit unless the user sets one. */
    usualTimeMs: 900_000,
    /** After a violation, each failure costs a new cluster and a long wait, and cannot change the verdict any more. */
    afterViolationMs: 270_000,
  },

  /** Simulated runs. All but the last two are simulated time. */
  simulation: {
    /** For so long, a wait reads only the node that is behind. */
    singleReadsMs: (settleMs: number) => settleMs / 2,
    /** Between two bursts, a client rests for up to this long. */
    idleMs: (settleMs: number) => settleMs / 2,
    /** The same for a store with a budget, whose stalls and losses must be timed closely. */
    steadyMs: 160,
    /** A client rests for up to this long after so many earlier failures. Several writers still try within an election timeout. */
    backOffMs: (failures: number) => Math.min(800, 100 * failures),
    /** No pause within a burst is longer, however slow the store is. */
    longestPauseMs: 100,
    /** Nothing is timed by a wait, and each try costs processor time, so its pauses grow quickly. */
    pollPauseMs: (spentMs: number) => Math.min(500, 25 + spentMs / 2),
    /** A long outage. Each simulated second costs its heartbeats. */
    longMs: (settleMs: number) => Math.min(settleMs, 20_000),
    /** A wait in a random scenario, in which an election can begin or end. */
    randomWaitMs: (settleMs: number) => Math.ceil(Math.min(2000, settleMs / 6)),
    /** A wait in which a store notices a fault, and elects. */
    electionMs: (settleMs: number) => Math.ceil(Math.min(3000, settleMs / 5)),
    /** A wait under stalling links, with room for several elections. */
    turbulentMs: (settleMs: number) => Math.min(6000, settleMs),
    /** From less than a heartbeat to more than an election, for common timers. */
    delaysMs: [20, 100, 400, 1500],
    /** Delays under which an election still ends, although its messages overtake each other. */
    jittersMs: [60, 150, 300],
    /** A stall should sometimes outlast an election timeout. */
    stallsMs: [300, 800, 1500],
    slowDisksMs: [10, 50, 250],
    /** A start takes dozens of file operations, and a driver may wait for it. */
    slowestDiskMs: (settleMs: number) => Math.ceil(settleMs / 20),
    /** Beyond a timeout, a lease and a session. */
    jumpsMs: [500, 10_000, 3_600_000],
    /** How long a crash waits for its file operation. An election should fit in. */
    aimMs: (settleMs: number) => Math.min(1000, settleMs / 4),
    /** A default run goes on until it has used this much processor time on each core. */
    processorMs: 17_000,
    /** Code that computes for this long without letting the event loop turn is taken to loop for ever. */
    endlessMs: 10_000,
  },

  /** The measurement of what faults cost. */
  table: {
    /** Times that differ by no more count as the same. Timers and a busy machine allow no finer figure. */
    precisionMs: (ms: number) => Math.max(200, ms / 10),
    /** Two aimed faults whose losses differ by no more have hit the same point of the store's timer. */
    alikeMs: (ms: number) => Math.max(120, ms / 20),
    /** On the loopback a replica never lags, so the links of a leader whose machine is lost are first cut for this long. */
    withoutLinkMs: 1000,
    /** A replica on the same machine may lag by this much without waiting for any timer. */
    lagMs: 20,
    /** A shorter stall may be a hiccup of the machine, and does not show that the store has noticed a fault. */
    noticeableStallMs: 1000,
    /** A fault goes on for this long after its answer, which shows whether a former leader still takes writes. */
    afterAnswerMs: (settleMs: number) => Math.min(1000, settleMs / 10),
    /** A write that is answered within this time has not been held. */
    promptMs: (latencyMs: number) => 2 * latencyMs + 10,
    /** The latency of a healthy write may rise by this much with each write, so that a stall does not pass for it. */
    slowerLatencyMs: (latencyMs: number) => 1.1 * latencyMs + 1,
    /** A write hangs once another one is acknowledged that was sent later by this time. */
    hangMs: (latencyMs: number) => Math.max(500, 10 * latencyMs),
    /** A round that takes no longer is repeated once even if it has lost nothing, since it may have followed a save. */
    quickRoundMs: 5000,
    /** The load before a further round is at least this long, since many stores sync once a second. */
    secondLoadMs: 1000,
    /** Without a greater budget, the load grows no further. The cell then says that all since the last save is lost. */
    longestLoadMs: 16_000,
    /** A load or a fault of this length can show that a budget is exceeded. */
    beyondMs: (lostMs: number) => 1.2 * lostMs + 500,
    /** An aimed fault comes this long before the expected save, which the kit knows only to a few writes. */
    beforeSaveMs: 120,
    /** A fault that tries a budget comes this long after the budget has run out. */
    pastBudgetMs: 20,
    /** For how long a store runs before a fault that shows whether it saves more seldom as it gets older. */
    ages: {
      /** Where that only decides a cell of the table. */
      youngMs: (settleMs: number) => settleMs / 4,
      /** Where it decides whether a budget is kept. Many stores have chores that begin after a minute. */
      oldMs: (settleMs: number) => Math.min(8 * settleMs, 90_000),
    },
    /** A fault on a leader that the others have not replaced within `settleMs` lasts this much longer. */
    lateElectionMs: (settleMs: number) => 2 * settleMs,
    /** Where the kit cannot see a node rejoin, it gives the node about as long as the store takes to notice its absence. */
    rejoinMs: (settleMs: number, answerMs: number) => Math.min(settleMs, Math.max(settleMs / 4, answerMs)),
    /** A measurement waits this long for a node that is slow to return. The deadline for that node is the verdict's. */
    stragglerMs: (settleMs: number) => settleMs / 4,
  },

  /** The waits for a store to answer, to serve and to catch up. */
  waits: {
    /** How long a call that may hang is waited for. It grows with the time that a healthy write takes. */
    patienceMs: (settleMs: number, healthyWriteMs: number) =>
      Math.max(Math.min(500, settleMs / 10), 5 * healthyWriteMs),
    /** How long a call is watched that a sound store cannot answer. A flawed one answers it as fast as a healthy write. */
    refusalMs: (settleMs: number, healthyWriteMs: number) => Math.max(Math.min(150, settleMs / 10), 5 * healthyWriteMs),
    /** How long a call is waited for that the store should answer, before the next is sent. */
    answerMs: (patienceMs: number) => 4 * patienceMs,
    /** A node that should be down is asked only briefly, since an acknowledgement waits for that. */
    faultProbeMs: (patienceMs: number) => patienceMs / 2,
    /** The longest time for one call within a wait, so that a call which hangs does not use up the deadline. */
    slowCallMs: (settleMs: number) => settleMs / 4,
    /** A first start may take longer than a restart. */
    firstServiceMs: (settleMs: number) => 3 * settleMs,
    /** How long the kit waits for what the store has not promised, such as a write or an election under some faults. */
    unpromisedMs: (settleMs: number) => settleMs / 2,
    /** The same while a disk is full or a file is damaged, where a write is less likely still. */
    doubtfulWriteMs: (settleMs: number) => settleMs / 4,
    /** A store gets this long to serve by itself before the driver's `restoreQuorum` is called. */
    beforeOperatorMs: (settleMs: number) => settleMs / 3,
    /** Nodes get this long to catch up under load, which is where writes get lost. The deadline comes afterwards. */
    catchUpMs: (settleMs: number) => settleMs / 8,
    /** A node that was frozen gets this long to answer, so that it can be caught serving a stale read. */
    staleNodeMs: (settleMs: number, patienceMs: number) => Math.max(settleMs / 8, 2 * patienceMs),
    /** A driver may be stuck on a node that is cut off, and answer better at the next try. */
    askForLeaderMs: 2000,
    /** The pauses between batches of writes double from this one, so that a wait has about six of them. */
    firstBatchPauseMs: (waitMs: number) => waitMs / 64,
    /** What every node lacks after this time is not about to be applied. */
    lossIsCertainMs: (settleMs: number) => settleMs / 10,
    /** Where no node can be asked, a write that a read has lacked gets this long to come back. */
    returnOfWriteMs: (settleMs: number) => Math.min(settleMs, 15_000),
    /** A check at rest may spend this long on values that an earlier check has found intact. */
    oldValuesMs: (settleMs: number) => settleMs / 30,
    /** A node whose last answer is older may have changed since. */
    freshReadMs: (settleMs: number) => settleMs / 2,
    /** After this time, what is still missing is not late but gone. */
    giveUpMs: { contents: (settleMs: number) => 2 * settleMs, service: (settleMs: number) => 3 * settleMs },
  },
};
