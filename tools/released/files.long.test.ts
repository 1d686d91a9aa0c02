import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openClient } from '../../adapters/testing/servers.ts';
import { builtProgram } from '../../cli/testing/builtProgram.ts';
import { tabletproof } from '../../cli/testing/judging.ts';
import watchSchema from '../../fixtures/schemas/watch.schema.json' with { type: 'json' };
import { membersIn } from './membersIn.ts';
import { startProgram } from './startProgram.ts';

/**
 * Files that an earlier version has written are opened by today's program, and say what they said then. What fails here has broken
 * files that users keep: mend the reading, not the sample. `fixtures/released/1/README.md` tells how the samples were made.
 */

const released = join(import.meta.dirname, '..', '..', 'fixtures', 'released', '1');
const at = (...path: readonly string[]): string => join(released, ...path);
const json = (...path: readonly string[]) => JSON.parse(readFileSync(at(...path), 'utf8'));

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'tabletproof-released-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('a fixture or law passes on the reference and fails for the fault that it was made for', () => {
  test.each(readdirSync(at('cases')))('%s', async (name) => {
    const { mutant, property, properties = [property], divergence } = json('cases', name);
    const replay = ['replay', at('cases', name), '--format', 'json'];
    const sound = await tabletproof(replay);
    expect(JSON.parse(sound.out).fixtures).toEqual([{ path: at('cases', name), verdict: 'pass', failures: [] }]);
    const faulty = await tabletproof([...replay, '--target', `memory:${mutant}`]);
    const [{ verdict, failures }] = JSON.parse(faulty.out).fixtures;
    expect([sound.code, faulty.code, verdict]).toEqual([0, 1, 'fail']);
    const found = failures.map((failure: { readonly property: string }) => failure.property);
    expect(found).toEqual(expect.arrayContaining(properties));
    if (divergence !== undefined) expect(failures[0].kind).toBe(divergence);
  });
});

test('files of every kind are what they were', async () => {
  const written = ['cluster_snapshot.yaml', 'containers-shared-data.yaml', 'containers.yaml', 'everyCommand.json'];
  const more = ['everyObject.json', 'faults.yaml', 'known.yaml'];
  const runs = ['tabletRun', 'snapshotRun'].flatMap((run) => [at(run, 'report.json'), at(run, 'recording.jsonl.gz')]);
  const paths = [...written, ...more].map((name) => at('written', name));
  const { out } = await tabletproof(['validate', ...paths, ...runs, '--format', 'json']);
  const { files }: { files: readonly { kind: string; error?: string }[] } = JSON.parse(out);
  expect(files.map(({ kind, error }) => error ?? kind)).toEqual([
    'cluster snapshot file',
    'cluster in containers',
    'cluster in containers',
    'scenario',
    'scenario',
    'faults by hooks',
    'known deviations',
    ...['report', 'recording', 'report', 'recording'],
  ]);
});

interface Judged {
  readonly properties: readonly { readonly id: string; readonly verdict: string }[];
  readonly counterexamples: readonly { readonly property: string; readonly kind: string }[];
}

const verdictsOf = ({ properties }: Judged) => Object.fromEntries(properties.map(({ id, verdict }) => [id, verdict]));
const failuresOf = ({ counterexamples }: Judged) => counterexamples.map(({ property, kind }) => `${property}: ${kind}`);

describe.each([
  ['tabletRun', 'replication'],
  ['snapshotRun', 'snapshot'],
])('the recording of %s', (run, suite) => {
  const judge = (...more: readonly string[]) => {
    const target = `recording:${at(run, 'recording.jsonl.gz')}`;
    const args = ['--suite', suite, '--format', 'json', '--out', join(folder, run), ...more];
    return tabletproof(['certify', '--target', target, ...args]);
  };

  test('has the verdicts of the report that was written then', async () => {
    const { code, out } = await judge();
    const [before, now]: [Judged, Judged] = [json(run, 'report.json'), JSON.parse(out)];
    // What had nothing to judge then may have something today.
    const mayPass = (verdict: string) =>
      verdict === 'vacuous' ? expect.stringMatching(/^(?:vacuous|pass)$/) : verdict;
    const expected = Object.entries(verdictsOf(before)).map(([id, verdict]) => [id, mayPass(verdict)]);
    // That pass was wrong: both restores of the run are excused.
    const corrected = run === 'snapshotRun' ? { 'SJ-17': 'vacuous' } : {};
    expect(verdictsOf(now)).toMatchObject({ ...Object.fromEntries(expected), ...corrected });
    expect(failuresOf(now)).toEqual(expect.arrayContaining(failuresOf(before)));
    expect(code).toBe(1);
  });

  test('violates nothing but the known deviations that were written then, once each has its reason', async () => {
    const known = join(folder, `${run}.yaml`);
    writeFileSync(
      known,
      readFileSync(at(run, 'deviations.yaml'), 'utf8').replaceAll('reason: ""', 'reason: it is old'),
    );
    const { out } = await judge('--deviations', known);
    const { counterexamples } = JSON.parse(out);
    expect(counterexamples.length).toBeGreaterThan(0);
    for (const counterexample of counterexamples) expect(counterexample).toMatchObject({ tolerated: true });
  });
});

test('what watch prints is still described by its schema, and has the members that it had', async () => {
  const lines = (text: string): unknown[] =>
    text
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line));
  const then = lines(readFileSync(at('watch.jsonl'), 'utf8'));
  const isEvent = new Ajv2020({ discriminator: true, strictTypes: false }).compile(watchSchema);
  for (const event of then) expect(isEvent(event), JSON.stringify(isEvent.errors)).toBe(true);
  const server = await startProgram(builtProgram, ['--clock', 'real', '--mutant', 'total-counts-one-database']);
  const { out } = await tabletproof(['watch', '--target', server.url, '--once', '--format', 'json']);
  await server.end();
  expect(membersIn(lines(out))).toEqual(expect.arrayContaining(membersIn(then)));
});

describe('a data folder', () => {
  test.each(['tablets', 'sharedData'])('of %s is gone on with', async (name) => {
    const { args, answers } = json(name, 'answers.json');
    const copy = join(folder, name);
    cpSync(at(name), copy, { recursive: true });
    const server = await startProgram(builtProgram, [...args, '--data-dir', copy]);
    const client = await openClient(server);
    try {
      for (const { sql, ...before } of answers)
        expect(rowsOf(await client.query(sql)).filter(isOfUser), sql).toEqual(rowsOf(before));
    } finally {
      await client.close();
      await server.end();
    }
  });

  /** SHOW DATABASES did not list those of the system. */
  function isOfUser(row: object): boolean {
    return !('Database' in row && ['information_schema', 'sys'].includes(String(row.Database)));
  }

  interface Answer {
    readonly columns: readonly string[];
    readonly rows: readonly (readonly (string | null)[])[];
  }

  /** By the names of the columns. The port is another one each time, and the time of a start was left empty then. */
  function rowsOf({ columns, rows }: Answer) {
    return rows.map((row) =>
      Object.fromEntries(
        columns.map((column, nth) => [column, /^(?:QueryPort|StartTime)$/.test(column) ? 'any' : row[nth]]),
      ),
    );
  }
});
