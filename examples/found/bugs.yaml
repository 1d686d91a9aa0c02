# The bugs that the fixtures of this folder show, the worst first. `npm run docs` makes docs/starrocksManual/bugs.md from this file.
# fixtures/bugs.ts describes the fields.

- title: After a commit over a dropped partition, the next load is discarded on every replica
  needs: a two-phase load into two partitions, one dropped before the commit. No fault
  fixedIn: '3.5.2, by [#60190](https://github.com/StarRocks/starrocks/pull/60190)'
  cause: loads.md#prepared-loads-on-34
  fixtures:
    - { name: EX-1-commit-dies-over-a-dropped-partition, harm: lost for good, onCluster: lost for good }

- title: The scheduler deletes the last complete replica on a live backend
  needs: 'with three replicas, a decommission and two failures: one replica misses a load, and another backend never returns'
  on41: reproduced
  cause: scheduler.md#forced-removal
  fixtures:
    - { name: SC-15-last-living-copy-dropped-quickly, onCluster: lost for good }
    - { name: SC-15-last-living-copy-dropped, harm: lost for good }
    - { name: SC-15-last-copy-dropped, harm: lost for good, onCluster: lost for good }
    - { name: CP-1-leaving-copy-removed-by-force }

- title: '`RECOVER PARTITION` succeeds after the erase has begun, and the data is then deleted'
  needs: '`RECOVER` in the 30 s after the recycle bin finds that the partition has expired. The files go to the trash of the backends; recovering them from there was not tried'
  alsoSeenOn: [2026-04]
  on41: reproduced
  cause: tables.md#a-recover-that-comes-too-late
  fixtures:
    - { name: CP-1-erased-partition-recovered, harm: lost for good, onCluster: stuck }

- title: A running clone is recorded with the version of a load that it lacks
  needs: a clone between prepare and commit. Rows can be lost if `replication_num` is then lowered
  fixedIn: '3.4.4'
  cause: loads.md#prepared-loads-on-34
  fixtures:
    - { name: SC-15-running-clone-credited, harm: lost for good, onCluster: lost for good }
    - { name: CP-2-clone-credited-while-it-runs }

- title: A leader elected between prepare and commit records clones with a version that they lack
  needs: a clone and a leader change between prepare and commit. Rows are lost only if `replication_num` is then lowered
  unconfirmed: '3.4.3 refuses that commit, and a leader change just after it was only simulated'
  on41: reproduced
  sharedCause: TransactionState.tabletCommitInfos
  cause: loads.md#prepared-loads
  fixtures:
    - { name: SC-15-prepared-load-lost-with-its-leader, harm: lost for good }
    - { name: CP-2-clone-credited-by-a-new-leader }
    - { name: CP-1-credited-clone-outlives-the-last-copy }

- title: The only replica with a prepared load is deleted, and the load stays `COMMITTED` without its rows
  needs: '`tablet_sched_always_force_decommission_replica`, an undocumented switch that is off by default, and a table with a single replica that moves'
  alsoSeenOn: [3.5.2, 2026-04]
  on41: reproduced
  sharedCause: DatabaseTransactionMgr.commitPreparedTransaction
  cause: tables.md#removals-that-do-not-wait
  fixtures:
    - { name: CP-1-forced-removal-under-a-load, harm: lost for good, onCluster: stuck }

- title: A replica that replaces another on the same backend is recorded with a load that it lacks
  needs: a replacement between write and commit. Rows are lost only with `replication_num` 1. On 4.1 it showed in one run of four
  on41: reproduced
  sharedCause: TransactionState.tabletCommitInfos
  cause: loads.md#commit
  fixtures:
    - { name: SC-15-successor-outlives-the-only-copy, harm: lost for good }
    - { name: CL-10-successor-credited-with-a-load, harm: stuck, onCluster: cannot be staged }
    - { name: CP-2-successor-credited }

- title: A replica that has lost its newest version stays `OK`
  needs: storage that forgets synced data within a minute of a load. Rows can be lost with `replication_num` 1
  fixedIn: part by [#74408](https://github.com/StarRocks/starrocks/pull/74408)
  unconfirmed: needs such storage
  on41: cannot be staged
  cause: clones.md#lost-versions
  fixtures:
    - { name: SC-15-damaged-replica-outlives-the-only-copy, harm: lost for good }
    - { name: DU-2-lost-version-never-noticed, harm: stuck }
    - { name: CP-4-lost-version-never-missed }

- title: '`DROP PARTITION` overlooks a committed load. After `RECOVER`, neither it nor a later load becomes visible'
  needs: a drop between commit and publish
  on41: reproduced
  cause: statements.md#drops-without-force
  fixtures:
    - { name: DDL-1-dropped-under-a-committed-load, harm: stuck, onCluster: stuck }
    - { name: CP-3-load-into-a-recovered-partition }

- title: A two-phase load stays `COMMITTED` and blocks later loads, while all replicas look healthy
  needs: two replicas, one replaced between prepare and commit
  on41: reproduced
  sharedCause: DatabaseTransactionMgr.commitPreparedTransaction
  cause: loads.md#prepared-loads
  fixtures:
    - { name: WQ-21-prepared-load-stuck, harm: stuck, onCluster: stuck }

- title: A load stays `COMMITTED` when its quorum needs a replica that missed it. The futile repairs can starve other tables
  needs: '`write_quorum` raised between commit and publish'
  on41: reproduced
  cause: loads.md#publication
  fixtures:
    - { name: WQ-21-committed-load-stuck, harm: stuck, onCluster: stuck }
    - { name: CP-3-load-below-its-quorum }
    - { name: SC-24-endless-repairs-starve-others, harm: stuck }
    - { name: SC-26-repair-only-to-the-visible-version }

- title: Journal replay records a clone with a version that it lacks, so its queries fail under the next leader
  needs: a clone between prepare and commit, and a leader change before its repair
  fixedIn: '3.4.5, by [#59194](https://github.com/StarRocks/starrocks/pull/59194)'
  cause: loads.md#prepared-loads-on-34
  fixtures:
    - { name: CP-2-clone-credited-by-a-follower, onCluster: stuck }
    - { name: JR-1-follower-credits-a-clone, harm: stuck }
    - { name: CL-10-new-leader-forgets-a-failed-clone }

- title: A committed load and a schema change wait for each other
  needs: a leader change during a publish, just after the schema change begins
  fixedIn: '2026-04'
  cause: tables.md#a-leader-change-at-the-start-of-an-alter
  fixtures:
    - { name: CP-3-load-and-alter-wait-for-each-other, harm: stuck, onCluster: stuck }

- title: Queries of a recovered partition fail with a `NullPointerException`
  needs: '`DROP PARTITION`, a schema change, `RECOVER`'
  alsoSeenOn: [2025-12]
  on41: reproduced
  sharedCause: LocalMetastore.recoverPartition
  cause: tables.md#a-partition-that-misses-an-alter
  fixtures:
    - { name: EX-1-partition-recovered-after-alter, harm: stuck, onCluster: stuck }

- title: After journal replay, queries are answered from a materialized view that was never refreshed
  needs: '`mv_rewrite_staleness_second`, and `ALTER ... REFRESH`'
  alsoSeenOn: [3.4.3, 3.5.2, 2025-12]
  on41: reproduced
  listedAs: wrong rows
  fixedIn: '[#78467](https://github.com/StarRocks/starrocks/pull/78467), by its description; not yet merged'
  cause: metadata.md#time-of-the-last-refresh
  fixtures:
    - { name: JR-1-empty-view-answers-queries, harm: stuck }

- title: A tablet is not repaired while its only complete replica is in state `DECOMMISSION`, and its queries fail
  needs: a single replica that moves under an open load, and a crash of the destination
  unconfirmed: the fixture passes on a simulated 3.4.3
  on41: reproduced
  cause: checker.md#what-is-checked
  fixtures:
    - { name: SC-24-leaving-source-not-queued, harm: stuck }
    - { name: SC-24-leaving-source-not-copied }
    - { name: CP-4-only-source-leaves }

- title: Tablet reports never clear the failed version of a replica in state `DECOMMISSION`
  needs: a late publish on that replica, and the other one set bad
  unconfirmed: the fixture passes on a simulated 3.4.3
  on41: reproduced
  cause: clones.md#reports-of-a-marked-replica
  fixtures:
    - { name: CP-4-marked-replica-not-synced, harm: stuck }

- title: Every tablet report of a backend ends with an `IllegalStateException`
  needs: '`recover_with_empty_tablet`, which is off by default, and the loss of a tablet''s only replica'
  unconfirmed: the fixture passes on a simulated 3.4.3
  alsoSeenOn: [2025-12]
  on41: reproduced
  cause: threads.md#an-empty-tablet-without-an-id
  fixtures:
    - { name: EX-1-report-dies-over-an-empty-tablet, harm: stuck }

- title: After a start from an image, `INSERT` fails on a table whose partition column was renamed
  needs: '`PARTITION BY date_trunc(...)`'
  fixedIn: '2026-04'
  alsoSeenOn: [3.4.3, 3.5.2]
  cause: metadata.md#renamed-partition-columns
  fixtures:
    - { name: JR-2-renamed-partition-column, harm: stuck }

- title: '`DROP STORAGE VOLUME` deadlocks with the recycle bin'
  needs: a drop of the built-in volume just as a database is erased
  unconfirmed: needs shared data
  on41: cannot be staged
  cause: threads.md#dropping-the-built-in-volume
  fixtures:
    - { name: LK-3-dropped-volume-deadlocks, harm: stuck }

- title: '`DROP STORAGE VOLUME` leaks read locks on databases'
  needs: a drop of the built-in volume while another is the default
  fixedIn: '2026-04'
  unconfirmed: needs shared data
  cause: threads.md#dropping-the-built-in-volume
  fixtures:
    - { name: LK-1-dropped-volume-keeps-a-lock, harm: stuck }

- title: Creating an automatic partition deadlocks with the abort of its load
  needs: a load that times out at that moment
  fixedIn: '2025-12'
  unconfirmed: needs a suspended thread
  cause: threads.md#an-automatic-partition-of-an-ending-load
  fixtures:
    - { name: LK-3-automatic-partition-deadlocks, harm: stuck }

- title: A query of `fe_tablet_schedules` deadlocks with `ADMIN SET REPLICA STATUS`
  needs: both at once
  fixedIn: '3.5.2, by [#59744](https://github.com/StarRocks/starrocks/pull/59744)'
  unconfirmed: needs a suspended thread
  cause: threads.md#reading-the-schedules
  fixtures:
    - { name: LK-3-schedules-lock-the-database, harm: stuck }

- title: A restore deletes the frontend's metadata before it checks the snapshot
  needs: an incomplete snapshot
  unconfirmed: needs shared data
  alsoSeenOn: [2025-12]
  on41: cannot be staged
  cause: restore.md#steps-of-the-leader
  fixtures:
    - { name: RS-7-down-after-a-refused-restore, harm: stuck }

- title: Every snapshot job fails once the volume of an old job is dropped
  needs: a job that outlasts `OFF`, the drop, then `ON` with another volume
  unconfirmed: needs shared data
  on41: cannot be staged
  cause: snapshots.md#dropped-volumes
  fixtures:
    - { name: EX-1-snapshot-on-a-dropped-volume, harm: stuck }
    - { name: SN-14-dropped-volume-stops-clean-up, harm: stuck }

- title: The volume that snapshots go to can be dropped, and no further snapshot is made
  needs: a volume that only snapshots use
  fixedIn: '2025-12, by [#62246](https://github.com/StarRocks/starrocks/pull/62246)'
  unconfirmed: needs shared data
  alsoSeenOn: [3.5.2]
  cause: snapshots.md#dropping-the-volume
  fixtures:
    - { name: SN-14-volume-in-use-dropped, harm: stuck }
    - { name: EX-1-volume-dropped-during-an-upload, harm: stuck }

- title: No clone starts, because a lowered slot count is applied twice
  needs: '`tablet_sched_slot_num_per_path` at least halved within the one second in which a new leader learns of the disks'
  on41: reproduced
  cause: clones.md#disks-that-come-back
  fixtures:
    - { name: SC-24-path-without-slots, harm: stuck, onCluster: not reproduced }
    - { name: SL-7-slots-not-raised }
    - { name: SL-7-slots-of-a-disk-that-came-back }

- title: A recovered table stays in `SCHEMA_CHANGE` without a job, and cannot be altered
  needs: '`DROP TABLE` during a schema change, then `RECOVER`'
  alsoSeenOn: [3.5.2, 2026-04]
  on41: reproduced
  sharedCause: SchemaChangeJobV2.cancelInternal
  cause: tables.md#a-drop-during-an-alter
  fixtures:
    - { name: CP-4-table-dropped-under-alter, harm: stuck, onCluster: stuck }

- title: A schema change or rollup throws in every round, and does not finish
  needs: '`RECOVER PARTITION` during the job'
  alsoSeenOn: [2025-12]
  on41: reproduced
  sharedCause: LocalMetastore.recoverPartition
  cause: tables.md#a-partition-that-misses-an-alter
  fixtures:
    - { name: EX-1-partition-recovered-under-alter, harm: stuck, onCluster: stuck }

- title: A schema change waits for a dropped backend, and blocks the replacement of its replicas
  needs: '`DROP BACKEND` during the job. It ends after a day, when the job times out'
  alsoSeenOn: [3.5.2, 2026-04]
  on41: reproduced
  cause: tables.md#a-backend-that-is-dropped-during-an-alter
  fixtures:
    - { name: CP-4-alter-waits-for-a-dropped-backend, harm: stuck, onCluster: stuck }

- title: A table that is put into its own colocate group again is no longer repaired
  needs: '`colocate_with` set twice on the group''s only table'
  alsoSeenOn: [3.5.2, 2026-04]
  on41: reproduced
  cause: tables.md#the-same-colocate-group-again
  fixtures:
    - { name: CP-4-colocated-twice, harm: stuck, onCluster: stuck }

- title: A colocate group gets the wrong replication number, and a decommission does not finish
  needs: '`colocate_with` after the partitions'' `replication_num` was changed'
  alsoSeenOn: [3.5.2, 2026-04]
  on41: reproduced
  cause: tables.md#a-new-colocate-group
  fixtures:
    - { name: EX-1-colocate-round-dies, harm: stuck, onCluster: stuck }
    - { name: CP-4-colocated-with-another-number, harm: stuck, onCluster: stuck }
    - { name: EX-1-colocated-table-gets-no-partition }

- title: A partition in the recycle bin is neither repaired nor moved, and blocks a decommission
  needs: '`DROP PARTITION` without `FORCE`. It ends after a day, when the recycle bin erases the partition'
  alsoSeenOn: [3.5.2, 2026-04]
  on41: reproduced
  sharedCause: TabletChecker.checkOneTable
  cause: tables.md#partitions-that-are-not-checked
  fixtures:
    - { name: CP-4-recycled-partition-not-checked, harm: stuck, onCluster: stuck }

- title: A temporary partition is neither repaired nor moved
  needs: a lost or decommissioned backend
  unconfirmed: '3.4.3 does not have this bug'
  alsoSeenOn: [2026-04]
  on41: reproduced
  sharedCause: TabletChecker.checkOneTable
  cause: tables.md#partitions-that-are-not-checked
  fixtures:
    - { name: CP-4-temporary-partition-not-checked, harm: stuck }

- title: A temporary partition of a colocated table is neither repaired nor moved
  needs: a lost or decommissioned backend
  alsoSeenOn: [3.5.2, 2026-04]
  on41: reproduced
  cause: tables.md#partitions-that-are-not-checked
  fixtures:
    - { name: CP-4-temporary-colocated-partition-not-checked, harm: stuck, onCluster: stuck }

- title: A tablet whose task expired in the recycle bin is never scheduled again
  needs: '`RECOVER` after `catalog_trash_expire_second`, but before the erase'
  fixedIn: '2026-04, by [#66718](https://github.com/StarRocks/starrocks/pull/66718)'
  alsoSeenOn: [3.5.2]
  cause: tables.md#tasks-that-expire
  fixtures:
    - { name: CP-4-expired-task-stays-registered, harm: stuck, onCluster: stuck }

- title: A replica of a colocated table stays in state `DECOMMISSION`
  needs: '`colocate_with` while a removal waits for a load'
  unconfirmed: the fixture passes on a simulated 3.4.3
  on41: reproduced
  listedAs: leftover
  cause: scheduler.md#waiting-for-loads
  fixtures:
    - { name: CP-4-colocated-replica-stays-marked, harm: stuck }

- title: The tablets of a failed `CREATE TABLE` stay in the inverted index for hours
  needs: a backend that has just crashed
  alsoSeenOn: [3.4.3, 2026-04]
  on41: reproduced
  listedAs: leftover
  cause: tables.md#tablets-of-no-table
  fixtures:
    - { name: CP-4-tablets-of-a-failed-creation-leak, harm: stuck }
    - { name: LB-17-old-statistics }

- title: The tablets of a pending alter job stay in the inverted index for hours
  needs: '`DROP TABLE` just after the `ALTER`'
  alsoSeenOn: [3.4.3, 3.5.2, 2026-04]
  on41: reproduced
  listedAs: leftover
  sharedCause: SchemaChangeJobV2.cancelInternal
  cause: tables.md#tablets-of-no-table
  fixtures:
    - { name: CP-4-tablets-of-an-alter-leak, harm: stuck }

- title: A restore from the folder `meta` takes the oldest snapshot, even a half-deleted one
  needs: an old snapshot whose deletion has failed
  unconfirmed: needs shared data
  fixedIn: '2026-04'
  alsoSeenOn: [3.5.2, 2025-12]
  cause: restore.md#choice-from-a-meta-folder
  fixtures:
    - { name: RS-5-oldest-snapshot-restored, harm: stuck }

- title: A deletion that fails at `OFF` is not tried again
  needs: one failed request during `OFF`
  unconfirmed: needs shared data
  alsoSeenOn: [3.5.2, 2025-12, 2026-04]
  on41: cannot be staged
  listedAs: leftover
  cause: snapshots.md#failed-deletions
  fixtures:
    - { name: SN-10-not-deleted-after-OFF, harm: stuck }

- title: An erased table or database can leave a small file for each partition in the bucket, for good
  needs: '`DROP PARTITION` and then `DROP TABLE ... FORCE`; on main, `DROP DATABASE ... FORCE`'
  unconfirmed: needs shared data. A simulated 4.1 shows it too
  on41: cannot be staged
  listedAs: leftover
  cause: storage.md#files-of-an-erased-database
  fixtures:
    - { name: SN-20-erased-table-leaves-files, harm: stuck }
    - { name: SN-20-erased-database-leaves-files }

- title: A snapshot on an earlier volume is called `DELETED`, but stays
  needs: a failed deletion at `OFF`, then `ON` with another volume
  unconfirmed: needs shared data
  fixedIn: '2025-12'
  alsoSeenOn: [3.5.2]
  listedAs: leftover
  cause: storage.md#old-volumes
  fixtures:
    - { name: SJ-9-deleted-on-another-volume, harm: stuck }

- title: A snapshot job finishes after `OFF`, and its files stay
  needs: '`OFF` while the job runs'
  unconfirmed: needs shared data
  alsoSeenOn: [2025-12]
  on41: cannot be staged
  listedAs: leftover
  cause: snapshots.md#off-during-a-job
  fixtures:
    - { name: SN-8-finished-though-OFF, harm: stuck }

- title: '`ALTER VIEW ... SET SECURITY` is not journaled'
  needs: a restart or leader change
  fixedIn: '3.5.2'
  listedAs: leftover
  cause: metadata.md#older-releases
  fixtures:
    - { name: JR-1-security-of-view-lost, harm: stuck }

- title: A changed `labels.location` of a materialized view is not journaled
  needs: a restart or leader change
  fixedIn: '2026-04'
  alsoSeenOn: [3.4.3, 3.5.2]
  listedAs: leftover
  cause: metadata.md#properties-of-materialized-views
  fixtures:
    - { name: JR-1-location-of-view-lost, harm: stuck }

- title: Journal replay loses `DEFERRED` of a materialized view
  needs: '`ALTER ... REFRESH`, then a restart or leader change'
  fixedIn: '2025-12'
  alsoSeenOn: [3.5.2]
  listedAs: leftover
  cause: metadata.md#older-releases
  fixtures:
    - { name: JR-1-deferred-refresh-lost, harm: stuck }

- title: Journal replay brings back a removed table comment
  needs: a restart or leader change
  alsoSeenOn: [3.4.3, 3.5.2, 2025-12]
  on41: reproduced
  listedAs: leftover
  cause: metadata.md#empty-comments
  fixtures:
    - { name: JR-1-removed-comment-returns, harm: stuck }

- title: The journal cannot be replayed after `TRUNCATE` has overtaken a new sub-partition
  needs: random bucketing, and `TRUNCATE` while a load adds a sub-partition
  fixedIn: '2025-12'
  unconfirmed: needs a suspended thread
  cause: threads.md#a-sub-partition-of-a-truncated-table
  fixtures:
    - { name: JR-1-sub-partition-of-a-truncated-table, harm: stuck }

- title: Followers assign other backends to a new colocate group, if a replica is being removed or a partition was added
  alsoSeenOn: [3.4.3, 3.5.2, 2026-04]
  cause: tables.md#a-new-colocate-group
  fixtures:
    - { name: JR-1-colocate-placement-not-journaled, harm: latent }

- title: Followers apply a `colocate_with` that the leader refused over a bad or `DECOMMISSION` replica
  cause: tables.md#a-refused-colocation
  fixtures:
    - { name: JR-1-refused-colocation-journaled, harm: latent }

- title: With shared data, a refused `colocate_with` takes a materialized view out of its group on the leader alone
  cause: tables.md#a-refused-colocation
  fixtures:
    - { name: JR-1-refused-colocation-leaves-its-group, harm: latent }

- title: With `enable_new_publish_mechanism`, a replica that publishes late stays failed on followers
  cause: followers.md#late-publications
  fixtures:
    - { name: JR-1-late-publication-not-journaled, harm: latent }

- title: Dropping a database with a materialized view journals entries whose replay throws
  cause: followers.md#entries-after-drop-database
  fixtures:
    - { name: JR-1-view-altered-after-its-database, harm: latent }

- title: Followers add up missed heartbeats, and show an error for a healthy backend
  fixedIn: '2025-12'
  alsoSeenOn: [3.4.3]
  cause: followers.md#missed-heartbeats
  fixtures:
    - { name: JR-1-missed-heartbeats-add-up, harm: latent }

- title: After `ALTER RESOURCE GROUP`, followers lack the update that backends must get
  cause: metadata.md#resource-groups
  fixtures:
    - { name: JR-1-altered-resource-group-not-sent, harm: latent }

- title: Journal replay loses the bloom filter columns of a materialized view
  alsoSeenOn: [3.5.2, 2025-12]
  cause: metadata.md#properties-of-materialized-views
  fixtures:
    - { name: JR-1-bloom-filter-of-view-lost, harm: latent }

- title: Journal replay ignores a changed `mv_rewrite_staleness_second`
  fixedIn: '2026-04'
  alsoSeenOn: [3.4.3, 3.5.2]
  cause: metadata.md#properties-of-materialized-views
  fixtures:
    - { name: JR-1-staleness-of-view-lost, harm: latent }

- title: The time of a materialized view's last scheduled refresh is not journaled
  alsoSeenOn: [2025-12]
  cause: metadata.md#missed-refreshes
  fixtures:
    - { name: JR-1-last-run-of-task-not-journaled, harm: latent }

- title: If two loads overtake each other as a rollup begins, the next is held up, and only the leader marks a replica as failed
  alsoSeenOn: [2026-04]
  cause: followers.md#loads-around-the-start-of-an-alter
  fixtures:
    - { name: JR-1-load-overtaken-during-an-alter, harm: latent }

- title: The column id of a synchronous materialized view is not journaled, so a new leader can give it out again
  alsoSeenOn: [2025-12]
  cause: metadata.md#column-ids
  fixtures:
    - { name: JR-1-column-id-not-journaled, harm: latent }

- title: An image reorders the load jobs of a reused label
  alsoSeenOn: [2025-12]
  cause: metadata.md#reused-labels
  fixtures:
    - { name: JR-2-loads-of-one-label-reordered, harm: latent }

- title: '`DROP BACKEND` without `FORCE` takes the only replica of a partition whose table''s default is higher. Queries fail until `ADD BACKEND`'
  cause: statements.md#drops-without-force
  fixtures:
    - { name: DDL-1-only-replica-dropped, harm: healed, onCluster: healed }

- title: Dropping a second database of the same name deletes data that the only snapshot needs
  alsoSeenOn: [3.5.2, 2025-12]
  cause: storage.md#databases-of-the-same-name
  fixtures:
    - { name: SN-19-second-drop-erases-a-database, harm: healed }

- title: With `lake_enable_fullvacuum`, a load into a partition that was idle for two days can cost the only snapshot its version
  cause: storage.md#full-vacuum
  fixtures:
    - { name: SN-19-full-vacuum-takes-an-old-version, harm: healed }

- title: '`DROP ROLLUP` deletes data that the only snapshot needs'
  cause: storage.md#jobs-that-alter-tables
  fixtures:
    - { name: DL-1-dropped-rollup-leaves-the-snapshot }

- title: A second schema change of a table deletes data that the only snapshot needs
  cause: storage.md#jobs-that-alter-tables
  fixtures:
    - { name: DL-1-second-schema-change-leaves-the-snapshot }

- title: A job whose publication waits for two snapshots costs the newer one its version
  cause: storage.md#jobs-that-alter-tables
  fixtures:
    - { name: DL-1-late-publication-leaves-the-snapshot }

- title: With `lake_enable_fullvacuum`, a schema change or rollup can stay unpublished for good
  cause: storage.md#jobs-that-alter-tables
  fixtures:
    - { name: DL-1-full-vacuum-takes-a-first-version }

- title: No snapshot is listed if the leader dies while it deletes the old one
  alsoSeenOn: [2025-12]
  cause: snapshots.md#hand-over
  fixtures:
    - { name: SN-3-nothing-listed, harm: healed }

- title: After `OFF`, and `ON` with another volume, a running job uploads to one volume and lists the other
  alsoSeenOn: [3.5.2]
  cause: storage.md#old-volumes
  fixtures:
    - { name: SN-12-uploaded-to-another-volume, harm: healed }

- title: A snapshot job stays `UPLOADING` if `OFF` comes before its upload
  fixedIn: '2025-12'
  alsoSeenOn: [3.5.2]
  cause: snapshots.md#off-during-a-job
  fixtures:
    - { name: SJ-3-job-loses-its-volume-at-off, harm: healed }

- title: A snapshot job is shown as `FINISHED` before that is journaled
  fixedIn: '2026-04'
  alsoSeenOn: [3.5.2, 2025-12]
  cause: snapshots.md#hand-over
  fixtures:
    - { name: SJ-1-finished-job-fails, harm: healed }

- title: A restart changes the finish time of a snapshot job
  cause: snapshots.md#finish-time
  fixtures:
    - { name: SJ-4-finish-time-taken-twice, harm: healed }

- title: The first snapshot takes up to two intervals
  fixedIn: '2025-12'
  alsoSeenOn: [3.5.2]
  cause: snapshots.md#first-job
  fixtures:
    - { name: SN-1-first-round-makes-no-snapshot, harm: healed }

- title: '`ON` without a volume takes the built-in one, not the default'
  alsoSeenOn: [3.5.2, 2025-12, 2026-04]
  cause: snapshots.md#default-volume
  fixtures:
    - { name: SN-12-builtin-volume-by-default, harm: healed }

- title: Nothing is deleted until the first snapshot has finished
  fixedIn: '2026-06'
  alsoSeenOn: [3.5.2, 2025-12, 2026-04]
  cause: storage.md#before-the-first-snapshot
  fixtures:
    - { name: SN-20-no-vacuum-before-the-first-snapshot, harm: healed }

- title: After a restore, the snapshot is listed with journal id 0
  fixedIn: '3.5.10, by [#65970](https://github.com/StarRocks/starrocks/pull/65970)'
  alsoSeenOn: [3.5.2]
  cause: restore.md#restored-job
  fixtures:
    - { name: SN-7-no-journal-id, harm: healed }

- title: A two-phase load becomes visible below its quorum, by counting a `DECOMMISSION` clone that lacks it
  alsoSeenOn: [3.5.2]
  cause: loads.md#prepared-loads
  fixtures:
    - { name: WQ-3-leaving-clone-counted, harm: healed }
    - { name: CP-2-leaving-clone-credited }

- title: A stale tablet report brings back a deleted replica as `OK`, until the next report
  cause: clones.md#tablet-reports
  fixtures:
    - { name: DU-1-revived-replica-used, harm: healed }
    - { name: SC-16-revived-by-a-late-report }
    - { name: CP-2-revived-without-data }
    - { name: SC-24-revived-replica-as-the-only-source }

- title: A delayed drop task deletes the clone that has replaced its replica
  cause: clones.md#a-clone-that-overtakes-a-drop
  fixtures:
    - { name: CP-2-late-drop-hits-a-clone, harm: healed }

- title: A stale tablet report marks the only replica bad just after its move
  upstream: '[Doris has fixed this](https://github.com/apache/doris/pull/38695)'
  cause: clones.md#tablet-reports
  fixtures:
    - { name: DU-3-only-replica-bad-by-a-stale-report, harm: healed }

- title: A replica stays in state `DECOMMISSION` after its task, and the tablet is unhealthy until a backend has room
  upstream: Fixed by [#1997](https://github.com/StarRocks/starrocks/pull/1997), back since [#59006](https://github.com/StarRocks/starrocks/pull/59006)
  cause: scheduler.md#waiting-for-loads
  fixtures:
    - { name: SC-24-mark-outlives-its-task, harm: healed }

- title: A lagging replica on a full disk is not replaced, although another backend is free
  cause: scheduler.md#repair-in-place
  fixtures:
    - { name: SC-24-repair-stays-on-a-full-disk, harm: healed }
    - { name: CK-8-repair-stays-on-a-full-disk, harm: healed }

- title: Every repair goes to a disk that other files have filled
  upstream: Capacity has excluded other files since [#734](https://github.com/StarRocks/starrocks/pull/734)
  cause: scheduler.md#choosing-a-destination
  fixtures:
    - { name: SC-24-full-disk-looks-empty, harm: healed }

- title: An image does not hold which replicas were set bad
  cause: statements.md#admin-set-replica-status
  fixtures:
    - { name: CK-13-images-forget-bad-marks, harm: healed }

- title: A new leader cannot commit a prepared stream load
  fixedIn: '3.5.2'
  cause: loads.md#prepared-loads-on-34
  fixtures:
    - { name: WQ-23-prepared-load-without-its-callback, harm: healed }

- title: For about 20 s after a crash, `INSERT` can fail on tables without a replica on that backend
  cause: loads.md#after-a-crash
  fixtures:
    - { name: WQ-12-refused-with-quorum, harm: healed }

- title: With `enable_new_publish_mechanism`, a publish answer that names a removed replica is lost
  upstream: Since [#66288](https://github.com/StarRocks/starrocks/pull/66288)
  cause: loads.md#lost-answers
  fixtures:
    - { name: EX-1-publish-answer-lost, harm: healed }

- title: A backend's death during a stream load ends the `CoordinatorMonitor` thread, for good
  cause: threads.md#a-dead-backend-during-a-stream-load
  fixtures:
    - { name: EX-1-monitor-dies-over-a-stream-load, harm: healed }

- title: With a full scheduler queue, the checker releases a lock that it does not hold
  alsoSeenOn: [2025-12]
  cause: threads.md#a-full-queue
  fixtures:
    - { name: EX-1-checker-dies-at-a-full-queue, harm: healed }

- title: Repairs throw for 20 s after `DROP BACKEND`
  cause: threads.md#dropped-backends
  fixtures:
    - { name: EX-1-dropped-backend-as-destination, harm: healed }
    - { name: SC-23-destination-that-has-left }

- title: The repair of a colocated tablet throws after `DROP BACKEND`
  alsoSeenOn: [3.4.3, 3.5.2, 2026-04]
  cause: tables.md#a-dropped-backend-in-a-colocate-group
  fixtures:
    - { name: EX-1-dropped-backend-in-a-colocate-group, harm: healed }

- title: A tablet report throws if its backend is dropped meanwhile
  alsoSeenOn: [2025-12]
  cause: threads.md#dropped-backends
  fixtures:
    - { name: EX-1-report-of-a-dropped-backend, harm: healed }

- title: A repair throws if a report removes a replica meanwhile
  alsoSeenOn: [2025-12]
  cause: threads.md#races-of-the-scheduler
  fixtures:
    - { name: EX-1-replica-list-changes, harm: healed }

- title: A repair throws if its table is truncated or dropped meanwhile
  fixedIn: '2026-04'
  cause: threads.md#races-of-the-scheduler
  fixtures:
    - { name: EX-1-clone-after-truncate, harm: healed }

- title: A migration between disks throws if its replica is removed meanwhile
  alsoSeenOn: [3.4.3, 3.5.2, 2025-12]
  cause: tables.md#a-migration-that-outlasts-its-replica
  fixtures:
    - { name: EX-1-migration-of-a-removed-replica, harm: healed }

- title: A new leader answers the prepare or commit of an unknown load with a `NullPointerException`
  cause: threads.md#a-forgotten-load
  fixtures:
    - { name: EX-1-commit-of-a-forgotten-load, harm: healed }
    - { name: EX-1-prepare-of-a-forgotten-load, harm: healed }

- title: '`SHOW TABLET ... ORDER BY` throws if a tablet has no replica'
  cause: threads.md#sorting-a-tablet-without-replicas
  fixtures:
    - { name: EX-1-tablet-without-replicas-not-sorted, harm: healed }
    - { name: EX-1-tablet-without-replicas-has-no-size }

- title: Adding a list partition to a range table throws a `ClassCastException`
  alsoSeenOn: [3.4.3, 3.5.2, 2025-12]
  cause: metadata.md#exceptions
  fixtures:
    - { name: EX-1-list-partition-on-range-table, harm: healed }

- title: With shared data, `SHOW PROC` of the load statistics throws
  cause: metadata.md#exceptions
  fixtures:
    - { name: EX-1-no-load-statistics-to-show, harm: healed }

- title: Loading an image logs an exception for a foreign key
  alsoSeenOn: [3.4.3, 2026-04]
  cause: metadata.md#exceptions
  fixtures:
    - { name: EX-1-foreign-key-read-too-early, harm: healed }

- title: A replica in state `DECOMMISSION` stays `OK` after its data is lost
  fixedIn: '2025-12'
  cause: clones.md#tablet-reports
  fixtures:
    - { name: DU-2-marked-replica-never-missed }

- title: A lagging replica is not repaired while a missing one has no destination
  cause: health.md#no-free-backend
  fixtures:
    - { name: SC-31-missing-replica-blocks-lagging-one }

- title: A replica is removed before its repair, although another backend is free
  cause: health.md#removal-before-repair
  fixtures:
    - { name: SC-25-removal-before-repair }

- title: Loads skip a replica in state `DECOMMISSION`, and fail if their quorum needs it
  fixedIn: '3.4.6'
  cause: loads.md#replicas-being-removed
  fixtures:
    - { name: SC-19-leaving-replica-not-loaded }
    - { name: WQ-12-leaving-replica-not-counted }

- title: A load fails with its primary replica, although a quorum is left
  cause: loads.md#failing-writes
  fixtures:
    - { name: WQ-12-load-fails-with-its-primary }

- title: Journal replay skips a bad mark that came from a tablet report
  fixedIn: '2026-04'
  cause: clones.md#tablet-reports
  fixtures:
    - { name: CK-13-reported-bad-mark-lost }

- title: Journal replay clears a bad mark that was set during a clone
  cause: statements.md#admin-set-replica-status
  fixtures:
    - { name: CK-13-overwritten-bad-mark-lost }

- title: '`ADMIN REPAIR` lasts 14.4 s instead of four hours'
  cause: checker.md#lifetime-of-a-hint
  fixtures:
    - { name: CK-6-hint-lasts-seconds }

- title: '`ADMIN REPAIR` is forgotten while its clones run'
  cause: checker.md#lifetime-of-a-hint
  fixtures:
    - { name: CK-6-hint-dropped-when-idle }

- title: A full scheduler queue holds up `ADMIN REPAIR`
  cause: checker.md#full-queue
  fixtures:
    - { name: CK-6-full-queue-stops-the-checker }

- title: Only the first waiting task gains priority
  cause: scheduler.md#priorities
  fixtures:
    - { name: SC-5-only-the-head-rises }

- title: Waiting tasks gain priority late
  cause: scheduler.md#priorities
  fixtures:
    - { name: SC-5-priorities-rise-late }

- title: A move starts although its source has died
  cause: balancing.md#carrying-out-a-move
  fixtures:
    - { name: SC-13-move-from-a-dead-backend }

- title: A move that fails to start frees slots that it does not hold
  cause: clones.md#slots-freed-twice
  fixtures:
    - { name: SL-2-slots-freed-twice }
    - { name: SL-2-slots-freed-by-many-moves }

- title: A disk that comes back has all slots free, although its clones still run
  cause: clones.md#disks-that-come-back
  fixtures:
    - { name: SL-1-surplus-on-a-disk-that-came-back }

- title: Balancing has no slots of its own
  cause: clones.md#no-slots-for-moves
  fixtures:
    - { name: SL-9-no-slots-for-moves }

- title: Moves go by disk use and replica counts, not by the documented load score
  cause: balancing.md#which-moves-are-chosen
  fixtures:
    - { name: LB-10-moves-by-disk-and-count }

- title: The limit on moves is exceeded
  cause: balancing.md#moves-by-tablet-count
  fixtures:
    - { name: LB-16-too-many-moves }

- title: After `DROP DATABASE`, waiting tasks vanish without a history row
  cause: scheduler.md#sets-of-tasks
  fixtures:
    - { name: SC-1-tasks-of-dropped-databases-vanish }

- title: A clone that timed out has no `ErrMsg`
  cause: scheduler.md#task-states
  fixtures:
    - { name: SC-8-timeout-without-a-reason }

- title: A task that ended `UNEXPECTED` has no `ErrMsg`
  cause: scheduler.md#task-states
  fixtures:
    - { name: SC-8-exception-without-a-reason }

- title: '`ADMIN SHOW REPLICA STATUS` gives a missing replica 11 cells for 13 columns'
  fixedIn: '2026-06'
  cause: statements.md#missing-replicas
  fixtures:
    - { name: SQL-1-short-row-of-a-missing-replica }

- title: '`CloningTabletNum` counts clones of dropped databases'
  cause: statements.md#show-proc-statistic
  fixtures:
    - { name: SQL-9-clones-of-dropped-databases-counted }

- title: '`SHOW TABLET` ignores a `LIMIT` that reaches past the last row'
  cause: statements.md#show-tablet-from
  fixtures:
    - { name: SQL-11-limit-past-the-end-ignored }

- title: '`balance_stat` judges the disks of the last backend only'
  cause: balancing.md#moves-by-tablet-count
  fixtures:
    - { name: SQL-20-balanced-by-the-last-backend }
