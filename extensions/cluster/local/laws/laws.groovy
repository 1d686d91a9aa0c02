// Answers the laws of the stdio protocol with the classes of a StarRocks frontend.
// Groovy comes with every release, and looks methods up when they are called, so a renamed one costs only its own laws.
import com.google.gson.GsonBuilder
import com.starrocks.catalog.LocalTablet
import com.starrocks.catalog.Replica
import com.starrocks.catalog.SinglePartitionInfo
import com.starrocks.clone.BackendLoadStatistic
import com.starrocks.clone.TabletChecker
import com.starrocks.clone.TabletSchedCtx
import com.starrocks.clone.TabletSchedCtx.Priority
import com.starrocks.common.Config
import com.starrocks.system.Backend
import com.starrocks.system.SystemInfoService
import com.starrocks.thrift.TWriteQuorumType

/** One method for each law, with its arguments. None decides anything itself. */
class Laws {
    /** A share of so many bytes is exact to far more places than the laws compare. */
    static final long CAPACITY = 1_000_000_000_000_000L

    def quorumSize(replicas, quorum) {
        def partitions = new SinglePartitionInfo()
        partitions.setReplicationNum(1L, replicas as short)
        partitions.getQuorumNum(1L, TWriteQuorumType.valueOf(quorum))
    }

    def updateVersions(current, version, lastFailed, lastSuccess) {
        def replica = Facts.replica(current)
        replica.updateVersionInfo(version as long, lastFailed as long, lastSuccess as long)
        [version: replica.version, lastFailedVersion: replica.lastFailedVersion, lastSuccessVersion: replica.lastSuccessVersion]
    }

    def isDead(alive, downMs, toleranceMs) {
        Config.tablet_sched_be_down_tolerate_time_s = Facts.seconds(toleranceMs)
        Facts.atOneMoment { now -> TabletChecker.isReplicaBackendDead(Facts.backend([id: 1, host: 'b1', alive: alive, downMs: downMs], now)) }
    }

    def diagnose(facts, rules) {
        Config.tablet_sched_be_down_tolerate_time_s = Facts.seconds(rules.backendDownToleranceMs)
        Config.recover_with_empty_tablet = facts.recoverWithEmptyTablet
        def tablet = new LocalTablet(1L, facts.replicas.collect { Facts.replica(it) })
        def diagnosis = Facts.atOneMoment { now ->
            def cluster = new SystemInfoService()
            facts.backends.each { cluster.addBackend(Facts.backend(it, now)) }
            TabletChecker.getTabletHealthStatusWithPriority(
                tablet, cluster, facts.visibleVersion as long, facts.replicationNum as int, cluster.getBackendIds(true), null)
        }
        [status: diagnosis.first, priority: diagnosis.second, forceRedundantBy: 'count']
    }

    def compareTasks(left, right) {
        Facts.task(left).compareTo(Facts.task(right))
    }

    def raisePriority(current, original) {
        Priority.valueOf(current).adjust(Priority.valueOf(original))
    }

    def timeoutMs(bytes, leastMs, mostMs) {
        Config.tablet_sched_min_clone_task_timeout_sec = Facts.seconds(leastMs)
        Config.tablet_sched_max_clone_task_timeout_sec = Facts.seconds(mostMs)
        def task = Facts.task(priority: 'NORMAL', lastVisitedMs: 0)
        task.setTablet(new LocalTablet(1L, [Facts.replica(version: 1, lastFailedVersion: -1, lastSuccessVersion: 1, bytes: bytes)]))
        task.getApproximateTimeoutMs()
    }

    def capacityCoefficient(usedShare, highWater) {
        loadScore([usedShare: usedShare, replicas: 1], [usedShare: 1, replicas: 1], highWater).capacityCoefficient
    }

    def loadScore(own, average, highWater) {
        Config.capacity_used_percent_high_water = highWater
        def load = BackendLoadStatistic.calcSore(
            Math.round(own.usedShare * CAPACITY), CAPACITY, own.replicas as long, average.usedShare as double, average.replicas as double)
        [capacityCoefficient: load.capacityCoefficient, replicaCoefficient: load.replicaNumCoefficient, score: load.score]
    }
}

/** Turns the arguments of laws into objects of the frontend. */
class Facts {
    static replica(facts) {
        if (facts.diskDecommissioned) throw new UnsupportedOperationException('decommissioned disks are not set up')
        def replica = new Replica(1L, (facts.backend?.id ?: 0) as long, facts.version as long, 0, (facts.bytes ?: 0) as long, 0L,
            Replica.ReplicaState.valueOf(facts.state ?: 'NORMAL'), facts.lastFailedVersion as long, facts.lastSuccessVersion as long)
        replica.setBad(facts.bad == true)
        replica.setNeedFurtherRepair(facts.needFurtherRepair == true)
        replica
    }

    static backend(facts, long now) {
        def backend = new Backend(facts.id as long, facts.host, 9050)
        backend.setAlive(facts.alive)
        backend.setDecommissioned(facts.decommissioned == true)
        backend.setLastUpdateMs(now - (facts.downMs as long))
        backend
    }

    static task(facts) {
        def task = new TabletSchedCtx(TabletSchedCtx.Type.REPAIR, 1L, 1L, 1L, 1L, 1L, 0L, new SystemInfoService())
        task.setOrigPriority(Priority.valueOf(facts.priority))
        task.setLastVisitedTime(facts.lastVisitedMs as long)
        task
    }

    static long seconds(ms) {
        if (ms % 1000 != 0) throw new UnsupportedOperationException('the frontend is configured in whole seconds')
        ms / 1000
    }

    /** The frontend reads the clock itself, so an answer counts only if that has not moved meanwhile. */
    static atOneMoment(Closure ask) {
        for (attempt in 1..10_000) {
            long now = System.currentTimeMillis()
            def answer = ask(now)
            if (System.currentTimeMillis() == now) return answer
        }
        throw new IllegalStateException('no answer came within a millisecond')
    }
}

def reply(request) {
    if (request.ask == 'hello') return [protocol: 1, name: 'the classes of the frontend', capabilities: ['laws']]
    def laws = new Laws()
    if (!laws.respondsTo(request.law)) return [error: 'a frontend has no function that decides ' + request.law + ' alone']
    try {
        [answer: laws."$request.law"(*request.args)]
    } catch (Exception | LinkageError failure) {
        [error: 'this frontend cannot be asked for ' + request.law + ': ' + failure.toString().readLines().first()]
    }
}

// The classes of the frontend log to the standard output.
def answers = System.out
System.setOut(System.err)
def json = new GsonBuilder().create()
System.in.eachLine { line ->
    def request = json.fromJson(line, Map)
    answers.println(json.toJson([id: request.id as long] + reply(request)))
}
