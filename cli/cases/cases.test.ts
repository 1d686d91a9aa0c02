import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { validateXML } from 'xmllint-wasm';
import { TargetError } from '../../adapters/adapter.ts';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { harshnesses } from '../../engine/search/index.ts';
import type { CaseKind, OpenCaseTarget } from '../../reports/cases/kind.ts';
import { reporterNames } from '../../reports/reporters.ts';
import { errorsOf, itfSchema, junitSchema, sarifSchema } from '../../reports/testing/schemas.ts';
import { tabletproof } from '../testing/judging.ts';
import { caseTargets } from './targets.ts';
import { kind as toy } from './testing/toy.ts';

// Test files share their modules. The registry reads the table when it loads, so it must load before the toys are added.
await import('../targets/registry.ts');
const shipped = caseTargets.length;
afterAll(() => void caseTargets.splice(shipped));
caseTargets.push({ form: 'toy:LIMIT', load: async () => await import('./testing/toy.ts') });

const folder = tempFolder();

const at = (path: string): string => join(folder, path);
const read = (path: string): string => readFileSync(at(`report/${path}`), 'utf8');
const json = (path: string) => JSON.parse(read(path));
const FIXTURE = 'counterexamples/TOY-1/fixture.json';
const codeOf = async (...words: string[]) => (await tabletproof(words)).code;
const certify = (target: string, ...more: string[]) =>
  tabletproof([
    'certify',
    '--target',
    target,
    '--out',
    at('report'),
    '--no-history',
    '--reporter',
    reporterNames.join(),
    ...more,
  ]);

/** Registers a variant of the toy, and gives its scheme. */
function variant(changes: Partial<OpenCaseTarget>, ofKind: Partial<CaseKind> = {}): string {
  const scheme = `toy${caseTargets.length}`;
  const kind: CaseKind = {
    ...toy,
    ...ofKind,
    open: async (name, { cases: _, ...options }) => ({ ...(await toy.open(name, options)), ...changes }),
  };
  caseTargets.push({ form: `${scheme}:LIMIT`, load: async () => ({ kind }) });
  return scheme;
}

test('what this machine cannot try is said before the run, once for each remedy', async () => {
  const machineLimits = ['a power loss', 'a full disk'].map((what) => ({
    fault: what,
    what,
    remedy: 'install xfsprogs',
  }));
  const { err } = await certify(`${variant({ machineLimits })}:50`, '--bail');
  expect(err.split('\n')[1]).toBe('warning: this machine cannot try a power loss, or a full disk: install xfsprogs');
});

test('a new target gets shrinking and every report', async () => {
  const { code, out, err } = await certify('toy:50');
  expect(code).toBe(1);
  expect(json(FIXTURE).scenario).toEqual([50]);
  const files = [
    'report.md',
    'report.html',
    'report.sarif',
    'junit.xml',
    'summary.md',
    'counterexamples/TOY-1/trace.itf.json',
  ];
  for (const text of [out, err, ...files.map(read)]) expect(text).toContain('write 50');
  expect(read('badge.svg')).toContain('tabletproof toy: violates');
  expect(await codeOf('validate', at('report/report.json'), at(`report/${FIXTURE}`))).toBe(0);
  const replays = ['toy:50', 'toy:51', 'memory', 'backend:memory'].map((target) =>
    codeOf('replay', at(`report/${FIXTURE}`), '--target', target),
  );
  expect(await Promise.all(replays)).toEqual([1, 0, 65, 65]);
});

test('a violation of the last report stays while its case fails', { tags: 'long' }, async () => {
  const again = (...more: string[]) => codeOf('certify', '--target', 'toy:99', '--out', at('report'), ...more);
  await certify('toy:99');
  const first = read('report.json');
  expect([await again(), read('report.json')]).toEqual([1, first]);
  expect([await again('--runs', '1'), await again('--bail')]).toEqual([1, 1]);
  expect(await again('--runs', '1', '--no-history')).not.toBe(1);
});

test("a target's text is only text, in files that pass their schemas", { tags: 'long' }, async () => {
  const text = '<img src=x> ]]> ]]> \u001b[2J\n::error::x';
  const timeline = [{ atMs: 1, lane: text, text }];
  const describeCase = () => ({ steps: [[text]], columns: [text], setup: text, timeline });
  const properties = [{ id: 'TOY-1', title: text }];
  const { out } = await certify(
    `${variant({ properties, notChecked: [{ id: 'TOY-2', title: text, reason: text }] }, { describe: describeCase })}:50`,
  );
  expect(out).not.toMatch(/^\s*::|[^\P{Cc}\n]/mu);
  for (const file of ['report.html', 'report.md', 'counterexamples/TOY-1/trace.md'])
    expect(read(file)).not.toContain('<img');
  expect((await validateXML({ xml: read('junit.xml'), schema: junitSchema })).errors).toEqual([]);
  expect(errorsOf(sarifSchema(), json('report.sarif'))).toBeNull();
  expect(errorsOf(itfSchema, json('counterexamples/TOY-1/trace.itf.json'))).toBeNull();
});

test('a certificate says what has happened, and what is not promised', async () => {
  const scheme = variant({
    goals: [
      {
        situation: { id: 'zero', text: 'zero was stored' },
        decides: ['TOY-1'],
        cases: [{ id: 'zero', name: 'zero', scenario: [0] }],
      },
    ],
    check: () => ({ failures: [], exercised: { 'TOY-1': 1 }, situations: ['zero'] }),
    notChecked: [{ id: 'TOY-2', title: 'order is kept', reason: 'it is a set', subjects: ['clones'] }],
  });
  const { code, out } = await certify(`${scheme}:100`);
  expect([code, out.trim().split('\n').at(-1)]).toEqual([0, 'conforms; 1 promise not checked']);
  for (const text of [out, ...['report.json', 'report.md', 'report.html'].map(read)])
    for (const said of ['it is a set', 'zero was stored']) expect(text).toContain(said);
  expect(json('report.json').subjects).toMatchObject([{ subject: 'clones', verdict: 'not checked' }]);
  expect(await codeOf('validate', at('report/report.json'))).toBe(0);
});

test('a target that breaks off is closed, and no format is green', async () => {
  const close = vi.fn(async () => {});
  const run = () => Promise.reject(new TargetError('timeout', 'it is gone'));
  expect(await certify(`${variant({ run, close, properties: [] })}:100`)).toMatchObject({
    code: 2,
    err: expect.stringContaining('::error title=tabletproof::unknown: it is gone'),
  });
  expect(close).toHaveBeenCalledOnce();
  expect(read('junit.xml')).toContain('<error');
  expect(json('report.sarif').runs[0].invocations).toEqual([{ executionSuccessful: false }]);
});

test('Ctrl-C reports what was found, also while a run hangs', async () => {
  const close = vi.fn(async () => {});
  const exit = vi.spyOn(process, 'exit').mockImplementation(vi.fn<typeof process.exit>());
  const others = process.listeners('SIGINT');
  const run: OpenCaseTarget['run'] = async (_, { purpose }) => (purpose === 'search' ? [] : new Promise(() => {}));
  const target = `${variant({ run, close })}:0`;
  const ended = certify(target, '--bail');
  const interrupt = await vi.waitUntil(
    () => process.listeners('SIGINT').find((each) => !others.includes(each)),
    30_000,
  );
  await vi.waitFor(
    () => expect(json('report.json')).toMatchObject({ target, verdict: 'violates', complete: false }),
    30_000,
  );
  interrupt('SIGINT');
  expect((await ended).out).toContain('lost number');
  expect(json('report.json').interrupted.message).toBe('the run was interrupted');
  await vi.waitFor(() => expect(exit).toHaveBeenCalledWith(130));
  expect(close).toHaveBeenCalledBefore(exit);
  exit.mockRestore();
});

test('a replay does not pass unless its case has ended and its property is checked', async () => {
  writeFileSync(at('case.json'), JSON.stringify(toy.fixture.write([1], { property: 'TOY-1', kind: 'lost number' })));
  const schemes = [
    variant({ check: () => ({ failures: [], exercised: { 'TOY-1': 1 }, obstacle: 'it was cut short' }) }),
    variant({ check: () => ({ failures: [], exercised: {} }) }),
    variant({ notChecked: [{ id: 'TOY-1', title: 'kept', reason: 'it is a cache' }] }),
  ];
  for (const scheme of schemes) expect(await codeOf('replay', at('case.json'), '--target', `${scheme}:100`)).toBe(2);
});

test('beside a baseline only new failures count, and nothing conforms', { tags: 'long' }, async () => {
  expect((await certify('toy:50', '--baseline', 'toy:50')).code).toBe(0);
  expect(json('report.json')).toMatchObject({ verdict: 'unknown', baseline: { verdict: 'no worse' } });
  expect((await certify('toy:20', '--baseline', 'toy:50')).code).toBe(1);
});

test('the fixture of an old bug counts where the search misses it, and is not gone unless it was checked', async () => {
  const night = async (target: string, baseline: string) => {
    const { code } = await certify(
      target,
      '--baseline',
      baseline,
      '--old-bugs',
      at('old'),
      '--runs',
      '1',
      '--shrink',
      '0',
    );
    return [code, json('report.json').baseline.oldBugs[0].status];
  };
  const [large, small] = [60, 1].map((number) => variant({ arbitrary: fc.constant([number]) }));
  expect(await night(`${large}:50`, `${large}:50`)).toEqual([0, 'first seen']);
  expect(await night(`${small}:50`, `${small}:50`)).toEqual([0, 'seen']);
  expect(await night(`${small}:50`, `${small}:100`)).toEqual([1, 'seen']);
  const cutShort = variant({
    check: () => ({ failures: [], exercised: { 'TOY-1': 1 }, obstacle: 'it was cut short' }),
  });
  expect(await night(`${cutShort}:100`, `${cutShort}:100`)).toEqual([0, 'not tried']);
});

test('a loss that is listed for a power cut excuses none after a kill', async () => {
  const entry = { property: 'DU-1', kinds: ['lost number'], when: { fault: 'power' }, reason: 'no fsync' };
  const list = { kind: 'tabletproof-deviations', version: 1, profile: 'documented-3.4' };
  writeFileSync(at('known.json'), JSON.stringify({ ...list, deviations: [entry] }));
  const codeAfter = async (...faults: readonly number[]) => {
    const failures = faults.map((harshness) => ({ property: 'DU-1', kind: 'lost number', message: 'gone', harshness }));
    const check = () => ({ failures, exercised: { 'DU-1': 1, 'TOY-1': 1 } });
    const properties = ['DU-1', 'TOY-1'].map((id) => ({ id, title: 'it holds' }));
    const target = `${variant({ check, properties })}:100`;
    return (await certify(target, '--runs', '2', '--shrink', '0', '--deviations', at('known.json'))).code;
  };
  expect(await codeAfter(harshnesses.power)).toBe(0);
  expect(await codeAfter(harshnesses.power, harshnesses.kill)).toBe(1);
});

test.each([
  ['toy:'],
  ['toy:1', '--suite', 'quorum'],
  ['toy:1', '--baseline', 'memory'],
  ['toy:1', '--old-bugs', at('old')],
  ['toy:1', '--runs', 'unlimited'],
])('%s %s is refused', async (target, ...more) => expect((await certify(target, ...more)).code).toBe(64));

describe('shards', () => {
  const shard = (name: string, part: string, ...more: string[]) =>
    certify('toy:20', '--baseline', 'toy:50', '--shard', part, '--out', at(name), ...more);
  const merge = (...names: string[]) => tabletproof(['merge', ...names.map(at), '--out', at('report')]);

  test('give the report of the whole run', { tags: 'long' }, async () => {
    await certify('toy:20', '--baseline', 'toy:50');
    const { runs, commands, properties, baseline } = json('report.json');
    for (const index of [1, 2]) await shard(`parts/${index}`, `${index}/2`);
    rmSync(at('report'), { recursive: true });
    expect((await merge('parts')).code).toBe(1);
    expect(json('report.json')).toMatchObject({ runs, commands, properties, baseline });
    expect(json(FIXTURE).scenario).toEqual([20]);
    expect(await codeOf('validate', at('parts/1/shard.json'))).toBe(0);
  });

  test('are refused unless they are all of one run', { tags: 'long' }, async () => {
    await shard('one', '1/2');
    await shard('other', '2/2', '--seed', '2');
    expect(await merge('one')).toMatchObject({ code: 64, err: expect.stringContaining('missing: 2') });
    expect(await merge('one', 'other')).toMatchObject({ code: 64, err: expect.stringContaining('seed 2, not 1') });
  });
});

test('the architecture page shows this toy', () => {
  const source = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
  expect(source('../../engine/search/README.md')).toContain(
    source('./testing/toy.ts').replaceAll('../../../', '../../'),
  );
});
