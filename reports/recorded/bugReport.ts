import type { Subject, Witness } from '../../engine/index.ts';
import type { AnswerLine } from '../../fixtures/runs/format.ts';
import type { Command } from '../../model/scenario.ts';
import type { Findings } from '../findings.ts';
import { listingBlocks, ROWS_TOLD } from '../listing.ts';
import { narrate } from '../narrate.ts';
import { timeText } from '../story/events.ts';
import { citationMarkdown, exceptionBlocks } from '../story/markdown.ts';
import { mentions } from '../story/names.ts';
import { differsFromStart, originText, type Story } from '../story/story.ts';
import { codeBlock, counted, markdown, markdownTable, plain } from '../text.ts';
import { columnsOf, type Exchange, type Session } from './sessions.ts';

/** Only these items are shown: others may hold keys. */
const CONFIGURATION =
  /^(tablet_sched_|automated_cluster_snapshot_|heartbeat_|capacity_used_|run_mode$|drop_backend_after)/;

/** The statements that show each kind of rows. */
const statements: Partial<Record<Subject | 'answer', RegExp>> = {
  slots: /working_slots/,
  task: /(pending|running|history)_tablets/,
  replica: /SHOW REPLICA STATUS/,
  hint: /priority_repair/,
  score: /cluster_load_stat\//,
  backend: /'\/backends'/,
  job: /cluster_snapshot_jobs/,
  snapshot: /cluster_snapshots/,
};

/** `bug-report.md`: a finding on a real cluster, for people who do not have the kit. */
function bugReport(story: Story, seen: Witness, session: Session): string {
  const { counterexample, citations } = story;
  const exchanges = session.exchanges.slice(0, seen.scenario.commands.length + 1);
  return [
    `# ${markdown(`${counterexample.kind}: ${story.seen}`)}`,
    '## Steps to reproduce',
    'Times count from the start of the scenario. Ids and addresses are those of the tested cluster.',
    codeBlock(
      'sql',
      exchanges.flatMap((exchange, step) => stepLines(exchange, step, seen.scenario.commands[step - 1])),
    ),
    ...(differsFromStart(story)
      ? ['The rows below were unusual before step 1 already, so the cause may lie earlier.']
      : []),
    ...idBlocks(story, seen),
    '## Expected behavior',
    `Promised: ${markdown(story.expected)}.`,
    ...citations.map(citationMarkdown),
    '## Real behavior',
    `Seen: ${markdown(story.seen)}.`,
    ...provingAnswers(story, exchanges).flatMap((answer) => answerBlocks(answer, story)),
    ...exceptionBlocks(story),
    '## How often',
    `${originText(counterexample)}${counterexample.repetition === undefined ? ' It was not run again.' : ''}`,
    '## Release and configuration',
    ...environmentBlocks(session),
    `Found by tabletproof, property ${markdown(counterexample.property)}, in a run that began at ${markdown(session.startedAt)}.`,
    '',
  ].join('\n\n');
}

function isReading({ sql }: AnswerLine): boolean {
  return /^(ADMIN SHOW|SHOW|SELECT|DESC)/i.test(sql);
}

function reads({ do: kind }: Command): boolean {
  return /^(show|query|read|describe)/.test(kind);
}

/** Faults that a program makes, not a statement. */
function isOnMachine({ do: kind }: Command): boolean {
  return /^(crash|restart|fail|stall|lose|fill|break|damage|copy|heal|changeLeader|replaceDisk|restore|stepClock)/.test(
    kind,
  );
}

function stepLines({ atMs, sent }: Exchange, step: number, command: Command | undefined): string[] {
  const own = sent.filter((answer) => !isReading(answer) || (command !== undefined && reads(command)));
  const what =
    command === undefined
      ? 'preparation'
      : `${step}. ${isOnMachine(command) ? 'on the machines: ' : ''}${narrate(command)}`;
  return [
    `-- [${timeText(atMs)}] ${what}`,
    ...own.flatMap((answer) => [`${answer.sql};`, `--   ${answerText(answer)}`]),
    '',
  ];
}

function answerText({ error, rows, ok, ms }: AnswerLine): string {
  const took = ms === undefined ? '' : ` (${ms} ms)`;
  if (error !== undefined) return `ERROR ${error.errno}: ${plain(error.message)}${took}`;
  if (rows !== undefined) return `${counted(rows.length, 'row')}${took}`;
  return plain(`OK ${typeof ok === 'object' ? ok.info : ''}`) + took;
}

function idBlocks(story: Story, { timeline }: Witness): string[] {
  const named = (timeline?.aliases ?? []).filter(({ noun, name }) => noun === 'backend' || mentions(story.seen, name));
  return named.length === 0
    ? []
    : [
        markdownTable(
          ['name', 'on the cluster'],
          named.map(({ name, noun, id }) => [markdown(name), markdown(`${noun} ${id}`)]),
        ),
      ];
}

/** The latest answers that hold the rows of the proof. */
function provingAnswers({ proof }: Story, exchanges: readonly Exchange[]): AnswerLine[] {
  const latest = new Map(
    exchanges.flatMap(({ sent, looks }) => [...sent, ...looks]).map((answer) => [answer.sql, answer]),
  );
  const found = proof.flatMap(({ subject }) =>
    subject === 'answer'
      ? (exchanges.at(-1)?.sent.slice(-2) ?? [])
      : [...latest.values()].filter(({ sql }) => statements[subject]?.test(sql)),
  );
  return [...new Set(found)].slice(0, 4);
}

/** Of a long answer, the rows that the message names, or else those of the scenario's own tablets. */
function answerBlocks(answer: AnswerLine, { counterexample, course }: Story): string[] {
  const all = answer.rows ?? [];
  const own = new Set(course?.seen.timeline?.aliases.map(({ id }) => id));
  const narrower = [
    all.filter(([id]) => id && mentions(counterexample.message, id)),
    all.filter(([id]) => id && own.has(id)),
  ];
  const rows = all.length <= ROWS_TOLD ? all : (narrower.find(({ length }) => length > 0) ?? all);
  return [
    codeBlock('sql', [`${answer.sql};`, `--   ${answerText(answer)}`]),
    ...(rows.length === 0 ? [] : listingBlocks([{ columns: columnsOf(answer), rows }], markdown)),
  ];
}

function environmentBlocks({ before }: Session): string[] {
  const cells = (statement: RegExp, ...names: string[]): string[][] =>
    [...before.values()]
      .filter(({ sql }) => statement.test(sql))
      .flatMap((answer) =>
        (answer.rows ?? []).map((row) => names.map((name) => row[columnsOf(answer).indexOf(name)] ?? '')),
      );
  const release = (statement: RegExp): string =>
    markdown([...new Set(cells(statement, 'Version').flat())].join(', ')) || 'not recorded';
  const items = cells(/^ADMIN SHOW FRONTEND CONFIG$/, 'Key', 'Value').filter(([key = '']) => CONFIGURATION.test(key));
  return [
    `Frontends: ${release(/^SHOW FRONTENDS/)}. Backends or compute nodes: ${release(/'\/backends'|^SHOW COMPUTE NODES/)}.`,
    items.length === 0
      ? 'The configuration was not recorded.'
      : codeBlock(
          'properties',
          items.map((item) => item.join(' = ')),
        ),
  ];
}

/** The bug reports of all findings that a real cluster has shown: path within the report, and text. */
export function bugReports({ stories, sessions }: Findings): (readonly [string, string])[] {
  return stories.flatMap((story) => {
    const { evidence } = story.counterexample;
    const session = sessions?.get(story.counterexample);
    return session === undefined || evidence.form === 'law'
      ? []
      : [[`${story.folder}/bug-report.md`, bugReport(story, evidence, session)] as const];
  });
}
