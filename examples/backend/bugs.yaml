# The bugs of the backend, the worst first. `npm run docs` adds them to docs/starrocksManual/bugs.md.
# tools/bugs/backend.ts describes the fields. A bug's title is that of its report.

- report: backend/power-loss-takes-back-a-task
  harm: lost for good
  needs: a power loss before the next load on that disk, and before Linux writes its cache back. After a schema change, three replicas do not help if all lose power
  seenOn: 4.1 of March 2026
  on41: reproduced
  fixtures:
    - power-loss-takes-back-a-schema-change
    - power-loss-takes-back-a-clone
    - power-loss-takes-back-a-migration
    - power-loss-takes-back-a-creation
    - power-loss-after-a-repair-breaks-the-replica

- report: backend/deleted-row-stays-after-a-migration
  harm: lost for good
  listedAs: wrong rows
  needs: a compaction that races with a disk migration, then a restart before the next trash sweep
  seenOn: 3.4.3
  on41: reproduced
  fixtures: [deleted-row-stays-after-a-migration]

- report: backend/killed-migration-loses-the-replica
  harm: lost for good
  needs: a crash at the end of a disk migration. Rows are lost only with `replication_num` 1, and their files go to the trash
  seenOn: 3.4.3
  on41: reproduced
  fixtures: [killed-migration-loses-the-replica]

- report: backend/power-loss-takes-a-prepared-load
  harm: stuck
  needs: a power loss of most replicas, before any publication on their disks and before Linux writes its cache back. If all replicas lose the prepared rows, the load is lost as well as stuck
  seenOn: 4.1 of March 2026
  on41: reproduced
  fixtures: [power-loss-takes-a-prepared-load]

- report: backend/compaction-after-migration-breaks-a-replica
  harm: stuck
  needs: no load or trash sweep between the two, and a late compaction or a short `primary_key_disk_schedule_time`. No fault
  seenOn: 3.4.3
  onCluster: true
  fixedIn: 4.1 of March 2026
  on41: not reproduced
  fixtures: [compaction-after-migration-breaks-a-replica]

- report: backend/tablet-dropped-during-a-repair-stays
  harm: stuck
  needs: a drop without `force` during the download
  seenOn: 3.4.3
  fixedIn: 4.1 of March 2026, and by its source 3.5 of that spring
  on41: not reproduced
  fixtures: [tablet-dropped-during-a-repair-stays, tablet-dropped-during-a-repair-blocks-clones]

- report: backend/old-clone-fills-the-trash
  harm: stuck
  listedAs: leftover
  needs: a source that lacks the version which the frontend has recorded
  seenOn: 3.4.3
  onCluster: true
  fixedIn: 4.1 of March 2026, where the outdated replica stays instead
  on41: not reproduced
  fixtures: [old-clone-fills-the-trash]

- report: backend/migrated-and-dropped-copy-stays
  harm: stuck
  listedAs: leftover
  needs: no trash sweep between the two. No fault
  seenOn: 3.4.3
  on41: reproduced
  fixtures: [migrated-and-dropped-copy-stays]

- report: reproduced/backend-crashes-when-a-clone-is-dropped
  needs: a race of a few milliseconds
  seenOn: 3.4.3, once
  fixedIn: 2026-04, by its source
  onCluster: true
  fixtures: []

- report: backend/drop-during-a-creation-crashes
  needs: a race between two tasks. Whether a frontend sends them so is not known
  seenOn: 4.1 of March 2026
  on41: reproduced
  fixtures: [drop-during-a-creation-crashes]

- report: backend/load-fails-under-an-older-frontend
  needs: shared data, and compute nodes that are upgraded before the frontends
  seenOn: 4.1 of March 2026
  on41: reproduced
  fixtures: []
