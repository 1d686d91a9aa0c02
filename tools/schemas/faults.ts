import type { FaultHook, FaultHooks, RestoreHook } from '../../adapters/starrocks/live/hooks/faultHooks.ts';
import {
  between,
  closed,
  described,
  exactly,
  listOf,
  matching,
  named,
  optional,
  refined,
  text,
} from '../../model/util/schema.ts';
import { schemaFile } from './file.ts';

const timeoutSeconds = named(
  'timeoutSeconds',
  'How long a program may take before it is killed; 30 when absent, 600 for a restore.',
  between(1, 3_600),
);

const program = named('program', 'A program and its arguments.', listOf(text(4_096, 1), 100, 1));

const hook = named(
  'hook',
  closed<FaultHook>({
    run: described('Makes the fault.', program),
    heal: described('Ends the fault. Must also succeed when there is nothing to end.', program),
    timeoutSeconds: optional(timeoutSeconds),
  }),
);

const restore = closed<RestoreHook>({
  run: described('Restores the cluster.', program),
  timeoutSeconds: optional(timeoutSeconds),
});

const hooks = closed<FaultHooks['faults']>({
  crashBackend: optional('The process of a backend ends, as with kill -9; heal starts it again.', hook),
  failWrites: optional('Loads to a backend fail.', hook),
  failClones: optional('Clones from and to a backend fail.', hook),
  stallClones: optional('A backend never reports its clones.', hook),
  stallPublish: optional('A backend holds versions back.', hook),
  repeatReports: optional('A backend reports every finished clone twice.', hook),
  failDisk: optional('A disk breaks with what it holds; heal puts an empty one in its place.', hook),
  fillDisk: optional('Something else takes {usedBytes} of a disk; heal gives them back.', hook),
  changeLeader: optional('The leader FE goes, so that another becomes the leader; heal brings it back.', hook),
  restore: optional(
    'The whole cluster is stopped, the leader FE {frontend.host} started with {file} as its cluster_snapshot.yaml, and then the other nodes. The program ends when the FE says that the restore is finished. The file holds the keys with which the kit reaches the bucket, and is removed afterwards.',
    restore,
  ),
});

const faults = closed<FaultHooks>({
  kind: exactly('tabletproof-faults'),
  environment: optional(
    'Names of the environment variables that the programs see beside PATH and HOME. Values never stand here.',
    listOf(matching('^[A-Za-z_][A-Za-z0-9_]{0,99}$'), 50),
  ),
  timeoutSeconds: optional(timeoutSeconds),
  faults: described('What is not here is never drawn.', refined(hooks, { minProperties: 1 })),
});

export const faultsSchema = schemaFile(
  'faults',
  'Faults by hooks',
  'How the kit breaks a running system and repairs it again, for --faults FILE: a program with its arguments for each fault, and one that ends it. There is no shell: every argument is passed as it is. {backend.host}, {backend.id}, {backend.name} and {backend.port} (of its heartbeats) stand for the backend that a fault is about, {backend.shortHost} for its host name up to the first dot, {disk} for the number of its disk from 0, {usedBytes} for what is taken of it.',
  faults,
);
