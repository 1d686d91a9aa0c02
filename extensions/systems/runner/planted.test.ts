/** Plants each kind of anomaly at random places of sound histories. The checkers must find it, and give it its name. */
import * as fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import { isWhole, testSeed } from '../../../adapters/testing/effort.ts';
import type { AnsweredWrite, EditedHistory, Read } from '../testing/editedHistory.ts';
import { soundHistory } from '../testing/editedHistory.ts';

/** Each way to plant one anomaly in a history. */
type Places = (history: EditedHistory) => readonly (() => void)[];

const isOk = ({ answer }: AnsweredWrite): boolean => answer.value === 'ok';
const isOwn = ({ node }: Read): boolean => node === undefined;
const after = (line: number) => (read: Read) => read.called > line;
const without = (reads: readonly Read[], item: string): void => {
  for (const { items } of reads) items.delete(item);
};

/** The ids that were acknowledged before the last, which alone shows whether a node is up to date. */
const olderIds = (history: EditedHistory) => history.writes('write').filter(isOk).slice(0, -1);

/** The last changes of keys that had another value before. */
function lastChanges(history: EditedHistory, method: string) {
  const changes = history.writes('putKey', 'deleteKey');
  return changes.flatMap((change) => {
    const [previous, last] = changes.filter(({ key }) => key === change.key).slice(-2);
    const isWanted = last === change && change.method === method && isOk(change) && previous?.method === 'putKey';
    return isWanted ? [{ change, previous }] : [];
  });
}

/** The reads that are chosen show the value of a key that its last change has replaced. */
function undone(method: string, isChosen: (read: Read) => boolean): Places {
  return (history) =>
    lastChanges(history, method).map(({ change, previous }) => () => {
      const reads = history.reads('keys').filter(after(change.answered)).filter(isChosen);
      without(reads, change.item);
      for (const { items } of reads) items.add(previous.item);
    });
}

/** The reads that are chosen lack an id, from one of the later faults on. */
function dropped(isChosen: (read: Read) => boolean): Places {
  return (history) =>
    olderIds(history).flatMap(({ item, answered }) =>
      [answered, ...history.faults.filter((line) => line > answered)].map(
        (line) => () => without(history.reads('ids').filter(after(line)).filter(isChosen), item),
      ),
    );
}

/** The reads that are chosen have stopped following the writes. */
function behind(isChosen: (read: Read) => boolean): Places {
  return (history) =>
    olderIds(history).map(({ called }) => () => {
      const later = history.writes('write').filter((write) => write.called >= called);
      for (const { item } of later) without(history.reads('ids').filter(isChosen), item);
    });
}

const oneStaleRead: Places = (history) =>
  history
    .reads('ids')
    .filter((read) => isOwn(read) && !history.isAmongLast(read))
    .flatMap((read) =>
      olderIds(history).flatMap(({ item, answered }) => (answered < read.called ? () => without([read], item) : [])),
    );

const invented: Places = (history) =>
  [...history.reads('ids'), ...history.reads('keys')]
    .filter((read) => isOwn(read) && read.called > history.began)
    .map((read) => () => void read.items.add('k1=never written'));

const calledFailed: Places = (history) =>
  olderIds(history)
    .filter((write) => !history.endsWait(write))
    .map(
      ({ answer }) =>
        () =>
          void Object.assign(answer, { value: 'failed' }),
    );

const acknowledgedAlone: Places = (history) =>
  history
    .writes('write')
    .filter((write) => history.stoppedDuring(write) > 1)
    .map(
      ({ answer }) =>
        () =>
          void Object.assign(answer, { value: 'ok' }),
    );

const keptByOneNode: Places = (history) =>
  history
    .writes('write')
    .filter(({ item, answer }) => answer.value === 'unknown' && history.reads('ids').at(-1)?.items.has(item))
    .map(
      ({ item }) =>
        () =>
          without(
            history.reads('ids').filter(({ node }) => node !== 'b'),
            item,
          ),
    );

const [everywhere, onB] = [() => true, ({ node }: Read) => node === 'b'];

const anomalies: readonly [finding: string, what: string, Places, promises?: object][] = [
  ['DU-1 acknowledged write lost', 'an id is gone', dropped(everywhere)],
  ['DU-1 acknowledged write lost', 'an id is gone behind stale reads', dropped(everywhere), { staleReads: true }],
  ['DU-1 acknowledged write lost', 'an old value is back', undone('putKey', everywhere)],
  ['DU-1 deleted key is back', 'a deletion is undone', undone('deleteKey', everywhere)],
  ['DU-1 stale read', 'one read lacks an id', oneStaleRead],
  ['DU-1 late read (must recur)', 'reads that may lag stay behind', behind(isOwn), { staleReads: true }],
  ['WQ-6 invented data', 'a read has an item of nobody', invented],
  ['WQ-6 failed write read', 'a stored write is called failed', calledFailed],
  ['WQ-13 acknowledged without a quorum', 'a lone node acknowledges', acknowledgedAlone],
  ['SC-24 replica lost writes', 'one node lacks an old id', dropped(onB)],
  ['SC-24 replica lost writes', 'one node keeps an old value', undone('putKey', onB)],
  ['SC-24 replica keeps a deleted key', 'one node misses a deletion', undone('deleteKey', onB)],
  ['SC-24 node does not catch up (must recur)', 'one node stays behind', behind(onB)],
  ['CL-4 copies differ', 'one node has an unacknowledged write', keptByOneNode],
];

const histories: EditedHistory[] = [];

beforeAll(async () => {
  for (let nth = 0; nth < (isWhole ? 20 : 3); nth += 1) histories.push(await soundHistory(testSeed + nth));
}, 120_000);

test('the histories are sound as they were recorded', { tags: 'long' }, () => {
  expect(histories.flatMap((history) => history.findings())).toEqual([]);
});

test.each(anomalies)('%s, where %s', { tags: 'long' }, async (finding, _, placesIn, promises) => {
  const plantable = histories.filter((history) => placesIn(history).length > 0);
  const property = fc.property(fc.constantFrom(...plantable), fc.noBias(fc.nat()), (sound, pick) => {
    const history = sound.copy(promises);
    const places = placesIn(history);
    places[pick % places.length]?.();
    // A loss that begins with an empty disk is named for that.
    expect(history.findings()[0]?.replace('empty disk copied', 'acknowledged write lost')).toBe(finding);
  });
  await fc.assert(property, { seed: testSeed, numRuns: isWhole ? 200 : 15 });
});
