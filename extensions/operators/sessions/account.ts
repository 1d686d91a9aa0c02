import type { LinesWithReason, SessionAccount } from '../../../engine/index.ts';
import type { Remark, Session } from '../../../fixtures/runs/session.ts';
import { grouped } from '../../../model/util/lists.ts';
import type { ShownAnswer } from './statements.ts';

/** What the properties have made of the answers. */
interface Judgement {
  readonly judged: ReadonlySet<ShownAnswer>;
  readonly ofOtherSuites: ReadonlySet<ShownAnswer>;
}

/** Says what became of each answer and of each other line. */
export function accountOf(session: Session, shown: readonly ShownAnswer[], judgement: Judgement): SessionAccount {
  const { judged, ofOtherSuites } = judgement;
  const remarks = (answers: readonly ShownAnswer[], reasonOf: (each: ShownAnswer) => string | undefined): Remark[] =>
    answers.flatMap((each) => {
      const reason = reasonOf(each);
      return reason === undefined ? [] : [{ line: each.source.line, reason }];
    });
  const notJudged = remarks(
    shown.filter((each) => !judged.has(each)),
    (each) => (ofOtherSuites.has(each) ? 'the chosen suites and profile have no property for it' : whyNotJudged(each)),
  );
  return {
    lines: session.lines,
    answers: shown.length,
    judged: judged.size,
    notJudged: byReason(notJudged),
    judgedInPart: byReason(remarks([...judged], (each) => whyInPart(each, session))),
    notRead: byReason(session.remarks),
  };
}

function whyNotJudged({ source, answer }: ShownAnswer): string {
  if (source.error !== undefined) return `error ${source.error.errno}, which proves nothing by itself`;
  if (source.ok !== undefined) return 'the statement shows nothing';
  if (source.again === true) return 'it repeats an earlier answer';
  if (source.rows?.length === 0) return source.gap ?? 'it has no rows';
  if (answer === undefined) return 'neither its statement nor its columns tell a documented view';
  if (answer.subject === 'computed') return 'its rows are not those of a documented view as they are stored';
  const lack = source.gap === undefined ? 'what it shows' : `${source.gap}, and what is left`;
  return `${lack} proves nothing by itself`;
}

/** Filters are said by the statement. Sums and counts need every row. */
function whyInPart({ source, answer, isObscure }: ShownAnswer, { isCopied }: Session): string | undefined {
  if (source.gap !== undefined) return source.gap;
  if (isObscure) return 'its statement was not understood, so that no filter is checked';
  if (answer === undefined || answer.isMalformed || isCopied !== true) return undefined;
  if (source.sql === undefined && answer.subject === 'replicaStatus')
    return 'without its statement no filter is checked';
  const needsAllRows = answer.subject === 'distribution' || answer.subject === 'statistic';
  return needsAllRows && answer.count === undefined ? 'no count of rows stands below it' : undefined;
}

function byReason(remarks: readonly Remark[]): readonly LinesWithReason[] {
  const inOrder = remarks.toSorted((one, other) => one.line - other.line);
  const groups = grouped(inOrder, ({ reason }) => reason);
  return [...groups].map(([reason, alike]) => ({ reason, lines: alike.map(({ line }) => line) }));
}
