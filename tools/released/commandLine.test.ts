import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { tabletproof } from '../../cli/testing/judging.ts';
import commandLine from '../../fixtures/released/1/commandLine.json' with { type: 'json' };
import names from '../../fixtures/released/1/names.json' with { type: 'json' };
import { clauses, commandKinds, mutants, profileNames, properties, suites } from '../../index.ts';
import { membersIn } from './membersIn.ts';

/**
 * Scripts that were written against version 1 still work: its command lines are accepted, end with the same exit codes, and print JSON
 * with the same members; and every name is known that stands in scripts, files and dashboards.
 */

const root = join(import.meta.dirname, '..', '..');

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'tabletproof-command-line-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test.each(commandLine.accepted.map((args) => ({ line: args.join(' '), args })))('$line', async ({ args }) => {
  // What is unknown is told before anything is done, the first of it only.
  const { code, err } = await tabletproof([...args, '--no-such-flag']);
  expect(err).toMatch(/^error: unknown option '--no-such-flag'/);
  expect(code).toBe(64);
});

test.each(commandLine.answered.map((then) => ({ line: then.args.join(' '), ...then })))(
  '$line ends with $code',
  { tags: 'long' },
  async ({ args, code, document }) => {
    const said = await tabletproof(args.map((arg) => (arg === 'OUT' ? join(folder, 'out') : arg)));
    expect(said.code).toBe(code);
    if (document !== undefined)
      expect(membersIn(JSON.parse(said.out))).toEqual(expect.arrayContaining(membersIn(document)));
  },
);

describe('every name is known', () => {
  test.each([
    ['properties', names.properties, properties.map(({ id }) => id)],
    ['clauses', names.clauses, clauses.map(({ id }) => id)],
    ['suites', names.suites, suites],
    ['profiles', names.profiles, profileNames],
    ['planted faults', names.mutants, mutants.map(({ name }) => name)],
    ['commands', names.commands, commandKinds],
  ])('of %s', (_what, then, now) => {
    expect(now).toEqual(expect.arrayContaining(then));
  });

  test('of deviation lists', () => {
    const lists = readdirSync(join(root, 'fixtures', 'deviations'));
    expect(lists).toEqual(expect.arrayContaining(names.deviations.map((name) => `${name}.yaml`)));
  });

  test('of small scopes', async () => {
    const { scopes } = JSON.parse((await tabletproof(['explore', '--list', '--format', 'json'])).out);
    expect(scopes).toEqual(expect.arrayContaining(names.scopes.map((name) => expect.objectContaining({ name }))));
  });

  // Files of known deviations name the kinds in which a property fails, dashboards the metrics.
  test.each([
    ['kinds of failures', names.kinds, 'properties'],
    ['environment variables', names.environment, 'cli'],
    ['metrics', names.metrics, 'extensions/operators'],
  ])('of %s', (_what, then, folder) => {
    const sources = readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith('.ts') && !path.endsWith('.test.ts'))
      .map((path) => readFileSync(join(root, folder, path), 'utf8'))
      .join('\n');
    expect(then.filter((name) => !sources.includes(`'${name}'`) && !sources.includes(`"${name}"`))).toEqual([]);
  });
});
