import { counted } from '../../../../reports/text.ts';
import {
  type Complaint,
  type Evidence,
  lastWith,
  type Message,
  meanings,
  numbersIn,
  rowsWith,
  type SeenTablet,
} from '../evidence/index.ts';
import type { Known } from '../forecast/examine.ts';
import {
  advised,
  asking,
  type Finding,
  harms,
  type Problem,
  type Question,
  quotesOf,
  reportedTablets,
  uncertain,
} from '../problem.ts';
import * as ask from '../questions.ts';
import { fixBackendsStep } from '../remedies.ts';
import { tabletRules, writable } from '../rules.ts';
import { agreeing, backendsText, backendsThat, distinct, idsOf, soMany, tabletsText } from '../words.ts';
import { hasLabels } from './beyond.ts';
import { refusalProblems } from './refusals.ts';
import { replicaColumns } from './tablets.ts';
import { flawOf, isUsable } from './tabletWords.ts';

/** Loads that were refused although the tablet has its quorum, because sound replicas on living backends did not store the rows. */
export function writeProblems(evidence: Evidence, reported: readonly Problem[]): readonly Problem[] {
  const lacking = reportedTablets(reported.filter(({ harm }) => harm === 'unreadable' || harm === 'unwritable'));
  const refusals = evidence.messages
    .filter(({ complaint, tabletId = -1 }) => complaint === 'unwritable' && !lacking.has(tabletId))
    .map((message) => ({ ...message, blamed: message.blamed.filter((id) => isSound(evidence, message, id)) }))
    .filter(({ blamed }) => blamed.length > 0);
  const backends = distinct(refusals.flatMap(({ blamed }) => blamed));
  if (backends.length === 0) return [];
  const rows = evidence.backends.filter(({ id }) => backends.includes(id));
  return [
    {
      cause: 'writes-fail',
      harm: 'unwritable',
      what: `a load was refused, because ${backendsThat(backends, 'is')} alive but did not store its rows`,
      quotes: quotesOf(rows, 'BackendId|Alive|LastStartTime|MaxDiskUsedPct'),
      messages: refusals.map(({ text }) => text),
      why: writable,
      clauses: ['R02', 'R03'],
      outlook: uncertain('The next load shows whether the fault lasts.'),
      remedies: [[fixBackendsStep(backends)]],
      backends,
    },
  ];
}

/** Whether the text shows that nothing else has kept this backend from counting. */
function isSound(evidence: Evidence, { tabletId }: Message, backendId: number): boolean {
  const { backends, tablets, statistic } = evidence;
  if (!backends.some(({ id, row }) => id === backendId && row.flag('Alive') === true)) return false;
  const replica = tablets.get(tabletId ?? -1)?.replicas.find((each) => each.backendId === backendId);
  if (replica !== undefined) return isUsable(evidence, replica);
  return tabletId === undefined || (statistic.tablets !== undefined && statistic.unhealthy === 0);
}

/** An error goes to the problem with the tablet that it names. One that names none goes by its complaint, or by the backend that it names. */
function errorsOf({ messages, backends }: Evidence, problem: Problem): readonly Message[] {
  const [tablets, quoted] = [reportedTablets([problem]), new Set(problem.messages)];
  const names = backends
    .filter(({ id }) => problem.backends?.includes(id))
    .flatMap(({ id, host }) => [String(id), host ?? String(id)]);
  return messages.filter(({ tabletId, complaint, text, isOnlySign }) => {
    // A problem that quotes a line with several signs may account for only one of them.
    if (quoted.has(text) && isOnlySign) return true;
    if (complaint === 'full') return problem.cause === 'disk-full' || problem.cause === 'no-room';
    const { cause, followsFrom = [] } = complaint === undefined ? {} : meanings[complaint];
    if (followsFrom.includes(problem.cause)) return true;
    // An error that tells its own cause is a problem of its own.
    if (cause !== undefined || complaint === 'placement' || complaint === 'node not found') return false;
    if (complaint === 'invisible' && harms.indexOf(problem.harm) > harms.indexOf(complaint)) return false;
    if (!isOnlySign && complaint !== problem.harm) return false;
    if (tabletId !== undefined) return tablets.has(tabletId) || quoted.has(text);
    return complaint === problem.harm || text.split(/[^\w.-]+/).some((word) => names.includes(word));
  });
}

/** Each problem also quotes the errors that it accounts for. */
export function withMessages(evidence: Evidence, problems: readonly Problem[]): readonly Problem[] {
  return problems.map((problem) => {
    const texts = [...errorsOf(evidence, problem).map(({ text }) => text), ...(problem.messages ?? [])];
    return { ...problem, messages: distinct(texts).filter(Boolean) };
  });
}

/** Whether an answer below an error shows that what it complains of has passed. */
function isOver({ tablets, sheets, catalog, well, uncounted }: Known, { complaint, tabletId = -1, line }: Message) {
  if (complaint === 'invisible')
    return catalog.unpublished?.length === 0 && Number(lastWith(sheets, 'NEXT_VERSION')?.line) > line;
  const isWell = well.has(tabletId) && !uncounted.has(tabletId);
  return failures.some((each) => each === complaint) && isWell && Number(tablets.get(tabletId)?.sheet.line) > line;
}

/** What the errors say that no problem accounts for. None is passed over, not even one that seems to be of the past. */
export function errorFindings(evidence: Known, problems: readonly Problem[]): readonly Finding[] {
  const reported = new Set(problems.flatMap((problem) => errorsOf(evidence, problem)));
  const left = evidence.messages.filter((message) => !reported.has(message));
  const present = left.filter((message) => !isOver(evidence, message));
  const past = left.find((message) => isOver(evidence, message));
  const unknown = present.find(({ complaint }) => complaint === undefined);
  const questions = [...ask.unseenOverviews(evidence), ...ask.replicas(evidence, [unknown?.tabletId ?? []].flat())];
  // An unknown error is not quoted: it may advise anything, in any language.
  const doubts = [
    past?.complaint === 'invisible'
      ? `The load in line ${past.line} was committed, and no version that is shown waits any more.`
      : past &&
        `The other answers do not show what the error in line ${past.line} complains of. It may have passed. Quoted: "${past.text}"`,
    unknown &&
      `The kit has no rule for the error in line ${unknown.line}. It can only tell whether backends and replicas are well.`,
  ];
  return [...refusalProblems(evidence, present), ...doubts.flatMap((text) => (text ? { text, questions } : []))];
}

/** Only the error of a query shows from which version on a replica can be read. The views call such a replica sound. */
export function compactedProblems({ sheets }: Evidence): readonly Problem[] {
  const rows = rowsWith(sheets, 'MinReadableVersion', 'CommittedVersion').filter(
    (row) => (row.id('MinReadableVersion') ?? 0) > (row.id('CommittedVersion') ?? Infinity),
  );
  const last = rows.at(-1);
  if (last === undefined) return [];
  const tablets = distinct(numbersIn(rows, 'TabletId'));
  const text =
    'run the query on the leader FE; if it works there, the frontend that failed lags, which ReplayedJournalId in SHOW FRONTENDS shows';
  return [
    {
      cause: 'version-compacted',
      harm: 'unreadable',
      what: `${tabletsText([last.id('TabletId') ?? 0])} is readable only from version ${last.id('MinReadableVersion')} on, above the visible version ${last.id('CommittedVersion')}`,
      why: 'Compaction has merged away the version that the query asked for. The data is there, and the checker sees nothing to repair. The kit has no rules for why the query had so old a version.',
      clauses: ['R10'],
      outlook: uncertain('It ends when queries ask for a newer version.'),
      remedies: advised(text),
      tablets,
    },
  ];
}

/** The errors that tell of replicas, the worst first. */
const failures = ['unreadable', 'unwritable'] as const;

/** Tablets that something calls unwell, and that no other problem accounts for. */
export function unexplainedTablets(evidence: Known, reported: readonly Problem[]): readonly Finding[] {
  const { statistic, messages } = evidence;
  const [explained, quoted] = [
    reportedTablets(reported),
    new Set(reported.flatMap((problem) => problem.messages ?? [])),
  ];
  const flawed = [...evidence.tablets.values()].filter(
    (tablet) => !tablet.isWhole && !explained.has(tablet.id) && isFlawed(evidence, tablet),
  );
  const errors = messages.filter(
    (message) => !explained.has(message.tabletId ?? -1) && !quoted.has(message.text) && !isOver(evidence, message),
  );
  const failingWith = (wanted: Complaint): readonly number[] =>
    distinct(errors.flatMap(({ complaint, tabletId }) => (complaint === wanted ? (tabletId ?? []) : [])));
  const worst = failures.find((complaint) => failingWith(complaint).length > 0);
  const named = distinct([...failures.flatMap(failingWith), ...idsOf(flawed), ...statistic.unhealthyIds]).filter(
    (id) => !explained.has(id),
  );
  const count = Math.max(named.length, statistic.unhealthy - explained.size);
  if (count <= 0) return [];
  const questions = questionsOf(evidence, named);
  const text = `${soMany(count, explained.size > 0 ? 'more tablet' : 'tablet', 'is')} unhealthy. The cause may be the same, but the replicas were not all shown.`;
  if (reported.length > 0 && !worst) return [{ text, questions }];
  const rows = statistic.rows.filter((row) => (row.id('UnhealthyTabletNum') ?? 0) > 0);
  const unhealthy = `${count === named.length ? tabletsText(named) : counted(count, 'tablet')} ${agreeing(count, 'is')} unhealthy`;
  const harm = worst ?? 'weakened';
  const what = worst ? `${meanings[worst].what}, in ${tabletsText(failingWith(worst))}` : unhealthy + lagText(flawed);
  const rule = { ...tabletRules.undecided, ...(worst && { why: meanings[worst].why }) };
  const replicas = flawed.flatMap((tablet) => tablet.rows);
  const quotes = [...quotesOf(rows, 'DbName|TabletNum|UnhealthyTabletNum'), ...quotesOf(replicas, replicaColumns)];
  return [{ ...rule, ...asking(...questions), harm, what, quotes, tablets: named }];
}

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
function questionsOf(evidence: Known, named: readonly number[]): readonly Question[] {
  const { well } = evidence;
  const [seeming, unseen] = [named.filter((id) => well.has(id)), named.filter((id) => !well.has(id))];
  const sheetOf = (id: number) => evidence.tablets.get(id)?.sheet;
  const hidden = seeming.filter((id) => sheetOf(id)?.sql === undefined || !sheetOf(id)?.places.has('isbad'));
  const isDead = unseen.some((id) => evidence.tablets.get(id)?.rows.some((row) => row.text('Status') === 'DEAD'));
  const [cut] = unseen.flatMap((id) => sheetOf(id) ?? []);
  const backends = ask.unseenBackends(evidence);
  return [
    ...(cut === undefined || isDead ? backends : []),
    ...(hasLabels(evidence) ? ask.unseenTasks(evidence, 'history', 'pending') : []),
    ...(cut === undefined || cut.isComplete ? [] : ask.behind(evidence, cut, unseen).map(ask.inFull)),
    ...ask.replicas(evidence, [...hidden, ...unseen]),
    ...seeming.slice(0, 20).flatMap((id) => ask.partition(evidence, id)),
    ...ask.unhealthy(evidence),
    ...ask.unseenTasks(evidence, 'pending', 'history'),
    ...backends,
  ];
}
