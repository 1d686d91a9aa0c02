import { inForce } from '../../history/faults.ts';
import { exactly, optional } from '../../util/schema.ts';
import { type Definitions, lasting, none, nothing } from '../definition.ts';
import { name } from '../members.ts';
import { aWhile, b1, crashed } from '../probes.ts';
import { addBackend, decommission } from '../script.ts';

/** Commands that stop, start, add and remove backends. */
export const backendCommands: Definitions<
  | 'crashBackend'
  | 'restartBackend'
  | 'addBackend'
  | 'dropBackend'
  | 'dropBackendWithoutForce'
  | 'decommissionBackend'
  | 'cancelDecommission'
> = {
  crashBackend: {
    description: 'Stops a backend at once.',
    members: { backend: name },
    traits: ['wholeCluster'],
    isFault: true,
    weight: { replication: 7, operations: 5, balancing: 2 },
    words: ({ backend }) => `crash backend ${backend}`,
    mark: () => lasting('crashed', true),
    simpler: none,
    record: ({ backend }, { ledger }) => ledger.crashed.add(backend),
    end: (command) => ({ ...command, do: 'restartBackend' }),
    probe: crashed,
  },
  restartBackend: {
    description: 'Starts a stopped backend.',
    members: { backend: name },
    traits: ['wholeCluster'],
    isFault: true,
    weight: { replication: 7, operations: 5, balancing: 5 },
    words: ({ backend }) => `restart backend ${backend}`,
    mark: () => lasting('crashed', false),
    simpler: none,
    record: ({ backend }, { ledger }) => ledger.crashed.delete(backend),
    probe: (table) => [...crashed(table), { do: 'restartBackend', ...b1 }, aWhile],
  },
  addBackend: {
    description: 'Adds a backend to the cluster.',
    members: {
      backend: name,
      isReturning: optional(
        'It is the one that was dropped under this name, with its files. Only StarRocks tells it from a new one.',
        exactly(true),
      ),
    },
    traits: ['wholeCluster'],
    weight: { replication: 2, operations: 3, balancing: 6 },
    words: ({ backend, isReturning }) => `add backend ${backend}${isReturning ? ' again' : ''}`,
    simpler: none,
    record: ({ backend }, { ledger }) => {
      ledger.dropped.delete(backend);
      ledger.spoiledBytes?.delete(`${backend}/0`);
    },
    probe: () => [addBackend('b9'), aWhile],
  },
  dropBackend: {
    description: 'Removes a backend from the cluster.',
    members: { backend: name },
    traits: ['wholeCluster'],
    weight: { replication: 2, operations: 3, balancing: 2 },
    words: ({ backend }) => `drop backend ${backend}`,
    simpler: none,
    record: ({ backend }, { ledger }) => {
      for (const faults of inForce(ledger)) faults.delete(backend);
      ledger.dropped.add(backend);
    },
    probe: () => [{ do: 'dropBackend', ...b1 }],
  },
  dropBackendWithoutForce: {
    description: 'Removes a backend, unless it has a tablet with one replica.',
    members: { backend: name },
    traits: [],
    weight: 1,
    words: ({ backend }) => `drop backend ${backend} without FORCE`,
    simpler: (command) => [{ ...command, do: 'dropBackend' }],
    general: (command) => ({ ...command, do: 'dropBackend' }),
    probe: () => [{ do: 'dropBackendWithoutForce', ...b1 }],
  },
  decommissionBackend: {
    description: 'Asks a backend to hand over its replicas and leave.',
    members: { backend: name },
    traits: ['wholeCluster'],
    weight: { replication: 2, operations: 2, balancing: 1 },
    words: ({ backend }) => `decommission backend ${backend}`,
    simpler: none,
    record: nothing,
    probe: () => [decommission('b1')],
  },
  cancelDecommission: {
    description: 'Lets a backend that was to leave stay.',
    members: { backend: name },
    traits: ['wholeCluster'],
    weight: { replication: 2, operations: 1, balancing: 2 },
    words: ({ backend }) => `cancel the decommission of backend ${backend}`,
    simpler: none,
    record: nothing,
    probe: () => [decommission('b1'), { do: 'cancelDecommission', ...b1 }],
  },
};
