import type { SharedDataView } from '../../model/views/sharedData.ts';
import { type Say, type SharedDataProperty, type SharedDataStep, stated } from '../questions/index.ts';
import { hasNoAnswer } from '../snapshots/excuses.ts';

/** Nodes that join a restored cluster (S21). */
export const joiningProperties: readonly SharedDataProperty[] = [
  {
    id: 'RS-20',
    title:
      'a follower, observer or compute node that is added after a restore joins in that role, and no other node changes',
    clauses: ['S21'],
    basis: stated(
      'Restore the cluster',
      'after the leader has started, the other nodes are added by ALTER SYSTEM',
      'S21',
    ),
    edition: '4.0',
    level: 'must',
    of: 'sharedData',
    suite: 'restore',
    needs: ['restore', 'addNode'],
    form: 'outcome',
    on: ['addNode'],
    judge: judgeJoining,
  },
];

function nodesIn({ frontends, computeNodes }: SharedDataView): readonly string[] {
  return [
    ...frontends.map(({ host, role }) => `${role} ${host}`),
    ...computeNodes.map((host) => `computeNode ${host}`),
  ];
}

function judgeJoining(step: SharedDataStep, say: Say): void {
  const { command, outcome, before, after, story } = step;
  const joinsRestored = command.do === 'addNode' && story.generation > 0;
  if (!joinsRestored || hasNoAnswer(say, step)) return;
  const { role, host } = command;
  const hosts = role === 'computeNode' ? before.computeNodes : before.frontends.map((frontend) => frontend.host);
  const isNew = !hosts.includes(host);
  if (isNew) say.exercised();
  if (isNew && outcome.kind === 'refused')
    return void say.violated('node refused', `${host} cannot join: ${outcome.message}`);
  const expected = [...nodesIn(before), ...(isNew ? [`${role} ${host}`] : [])].sort().join(', ');
  const found = nodesIn(after).toSorted().join(', ');
  if (found !== expected) say.violated('other nodes', `the nodes must be ${expected}, but are ${found}`);
}
