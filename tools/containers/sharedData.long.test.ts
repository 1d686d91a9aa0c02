import { expect, test } from 'vitest';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { createMemoryStore } from '../../adapters/objects/memoryStore.ts';
import { connect } from '../../adapters/starrocks/adapter.ts';
import { computeNodesMissed, frontendAnswers } from '../../adapters/starrocks/nodes/registration.ts';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { startServer } from '../../adapters/testing/servers.ts';
import { executeScenario } from '../../engine/index.ts';
import { containerFaults } from '../../extensions/cluster/containers/faults.ts';
import { starrocksSharedData } from '../../extensions/cluster/containers/starrocks.ts';
import { profiles } from '../../model/profile.ts';
import type { Command } from '../../model/scenario.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { standInEngine, standInNetwork } from './standIn.ts';

// The built-in cluster with shared data, on a stand-in for the engine: no container runs here.

const profile = profiles['documented-3.4'];
const volumes = [{ name: 'builtin_storage_volume', location: 's3://tabletproof/cluster' }];

const opening: readonly Command[] = [
  { do: 'createObject', object: { kind: 'database', name: 'd1' } },
  { do: 'createObject', object: { kind: 'table', name: 't1', database: 'd1' } },
  { do: 'writeTable', load: 'l1', table: 't1' },
  { do: 'setConfig', name: 'automated_cluster_snapshot_interval_seconds', value: '3' },
  { do: 'enableSnapshots' },
];
const crash: readonly Command[] = [
  { do: 'crashFrontend' },
  { do: 'writeTable', load: 'l2', table: 't1' },
  { do: 'advance', seconds: 1 },
  { do: 'restartFrontend' },
];
const restore: Command = { do: 'restore', source: { from: 'snapshot' } };

/** The faults of containers, over a reference server. */
function faultsOver({ host, port, controlPort }: Awaited<ReturnType<typeof startServer>>, folder: string) {
  const { frontend, computeNodes = expect.fail('no compute nodes') } = starrocksSharedData;
  const definitions = { fe: frontend, cn1: computeNodes };
  const { engine, done } = standInEngine({ folder, controlPort: controlPort ?? 0, definitions });
  const member = (name: string) => ({ name, address: name, containerId: name });
  const [fe, cn] = [member('fe'), member('cn1')];
  const target = { host, port, user: 'root', password: '', timeoutMs: 10_000 };
  const waiting = { frontend: target, limitMs: 10_000, expectHope: async () => undefined, lastWords: async () => '' };
  const sharedData = {
    frontend: fe,
    computeNodes: [cn],
    restoreFile: frontend.restoreFile,
    frontendAnswers: () => frontendAnswers(waiting),
    // The compute nodes of the reference never die.
    computeNodesMissed: () => computeNodesMissed(target, 100),
  };
  return {
    faults: containerFaults(engine, { network: standInNetwork, members: [fe, cn], backends: [], sharedData }),
    done,
  };
}

async function judged(commands: readonly Command[], fault?: string) {
  const folder = tempFolder();
  const snapshotRules = fault === undefined ? undefined : mutantNamed(fault)?.snapshotRules;
  const store = createMemoryStore();
  const server = await startServer('documented-3.4', {
    clock: 'real',
    controlPort: 0,
    topology: { backends: [], sharedData: { volumes, frontends: ['fe1'], computeNodes: ['cn1'] } },
    objects: { store, bucket: 'tabletproof' },
    ...(snapshotRules === undefined ? {} : { snapshotRules }),
  });
  try {
    const { faults, done } = faultsOver(server, folder);
    const adapter = await connect(`mysql://root@${server.host}:${server.port}/`, {
      profile,
      allowDestructive: true,
      bucket: { store, name: 'tabletproof' },
      live: { profile, faults, mayConfigure: true, memoryFolder: folder },
    });
    const topology = adapter.topology ?? expect.fail('no topology');
    const scenario = { profile: profile.name, suite: 'restore', topology, commands, choices: commands.map(() => []) };
    const properties = propertiesOf(['snapshot', 'restore']);
    const { failures, interrupted, exercised } = await executeScenario(
      adapter,
      scenario,
      properties,
      adapter.inForce ?? profile,
    );
    await adapter.close();
    return { failures, interrupted, done, exercised: [...exercised].flatMap(([id, times]) => (times > 0 ? [id] : [])) };
  } finally {
    await server.close();
  }
}

test.concurrent('the FE is killed, and started again', async () => {
  const { failures, interrupted, done, exercised } = await judged([...opening, ...crash]);
  expect({ failures, interrupted, done }).toEqual({
    failures: [],
    interrupted: undefined,
    done: ['kill fe', 'start fe'],
  });
  expect(exercised).toEqual(expect.arrayContaining(['SJ-15', 'SN-21']));
});

test.concurrent('a restore starts the FE with the file and then the compute nodes, and the next start restores nothing', async () => {
  const after: Command = { do: 'createObject', object: { kind: 'database', name: 'd2' } };
  const off: Command = { do: 'disableSnapshots' };
  const { failures, interrupted, done, exercised } = await judged([...opening, restore, off, after, ...crash]);
  expect({ failures, interrupted }).toEqual({ failures: [], interrupted: undefined });
  expect(done).toEqual(['kill fe', 'kill cn1', 'put a file into fe', 'start fe', 'start cn1', 'kill fe', 'start fe']);
  expect(exercised).toEqual(expect.arrayContaining(['RS-1', 'RS-2', 'RS-8', 'RS-10', 'RS-11', 'RS-12', 'SN-21']));
});

test.concurrent.each([
  ['history-is-only-in-memory', 'SJ-15', crash],
  ['restored-snapshot-deleted', 'RS-8', [restore]],
])('%s is found that way', async (fault, property, commands) => {
  const { failures } = await judged([...opening, ...commands], fault);
  expect(failures).toContainEqual(expect.objectContaining({ property }));
});
