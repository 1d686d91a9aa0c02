/**
 * Runs as a process of its own, and removes the kit's Docker containers, networks, volumes and images if the kit ends
 * without doing so, even by kill -9. The kit writes `+NAME` to its input for each copy of a cluster or process group of
 * Compose (a number) that it starts, and `-NAME` when that is gone. If a name is left when the input closes, this
 * program kills those groups and removes all that has the label in its argument.
 */

import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { durations } from '../durations.ts';
import { killGroup } from './compose.ts';
import { openRuntime } from './connection.ts';
import { removeImages, removeLabelled } from './removal.ts';

const [label = ''] = process.argv.slice(2);
const left = new Set<string>();
for await (const line of createInterface({ input: process.stdin })) {
  if (line.startsWith('+')) left.add(line.slice(1));
  else left.delete(line.slice(1));
}
for (const name of left) if (Number(name) > 1) killGroup(Number(name));
if (left.size > 0 && label !== '') {
  const docker = (await openRuntime()).container.dockerode;
  for (const ms of durations.containers.guardPausesMs) {
    await sleep(ms);
    await removeLabelled(docker, label);
    await removeImages(docker, label);
  }
}
