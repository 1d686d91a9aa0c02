import type { ChangeCoverage } from './changeCoverage.ts';

/** The source files that decide where replicas go, and when. */
const SCHEDULING = /\/clone\//;
/** The methods that write or read metadata, with their packages. A declaration has the names under which fields are saved. */
const PERSISTING =
  /<declaration>|\/(persist|journal)\/|[rR]eplay|[gG]son|[sS]erializ|LogApplier|Image|\.(load|save|read|write)/;

/** Whether the changed code calls for the workloads, even while the builds behave alike. */
export function needsWorkloads({ files }: ChangeCoverage): boolean {
  return files.some((file) => SCHEDULING.test(file));
}

/** In how many scenarios an upgrade is tried. Any edit can change what is journaled, and of a file without probes nothing is known. */
export function upgradesFor({ changed, otherFiles }: ChangeCoverage): number {
  const isLikely =
    otherFiles.length > 0 || changed.some(({ method }) => PERSISTING.test(`${method.file} ${method.name}`));
  return isLikely ? 3 : Math.min(1, changed.length);
}
