import { setTimeout as wait } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { finishTask, submitTasks, type Task, taskTypes } from '../../../simulation/wire/messages/agent.ts';
import { decode, encode } from '../../../simulation/wire/thrift.ts';
import { BackendLink } from './backendLink.ts';
import { admitDownload } from './downloads.ts';

const creation = (tabletId: number, partitionId: number): Task => ({
  type: taskTypes.create,
  signature: tabletId,
  create: { tabletId, partitionId, version: 1, schema: { hash: 1 } },
});
const publication = (transactionId: number, partitionId: number): Task => ({
  type: taskTypes.publish,
  signature: transactionId,
  publish: { transactionId, partitions: [{ partitionId, version: 2 }] },
});

function linked(alterMs = 0) {
  const [link, late]: [BackendLink, number[]] = [new BackendLink(new Map(), alterMs), []];
  const signaturesIn = (body: Buffer) => decode(submitTasks.arguments, body).argument.map(({ signature }) => signature);
  const submit = (...argument: readonly Task[]) =>
    link
      .toBackend(submitTasks.name, encode(submitTasks.arguments, { argument }), (_, body) =>
        late.push(...signaturesIn(body)),
      )
      .then(signaturesIn);
  return { link, late, submit };
}

test('a stalled publication is taken out of its batch, and delivered once when the stall ends', async () => {
  const { link, late, submit } = linked();
  await submit(creation(11, 10), creation(21, 20));
  link.switches.turn('stallPublish', true, [11]);

  expect(await submit(publication(1, 10), publication(2, 20), creation(31, 30))).toEqual([2, 31]);
  expect([await submit(publication(1, 10)), late]).toEqual([[], []]);
  link.switches.heal();
  await wait(0);
  expect(late).toEqual([1]);
});

test('a backend that is killed does not get the tasks that were held for it', async () => {
  const { link, late, submit } = linked();
  link.switches.turn('stallPublish', true);
  await submit(publication(1, 10));
  link.forget();
  link.switches.heal();
  await wait(0);

  expect([late, await submit(publication(1, 10))]).toEqual([[], [1]]);
});

test('an alter task is held for its time, and delivered once', async () => {
  const { late, submit } = linked(5);
  const alter: Task = { type: taskTypes.alter, signature: 12, alter: { baseTabletId: 11, tabletId: 12, version: 1 } };

  expect([await submit(creation(12, 10), alter), await submit(alter)]).toEqual([[12], []]);
  await expect.poll(() => late).toEqual([12]);
  expect(await linked().submit(alter)).toEqual([12]);
});

test('only the answers to publications and clones are lost', async () => {
  const { link } = linked();
  link.switches.turn('loseAnswers', true);
  const about = { backend: { host: 'b', agentPort: 1, httpPort: 2 }, signature: 1, status: { code: 0 } };
  const answers = [taskTypes.publish, taskTypes.clone, taskTypes.create].map((type) =>
    link.fromBackend(finishTask.name, encode(finishTask.arguments, { argument: { ...about, type } }), () => {}),
  );

  expect((await Promise.allSettled(answers)).map(({ status }) => status)).toEqual([
    'rejected',
    'rejected',
    'fulfilled',
  ]);
});

test('a download hangs by its destination, and fails by its source too', async () => {
  const request =
    'GET /api/_tablet/_download?token=4c9e&type=V2&file=/srv/be/disk0/snapshot/20261231163000.0.20//10019/1428331/ HTTP/1.1\r\n';
  const [destination, source] = [linked().link, linked().link];
  destination.switches.turn('stallClones', true);
  const admitted = admitDownload(request, destination, source, 0).then(
    () => 'passes',
    () => 'fails',
  );

  expect(await Promise.race([admitted, wait(20, 'hangs')])).toBe('hangs');
  source.switches.turn('failClones', true, [10019]);
  destination.switches.heal();
  expect(await admitted).toBe('fails');
  await expect(admitDownload(request.replace('10019', '10020'), destination, source, 0)).resolves.toBeUndefined();
});

test('only the drops of the named tablets are delayed', async () => {
  const { link, submit } = linked();
  link.switches.turn('delayDrops', true, [11]);
  const drop = (signature: number) => ({ ...creation(signature, 10), type: taskTypes.drop });
  expect([await submit(creation(11, 10)), await submit(drop(11), drop(12))]).toEqual([[11], [12]]);
  link.forget();
});
