import { setImmediate as turn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { companiesOn, type Deed } from './company.ts';

const companyOf = companiesOn({ journal: undefined, tell: () => undefined });

function counted() {
  const done: string[] = [];
  const deed = (address: string) => async (): Promise<Deed> => {
    done.push(address);
    return { outcome: { kind: 'done' }, address };
  };
  return { done, deed };
}

test('a command about the cluster waits for all of a batch, is carried out once, and all learn how it has ended', async () => {
  const batch = {};
  const [one, other] = [companyOf(batch).join(), companyOf(batch).join()];
  const { done, deed } = counted();
  const first = one.carryOut(deed('first'));
  await turn();
  expect(done).toEqual([]);
  const both = await Promise.all([first, other.carryOut(deed('second'))]);
  expect([done, both.map(({ address }) => address)]).toEqual([['first'], ['first', 'first']]);
});

test('nobody waits for a member that has left, and the last one knows that it is', async () => {
  const company = companyOf({}).join().join();
  const waiting = company.carryOut(counted().deed('alone'));
  expect(company.leave()).toBe(false);
  expect((await waiting).address).toBe('alone');
  expect(company.leave()).toBe(true);
});

test('a failure of the command is that of all', async () => {
  const company = companyOf({}).join().join();
  const fail = () => Promise.reject(new Error('gone'));
  const ends = await Promise.allSettled([company.carryOut(fail), company.carryOut(fail)]);
  expect(ends.map(({ status }) => status)).toEqual(['rejected', 'rejected']);
});

test('scenarios without a batch do not wait for each other', async () => {
  const [one] = [companyOf(undefined).join(), companyOf(undefined).join()];
  expect(one.isCrowded).toBe(false);
  expect((await one.carryOut(counted().deed('own'))).address).toBe('own');
});
