import {
  executeScenario,
  memoryAdapter,
  profileNamed,
  propertiesOf,
  referenceSnapshotRules,
  type Scenario,
  withFault,
  withSnapshotFault,
} from 'tabletproof';

// Write a scenario of your own, run it on two systems, and see what a client saw.
const profile = profileNamed('documented-3.4');
if (profile === undefined) throw new Error('no such profile');
const disks = [{ medium: 'HDD', totalBytes: 1_000_000_000_000 }] as const;
const scenario: Scenario = {
  profile: profile.name,
  suite: 'replication',
  topology: { backends: ['b1', 'b2', 'b3'].map((name) => ({ name, disks })) },
  commands: [
    { do: 'createTable', table: 't1', replicationNum: 3, writeQuorum: 'ALL', partitions: ['p1'], buckets: 1 },
    { do: 'failWrites', backend: 'b1', on: true },
    { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] },
  ],
  choices: [],
};
const judges = propertiesOf(['replication']);

const sound = await executeScenario(memoryAdapter(profile), scenario, judges, profile);
console.log(sound.failures.length, sound.trace[2]?.outcome.kind); // prints 0 refused

// `Rules` lists every decision that can be replaced.
const rules = withFault({ loadSucceeds: () => true });
const faulty = await executeScenario(memoryAdapter(profile, { rules }), scenario, judges, profile);
console.log(faulty.failures[0]?.message); // prints the write succeeded, but tablet 10011 (t1.p1[0]) has 2 of 3 replicas with its data

// The same for clusters with shared data: no job starts after the first hour.
const sharedData = { volumes: [{ name: 'v1', location: 's3://bucket/a' }], frontends: ['fe1'], computeNodes: ['cn1'] };
const idle: Scenario = {
  profile: profile.name,
  suite: 'snapshot',
  topology: { backends: [], sharedData },
  commands: [{ do: 'enableSnapshots' }, { do: 'advance', seconds: 4_000 }, { do: 'advance', seconds: 4_000 }],
  choices: [],
};
const { mayStartJob } = referenceSnapshotRules;
const lazy = withSnapshotFault({ mayStartJob: (job) => job.nowMs < 3_600_000 && mayStartJob(job) });
const late = await executeScenario(memoryAdapter(profile, lazy), idle, propertiesOf(['snapshot']), profile);
console.log(late.failures[0]?.property); // prints SN-1
