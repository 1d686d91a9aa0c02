import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import type { AsyncAdapter, Observation } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { connectProgram } from '../../adapters/stdio/adapter.ts';
import { wireObservation } from '../../adapters/stdio/wireObservation.ts';
import { closeAfterTest, tempFolder } from '../../adapters/testing/cleanup.ts';
import { sampled } from '../../adapters/testing/effort.ts';
import { drawCommand, drawTopology, seeded } from '../../adapters/testing/scenarios.ts';
import { drawSharedDataCommand, drawSharedDataTopology } from '../../adapters/testing/sharedDataScenarios.ts';
import { profiles } from '../../model/profile.ts';
import { at } from '../../model/util/vector.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import type { SharedDataView } from '../../model/views/sharedData.ts';
import { exits } from '../exits.ts';
import { builtProgram } from '../testing/builtProgram.ts';
import { certify, tabletproof } from '../testing/judging.ts';
import { builtReference } from './testing/builtReference.ts';

const profile = profiles['documented-3.4'];

/** A target that answers each request by what a piece of JavaScript makes of it. */
function answering(body: string): string {
  const code = `import {createInterface} from 'node:readline'; createInterface({input:process.stdin}).on('line',(line)=>{
    const q=JSON.parse(line); const say=(a)=>console.log(JSON.stringify({id:q.id,...a}));
    const seen={nowMs:0,backends:[],tables:[],pending:[],running:[],history:[],scheduled:[],slots:[]};
    const hello={protocol:1,name:'a test',capabilities:['advance','createTable','load','query','virtualTime']};
    ${body}})`;
  return `stdio:node --input-type=module -e '${code.replaceAll("'", '"')}'`;
}

/** A program may take long to start on a busy machine. */
const patient = 50_000;

const replication = ['--suite', 'replication', '--runs', '2', '--shrink', '0'];

describe('the reference as a program', { tags: 'long' }, () => {
  it.each(['together', 'apart'])(
    'shows through the protocol what it shows in memory (observations %s)',
    async (manner) => {
      const program = closeAfterTest(
        await connectProgram([process.execPath, builtReference, '', manner], {
          profile,
          target: 'stdio:',
          timeoutMs: patient,
        }),
      );
      for (const seed of [1, 2, 3]) await expectSameRun(program, seed);
      expect(await program.law({ law: 'quorumSize', args: [4, 'MAJORITY'] })).toBe(3);
    },
  );

  it('shows clusters with shared data as well', async () => {
    const program = closeAfterTest(
      await connectProgram([process.execPath, builtReference], {
        profile,
        target: 'stdio:',
        timeoutMs: patient,
      }),
    );
    for (const seed of [1, 2, 3]) await expectSameSharedData(program, seed);
  });

  it('with a planted fault is found by the case that is recorded of it', async () => {
    const fixture = fileURLToPath(new URL('../../fixtures/corpus/slot-kept-on-timeout.json', import.meta.url));
    const program = `stdio:node ${builtReference}`;
    const replayed = async (target: string): Promise<number> =>
      (await tabletproof(['replay', fixture, '--target', target], { TABLETPROOF_STDIO_TIMEOUT_MS: String(patient) }))
        .code;
    expect(await replayed(`${program} slot-kept-on-timeout`)).toBe(exits.violates);
    expect(await replayed(program)).toBe(exits.conforms);
  });
});

async function expectSameRun(program: AsyncAdapter, seed: number): Promise<void> {
  const draw = seeded(seed * 7919);
  const topology = drawTopology(draw);
  const memory = memoryAdapter(profile).open(topology);
  const session = await program.open(topology);
  let history: readonly TaskRow[] = [];
  let before = await session.observe();
  let known = memory.observe();
  for (let nth = 0; nth < 80; nth += 1) {
    const command = drawCommand(draw, known, nth);
    const choices = Array.from({ length: draw(6) }, () => draw(7));
    const expected = memory.apply(command, choices);
    expect(await session.apply(command, choices)).toEqual(expected);
    known = memory.observe();
    history = [...history, ...known.ended];
    const after = await session.observe();
    expect(wireObservation(after, history)).toEqual(wireObservation(known, history));
    expect(wireObservation({ ...after, pending: after.ended }, [])).toEqual(
      wireObservation({ ...known, pending: known.ended }, []),
    );
    expect([...after.touched].sort()).toEqual(changed(before, after));
    before = after;
  }
  await session.close();
}

async function expectSameSharedData(program: AsyncAdapter, seed: number): Promise<void> {
  const draw = seeded(seed);
  const topology = drawSharedDataTopology(draw);
  const memory = memoryAdapter(profile).open(topology);
  const session = await program.open(topology);
  let before = await session.observe();
  for (let nth = 0; nth < 60; nth += 1) {
    const command = drawSharedDataCommand(draw, sharedIn(before), nth);
    const choices = Array.from({ length: draw(6) }, () => draw(7));
    expect(await session.apply(command, choices)).toEqual(memory.apply(command, choices));
    const after = await session.observe();
    expect(after).toEqual(memory.observe());
    if (sharedIn(before).bucket !== sharedIn(after).bucket)
      expect(sharedIn(before).bucket).not.toEqual(sharedIn(after).bucket);
    before = after;
  }
  await session.close();
}

function sharedIn({ sharedData }: Observation): SharedDataView {
  return sharedData ?? expect.fail('no shared data was seen');
}

/** Tablets that are another object: those that stayed the same must be the same one. */
function changed(before: Observation, after: Observation): readonly number[] {
  const indices = Array.from({ length: after.tablets.size }, (_, index) => index);
  return indices.filter((index) => at(before.tablets, index) !== at(after.tablets, index)).sort();
}

/** As docs/reference/protocol.md tells it: what a program does, the exit code, and what is said. */
const broken: readonly (readonly [does: string, target: string, code: number, says: RegExp])[] = [
  ['is not there', 'stdio:/no/such/program', exits.unavailable, /cannot be started .*ENOENT/],
  [
    'ends at once',
    `stdio:node -e 'console.error("no licence"); process.exit(3)'`,
    exits.unavailable,
    /exit code 3.*no licence/,
  ],
  ['never says hello', answering(''), exits.unavailable, /no answer within 4 s to .*hello/],
  [
    'speaks another protocol',
    answering('say({...hello, protocol: 2})'),
    exits.unavailable,
    /\/protocol: 2 .*Expected 1/,
  ],
  [
    'claims what nobody knows',
    answering("say({...hello, capabilities: ['fly']})"),
    exits.unavailable,
    /"fly" is unknown/,
  ],
  [
    'prints to standard output',
    answering("console.log('starting'); say(hello)"),
    exits.unavailable,
    /no JSON: starting|nobody had asked for/,
  ],
  [
    'writes a number that JSON does not have',
    answering('console.log(JSON.stringify({id:1,protocol:5}).replace(5,"NaN"))'),
    exits.unavailable,
    /no JSON from character 20 on: .*"protocol":NaN \(expected a value; JSON has no such number/,
  ],
  [
    'refuses the profile',
    answering("say({error: 'only starrocks-main'})"),
    exits.unavailable,
    /hello with an error: only starrocks-main/,
  ],
  [
    'dies later',
    answering("q.ask === 'hello' ? say(hello) : process.exit(1)"),
    exits.unknown,
    /ended with exit code 1/,
  ],
  [
    'is killed later',
    answering("q.ask === 'hello' ? say(hello) : process.kill(process.pid, 'SIGKILL')"),
    exits.unknown,
    /by SIGKILL/,
  ],
  ['falls silent', answering("if (q.ask === 'hello') say(hello)"), exits.unknown, /no answer within 4 s to .*open/],
  [
    'answers twice',
    answering("if (q.ask === 'hello') say(hello); else { say({}); say({}) }"),
    exits.unknown,
    /nobody had asked|answered request/,
  ],
  [
    'answers something else',
    answering("say(q.ask === 'hello' ? hello : {outcome: {kind: 'done'}})"),
    exits.unknown,
    /"outcome" is unknown/,
  ],
  [
    'shows half of it',
    answering("say(q.ask === 'hello' ? hello : {observation: {...seen, slots: [{BeId: '1'}]}})"),
    exits.unknown,
    /\/observation\/slots\/0: "PathHash" is missing/,
  ],
  [
    'writes a line without end',
    answering(
      "if (q.ask === 'hello') say(hello); else for (let n = 0; n < 20; n++) process.stdout.write('x'.repeat(2**20))",
    ),
    exits.unknown,
    /a line of more than/,
  ],
  [
    'claims what it cannot do',
    answering("say(q.ask === 'hello' ? hello : q.ask === 'open' ? {observation: seen} : {error: 'to be done'})"),
    exits.unknown,
    /apply with an error: to be done/,
  ],
  [
    'is slow',
    answering(
      "setTimeout(() => say(q.ask === 'hello' ? hello : {observation: seen, ...(q.ask === 'apply' ? {outcome: {kind: 'refused', message: 'no'}} : {})}), 5)",
    ),
    exits.unknown,
    /vacuous/,
  ],
  [
    'refuses everything',
    answering(
      "say(q.ask === 'hello' ? hello : {observation: seen, ...(q.ask === 'apply' ? {outcome: {kind: 'refused', message: 'no'}} : {})})",
    ),
    exits.unknown,
    /vacuous/,
  ],
];

describe('a program that', () => {
  it('takes whatever it is told violates what it promises', { tags: 'long' }, async () => {
    const takesAll = answering(
      "say(q.ask === 'hello' ? hello : {observation: seen, ...(q.ask === 'apply' ? {outcome: {kind: 'done'}} : {})})",
    );
    const { code, out } = await certify(takesAll, [...replication, '--runs', '30', '--property', 'WQ-14']);
    expect(out).toMatch(/unknown quorum accepted \(WQ-14\)/);
    expect(code).toBe(exits.violates);
  });

  it('states numbers of its configuration is judged by them', { tags: 'long' }, async () => {
    const stating = (config: object): Promise<AsyncAdapter> => {
      const hello = JSON.stringify({ id: 1, protocol: 1, name: 'a test', capabilities: [], config });
      const code = `process.stdin.once('data', () => console.log('${hello}'))`;
      return connectProgram([process.execPath, '-e', code], { profile, target: 'stdio:', timeoutMs: patient });
    };
    const program = await stating({ storage_usage_soft_limit_percent: 80, tablet_sched_checker_interval_seconds: 45 });
    await program.close();
    expect(program.inForce).toMatchObject({ diskLimit: { share: 0.8 }, checkerIntervalMs: 45_000 });
    await expect(stating({ disk_limit: 80 })).rejects.toThrow(
      /unknown item disk_limit; there are: .*soft_limit_percent/,
    );
    await expect(stating({ tablet_sched_checker_interval_seconds: 0 })).rejects.toThrow(/int from 1 on/);
  });

  it.each(['INFO started', '{"level":"info"}'])(
    'writes %s right before an answer is told of that line',
    { tags: 'long' },
    async (log) => {
      const hello = JSON.stringify({ id: 1, protocol: 1, name: 'a test', capabilities: [] });
      const code = `process.stdin.once('data', () => console.log(${JSON.stringify(`${log}\n${hello}`)}))`;
      const connecting = connectProgram([process.execPath, '-e', code], {
        profile,
        target: 'stdio:',
        timeoutMs: patient,
      });
      await expect(connecting).rejects.toThrow(`${log} (standard output is for answers only, log lines`);
    },
  );

  it.each(broken)('%s gets what it deserves', { tags: 'long' }, async (_does, target, code, says) => {
    const said = await certify(target, replication, {
      TABLETPROOF_STDIO_TIMEOUT_MS: /no answer/.test(says.source) ? '4000' : '60000',
    });
    expect(said.out + said.err).toMatch(says);
    expect(said.code).toBe(code);
    expect(said.out + said.err).not.toMatch(/\n\s+at /);
  });

  it('prints its environment when it breaks does not betray secrets', { tags: 'long' }, async () => {
    const env = { API_TOKEN: 'hush-hush', TABLETPROOF_MYSQL_PASSWORD: 'quite-secret' };
    const { err } = await certify(`stdio:node -e 'console.error(process.env); process.exit(1)'`, [], env);
    expect(err).toMatch(/API_TOKEN: '\*\*\*'/);
    expect(err).not.toMatch(/hush-hush|quite-secret|TABLETPROOF/);
  });

  it.each(sampled(['SIGINT', 'SIGTERM'] as const, 1))(
    'never ends by itself ends with the kit (%s)',
    { tags: 'long' },
    async (signal) => {
      const folder = tempFolder();
      const note = join(folder, 'pid');
      const stubborn = `import {writeFileSync} from "node:fs"; setInterval(() => {}, 1000); writeFileSync("${note}", String(process.pid))`;
      const certifying = [builtProgram, 'certify', '--target', `stdio:node --input-type=module -e '${stubborn}'`];
      const kit = spawn(process.execPath, certifying, { stdio: 'ignore' });
      await expect.poll(() => existsSync(note) && readFileSync(note, 'utf8') !== '', { timeout: 30_000 }).toBe(true);
      const program = Number(readFileSync(note, 'utf8'));
      expect(isRunning(program)).toBe(true);
      kit.kill(signal);
      await once(kit, 'exit');
      await expect.poll(() => isRunning(program), { timeout: 30_000 }).toBe(false);
    },
  );
});

function isRunning(processId: number): boolean {
  try {
    return process.kill(processId, 0);
  } catch {
    return false;
  }
}
