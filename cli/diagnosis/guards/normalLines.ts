import { linesIn } from '../../../fixtures/pasted/lines.ts';
import type { SessionAnswer } from '../../../fixtures/runs/session.ts';
import { chatter, isIdleError } from '../evidence/errorLines.ts';
import type { Told } from '../evidence/evidence.ts';
import { isPlainStatement } from './normalRows.ts';

/** The prompt of a shell with the call of a client, or the prompt of a client. */
const prompt =
  /^(?:(?:\S+(?: \S+\])? ?)?[$#%] *)?(?:\w+ exec (?:\S+ ){1,8})?(?:mysql|mariadb)(?: +-\S+(?: +[^-\s"']\S*)?)+|^\S+@\S+(?: \S+\])? ?[$#%] *$|^[\w()@:.-]+(?: ?\[[\w()]*\])?(?: [\d:]+)? ?>/;

/** Lines that say nothing of a cluster: those of a client about itself, and courtesies. */
const idle = [
  chatter,
  /^(?:Welcome to the M|Your M\w+ connection|Copyright \(c\)|Oracle is a reg|affiliates\. Other|Type 'help;'|Reading table)/,
  /^(?:Server version|Connection id|Current database): +(?:[\w.-]+(?: (?:StarRocks version )?[\w.-]+)?|\*+ NONE \*+)$|^[-=_*#>\s]*$/,
  /^(?:Enter password|ERROR|owners|exit|quit|bye|(?:hello|hi)(?: all)?|thanks|result|output)[,.:;!]?$/i,
];

/** What clients print around the cells of an answer, in text and in JSON. */
const framing = 'g row rows in set sec empty null n query ok affected database changed meta data name type columns';

/** Words, and the arrows with which people point at a cell. */
function wordsIn(text: string): readonly string[] {
  return text.toLowerCase().match(/(?<![\p{L}\p{N}_])\p{L}[\p{L}\p{N}_]*|<[-=]|←/gu) ?? [];
}

/**
 * The numbers of the lines that nothing vouches for. The reader of pastes passes over remarks behind a row, a count or a statement. So a
 * line that it has read counts only if each of its words has arrived in an answer.
 */
export function unvouchedLines({ answers, loose = [], texts = [], isCopied = false }: Told): readonly number[] {
  const parts = (texts.length === 0 ? [] : answers).flatMap(({ sql, columns = [], rows = [], error }) => [
    sql,
    ...columns,
    error && `error hy000 ${error.message}`,
    rows.join(' '),
  ]);
  const read = new Set(wordsIn([framing, ...parts].join(' ')));
  const unread = new Set(loose.map(({ line }) => line));
  const ofText = linesIn(texts).flatMap(({ number, text: whole }) => {
    const text = whole.replace(prompt, '').trim();
    return idle.some((each) => each.test(text)) ||
      (!unread.has(number) && wordsIn(text).every((word) => read.has(word)))
      ? []
      : number;
  });
  const ofAnswers = answers.filter((each) => !each.rows?.length && !isHarmless(each, isCopied)).map(({ line }) => line);
  return [...new Set([...ofText, ...ofAnswers])].sort((one, other) => one - other);
}

/** The lists that are empty while all is well. */
const mayBeEmpty =
  /(?:BACKENDS|NODES|BLACKLIST|partitions_meta|(?:_tablets|_group|\/running|\/[HS][DS]D|\/dbs\/\w+)['"])$/i;

/** For an answer without rows. */
function isHarmless(answer: SessionAnswer, isCopied: boolean): boolean {
  const { sql = '', ok, error, gap } = answer;
  if (error !== undefined) return isIdleError(answer, isCopied);
  if (ok === true) return /^(?:USE \S+$|ADMIN SET AUTOMATED CLUSTER SNAPSHOT ON\b)/i.test(sql);
  return gap === undefined && isPlainStatement(sql) && mayBeEmpty.test(sql);
}
