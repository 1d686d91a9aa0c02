/** Connects the asynchronous stores of this folder, as a user would. */
import { profiles } from '../../../model/profile.ts';
import type { SubjectName } from '../../../model/subjects.ts';
import type { AsyncAdapter } from '../../adapter.ts';
import type { PlainShown } from '../../module/plainRows.ts';
import { type PlainSystem, plainAdapter } from '../../module/plainSystem.ts';
import type { Build } from './build.ts';
import { Scheduler } from './scheduler.ts';
import { INTERVAL_SECONDS, Rotation } from './snapshots.ts';
import { Tables } from './tables.ts';

const ofTables = ['createTable', 'dropTable', 'alterWriteQuorum', 'load', 'query', 'readReplica'] as const;
const ofBackends = ['crashBackend', 'restartBackend', 'failWrites', 'addBackend'] as const;

export function asyncStore(subject: SubjectName, build: Build): AsyncAdapter {
  const { capabilities, ...system } = systemOf(subject, build);
  const name = build.race ?? 'a sound store';
  return plainAdapter(
    { name, fakeTimers: true, capabilities: [...capabilities, 'heal', 'exclusive'], ...system },
    profiles['documented-3.4'],
  );
}

function systemOf(subject: SubjectName, build: Build): Omit<PlainSystem<PlainShown>, 'name'> {
  if (subject === 'retention')
    return {
      capabilities: ['enableSnapshots', 'disableSnapshots', 'breakStore', 'failStore'],
      config: { automated_cluster_snapshot_interval_seconds: INTERVAL_SECONDS },
      open: (topology) => new Rotation(topology, build),
    };
  if (subject === 'quorum')
    return { capabilities: [...ofTables, ...ofBackends], open: (topology) => new Tables(topology, build) };
  return {
    capabilities: [...ofTables, ...ofBackends, 'stallClones'],
    open: (topology) => new Scheduler(topology, build),
  };
}
