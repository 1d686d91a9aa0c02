import { once } from 'node:events';
import { receiveMessageOnPort } from 'node:worker_threads';
import { expect, onTestFinished, test } from 'vitest';
import { simulated } from './testing/differential.ts';

test('the end of a process closes the channels that it has made, and no others', async () => {
  const ofThread = new MessageChannel();
  onTestFinished(() => ofThread.port1.close());
  const { closed } = await simulated(() => {
    ofThread.port1.postMessage('from within');
    return { closed: once(new MessageChannel().port2, 'close') };
  });
  await closed;
  ofThread.port1.postMessage('afterwards');
  const next = () => receiveMessageOnPort(ofThread.port2)?.message;
  expect([next(), next()]).toEqual(['from within', 'afterwards']);
});
