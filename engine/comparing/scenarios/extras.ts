import type { ChangeCoverage } from './changeCoverage.ts';

/** The source files that decide where replicas go, and when. */
const SCHEDULING = /\/clone\//;
/** The methods that write or read metadata, with their packages. A declaration has the names under which fields are saved. */
const PERSISTING =
  /<declaration>|\/(persist|journal)\/|[rR]eplay|[gG]son|[sS]erializ|LogApplier|Image|Snapshot|<clinit>|\.(load|save|read|write)/;

/** Whether the changed code calls for the workloads, even while the builds behave alike. */
export function needsWorkloads({ files }: ChangeCoverage): boolean {
  return files.some((file) => SCHEDULING.test(file));
}

/** When upgrades are tried: so many before the search, and then one after so many of its scenarios. */
export interface UpgradePace {
  readonly first: number;
  readonly every: number;
}

/** Any edit can change what is journaled, and of a file without probes nothing is known. With shared data an upgrade costs far more. */
export function upgradePaceFor({ changed, otherFiles }: ChangeCoverage, hasSharedData: boolean): UpgradePace {
  if (otherFiles.length > 0 || changed.some(({ method }) => PERSISTING.test(`${method.file} ${method.name}`)))
    return { first: hasSharedData ? 1 : 3, every: 8 };
  return changed.length > 0
    ? { first: hasSharedData ? 0 : 1, every: 30 }
    : { first: 0, every: Number.POSITIVE_INFINITY };
}
