// Runs the simulated worlds of one thread, for `runner/simulated/threads.ts`.

import { parentPort, workerData } from 'node:worker_threads';
import { forwardSecrets } from '../../../adapters/secrets/known.ts';
import { unsimulated } from '../../../adapters/simulator/process.ts';
import { PULSE_MS, type ThreadData, type ThreadRequest } from '../runner/simulated/threads.ts';
import { Worlds } from '../runner/simulated/worlds.ts';
import { simulatedDriver } from './simulated.ts';

const { file, pulse }: ThreadData = workerData;
const worlds = new Worlds(simulatedDriver(file));

async function answer(request: ThreadRequest): Promise<void> {
  try {
    const result = await (request[0] === 'play' ? worlds.play(request[1]) : worlds.describe(request[1]));
    parentPort?.postMessage(['result', result]);
  } catch (error) {
    parentPort?.postMessage(['error', error]);
  }
}

forwardSecrets((noted) => unsimulated(() => parentPort?.postMessage(['secret', noted])));
setInterval(() => Atomics.add(pulse, 0, 1), PULSE_MS).unref();
parentPort?.on('message', answer);
