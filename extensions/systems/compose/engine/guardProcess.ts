// Reads `+NAME` and `-NAME` until its input closes, which the kernel sees to also after a kill -9 of the kit. If a name
// is left, it removes all that has the label in its argument. A name that is a number is a process group of Compose.
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { connectToEngine } from './connection.ts';
import { killGroup } from './program.ts';
import { removeImages, removeLabelled } from './removal.ts';

/** What the engine was asked for in the last moment may appear a little later. */
const PAUSES_MS = [0, 1000, 3000];

const [label = ''] = process.argv.slice(2);
const left = new Set<string>();
for await (const line of createInterface({ input: process.stdin })) {
  if (line.startsWith('+')) left.add(line.slice(1));
  else left.delete(line.slice(1));
}
for (const name of left) if (Number(name) > 1) killGroup(Number(name));
if (left.size > 0 && label !== '') {
  const { docker } = await connectToEngine();
  for (const ms of PAUSES_MS) {
    await sleep(ms);
    await removeLabelled(docker, label);
    await removeImages(docker, label);
  }
}
