import { counted, plain } from '../../../reports/text.ts';
import type { NamedCause } from './causes.ts';
import type { EndEvent, KnownFailure, LookEvent, WatchEvent } from './events.ts';
import type { Health } from './observer/poll.ts';

/** Longest message of a target that is shown in a line. */
const MESSAGE_LENGTH = 500;

/**
 * Events as lines for people: a poll is printed only when it differs from the one before it, and a known deviation once.
 */
export function createLines(): (event: WatchEvent) => readonly string[] {
  let last = '';
  let problems: readonly NamedCause[] = [];
  const named = new Set<string>();
  const isNew = ({ property, deviations }: KnownFailure): boolean =>
    named.size < named.add(`${property} ${deviations}`).size;
  return (event) => {
    if (event.event === 'end') return [endLine(event, problems)];
    problems = event.problems ?? [];
    const state = stateOf(event);
    const news = [state, ...problems.map(({ cause, ends }) => `${cause} ${ends}`)].join();
    const changedLines = news === last ? [] : [state, ...problems.map(causeText)];
    last = news;
    const violations = event.violations.map(
      ({ property, kind, message }) => `${event.at} ${property} (${kind}): ${plain(message, MESSAGE_LENGTH)}`,
    );
    const known = (event.known ?? []).filter(isNew).map(knownText);
    return [...[...changedLines, ...known].map((line) => `${event.at} ${line}`), ...violations];
  };
}

function knownText({ property, kind, message, deviations }: KnownFailure): string {
  return `${property} (${kind}) is known as ${deviations.join(', ')}: ${plain(message, MESSAGE_LENGTH)}`;
}

const outlooks = {
  'by itself': ' It ends by itself.',
  'not by itself': ' It does not end by itself.',
  unknown: '',
} as const;

function causeText({ cause, what, ends }: NamedCause): string {
  return `${cause}: ${what}${outlooks[ends]}`;
}

/** A cluster may keep every promise and still not heal. */
function verdictText(verdict: string, problems: readonly NamedCause[]): string {
  if (verdict === 'fail' || problems.every(({ ends }) => ends === 'by itself')) return verdict;
  return `${verdict}, but ${problems.some(({ ends }) => ends === 'not by itself') ? 'stuck' : 'unwell'}`;
}

function stateOf({ verdict, health, problems = [], reason = '' }: LookEvent): string {
  return health === undefined
    ? `${verdict}: ${plain(reason, MESSAGE_LENGTH)}`
    : `${verdictText(verdict, problems)}: ${healthText(health)}`;
}

function healthText(health: Health): string {
  if ('snapshots' in health) {
    const { snapshots, unfinishedJobs, failedJobs, snapshotsInBucket: folders } = health;
    const inBucket = folders === undefined ? '' : ` and ${folders} in the bucket`;
    return `${counted(snapshots, 'snapshot')} listed${inBucket}, ${counted(unfinishedJobs, 'job')} under way, ${failedJobs} failed`;
  }
  const { tablets, unhealthyTablets, aliveBackends, backends, pendingTasks, runningTasks } = health;
  const tasks =
    pendingTasks + runningTasks === 0 ? 'no task' : `${pendingTasks} waiting and ${runningTasks} running tasks`;
  return `${aliveBackends} of ${backends} backends alive, ${unhealthyTablets} of ${tablets} tablets unhealthy, ${tasks}`;
}

function endLine({ verdict, looks, blindLooks, statements }: EndEvent, problems: readonly NamedCause[]): string {
  const blind = blindLooks === 0 ? '' : `, ${blindLooks} of them saw nothing`;
  return `${verdictText(verdict, problems)}: ${counted(looks, 'poll')}${blind}, ${counted(statements, 'statement')}`;
}
