import { type Adapter, type Check, GoneError, startsFromImage, TargetError } from '../../../adapters/adapter.ts';
import { changeLeader, crashFrontend, restartFrontend, wait } from '../../../model/commands/script.ts';
import { questionsAbout } from '../../../model/grammar/questions.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { newJudge } from '../../running/checker/judge.ts';
import { executeScenario, runAsync } from '../../running/execute.ts';
import type { LastingHarm, TraceStep } from '../../running/findings.ts';

/** So much of a differing answer is quoted. */
const EXCERPT_LENGTH = 160;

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

/** Whether the process of the frontend ends at the last command of a scenario. */
export async function exitsAtLastStep(adapter: Adapter, scenario: Scenario, profile: Profile): Promise<boolean> {
  if (adapter.mode === 'sync') return false;
  const played: Command[] = [];
  try {
    await runAsync(adapter, scenario, newJudge([], profile), (command) => void played.push(command));
    return false;
  } catch (error) {
    if (!(error instanceof TargetError)) throw error;
    return error instanceof GoneError && played.length === scenario.commands.length - 1;
  }
}

/** Asks about the objects of its statements after a wait, with and without the restart, and tells the answers that differ. */
export async function changedAnswers(
  adapter: Adapter,
  scenario: Scenario,
  profile: Profile,
  restart: Restart,
  waitMs: number,
): Promise<readonly string[]> {
  const statements = scenario.commands.flatMap((command) => (command.do === 'statement' ? [command.sql] : []));
  const questions = questionsAbout(statements).map((sql) => ({ do: 'statement', sql }) as const);
  if (questions.length === 0 || restart.commands.length === 0) return [];
  const answersAfter = async (between: readonly Command[]) => {
    const start = [...scenario.commands, ...between, wait(waitMs)];
    const { trace } = await executeScenario(adapter, { ...scenario, commands: [...start, ...questions] }, [], profile);
    return trace.slice(start.length).map(linesOf);
  };
  const usual = await answersAfter(restart.commands.filter((command) => command.do === 'advance'));
  const restarted = await answersAfter(restart.commands);
  return questions.flatMap(({ sql }, nth) => {
    const [was, is] = [usual[nth], restarted[nth]];
    const change = was && is && changeOf(was, is);
    return change ? [`${sql} ${change}`] : [];
  });
}

/** Of a plan only the tables that it reads count, since its estimates go by what the backends have reported. */
function linesOf({ command, outcome }: TraceStep): readonly string[] {
  if (outcome.kind !== 'listed') return ['message' in outcome ? `ERROR ${outcome.message}` : 'OK'];
  const lines = outcome.results.flatMap(({ rows }) => rows.flatMap((row) => row.join(' | ').split(/,?\n/)));
  return 'sql' in command && command.sql.startsWith('EXPLAIN')
    ? lines.filter((line) => line.includes('TABLE:'))
    : lines;
}

/** The order of rows means nothing, nor does that of a list within one. */
function changeOf(was: readonly string[], is: readonly string[]): string {
  const only = (verb: string, own: readonly string[], other: readonly string[]): readonly string[] => {
    const known = new Set(other.map(wordsOf));
    const lines = own.filter((line) => !known.has(wordsOf(line))).map((line) => line.trim());
    return lines.length === 0 ? [] : [`${verb} '${lines.join(' / ').slice(0, EXCERPT_LENGTH)}'`];
  };
  return [...only('answers', is, was), ...only('no longer answers', was, is)].join(' and ');
}

function wordsOf(line: string): string {
  return line
    .split(/[\s,;(){}]+/)
    .filter(Boolean)
    .sort()
    .join(' ');
}
