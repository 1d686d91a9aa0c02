import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { makeFolders } from '../../../../adapters/folders.ts';
import { unknownName } from '../../../../cli/names.ts';
import { plainCluster } from '../../../../model/plainCluster.ts';
import { launchOf } from '../../local/cluster.ts';
import { backendEdits, EditedSession } from '../adapters/mutants.ts';
import { RealBackends } from '../adapters/real/group.ts';
import type { BackendGroup } from '../adapters/session.ts';
import { SimulatedSession, simulatedGroup } from '../adapters/simulated.ts';
import { backendNumbers } from '../model/operations.ts';

/**
 * The backends that `backend:FOLDER`, `backend:memory` or `backend:memory:NAME` means.
 * @param logFolder gets the warnings of real ones
 * @throws TargetError with the cause when they cannot run here
 */
export function openBackends(target: string, logFolder?: string, hasDiskFaults = false): BackendGroup {
  const folder = target.slice('backend:'.length);
  if (folder === 'memory') return simulatedGroup((table) => new SimulatedSession(table));
  if (folder.startsWith('memory:')) return edited(folder.slice('memory:'.length));
  const plan = { folder, frontends: 0, topology: plainCluster(backendNumbers.length) };
  const launch = launchOf(plan);
  if (logFolder === undefined) return new RealBackends(launch, undefined, hasDiskFaults);
  const log = resolve(logFolder, 'backends.log');
  makeFolders(logFolder);
  writeFileSync(log, '');
  return new RealBackends(launchOf({ ...plan, logFiles: [log, log] }), log, hasDiskFaults);
}

function edited(name: string): BackendGroup {
  const edit = backendEdits.find((each) => each.name === name);
  if (edit === undefined)
    throw unknownName(
      'mutant of a backend',
      name,
      backendEdits.map((each) => each.name),
    );
  return simulatedGroup((table) => new EditedSession(table, edit));
}
