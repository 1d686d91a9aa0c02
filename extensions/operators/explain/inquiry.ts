import type { SessionAnswer } from '../../../fixtures/runs/session.ts';
import { mediums } from '../../../model/replication/decisions/clusterLoad.ts';
import { type ExplainInput, evidenceOf } from './evidence/index.ts';
import { type Explanation, explain } from './explain.ts';
import type { Question } from './problem.ts';
import * as ask from './questions.ts';

/** What a cluster has answered to one statement. */
export type Reply = Pick<SessionAnswer, 'columns' | 'rows' | 'error'>;

/** A cluster that can be asked. */
export interface QueryClient {
  ask(sql: string): Promise<Reply>;
  pause(): Promise<void>;
}

/** No inquiry sends more statements, however large the cluster is and however much is wrong with it. */
export const MOST_STATEMENTS = 50;

/** Of so many databases and backends the details are asked for before anything is explained. */
const MOST_OF_A_KIND = 6;

/** The statistic comes after the backends and before the lists, so that a repair which ends meanwhile is in one of them. */
const ofTablets: readonly Question[] = [
  ask.backends,
  ask.statistic,
  ...(['pending', 'running', 'history'] as const).map(ask.tasks),
  ...mediums.map(ask.load),
  ask.versions,
  ask.colocation,
];
const ofSnapshots = [ask.snapshots, ask.jobs, ask.schedule, ask.clock];

/** What an inquiry has found, and the answers that it rests on. */
export interface Inquiry {
  readonly explanation: Explanation;
  readonly answers: readonly SessionAnswer[];
}

/** Explains a cluster: asks for the overviews, and then whatever the explanation would ask of an operator. */
export async function inquire(
  queryClient: QueryClient,
  wishes: Pick<ExplainInput, 'profile' | 'tabletId'> = {},
): Promise<Inquiry> {
  const answers: SessionAnswer[] = [];
  const send = async (questions: readonly Pick<Question, 'statement'>[]): Promise<void> => {
    for (const { statement: sql } of questions)
      answers.push({ ...(await queryClient.ask(sql)), sql, line: answers.length + 1 });
  };
  await send([ask.frontends, { statement: 'ADMIN SHOW FRONTEND CONFIG' }]);
  const sharesData = evidenceOf({ answers }).settings.get('run_mode')?.text('Value') === 'shared_data';
  await send(sharesData ? ofSnapshots : ofTablets);
  await send(detailQuestions(answers));
  for (;;) {
    const explanation = explain({ ...wishes, answers });
    const last = wishes.tabletId === undefined ? ask.stuckWork(evidenceOf({ answers })) : [];
    const next = nextQuestions(explanation, answers, last).slice(0, MOST_STATEMENTS - answers.length);
    if (next.length === 0) return { explanation, answers };
    if (next.some(({ isRepeated }) => isRepeated)) await queryClient.pause();
    await send(next);
  }
}

/** Which tablets are unhealthy, and the disks: only their list shows that one is lost. Dead and small backends are likeliest to have lost one. */
function detailQuestions(answers: readonly SessionAnswer[]): readonly Question[] {
  const evidence = evidenceOf({ answers });
  const inOrder = evidence.backends.toSorted(
    (one, other) =>
      Number(one.alive) - Number(other.alive) || (one.space?.totalBytes ?? 0) - (other.space?.totalBytes ?? 0),
  );
  const disks = inOrder.map(({ id }) => ask.disks(id));
  const unhealthy = evidence.statistic.unhealthy > 0 ? ask.unhealthy(evidence) : [];
  return [...unhealthy.slice(0, MOST_OF_A_KIND), ...disks.slice(0, MOST_OF_A_KIND)];
}

/** One for each problem and doubt. Checks and the `last` ones come only when no question is left. */
function nextQuestions(
  { problems, doubts }: Explanation,
  answers: readonly SessionAnswer[],
  last: readonly Question[],
): readonly Question[] {
  const times = (statement: string) => answers.filter(({ sql }) => sql === statement).length;
  const isOpen = ({ statement, isRepeated }: Question) => times(statement) < (isRepeated ? 2 : 1);
  const firstOpen = (own: readonly Question[] = []): readonly Question[] =>
    own
      .flatMap((question) => [{ ...question, statement: question.wider ?? question.statement }, question])
      .filter(isOpen)
      .slice(0, 1);
  const asked = [...problems, ...doubts].flatMap((each) => firstOpen(each.questions));
  const checked = problems.flatMap(({ checks }) => firstOpen(checks));
  const firsts = [asked, checked].find(({ length }) => length > 0) ?? last.filter(isOpen).slice(0, MOST_OF_A_KIND);
  return [...new Map(firsts.map((question) => [question.statement, question])).values()];
}
