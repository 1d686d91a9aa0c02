/**
 * Defines the fault `first-start`, which kills a node while it initialises an empty disk. No acknowledged write is at
 * stake then, and the official images of most databases do not get over it, so it must be asked for by name.
 */

import { durations } from '../../../host/durations.ts';
import { stepsOf, tookEffect } from '../goals/goals.ts';
import { type StoreGoal, scenario } from '../goals/shorthands.ts';
import { firstStartFailed, FIRST_START as name } from '../state/firstStart.ts';
import type { Cluster, Fault, FaultStep } from './fault.ts';

async function apply({ nodes: [node] }: FaultStep, cluster: Cluster): Promise<void> {
  if (node === undefined) return;
  const { nodes } = cluster;
  const { driver, run } = nodes;
  await cluster.settle();
  cluster.isGivenUp = true;
  await nodes.stop([node], name, 'is set up anew');
  const request = { method: 'interruptFirstStart', node };
  const outcome = await run.call(request, () => driver.interruptFirstStart?.(node), durations.compose.longestStartMs);
  nodes.proves(name, [node], outcome?.proof);
  if (outcome?.failure !== undefined) firstStartFailed.record(run, outcome.failure);
}

function goals(): readonly StoreGoal[] {
  const scenarios = scenario(name, 'the node crashes during its first start', stepsOf(name)('node1'));
  return [{ properties: ['WQ-12'], situation: tookEffect(name), scenarios }];
}

/** A node must finish or repeat an initialisation that a crash has cut short. */
export const firstStart: Fault = {
  name,
  title: 'a crash during the first start',
  isOnlyByName: true,
  needs: ['interruptFirstStart'],
  appliesTo: (driver) => Reflect.get(driver, 'interruptFirstStart') !== undefined,
  actions: [
    {
      name,
      description:
        'Gives the first of the nodes an empty disk several times, and kills it during each first start. No further step is taken.',
      weight: 0,
      hits: 'one',
      describe: (node) => `set ${node} up anew, and kill it during its first start`,
      apply,
    },
  ],
  goals,
};
