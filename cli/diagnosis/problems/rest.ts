import { counted } from '../../../reports/text.ts';
import type { Complaint } from '../evidence/catalogue.ts';
import type { Evidence } from '../evidence/evidence.ts';
import type { SeenTablet } from '../evidence/tablets.ts';
import type { Examination } from '../forecast/examine.ts';
import { type Finding, type Problem, type Question, quotesOf, tabletsTold } from '../problem.ts';
import {
  backendsQuestion,
  inFull,
  partitionQuestions,
  questionsBehind,
  replicaQuestions,
  unhealthyQuestions,
  unseenTasks,
} from '../questions.ts';
import { agreeing, backendsText, distinct, tabletsText } from '../words.ts';
import { hasLabels } from './beyond.ts';
import { isOver } from './errors.ts';
import { meanings } from './meanings.ts';
import { problemMeaning } from './refusals.ts';
import { tabletRules } from './rules.ts';
import { replicaColumns } from './tablets.ts';
import { flawOf } from './tabletWords.ts';

/** The errors that tell of replicas, the worst first. */
const failures: readonly Complaint[] = ['unreadable', 'unwritable'];

/** Tablets that something calls unwell, and that no other problem accounts for. */
export function unexplainedTablets(
  evidence: Evidence,
  { well }: Examination,
  told: readonly Problem[],
): readonly Finding[] {
  const { statistic, messages } = evidence;
  const [explained, quoted] = [tabletsTold(told), new Set(told.flatMap((problem) => problem.messages ?? []))];
  const flawed = [...evidence.tablets.values()].filter(
    (tablet) => !tablet.isWhole && !explained.has(tablet.id) && isFlawed(evidence, tablet),
  );
  const errors = messages.filter(
    (message) =>
      !explained.has(message.tabletId ?? -1) && !quoted.has(message.text) && !isOver(evidence, well, message),
  );
  const failingWith = (wanted: Complaint): readonly number[] =>
    distinct(errors.flatMap(({ complaint, tabletId }) => (complaint === wanted ? (tabletId ?? []) : [])));
  const failing = failures.flatMap(failingWith);
  const named = distinct([...failing, ...flawed.map(({ id }) => id), ...statistic.unhealthyIds]).filter(
    (id) => !explained.has(id),
  );
  const count = Math.max(named.length, statistic.unhealthy - explained.size);
  if (count <= 0) return [];
  const questions = questionsOf(evidence, named, well);
  const more = counted(count, explained.size > 0 ? 'more tablet' : 'tablet');
  const text = `${more} ${agreeing(count, 'is', 'are')} unhealthy. The cause may be the same, but the replicas were not all shown.`;
  if (told.length > 0 && failing.length === 0) return [{ text, questions }];
  const rows = statistic.rows.filter((row) => (row.id('UnhealthyTabletNum') ?? 0) > 0);
  const unhealthy = `${count === named.length ? tabletsText(named) : counted(count, 'tablet')} ${agreeing(count, 'is', 'are')} unhealthy`;
  const worst = failures.find((complaint) => failingWith(complaint).length > 0);
  const words = worst
    ? { ...meanings[worst], what: `${meanings[worst].what}, in ${tabletsText(failingWith(worst))}` }
    : ({ harm: 'weakened', what: `${unhealthy}${lagText(flawed)}`, why: tabletRules.undecided.why } as const);
  const replicas = flawed.flatMap((tablet) => tablet.rows);
  const quotes = [...quotesOf(rows, 'DbName|TabletNum|UnhealthyTabletNum'), ...quotesOf(replicas, replicaColumns)];
  return [{ ...problemMeaning(words), clauses: tabletRules.undecided.clauses, quotes, questions, tablets: named }];
}

/** What the rows that are there say by themselves. */
function lagText(flawed: readonly SeenTablet[]): string {
  const lagging = flawed.flatMap(({ replicas }) => replicas.filter(({ lastFailedVersion }) => lastFailedVersion > 0));
  const backends = backendsText(distinct(lagging.map(({ backendId }) => backendId)));
  return lagging.length === 0 ? '' : `: a replica lags on ${backends}, and the others may have been left out`;
}

function isFlawed(evidence: Evidence, { replicas, missing, rows, visibleVersion = 0 }: SeenTablet): boolean {
  const isCalledSo = rows.some((row) => (row.word('Status') ?? 'OK') !== 'OK' && row.text('State') !== 'CLONE');
  return (
    missing > 0 ||
    isCalledSo ||
    replicas.some((replica) => flawOf(evidence, replica, replica.version < visibleVersion) !== undefined)
  );
}

/** Where all replicas look well, one is missing, or is bad in a view that does not say so, or lies on a backend that was not shown. */
function questionsOf(evidence: Evidence, named: readonly number[], well: ReadonlySet<number>): readonly Question[] {
  const [seeming, unseen] = [named.filter((id) => well.has(id)), named.filter((id) => !well.has(id))];
  const hidden = seeming.filter(
    (id) => evidence.tablets.get(id)?.sheet.sql === undefined || !evidence.tablets.get(id)?.sheet.places.has('isbad'),
  );
  const isDead = unseen.some((id) => evidence.tablets.get(id)?.rows.some((row) => row.text('Status') === 'DEAD'));
  const [cut] = unseen.flatMap((id) => evidence.tablets.get(id)?.sheet ?? []);
  const backends = evidence.hasAllBackends ? [] : [backendsQuestion];
  return [
    ...(cut === undefined || isDead ? backends : []),
    ...(hasLabels(evidence) ? unseenTasks(evidence, 'history', 'pending') : []),
    ...(cut === undefined || cut.isComplete ? [] : questionsBehind(evidence, cut, unseen).map(inFull)),
    ...replicaQuestions(evidence, [...hidden, ...unseen]),
    ...seeming.slice(0, 20).flatMap((id) => partitionQuestions(evidence, id)),
    ...unhealthyQuestions(evidence),
    ...unseenTasks(evidence, 'pending', 'history'),
    ...backends,
  ];
}
