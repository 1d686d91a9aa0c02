import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { makeFolders } from '../../../adapters/folders.ts';
import { builtProgram } from '../../testing/builtProgram.ts';

const starting = (command: string): string =>
  `exec '${process.execPath}' '${builtProgram}' ${command} --host=0.0.0.0\n`;
const timings =
  'heartbeat_timeout_second|tablet_sched_(checker_interval_seconds|repair_delay_factor_second|be_down_tolerate_time_s)';
const configured = `$(grep -E '^(${timings}) ' conf/fe.conf | sed 's/ //g; s/^/--config=/')`;

/**
 * Writes a folder that looks like a release, and whose start scripts run the reference server and its processes for backends.
 * @param changed other contents for some files
 */
export function writeReferenceRelease(folder: string, changed: Readonly<Record<string, string>> = {}): void {
  const files = {
    'fe/bin/start_fe.sh': starting(`serve --clock=real --backend-processes ${configured}`),
    'fe/conf/fe.conf': '',
    'fe/lib/starrocks-fe.jar': '',
    'be/bin/start_be.sh': starting('serve-backend'),
    'be/conf/be.conf': '',
    'be/lib/starrocks_be': '',
    ...changed,
  };
  for (const [path, text] of Object.entries(files)) {
    makeFolders(dirname(join(folder, path)));
    writeFileSync(join(folder, path), text);
  }
}
