import { counted } from '../../../reports/text.ts';
import { lastWith, tooOld } from './evidence/index.ts';
import type { Known } from './forecast/examine.ts';
import { isNew, isUnknown } from './guards/normalRows.ts';
import type { Problem } from './problem.ts';
import { hasColocation, hasLabels, ofColocation } from './problems/beyond.ts';
import { stuckWork } from './questions.ts';
import { resendWarnings } from './resending.ts';

/* How far an explanation goes: what it has seen and checked, and what it warns of. */

/** What the answers have shown. */
export function seenIn({ backends, disks, tablets, tasks, statistic, snapshots }: Known): readonly string[] {
  const some = (count: number | undefined, noun: string, before = '') => (count ? [before + counted(count, noun)] : []);
  return [
    ...some(backends.length, 'backend'),
    ...some(disks.length, 'disk'),
    ...(statistic.tablets === undefined ? [] : [`the statistic of ${counted(statistic.tablets, 'tablet')}`]),
    ...some(tablets.size, 'tablet', 'the replicas of '),
    ...some(tasks.size, 'tablet', 'the tasks of '),
    ...some(snapshots?.jobs?.length, 'snapshot job'),
    ...some(snapshots?.listed?.length, 'snapshot'),
  ];
}

/** For an explanation that has found nothing: the checks that have passed, and what was not looked at. */
export function checksOf(evidence: Known) {
  const { sheets, statistic, tablets, lists, catalog, disks, snapshots, tabletId } = evidence;
  const showsLoads = catalog.unpublished !== undefined || sheets.some(({ path }) => path?.endsWith('/running'));
  const checks: readonly (readonly [isMade: boolean, passed: string, subject: string])[] = [
    [true, 'the listed nodes are alive', 'nodes'],
    [lastWith(sheets, 'Alive', 'Role') !== undefined, 'the frontends keep up with one leader', 'frontends'],
    [disks.length > 0, 'the listed disks are online and have room', 'single disks'],
    [statistic.tablets !== undefined, 'the statistic counts no unhealthy tablet', 'the statistic of all tablets'],
    [tablets.size > 0, 'no listed replica is bad or lags', 'single replicas'],
    [lists.has('history'), 'no listed repair or move keeps failing or repeating', 'the history of repairs and moves'],
    [tabletId === undefined && showsLoads, 'no listed load has long waited to become visible', 'committed loads'],
    [catalog.unpublished !== undefined, 'no partition that the user may see holds a version back', 'partitions'],
    [lastWith(sheets, 'TableId', 'State') !== undefined, 'no listed table is being altered', 'the states of tables'],
    [snapshots !== undefined, 'a recent snapshot job has finished', 'snapshots'],
  ];
  const unknown = sheets.filter(isUnknown).slice(0, 5);
  const asked = new Set(sheets.map(({ sql }) => sql));
  const isCut = !evidence.isCopied && stuckWork(evidence).some(({ statement }) => !asked.has(statement));
  return {
    passed: checks.flatMap(([isMade, passed]) => (isMade ? passed : [])),
    unchecked: [
      ...checks.flatMap(([isMade, , subject]) => (isMade ? [] : subject)),
      ...(evidence.backends[0]?.row.sheet.isComplete === false ? ['whether the list lacks an empty backend'] : []),
      ...(isCut ? ['the loads and tables of some databases'] : []),
      ...unknown.map(({ line, sql }) => `most of the answer ${evidence.isCopied ? `at line ${line}` : `to ${sql}`}`),
      'the rows in tables, queries, compaction, most settings, and whether frontends and backends are of fitting releases',
    ],
  };
}

/** Warnings, and where the kit's knowledge ends. */
export function notesOn(evidence: Known, problems: readonly Problem[]): readonly string[] {
  const { backends, version, settings, profile } = evidence;
  const notes = [
    ...resendWarnings(evidence, problems),
    settings.get('recover_with_empty_tablet')?.flag('Value') === true &&
      'recover_with_empty_tablet is on. If a backend returns without its disk, lost tablets are replaced by empty ones. Switch it off before you start a backend.',
    backends.length > 0 &&
      backends.every(({ row }) => isNew(row)) &&
      'All backends have just started. If nobody has started them, be.out says why. Look again in five minutes.',
    hasColocation(evidence) && `The cluster has colocate groups. ${ofColocation}`,
    profile === undefined &&
      tooOld.test(version) &&
      `The kit does not know release ${version}, and has used the rules of 3.4.`,
    problems.length > 0 &&
      hasLabels(evidence) &&
      'Backends have location labels, for which the kit has no rules. They can make a tablet with intact replicas unhealthy, and keep replicas from a backend.',
  ];
  return notes.filter((note) => note !== false);
}
