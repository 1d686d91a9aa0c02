// Reads `started ID` and `ended ID` until its input closes. Then it kills the groups that are left, and removes the scratch folder.
import { rmSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { killDaemons, signalTree } from './processTree.ts';

const [folder] = process.argv.slice(2);
const leaders = new Set<number>();
for await (const line of createInterface({ input: process.stdin })) {
  const [event, id] = line.split(' ');
  if (event === 'started' && Number(id) > 1) leaders.add(Number(id));
  else leaders.delete(Number(id));
}
for (const leader of leaders) signalTree(leader, 'SIGKILL');
if (folder !== undefined) {
  killDaemons(folder);
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
}
