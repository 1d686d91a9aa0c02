import type { FaultKind } from '../../../model/commands/faults.ts';
import type { FaultSwitch } from '../../../model/commands/switches.ts';
import { switchKinds } from '../../../model/commands/switches.ts';
import { snakeCase } from '../../../model/util/words.ts';
import { backendOfId, countOf, switchOf, tabletRefOf } from './chaosArguments.ts';
import { command, type Procedure } from './chaosProcedure.ts';
import { setRowBytes } from './rowBytes.ts';
import { sharedProcedures } from './sharedDataFaults.ts';

const backendFaults: Readonly<Record<Exclude<FaultKind, FaultSwitch>, readonly [name: string, Procedure]>> = {
  crashBackend: ['crash_backend', onBackend('crashBackend')],
  restartBackend: ['restart_backend', onBackend('restartBackend')],
  loseReplica: ['lose_replica', onReplica('loseReplica')],
  compact: ['compact', onReplica('compact')],
  failDisk: ['fail_disk', onDisk('failDisk')],
  replaceDisk: ['replace_disk', onDisk('replaceDisk')],
  fillDisk: [
    'fill_disk',
    command(['backend_id', 'disk', 'used_bytes'], (session, [id = '', disk = '', bytes = '']) => ({
      do: 'fillDisk',
      backend: backendOfId(session, id),
      disk: countOf(disk, 'number of a disk'),
      usedBytes: countOf(bytes, 'number of bytes'),
    })),
  ],
  loseVersion: ['lose_version', onReplica('loseVersion')],
};

/** What can befall a cluster from outside, by name: procedures of the schema `chaos`, and paths of the control port. */
export const faults: ReadonlyMap<string, Procedure> = new Map<string, Procedure>([
  ...Object.values(backendFaults),
  ...switchKinds.map((kind) => [snakeCase(kind), faultSwitch(kind)] as const),
  ['begin_schema_change', onTable('beginSchemaChange')],
  ['end_schema_change', onTable('endSchemaChange')],
  ['change_leader', command([], () => ({ do: 'changeLeader' }))],
  ['set_row_bytes', weighing(false)],
  ['set_skewed_row_bytes', weighing(true)],
  ['heal', command([], () => ({ do: 'heal' }))],
  ...sharedProcedures,
]);

function onBackend(kind: 'crashBackend' | 'restartBackend'): Procedure {
  return command(['backend_id'], (session, [id = '']) => ({ do: kind, backend: backendOfId(session, id) }));
}

function onReplica(kind: 'loseReplica' | 'loseVersion' | 'compact'): Procedure {
  return command(['tablet_id', 'backend_id'], (session, [tablet = '', backend = '']) => ({
    do: kind,
    ...tabletRefOf(session, tablet),
    backend: backendOfId(session, backend),
  }));
}

function onDisk(kind: 'failDisk' | 'replaceDisk'): Procedure {
  return command(['backend_id', 'disk'], (session, [id = '', disk = '']) => ({
    do: kind,
    backend: backendOfId(session, id),
    disk: countOf(disk, 'number of a disk'),
  }));
}

function onTable(kind: 'beginSchemaChange' | 'endSchemaChange'): Procedure {
  return command(['table'], (_session, [table = '']) => ({ do: kind, table }));
}

function faultSwitch(kind: FaultSwitch): Procedure {
  return command(['backend_id', 'on'], (session, [id = '', on = '']) => ({
    do: kind,
    backend: backendOfId(session, id),
    on: switchOf(on),
  }));
}

function weighing(isSkewed: boolean): Procedure {
  return {
    parameters: ['table', 'bytes'],
    run: (session, [table = '', bytes = '']) =>
      setRowBytes(session, table, countOf(bytes, 'number of bytes'), isSkewed),
  };
}
