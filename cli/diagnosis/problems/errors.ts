import type { Evidence } from '../evidence/evidence.ts';
import type { Message } from '../evidence/messages.ts';
import { rowsWith } from '../evidence/sheets.ts';
import { advice, type Finding, type Problem, type Question, quotesOf, tabletsTold } from '../problem.ts';
import { backendsQuestion, replicaQuestions, statisticQuestion } from '../questions.ts';
import { stepOf } from '../remedies.ts';
import { agreeing, backendsText, distinct, sentence, tabletsText } from '../words.ts';
import { meanings } from './meanings.ts';
import { refusalProblems } from './refusals.ts';
import { writable } from './rules.ts';
import { isUsable } from './tabletWords.ts';

/** Loads that were refused although the tablet has its quorum, because sound replicas on living backends did not store the rows. */
export function writeProblems(evidence: Evidence, told: readonly Problem[]): readonly Problem[] {
  const lacking = tabletsTold(told.filter(({ harm }) => harm === 'unreadable' || harm === 'unwritable'));
  const refusals = evidence.messages
    .filter(({ complaint, tabletId = -1 }) => complaint === 'unwritable' && !lacking.has(tabletId))
    .map((message) => ({ ...message, blamed: message.blamed.filter((id) => isSound(evidence, message, id)) }))
    .filter(({ blamed }) => blamed.length > 0);
  const backends = distinct(refusals.flatMap(({ blamed }) => blamed));
  if (backends.length === 0) return [];
  const rows = evidence.backends.filter(({ id }) => backends.includes(id)).map(({ row }) => row);
  return [
    {
      cause: 'writes-fail',
      harm: 'unwritable',
      what: sentence(
        `a load was refused, because ${backendsText(backends)} did not store its rows, although ${agreeing(backends.length, 'it is', 'they are')} alive`,
      ),
      quotes: quotesOf(rows, 'BackendId|Alive|LastStartTime|MaxDiskUsedPct'),
      messages: refusals.map(({ text }) => text),
      why: `${writable} Only the backend knows why it has failed.`,
      clauses: ['R02', 'R03'],
      outlook: {
        ends: 'unknown',
        text: 'The load has changed nothing. Try it again: that shows whether the fault lasts.',
      },
      remedies: [[stepOf(evidence, { act: 'mend backends', backends })]],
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
export function withMessages({ messages, backends }: Evidence, problems: readonly Problem[]): readonly Problem[] {
  return problems.map((problem) => {
    const tablets = tabletsTold([problem]);
    const names = backends
      .filter(({ id }) => problem.backends?.includes(id))
      .flatMap(({ id, host }) => [String(id), host ?? String(id)]);
    const isOwn = ({ tabletId, complaint, text }: Message): boolean => {
      if (complaint === 'full') return problem.cause === 'disk-full' || problem.cause === 'no-room';
      const { cause, followsFrom = [] } = complaint === undefined ? {} : meanings[complaint];
      if (followsFrom.includes(problem.cause)) return true;
      // An error that tells its own cause is a problem of its own.
      if (cause !== undefined || complaint === 'placement' || complaint === 'node not found') return false;
      if (tabletId !== undefined) return tablets.has(tabletId);
      return complaint === problem.harm || text.split(/[^\w.-]+/).some((word) => names.includes(word));
    };
    const texts = [...messages.filter(isOwn).map(({ text }) => text), ...(problem.messages ?? [])];
    return { ...problem, messages: distinct(texts).filter((text) => text !== '') };
  });
}

/** Whether an answer shows that what an error complains of has passed. For a tablet it must stand below the error. */
export function isOver({ tablets, catalog }: Evidence, well: ReadonlySet<number>, message: Message): boolean {
  const { complaint, tabletId = -1, line } = message;
  if (complaint === 'invisible') return catalog.unpublished?.length === 0;
  const isOfReplicas = complaint === 'unreadable' || complaint === 'unwritable';
  return isOfReplicas && well.has(tabletId) && (tablets.get(tabletId)?.sheet.line ?? 0) > line;
}

/** What the errors say that no problem accounts for. None is passed over, not even one that seems to be of the past. */
export function errorFindings(
  evidence: Evidence,
  well: ReadonlySet<number>,
  problems: readonly Problem[],
): readonly Finding[] {
  const told = new Set(problems.flatMap(({ messages = [] }) => messages));
  const left = evidence.messages.filter(({ text }) => !told.has(text));
  const present = left.filter((message) => !isOver(evidence, well, message));
  const [past, unknown] = [
    left.find((message) => isOver(evidence, well, message)),
    present.find(({ complaint }) => complaint === undefined),
  ];
  const questions: readonly Question[] = [
    ...(evidence.hasAllBackends ? [] : [backendsQuestion]),
    ...(evidence.statistic.tablets === undefined ? [statisticQuestion] : []),
    ...replicaQuestions(evidence, [unknown?.tabletId ?? []].flat()),
  ];
  // An unknown error is not quoted: it may advise anything, in any language.
  const doubts = [
    past &&
      `The other answers do not show what the error in line ${past.line} complains of. It may have passed, so try again: ${past.text}`,
    unknown &&
      `The kit has no rule for the error in line ${unknown.line}. It can only tell whether backends and replicas are well.`,
  ];
  return [
    ...refusalProblems(evidence, present),
    ...doubts.flatMap((text) => (text === undefined ? [] : [{ text, questions }])),
  ];
}

/** Only the error of a query shows from which version on a replica can be read. The views call such a replica sound. */
export function compactedProblems({ sheets }: Evidence): readonly Problem[] {
  const rows = rowsWith(sheets, 'MinReadableVersion', 'CommittedVersion').filter(
    (row) => (row.id('MinReadableVersion') ?? 0) > (row.id('CommittedVersion') ?? Number.POSITIVE_INFINITY),
  );
  const last = rows.at(-1);
  if (last === undefined) return [];
  const tablets = distinct(rows.flatMap((row) => row.id('TabletId') ?? []));
  const text =
    'run the query on the leader FE; if it works there, the frontend that failed lags, which ReplayedJournalId in SHOW FRONTENDS shows';
  return [
    {
      cause: 'version-compacted',
      harm: 'unreadable',
      what: sentence(
        `${tabletsText([last.id('TabletId') ?? 0])} is readable only from version ${last.id('MinReadableVersion')} on, above the visible version ${last.id('CommittedVersion')}`,
      ),
      quotes: [],
      why: 'Compaction has merged away the version that the query asked for. The data is there, and the checker sees nothing to repair. The kit has no rules for why the query had so old a version.',
      clauses: ['R10'],
      outlook: { ends: 'unknown', text: 'It ends when queries ask for a newer version.' },
      remedies: [[advice(text)]],
      tablets,
    },
  ];
}
