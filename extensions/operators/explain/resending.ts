import { type Evidence, type Message, provesCommit, rowsWith } from './evidence/index.ts';
import type { Problem } from './problem.ts';
import { distinct, listed, plural } from './words.ts';

/** Errors after which a client may not know whether its load was committed. */
const ofOpenLoads: readonly Message['complaint'][] = [
  undefined,
  'unwritable',
  'label used',
  'node lost',
  'connection',
  'no tablet',
];

const namesLoad = /\b(?:label|txn_?(?:id)?|transaction|commit\w*|load(?:er)?|batch|INSERT|UPDATE)\b|stream.?load/i;
const states = ['TransactionStatus', 'TxnStatus', 'State'];

const LOOK_UP_FIRST =
  'Never send a load again before you have looked up its label, at /api/DATABASE/get_load_state?label=LABEL on the leader. Unless it is ABORTED, it may be committed, and under a new label its rows would be stored twice.';

/** The warnings against sending a load twice. They follow from the text itself, whichever problem accounts for an error. */
export function resendWarnings(evidence: Evidence, problems: readonly Problem[]): readonly string[] {
  const { messages, loose = [], sheets, isCopied } = evidence;
  // A running cluster always lists some loads that are under way.
  const rows = isCopied ? rowsWith(sheets, states.join('|')) : [];
  const committed = [
    ...messages.filter(({ complaint }) => isCopied && provesCommit(complaint)),
    ...rows.filter((row) => row.text(...states) === 'COMMITTED').map(({ sheet }) => sheet),
  ];
  const lines = distinct(committed.map(({ line }) => line)).toSorted((one, other) => one - other);
  const proof = `The text at ${plural(lines.length, 'line')} ${listed(lines)} shows that a load is committed, whatever else has failed. Do not send it again.`;
  if (lines.length > 0) return [proof, LOOK_UP_FIRST];
  const mayBeOpen =
    problems.some(({ harm }) => harm === 'invisible') ||
    rows.some((row) => /^(?:PREPARED?|LOADING|COMMITT?ING)$/.test(row.text(...states) ?? '')) ||
    loose.some(({ text }) => namesLoad.test(text)) ||
    messages.some(mayBeOfLoad);
  return mayBeOpen ? [LOOK_UP_FIRST] : [];
}

function mayBeOfLoad({ sql = '', text, complaint }: Message): boolean {
  return namesLoad.test(`${sql} ${text}`) || (ofOpenLoads.includes(complaint) && !/^(?:ADMIN|ALTER)\b/i.test(sql));
}
