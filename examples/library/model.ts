import {
  initialSharedDataState,
  initialState,
  profileNamed,
  referenceRules,
  referenceSnapshotRules,
  sharedDataStep,
  step,
} from 'tabletproof';

// Walk the model itself: a state, a command, the next state. Nothing else is needed, and nothing changes behind your back.
const profile = profileNamed('documented-3.4');
if (profile === undefined) throw new Error('no such profile');
const disks = [{ medium: 'HDD', totalBytes: 1_000_000_000_000 }] as const;
const start = initialState(profile, { backends: [{ name: 'b1', disks }] });

// What the specification leaves open is decided by the last argument: one of `count` ways to go on.
const first = (_count: number): number => 0;
const table = { do: 'createTable', table: 't1', replicationNum: 1, partitions: ['p1'], buckets: 2 } as const;
const { state, outcome, touched } = step(referenceRules, start, table, first);
console.log(outcome.kind, touched.size); // prints done 2
console.log(start.tables.length, state.tables.length); // prints 0 1

// The model of snapshots works alike. However many were made, one is kept.
const sharedData = { volumes: [{ name: 'v1', location: 's3://bucket/a' }], frontends: ['fe1'], computeNodes: ['cn1'] };
let cluster = initialSharedDataState(profile, { backends: [], sharedData });
for (const command of [{ do: 'enableSnapshots' }, { do: 'advance', seconds: 6_000 }] as const)
  cluster = sharedDataStep(referenceSnapshotRules, cluster, command, first).state;
console.log(cluster.meta.manager.jobs.filter((job) => job.state === 'FINISHED').length); // prints 1
