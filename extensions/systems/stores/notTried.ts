/** Says what no scenario tries on a store, beside the faults that its driver lacks. Certificates print these lines. */

import { seconds } from '../history/run.ts';
import { adviceFor } from '../scenarios/advice.ts';
import { canCountSurvivors } from './costScenarios.ts';
import { mayLose } from './driver/budget.ts';
import { asReplicated, asSharded } from './driver/design.ts';
import type { Replicated, Store } from './driver/store.ts';
import { isDynamic, longestOutageMs } from './state/quorum.ts';
import { workloads } from './workloads/index.ts';

function withQuorum(driver: Replicated): readonly string[] {
  const hasFailover = driver.fixedLeader === undefined;
  return [
    `waiting longer than ${seconds(longestOutageMs(driver))} for the answer to a write without a quorum (raise writeTimeoutMs)`,
    `demanding writes and reads beside a full disk or a damaged file${hasFailover ? ', or in a bridged or one-way partition' : ''}`,
    'demanding that writes fail while the disks of a majority are full, since a store may have set space aside',
    ...(hasFailover
      ? ['judging a stall beside one frozen or cut-off node that does not come again with another node']
      : ['whether a follower keeps its copy through a crash or a power loss, since the fixed leader refills it']),
    ...(mayLose(driver.budget) && !canCountSurvivors(driver)
      ? [`the budget for the loss of the leader's machine (${adviceFor(['readNode'], driver)})`]
      : []),
    ...(driver.compact ? [] : [`catching up after the log was discarded (${adviceFor(['compact'], driver)})`]),
    ...(driver.dynamicQuorum === undefined && isDynamic(driver)
      ? ['demanding writes before all nodes are back from a lost quorum (declare dynamicQuorum: false)']
      : []),
  ];
}

function byDesign(driver: Store): readonly string[] {
  const replicated = asReplicated(driver);
  if (replicated) return withQuorum(replicated);
  const duringFaults = 'demanding writes and reads during a fault';
  if (asSharded(driver)) return ['frozen nodes, and the loss of two disks at once', duringFaults];
  if (driver.nodes.length === 1) return [];
  return [`${duringFaults}, catching up, and the loss of a disk (declare a quorum or a placement)`];
}

function valuesNotTried(driver: Store): readonly string[] {
  if (driver.readValue === undefined)
    return [`values, since only ids are stored (${adviceFor(['readValue'], driver)})`];
  const replicated = asReplicated(driver);
  const remedy = replicated?.readNode ? ` (${adviceFor(['readNodeValue'], driver)})` : '';
  return [
    ...(replicated?.readNode && replicated.readNodeValue ? [] : [`fetching a value from a single node${remedy}`]),
    'fetching every old value after every fault: new values are fetched at once, and older ones in turn',
  ];
}

/** Each line has its reason or remedy. */
export function notTried(driver: Store): readonly string[] {
  const unused = workloads.flatMap(({ title, needs }) => {
    const lacking = needs.filter((name) => driver[name] === undefined);
    return lacking.length === 0 ? [] : `${title} (${adviceFor(lacking, driver)})`;
  });
  return [
    ...byDesign(driver),
    ...(driver.readNode ? [] : ['looking at the copy of a single node: only what the application reads was judged']),
    ...(mayLose(driver.budget)
      ? ['stale reads between a fault and the recovery from it, if the budget lets it take those writes']
      : []),
    ...unused,
    ...(driver.putKey && !driver.concurrentKeyWrites
      ? ['two writes of one key at once (declare concurrentKeyWrites)']
      : []),
    ...(driver.crashPoints && !driver.compact ? [`a compaction on request (${adviceFor(['compact'], driver)})`] : []),
    ...valuesNotTried(driver),
    ...(driver.writeExpiring ? ['demanding that a key is gone some time after it has expired'] : []),
    ...(driver.transact && driver.isolation === undefined
      ? ['transactions that contend for the same rows (name their isolation level under isolation)']
      : []),
    (driver.isSimulated ? '' : 'clock faults, and ') +
      (driver.procedures ? 'the quorum once a procedure has begun' : 'changes of membership during a fault'),
    ...(driver.isSimulated ? ['real processes, disks and networks (leave out --simulate)'] : []),
  ];
}
