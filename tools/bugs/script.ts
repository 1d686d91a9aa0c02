import type { OperatorScript } from '../../extensions/cluster/local/scripts.ts';
import { plainCluster, plainDisk } from '../../model/plainCluster.ts';
import type { DiskSpec, Topology } from '../../model/scenario.ts';

/** The script of a bug report, with the cluster that it needs. */
export interface ReportScript extends OperatorScript {
  readonly topology: Topology;
}

/** Reads the script from a report in the form that `replay --target cluster:` writes. Undefined if it has none. */
export function scriptIn(report: string): ReportScript | undefined {
  const [, backends, text] = /each of these disks: ([A-Z+, ]+)\..*?^```bash\n(.*?)^```$/ms.exec(report) ?? [];
  const [, limit] = /LIMIT:=(\d+)/.exec(text ?? '') ?? [];
  if (backends === undefined || text === undefined || limit === undefined) return undefined;
  const disks = backends.split(', ').map((each) => each.split('+').map(diskOf));
  return {
    text,
    spares: new Set(text.match(/SPARE\d+/g)).size,
    limitSeconds: Number(limit),
    topology: plainCluster(disks.length, (nth) => disks[nth] ?? []),
  };
}

function diskOf(medium: string): DiskSpec {
  return { ...plainDisk, medium: medium === 'SSD' ? 'SSD' : 'HDD' };
}
