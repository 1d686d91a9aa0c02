import { once } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';

/** What the engine was asked for in the last moment may appear a little later. */
const ROUNDS = 5;
const PAUSE_MS = 1_000;

const [label] = process.argv.slice(2);
process.stdin.resume();
await once(process.stdin, 'close');

// Not before: it takes seconds, and mostly it is never needed.
const { openRuntime, removeLabelled } = await import('./runtime.ts');
const client = await openRuntime();
for (let round = 0; label !== undefined && round < ROUNDS; round += 1) {
  await removeLabelled(client, label);
  await wait(PAUSE_MS);
}
