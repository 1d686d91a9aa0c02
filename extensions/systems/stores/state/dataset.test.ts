/** Which reads the overlapping writes of one key allow. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { testSeed } from '../../../../adapters/testing/effort.ts';
import { keys } from '../workloads/keys.ts';
import { countWith } from './copies.ts';
import { Dataset, nameOf, type Write } from './dataset.ts';

/** The history of the key `k`. The write `-` deletes it, and a read of `-` lacks it. */
class Register {
  readonly set = new Dataset(keys);
  readonly #shown = new Map<string | undefined, readonly string[]>();
  #line = 0;

  send(value: string): Write {
    return this.set.send({ key: 'k', item: value === '-' ? undefined : `k=${value}` }, ++this.#line, 0);
  }

  answer(write: Write, answer: Write['answer']): void {
    write.answer = answer;
    if (answer === 'ok') this.set.markDue(write, ++this.#line, 0);
  }

  /** Sends these writes at once, and then acknowledges them. */
  together(...values: readonly string[]): readonly Write[] {
    const writes = values.map((value) => this.send(value));
    for (const write of writes) this.answer(write, 'ok');
    return writes;
  }

  beginRead(): number {
    return ++this.#line;
  }

  /** Gives the names of the writes that the read lacks. */
  read(value: string, call = this.beginRead(), node?: string): readonly string[] {
    const [before, now] = [this.#shown.get(node) ?? [], value === '-' ? [] : [`k=${value}`]];
    const [added, removed] = before[0] === now[0] ? [[], []] : [now, before];
    this.#shown.set(node, now);
    this.set.read(node, { type: 'answer', call, added, removed }, ++this.#line);
    if (node === undefined) this.set.orderBy(this.set.copy());
    return this.set.copy(node).lacks().map(nameOf);
  }
}

function afterOverlap(...values: readonly string[]): Register {
  const register = new Register();
  register.together('old');
  register.together(...values);
  return register;
}

test.each([
  ['a', 'b'],
  ['b', 'a'],
  ['a', '-'],
  ['-', 'a'],
])('of the overlapping %s and %s either may stay, but not each in turn', (one, other) => {
  for (const [first = '', second = ''] of [
    [one, other],
    [other, one],
  ]) {
    const register = afterOverlap(one, other);
    expect([register.read(first), register.read(first)]).toEqual([[], []]);
    const lacking = [first === '-' ? 'the deletion of k' : `k=${first}`];
    expect(register.read(second, undefined, 'follower')).toEqual(lacking);
    expect(register.read(second)).toEqual(lacking);
  }
});

test('the value before overlapping writes must not stay', () => {
  expect(afterOverlap('a', 'b').read('old')).toEqual(['k=b']);
});

test('a write with an unknown outcome may arrive after a later one, but one that has failed may not', () => {
  const register = afterOverlap();
  const deletion = register.send('-');
  register.answer(register.send('late'), 'unknown');
  register.together('new');
  expect([register.read('new'), register.read('late'), register.read('-')]).toEqual([[], [], []]);
  register.answer(deletion, 'failed');
  expect(register.read('-')).toEqual(['k=new']);
});

test('replicas that hold different overlapping writes do not count for each other', () => {
  const register = new Register();
  const writes = register.together('a', 'b');
  const holders = () => writes.map((write) => countWith(write, register.set.nodeCopies(0)));
  register.read('a', undefined, 'one');
  register.read('b', undefined, 'other');
  expect(holders()).toEqual([1, 1]);
  register.read('a', undefined, 'other');
  expect(holders()).toEqual([2, 2]);
});

test('no read of a register that applies each call at some instant lacks anything', async () => {
  const call = fc.constantFrom('put', 'put', 'delete', 'late put', 'late delete', 'refused delete', 'read', 'read');
  const picks = fc.array(fc.nat(), { minLength: 40, maxLength: 40 });
  const property = fc.property(fc.array(call, { maxLength: 12, size: 'max' }), picks, (calls, order) => {
    const register = new Register();
    let stored = '-';
    function* life(sort: (typeof calls)[number], nth: number): Generator<void> {
      if (sort === 'read') {
        const line = register.beginRead();
        yield;
        const seen = stored;
        yield;
        expect(register.read(seen, line)).toEqual([]);
        return;
      }
      const value = sort.endsWith('put') ? `v${nth}` : '-';
      const write = register.send(value);
      if (sort.startsWith('late')) register.answer(write, 'unknown');
      yield;
      if (sort !== 'refused delete') stored = value;
      yield;
      if (!sort.startsWith('late')) register.answer(write, sort === 'refused delete' ? 'failed' : 'ok');
    }
    const lives = calls.map(life);
    for (const pick of order) {
      const place = pick % Math.min(4, lives.length);
      if (lives[place]?.next().done) lives.splice(place, 1);
    }
  });
  await fc.assert(property, { seed: testSeed, numRuns: 2000 });
});
