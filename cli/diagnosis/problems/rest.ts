import { counted } from '../../../reports/text.ts';
import type { Evidence } from '../evidence/evidence.ts';
import type { Message } from '../evidence/messages.ts';
import type { SeenTablet } from '../evidence/tablets.ts';
import type { Examination } from '../forecast/examine.ts';
import { type Finding, type Problem, type Question, quotesOf, tabletsTold, untold } from '../problem.ts';
import {
  backendsQuestion,
  inFull,
  partitionQuestions,
  questionsBehind,
  replicaQuestions,
  unhealthyQuestions,
  unseenTasks,
} from '../questions.ts';
import { agreeing, backendsText, distinct, sentence, tabletsText } from '../words.ts';
import { hasLabels } from './beyond.ts';
import { isOver } from './errors.ts';
import { readable, tabletRules, writable } from './rules.ts';
import { replicaColumns } from './tablets.ts';
import { flawOf } from './tabletWords.ts';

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
  // Where the replicas are well, an error of another kind is no problem of replicas.
  const errors = messages.filter((message) => {
    const { tabletId: id, complaint } = message;
    const isOfOthers =
      complaint === undefined
        ? well.has(id ?? -1) || !/replica/i.test(message.text)
        : complaint !== 'unreadable' && complaint !== 'unwritable';
    return (
      id !== undefined &&
      !explained.has(id) &&
      !isOfOthers &&
      !isOver(evidence, well, message) &&
      !quoted.has(message.text)
    );
  });
  const failing = distinct(errors.flatMap(({ tabletId }) => tabletId ?? []));
  const named = distinct([...failing, ...flawed.map(({ id }) => id), ...statistic.unhealthyIds]).filter(
    (id) => !explained.has(id),
  );
  const count = Math.max(named.length, statistic.unhealthy - explained.size);
  if (count <= 0) return [];
  const questions = questionsOf(evidence, named, well);
  const more = counted(count, explained.size > 0 ? 'more tablet' : 'tablet');
  if (told.length > 0 && failing.length === 0)
    return [
      {
        text: `${more} ${agreeing(count, 'is', 'are')} unhealthy. The cause may be the same, but the replicas were not all shown.`,
        questions,
      },
    ];
  const rows = statistic.rows.filter((row) => (row.id('UnhealthyTabletNum') ?? 0) > 0);
  const unhealthy = `${count === named.length ? tabletsText(named) : counted(count, 'tablet')} ${agreeing(count, 'is', 'are')} unhealthy`;
  const problem: Problem = {
    cause: 'undecided',
    harm: 'weakened',
    what: sentence(`${unhealthy}${lagText(flawed)}`),
    quotes: [
      ...quotesOf(rows, 'DbName', 'TabletNum', 'UnhealthyTabletNum'),
      ...quotesOf(
        flawed.flatMap((tablet) => tablet.rows),
        ...replicaColumns,
      ),
    ],
    ...tabletRules.undecided,
    outlook: untold,
    questions,
    tablets: named,
  };
  return [failing.length === 0 ? problem : { ...problem, ...wordsOf(errors) }];
}

/** What the rows that are there say by themselves. */
function lagText(flawed: readonly SeenTablet[]): string {
  const lagging = flawed.flatMap(({ replicas }) => replicas.filter(({ lastFailedVersion }) => lastFailedVersion > 0));
  const backends = backendsText(distinct(lagging.map(({ backendId }) => backendId)));
  return lagging.length === 0 ? '' : `: a replica lags on ${backends}, and the others may have been left out`;
}

/** What the worst of these errors says by itself. */
function wordsOf(errors: readonly Message[]): Pick<Problem, 'harm' | 'what' | 'why' | 'clauses'> {
  const named = (wanted: Message['complaint']): readonly number[] =>
    distinct(errors.flatMap(({ complaint, tabletId = 0 }) => (complaint === wanted ? [tabletId] : [])));
  const [unread, unwritten] = [named('unreadable'), named('unwritable')];
  if (unread.length > 0) {
    const what = sentence(`a query has found no replica of ${tabletsText(unread)} that it can read`);
    return { harm: 'unreadable', what, why: readable, clauses: ['R10'] };
  }
  if (unwritten.length > 0) {
    const what = sentence(`a load has missed its write quorum in ${tabletsText(unwritten)}`);
    return { harm: 'unwritable', what, why: writable, clauses: ['R02', 'R03'] };
  }
  const why = 'The kit knows no rule about this message. The replicas show whether they are its cause.';
  return { harm: 'weakened', what: sentence(`an error names ${tabletsText(named(undefined))}`), why, clauses: ['R07'] };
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
