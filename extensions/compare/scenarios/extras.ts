import { EVERY_STATEMENT, stepsBeforeRemoval } from '../../simulation/scenarios/everyStatement.ts';
import type { ChangeCoverage } from './changeCoverage.ts';
import type { Drawn } from './draw.ts';

/** The source files that decide where replicas go, and when. */
const SCHEDULING = /\/clone\//;
/** The methods that write or read metadata, with their packages. A declaration has the names under which fields are saved. */
const PERSISTING =
  /<declaration>|\/(persist|journal)\/|[rR]eplay|[gG]son|[sS]erializ|LogApplier|Image|Snapshot|<clinit>|\.(load|save|read|write)/;

/** Whether the changed code calls for the workloads, even while the builds behave alike. */
export function needsWorkloads({ files }: ChangeCoverage): boolean {
  return files.some((file) => SCHEDULING.test(file));
}

/** When upgrades are tried: the `first` ones `after` so many scenarios of the search, and then one for `every` so many. */
export interface UpgradePace {
  readonly after: number;
  readonly first: number;
  readonly every: number;
}

/** Any edit can change what is journaled. With shared data an upgrade costs far more. */
export function upgradePaceFor(coverage: ChangeCoverage, hasSharedData: boolean): UpgradePace {
  if (concernsMetadata(coverage)) return { after: 1, first: hasSharedData ? 1 : 3, every: 8 };
  return coverage.changed.length > 0
    ? { after: 5, first: hasSharedData ? 0 : 1, every: 30 }
    : { after: 0, first: 0, every: Number.POSITIVE_INFINITY };
}

/**
 * After how many steps of the latest run an upgrade is worth trying, beside those of the pace: where it has first used some part of a
 * changed class, and where all objects of a subject exist.
 */
export function upgradePointsIn({ scenario, source }: Drawn, coverage: ChangeCoverage): readonly number[] {
  if (!concernsMetadata(coverage) || scenario.topology.sharedData !== undefined) return [];
  const whole = source === EVERY_STATEMENT ? (stepsBeforeRemoval(scenario) ?? scenario.commands.length) : undefined;
  return [...new Set([coverage.noveltyAt, whole])].filter((steps) => steps !== undefined);
}

/** Of a file without probes nothing is known. */
function concernsMetadata({ changed, otherFiles }: ChangeCoverage): boolean {
  return otherFiles.length > 0 || changed.some(({ method }) => PERSISTING.test(`${method.file} ${method.name}`));
}
