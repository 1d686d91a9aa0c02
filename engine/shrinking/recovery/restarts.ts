import { type Adapter, type Check, startsFromImage } from '../../../adapters/adapter.ts';
import { changeLeader, crashFrontend, restartFrontend, wait } from '../../../model/commands/script.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Command, Outcome, Scenario } from '../../../model/scenario.ts';
import { checkOf, isAboutReplay } from '../../../properties/incidents.ts';
import { executeScenario } from '../../running/execute.ts';
import type { Counterexample, Found, LastingHarm } from '../../running/findings.ts';

/** So much of a differing answer is quoted. */
const EXCERPT_LENGTH = 160;
const QUESTION = /^\s*(SELECT|SHOW|DESC|EXPLAIN|INSERT)/i;

/** How a frontend comes to work with the copy of its metadata that a check has found wrong. */
export interface Restart {
  readonly from: NonNullable<LastingHarm['startedFrom']>;
  readonly commands: readonly Command[];
}

/** The restart that follows on a scenario. */
export async function restartAfter(
  adapter: Adapter,
  scenario: Scenario,
  profile: Profile,
  check: Check,
): Promise<Restart> {
  if (check === 'restore') return { from: 'snapshot', commands: [] };
  if (scenario.topology.sharedData !== undefined) return { from: 'disk', commands: [crashFrontend, restartFrontend] };
  const { trace } = await executeScenario(adapter, scenario, [], profile);
  const isDue = startsFromImage(trace.at(-1)?.nowMs ?? 0) === (check === 'image');
  return { from: check === 'image' ? 'image' : 'journal', commands: [...(isDue ? [] : [wait(1_000)]), changeLeader] };
}

/** Asks the questions at the end of a scenario again after a wait, with and without the restart, and tells the answers that differ. */
export async function changedAnswers(
  adapter: Adapter,
  scenario: Scenario,
  profile: Profile,
  restart: Restart,
  waitMs: number,
): Promise<readonly string[]> {
  const questions = questionsOf(scenario).map((each) => ({ ...each, keepsRows: true as const }));
  if (questions.length === 0 || restart.commands.length === 0) return [];
  const answersAfter = async (between: readonly Command[]) => {
    const start = [...scenario.commands, ...between, wait(waitMs)];
    const { trace } = await executeScenario(adapter, { ...scenario, commands: [...start, ...questions] }, [], profile);
    return trace.slice(start.length).map(({ outcome }) => linesOf(outcome));
  };
  const usual = await answersAfter(restart.commands.filter((command) => command.do === 'advance'));
  const restarted = await answersAfter(restart.commands);
  return questions.flatMap(({ sql }, nth) => {
    const [was, is] = [usual[nth], restarted[nth]];
    const change = was && is && changeOf(was, is);
    return change ? [`${sql} ${change}`] : [];
  });
}

/** Shrinking drops the questions with which a scenario ends, but they are what shows the harm of a wrong copy. */
export function withQuestionsOf(found: Found, shortest: Counterexample): Counterexample {
  const { evidence } = shortest;
  if (evidence.form === 'law' || !isAboutReplay(checkOf(shortest))) return shortest;
  const kept = questionsOf(evidence.scenario).map(({ sql }) => sql);
  const commands = [
    ...evidence.scenario.commands,
    ...questionsOf(found.scenario).filter(({ sql }) => !kept.includes(sql)),
  ];
  return { ...shortest, evidence: { ...evidence, scenario: { ...evidence.scenario, commands } } };
}

function questionsOf({ commands }: Scenario) {
  const last = commands.findLastIndex((command) => command.do !== 'statement' || !QUESTION.test(command.sql));
  return commands.slice(last + 1).filter((command) => command.do === 'statement');
}

function linesOf(outcome: Outcome): readonly string[] {
  if ('message' in outcome) return [`ERROR ${outcome.message}`];
  if (outcome.kind !== 'listed') return ['OK'];
  return outcome.results.flatMap(({ rows }) => rows.flatMap((row) => row.join(' | ').split('\n')));
}

/** The order of rows means nothing. */
function changeOf(was: readonly string[], is: readonly string[]): string {
  const only = (verb: string, own: readonly string[], other: readonly string[]): readonly string[] => {
    const lines = own.filter((line) => !other.includes(line)).map((line) => line.trim());
    return lines.length === 0 ? [] : [`${verb} '${lines.join(' / ').slice(0, EXCERPT_LENGTH)}'`];
  };
  return [...only('answers', is, was), ...only('no longer answers', was, is)].join(' and ');
}
