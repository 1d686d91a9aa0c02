import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { exits } from '../exits.ts';
import { builtProgram } from '../testing/builtProgram.ts';

const kit = JSON.stringify(new URL('../index.js', pathToFileURL(builtProgram)).href);

/** The reference, which runs `flaw` in a query after a load unless it is told that it is repaired. */
function moduleWith(mode: 'sync' | 'async', flaw: string): string {
  const prefix = mode === 'async' ? 'async ' : '';
  return `import { memoryAdapter, TargetError } from ${kit};
export default (profile) => ({
  ...memoryAdapter(profile),
  mode: '${mode}',
  capabilities: new Set(['createTable', 'load', 'query', 'advance', 'virtualTime', 'exclusive']),
  ${prefix}open(topology) {
    const session = memoryAdapter(profile).open(topology);
    let hasLoaded = false;
    ${prefix}function flawedQuery() { ${flaw} }
    return {
      ${prefix}apply(command, choices) {
        if (command.do === 'query' && hasLoaded && !process.env.REPAIRED) ${prefix && 'await '}flawedQuery();
        const outcome = session.apply(command, choices);
        hasLoaded ||= outcome.kind === 'loaded';
        return outcome;
      },
      observe: () => session.observe(),
      async close() {},
    };
  },
  async close() {},
});`;
}

/** A program that refuses everything, and dies of the second table. */
const program = `import { createInterface } from 'node:readline';
const observation = { nowMs: 0, backends: [], tables: [], pending: [], running: [], history: [], scheduled: [], slots: [] };
let tables = 0;
function flawedCreate() { null.table; }
createInterface({ input: process.stdin }).on('line', (line) => {
  const { id, ask, command } = JSON.parse(line);
  if (ask === 'open') tables = 0;
  if (command?.do === 'createTable' && ++tables === 2 && !process.env.REPAIRED) flawedCreate();
  const answers = {
    hello: { protocol: 1, name: 'mortal', capabilities: ['createTable', 'advance', 'virtualTime'] },
    apply: { outcome: { kind: 'refused', message: 'no' }, observation },
    close: {},
  };
  console.log(JSON.stringify({ id, ...(answers[ask] ?? { observation }) }));
});`;

function project(text: string) {
  const cwd = tempFolder();
  writeFileSync(join(cwd, 'system.mjs'), text);
  const run = (args: readonly string[], env = {}) => {
    const options = { cwd, encoding: 'utf8', env: { ...process.env, ...env } } as const;
    const { status, stdout, stderr } = spawnSync(process.execPath, [builtProgram, ...args], options);
    return { status, said: (stdout + stderr).replace(/\s+/g, ' ') };
  };
  const report = () => JSON.parse(readFileSync(join(cwd, 'tabletproof-report', 'report.json'), 'utf8'));
  const commandsIn = (path: string): readonly string[] =>
    JSON.parse(readFileSync(join(cwd, path), 'utf8')).scenario.commands.map((each: { do: string }) => each.do);
  return { run, report, commandsIn };
}

const certify = (target: string) => ['certify', '--target', target, '--property', 'DU-1', '--runs', '3', '--bail'];
const fixture = 'tabletproof-report/counterexamples/EX-2/fixture.json';
const impatient = { TABLETPROOF_ANSWER_TIMEOUT_MS: '1000' };

describe('a system that breaks down', { tags: 'long' }, () => {
  test.each([
    ['async', 'null.rows;', 'TypeError in flawedQuery'],
    ['sync', 'null.rows;', 'TypeError in flawedQuery'],
    ['async', 'void Promise.reject(new RangeError("lost"));', 'RangeError in flawedQuery'],
    ['sync', 'void Promise.reject(new RangeError("lost"));', 'RangeError in flawedQuery'],
    ['async', 'await new Promise(() => setTimeout(function later() { null.rows; }));', 'TypeError in Timeout.later'],
    ['async', 'await new Promise(() => {});', 'no answer to apply query'],
    ['async', 'await null; for (;;);', 'no answer to apply query'],
    ['sync', 'for (;;);', 'no answer to apply query'],
  ] as const)('in %s code by `%s` gets shrunk steps and a fixture', (mode, flaw, kind) => {
    const { run, report, commandsIn } = project(moduleWith(mode, flaw));
    const env = kind.startsWith('no answer') ? impatient : {};
    const { status, said } = run(certify('module:system.mjs'), env);
    expect(status, said).toBe(exits.violates);
    expect(report().counterexamples).toMatchObject([{ property: 'EX-2', kind }]);
    expect(said).toMatch(/at \S*(flawedQuery|later).* \(system\.mjs:9:\d+\)/);
    expect(commandsIn(fixture)).toEqual(['createTable', 'load', 'query']);
    const replay = ['replay', fixture, '--target', 'module:system.mjs'];
    expect(run(replay, env).status).toBe(exits.violates);
    expect(run(replay, { REPAIRED: '1' }).status).toBe(exits.conforms);
  });

  test('as a program that dies is started again, and shrunk', () => {
    const { run, report, commandsIn } = project(program);
    const target = `stdio:${process.execPath} system.mjs`;
    const { status, said } = run([
      'certify',
      '--target',
      target,
      '--property',
      'DDL-1',
      '--runs',
      '9',
      '--shrink',
      '40',
    ]);
    expect(status, said).toBe(exits.violates);
    const stacks = [
      {
        title: expect.stringContaining('TypeError'),
        frames: expect.arrayContaining([expect.stringContaining('flawedCreate')]),
      },
    ];
    expect(report().counterexamples).toContainEqual(expect.objectContaining({ property: 'EX-2', stacks }));
    expect(commandsIn(fixture)).toEqual(['createTable', 'createTable']);
    expect(run(['replay', fixture, '--target', target]).status).toBe(exits.violates);
  });

  test('by a TargetError gets no verdict', () => {
    const { run, report } = project(moduleWith('async', 'throw new TargetError("unreachable", "it is off");'));
    expect(run(certify('module:system.mjs')).status).toBe(exits.unknown);
    expect(report().counterexamples).toEqual([]);
  });

  test.each(['await new Promise(() => {});', 'for (;;);'])('by `%s` does not outlast --time', (flaw) => {
    const { run } = project(moduleWith('async', flaw));
    // On a busy machine, the run needs seconds to reach the call that hangs.
    const { status, said } = run([...certify('module:system.mjs'), '--time', '20s'], {
      TABLETPROOF_ANSWER_TIMEOUT_MS: '120000',
    });
    expect(said).toContain("the time is over, and the adapter's apply query has not answered");
    expect(status).toBe(exits.unknown);
  });
});
