/** The steps of a scenario on a replicated store. */
import * as fc from 'fast-check';
import { between, flag, listOf, matching, optional, tagged } from '../../../model/util/schema.ts';
import type { Replicated } from '../driver.ts';

/**
 * A node by its role when the scenario began (`leader`, `follower1`), or by its place in the driver's list (`node1`).
 * So a scenario means the same after an election, and on another system.
 */
export type NodeRef = string;

/** `stepSchema` says what each does. */
export type ReplicatedStep =
  | { readonly do: 'write'; readonly patient?: boolean }
  | { readonly do: 'read'; readonly patient?: boolean }
  | { readonly do: 'startWriters' }
  | { readonly do: 'wait'; readonly ms: number }
  | { readonly do: 'stop' | 'start' | 'restart' | 'freeze' | 'resume'; readonly nodes: readonly NodeRef[] }
  | { readonly do: 'replace'; readonly node: NodeRef }
  | { readonly do: 'countCopies' }
  | { readonly do: 'compact' };

const node = matching('^(leader|(follower|node)[1-9][0-9]?)$');
const nodes = listOf(node, 100, 1);

/** The schema of a step in a fixture. */
export const stepSchema = tagged<ReplicatedStep, 'do'>('do', {
  write: [
    'Writes until one write is acknowledged. Without a quorum it tries once.',
    { patient: optional('Without a quorum, keeps writing and waits for the answers.', flag) },
  ],
  read: ['Reads as the application does.', { patient: optional('First waits for a stale node to answer.', flag) }],
  startWriters: ['Starts three writers and a reader, which go on until the scenario ends.', {}],
  wait: ['Lets time pass.', { ms: between(0, 600_000) }],
  stop: ['Crashes nodes.', { nodes }],
  start: ['Starts those of the nodes that are stopped.', { nodes }],
  restart: ['Crashes nodes and starts them again.', { nodes }],
  freeze: ['Suspends those of the nodes that run.', { nodes }],
  resume: ['Resumes those of the nodes that are frozen.', { nodes }],
  replace: ['Ends all faults, gives a follower an empty disk, and waits until it has caught up.', { node }],
  countCopies: ['Looks for the last acknowledged write but one on the running nodes.', {}],
  compact: ['Lets the system discard its log, if it takes writes and at most one node is stopped.', {}],
});

/** The followers, then the leader. */
export function rolesOf({ nodes }: Pick<Replicated, 'nodes'>): readonly NodeRef[] {
  return [...nodes.slice(1).map((_, nth) => `follower${nth + 1}`), 'leader'];
}

/** One random step that the driver can take. */
export function randomStep(driver: Replicated): fc.Arbitrary<ReplicatedStep> {
  const roles = [...rolesOf(driver)];
  const any = fc.subarray(roles, { minLength: 1 });
  const few = fc.oneof(fc.subarray(roles, { minLength: 1, maxLength: 1 }), any);
  const on = (action: Extract<ReplicatedStep, { nodes: unknown }>['do'], chosen: fc.Arbitrary<string[]>) =>
    chosen.map((nodes) => ({ do: action, nodes }));
  const weighted: readonly (readonly [number, fc.Arbitrary<ReplicatedStep>])[] = [
    [4, fc.constant({ do: 'write' })],
    [2, fc.constant({ do: 'read' })],
    [3, fc.nat(Math.ceil(Math.min(1000, driver.settleMs / 20))).map((ms) => ({ do: 'wait', ms }))],
    [4, on('stop', few)],
    [6, on('start', any)],
    [2, on('restart', few)],
    [driver.freeze ? 2 : 0, on('freeze', few)],
    [driver.freeze ? 4 : 0, on('resume', any)],
    [driver.compact ? 1 : 0, fc.constant({ do: 'compact' })],
    [driver.replace && driver.readNode && roles.length > 1 ? 1 : 0, fc.constant({ do: 'replace', node: 'follower1' })],
  ];
  return fc.oneof(...weighted.map(([weight, arbitrary]) => ({ weight, arbitrary })));
}

/** The step in words. */
export function describeStep(step: ReplicatedStep): string {
  switch (step.do) {
    case 'write':
      return step.patient ? 'write, and wait for the answer' : 'write';
    case 'read':
      return step.patient ? 'read once a stale node answers' : 'read';
    case 'startWriters':
      return 'start concurrent writers';
    case 'wait':
      return `wait ${step.ms} ms`;
    case 'replace':
      return `give ${step.node} an empty disk`;
    case 'countCopies':
      return 'count the copies of the last write but one';
    case 'compact':
      return 'discard the old log';
    case 'stop':
      return `crash ${step.nodes.join(', ')}`;
    case 'restart':
      return `crash and start ${step.nodes.join(', ')}`;
    default:
      return `${step.do} ${step.nodes.join(', ')}`;
  }
}

/** What a driver lacks to take a step of a fixture. */
export function lackingFor(step: ReplicatedStep, driver: Replicated): readonly string[] {
  const known = [...rolesOf(driver), ...driver.nodes.map((_, nth) => `node${nth + 1}`)];
  const named = 'nodes' in step ? step.nodes : 'node' in step ? [step.node] : [];
  const methods = (['freeze', 'replace', 'compact'] as const).filter((each) => each === step.do && !driver[each]);
  return [...named.filter((each) => !known.includes(each)), ...methods];
}

/** The same fault on fewer nodes. */
export function simplerSteps(step: ReplicatedStep): readonly ReplicatedStep[] {
  if (!('nodes' in step) || step.nodes.length === 1) return [];
  return step.nodes.map((_, nth) => ({ ...step, nodes: step.nodes.toSpliced(nth, 1) }));
}

/** The steps without the faults, and the ends of faults, that would change nothing. */
export function effectiveSteps(steps: readonly ReplicatedStep[]): readonly ReplicatedStep[] {
  const faults = new Map<NodeRef, string>();
  const after = { stop: 'stopped', freeze: 'frozen', start: 'running', resume: 'running', restart: 'running' };
  const before = { stop: 'running', freeze: 'running', start: 'stopped', resume: 'frozen', restart: 'running' };
  return steps.flatMap((step): ReplicatedStep[] => {
    if (step.do === 'replace') faults.clear();
    if (!('nodes' in step)) return [step];
    const nodes = step.nodes.filter((node) => (faults.get(node) ?? 'running') === before[step.do]);
    for (const node of nodes) faults.set(node, after[step.do]);
    return nodes.length === 0 ? [] : [{ ...step, nodes }];
  });
}
