import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { changedMethods, otherChangedFiles } from '../../../adapters/adapter.ts';
import { agentExports, agentSources, buildAgent, classCacheOptions } from '../supervisor/agent.ts';
import { javaHome } from '../supervisor/java.ts';
import { javac, play, START_MS, sourceOf, tool, toyBench } from '../testing/toy.ts';
import { Listing } from './listing.ts';

const { root, cache, asm, folder, start } = toyBench(['Toy', 'Daemon', 'Waiter', 'Limits', 'Quorum', 'GlobalStateMgr']);

const startToy = (bootMs = 0, hangSeconds = 100, classPath = root, words: readonly string[] = []) =>
  start('Toy', { bootMs, hangSeconds, classPath, words });

test('waits take their virtual time, rounded up to milliseconds', async () => {
  const toy = await startToy();
  expect(await play(toy, ['time'], 3_610)).toEqual(['[3602005, 3602005]']);
  // The third task waits for one of two threads.
  expect(await play(toy, ['pool'])).toEqual(['[30, 10, 15]']);
  expect(await play(toy, ['monitor'])).toEqual(['[30, 40]']);
  expect(await play(toy, ['signals'])).toEqual(['[7, 7]']);
  expect(await play(toy, ['interrupt'])).toEqual(['21']);
});

test('a daemon whose interval is zero lets time pass, and is not delayed if it waits by itself', async () => {
  const toy = await startToy(0, 20);
  expect(await play(toy, ['restless'])).toEqual(['3003']);
  expect(await play(toy, ['busy'])).toEqual(['18']);
});

test('a JVM that starts from the classes of another behaves alike, and has the same probes', async () => {
  const home = folder();
  const log = join(home, 'loaded');
  const run = async () => {
    const toy = await start('Toy', { options: [...classCacheOptions(home), `-Xlog:class+load:file=${log}`] });
    const seen = [await play(toy, ['monitor', 'randomness', '3']), await toy.order('hits')];
    await toy.order('saveClasses');
    return seen;
  };
  const first = await run();
  expect(first[1]).toMatch(/Quorum\t\d/);
  expect(await run()).toEqual(first);
  expect(readFileSync(log, 'utf8')).toMatch(/toy\.Toy source: .*classes\.jar/);
});

test('randomness is the same in another JVM with another past, and is not the same each time', async () => {
  const [one, other] = [await startToy(), await startToy(12_345)];
  await play(other, ['pool', 'randomness', 'count']);
  const drawn = await play(one, ['randomness', 'randomness']);
  expect(new Set(drawn).size).toBe(2);
  expect(await play(other, ['randomness', 'randomness'])).toEqual(drawn);
});

test('another schedule changes randomness or the order of hash tables, until the next reset', async () => {
  const toy = await startToy();
  const under = (schedule: number) => play(toy, ['table', 'randomness'], 10, schedule);
  const [, randomness] = await under(0);
  expect(await under(4)).toEqual(['cab', expect.not.stringContaining(randomness ?? '')]);
  expect(await under(2)).toEqual(['abc', randomness]);
  expect(await under(5)).toEqual(['cba', expect.not.stringContaining(randomness ?? '')]);
  expect(await under(0)).toEqual(['cab', randomness]);
  expect([await play(toy, ['copy']), await play(toy, ['copy'], 10, 2)]).toEqual([['[16, 1, 3]'], ['[1, 3, 16]']]);
});

test('other schedules break the ties of a priority queue either way, and keep its order', async () => {
  const [toy, orders] = [await startToy(), new Set<string>()];
  for (let schedule = 0; schedule < 12; schedule += 1) orders.add(String(await play(toy, ['queue'], 10, schedule)));
  expect([...orders]).toEqual(['ablast', 'balast']);
});

test('a reset brings back fields, lists, and classes that were loaded later', async () => {
  const toy = await startToy();
  expect(await play(toy, ['count', 'count'])).toEqual(['[true, [1], 1]', '[true, [1, 2], 2]']);
  expect(await play(toy, ['count'])).toEqual(['[true, [1], 1]']);
});

test('a reset ends work that is under way, also after a deadlock', async () => {
  const toy = await startToy();
  expect(await play(toy, ['monitor'], 1)).toEqual([]);
  expect(await play(toy, ['monitor', 'block'])).toEqual(['[30, 40]']);
  expect(await play(toy, ['monitor', 'deadlock'])).toEqual(['[30, 40]']);
  expect(toy.notices.hasHung).toBe(true);
  expect(await play(toy, ['monitor'])).toEqual(['[30, 40]']);
});

test('a thread that gets its lock during a reset goes on without an interrupt', async () => {
  const toy = await startToy();
  expect(await play(toy, ['queueForLock'])).toEqual([]);
  expect(await play(toy, ['wasInterrupted'])).toEqual(['false']);
});

test.each(['sleep', 'park', 'monitor', 'condition', 'latch', 'semaphore', 'queue', 'future', 'task', 'join'])(
  'a reset brings back a thread that waits by %s, for any time and in any place',
  async (way) => {
    const toy = await startToy(0, 100, root, [way]);
    const wakingsAfter = async (...wishes: string[]) => {
      const answers = await play(toy, [...wishes, 'count', 'wakings'], 6);
      return (answers.at(-1) ?? '').split(',');
    };
    const released = await wakingsAfter('provoke', 'count', 'count', 'release');
    const [left, idle] = [await wakingsAfter('provoke', 'count', 'count', 'count'), await wakingsAfter()];
    const [short, long] = [/ 700 .*=[1-9]$/, (wakings: number) => new RegExp(`( 0| 86400000) .*=${wakings}$`)];
    expect(released).toHaveLength(18);
    expect(released.filter((each) => !short.test(each) && !long(Number(way !== 'sleep')).test(each))).toEqual([]);
    expect(left.filter((each) => !short.test(each) && !long(0).test(each))).toEqual([]);
    expect(idle.filter((each) => /provoked=[^0]/.test(each))).toEqual([]);
    expect(await wakingsAfter('provoke', 'count', 'count', 'release')).toEqual(released);
  },
);

test('threads that begin after the boot do the same in the first scenario and in later ones', async () => {
  const toy = await startToy();
  const wishes = ['startLate', 'startLate', 'startLate'];
  const [first, second] = [await play(toy, wishes), await play(toy, wishes)];
  const counts = (answers: readonly string[]) => answers.map((each) => Number(JSON.parse(each)[0]));
  expect([counts(first), counts(second)]).toEqual([
    [0, 202, 303],
    [0, 202, 303],
  ]);
  // The thread of a static initialiser stays, and the others do not.
  expect(await play(toy, ['pool', 'startLate'])).toEqual([expect.anything(), '[0, 2]']);
});

test('a full pool leaves a task to its handler, and a queue keeps its own order', async () => {
  const toy = await startToy();
  const wishes = ['discard', 'abort', 'waitLong', 'waitBriefly', 'priority'].map((name) => `pool.${name}`);
  const answers = [];
  for (const wish of wishes) answers.push(...(await play(toy, [wish])));
  expect(answers).toEqual([
    '[a 10, b 10]',
    '[d refused 0, a 10, c 10, b 20]',
    '[a 10, b 20, c 30, d 40]',
    '[c refused 7, a 10, b 20, d 30]',
    '[a 10, d 20, c 30, b 40]',
  ]);
});

test('a step that hangs is told with its thread and stack', async () => {
  await expect(play(await startToy(0, 10), ['hang'])).rejects.toThrow(/not ended after 10 s.*'toy'.*Wishes.hang/s);
});

test('hooks and members that a program lacks are named at the start, and this JDK has all of its own', async () => {
  const toy = await startToy();
  const missing = (await toy.order('missing')).split(', ');
  expect(missing).toEqual(
    expect.arrayContaining([
      'com.starrocks.qe.ConnectProcessor.processOnce',
      'com.starrocks.server.GlobalStateMgr.replayJournal(long)',
      'org.apache.thrift.transport.TSocket',
    ]),
  );
  expect(missing.filter((name) => /^java\.|loadImage|getCurrentState|StarMgr|ShowExecutor/.test(name))).toEqual([]);
  expect(await toy.order('missingForViews')).toContain('com.starrocks.qe.ShowExecutor');
});

test('a call from a thread that is not stepped ends the simulation, and is named', async () => {
  await expect(play(await startToy(), ['stray'])).rejects.toThrow(/not stepped calls 127\.0\.0\.2:7.*Toy\.tell/s);
});

test('the agent is compiled once, and a Java without a compiler is told the cure', () => {
  const [cached = ''] = readdirSync(cache).filter((name) => name.endsWith('.jar'));
  const ownCache = folder();
  writeFileSync(join(ownCache, cached), 'from the cache');
  expect(readFileSync(buildAgent(javaHome(process.env), folder(), ownCache, asm), 'utf8')).toBe('from the cache');
  expect(() => buildAgent(root, folder(), cache, asm)).toThrow(/it has no javac.*JDK 11 to 25/);
});

test('the compiler has no warning about the agent', () => {
  const out = folder();
  javac([
    '-Xlint:all,-path',
    '-XDignore.symbol.file',
    '-Werror',
    ...agentExports,
    '-cp',
    asm.join(':'),
    '-d',
    out,
    ...agentSources(),
  ]);
  expect(existsSync(join(out, 'tabletproof', 'Agent.class'))).toBe(true);
});

test('probes tell the lines and branches of one scenario, whatever ran before it, and can be added later', async () => {
  const toy = await startToy();
  const listing = await Listing.of(toy);
  const source = readFileSync(sourceOf('Quorum'), 'utf8').split('\n');
  const lines = listing.code.methods.flatMap((method) => method.lines);
  const lineWith = (text: string) =>
    lines.find(({ number }) => source[number - 1]?.includes(text)) ?? expect.unreachable();
  const conditions = ['written < 2', '"most"', 'nth > REPLICAS'].map(lineWith);
  const covered = async (...wishes: string[]) => {
    const answers = await play(toy, wishes);
    const hits = await listing.hitsIn(toy, [toy.turns]);
    const branches = conditions.map((line) => line.branches.filter((probe) => hits.has(probe)).length);
    return { answers, hits, branches, refuses: hits.has(lineWith('"refused"').probe) };
  };
  // The first one also runs the static initialiser.
  const first = await covered('1');
  expect(first).toMatchObject({ answers: ['refused'], branches: [1, 0, 0], refuses: true });
  expect(await covered('2', '3')).toMatchObject({ answers: ['most++', 'all+++'], branches: [1, 2, 1], refuses: false });
  expect(await covered('1', '2')).toMatchObject({ branches: [2, 1, 1] });
  expect(await covered('1')).toEqual(first);

  await play(toy, ['1', '2'], 0);
  const ends = [toy.turns];
  for (const ms of [1000, 2000, 3000]) ends.push(await toy.advanceTo(START_MS + ms).then(() => toy.turns));
  const hits = await listing.hitsIn(toy, ends);
  expect(conditions.map(({ probe }) => hits.get(probe))).toEqual([1, 2, 2]);

  const file = 'com/starrocks/toy/Toy.java';
  await listing.measure(toy, [file]);
  const added = listing.code.methods.flatMap((method) => (method.file === file ? method.lines : []));
  const later = await covered('1');
  expect([later.answers, listing.code.others[file]]).toEqual([first.answers, undefined]);
  expect(new Set(added.map(({ probe }) => later.hits.has(probe)))).toEqual(new Set([true, false]));
});

test('edited lines are found in a jar, and shifted lines, slots, constants and lambdas are not', async () => {
  const edited = readFileSync(sourceOf('Quorum'), 'utf8')
    .replace('private Quorum() {}', '$&\nstatic IntPredicate added() { return n -> n > 70_000; }')
    .replace('("replicas", 3)', '(\n"replicas",\n3)')
    .replace('if (written < 2) {', 'long unused = 5;\nif (written <= 2) {')
    .replace('private static final int', '@Deprecated $&')
    .replace('break;', 'continue;');
  const out = folder();
  writeFileSync(join(out, 'Quorum.java'), edited);
  javac(['-g', '-d', '.', 'Quorum.java'], out);
  execFileSync(tool('jar'), ['cf', 'edited.jar', 'com'], { cwd: out });
  const base = (await Listing.of(await startToy())).code;
  const target = (await Listing.of(await startToy(0, 100, `${out}/edited.jar:${root}`))).code;
  const changed = changedMethods(target, base);
  expect(changed.map(({ method }) => method.name)).toEqual([
    'Quorum.<declaration>',
    'Quorum.added',
    'Quorum.decide',
    'Quorum.lambda$added',
  ]);
  expect(changed[2]?.lines.map(({ number }) => edited.split('\n')[number - 1]?.trim())).toEqual([
    'long unused = 5;',
    'if (written <= 2) {',
    'continue;',
  ]);
  expect(otherChangedFiles(target, base)).toEqual([]);
  expect(otherChangedFiles(target, { ...base, others: {} })).toContain('com/starrocks/toy/Toy.java');
});

/** The code of the toy, with a class that has probes and one that has none, both of which tell the version. */
async function stampedCode(version: string, commit: string, label: string) {
  const use = `static String tell(int n) { return n > 0 ? n + Version.COMMIT : "${label}" + Version.NAME + "-" + Version.COMMIT; }`;
  const imports = 'import com.starrocks.common.Version;';
  const sources = {
    'Version.java': `package com.starrocks.common; public class Version { public static final String NAME = "${version}", COMMIT = "${commit}"; }`,
    'Banner.java': `package com.starrocks.toy; ${imports} class Banner { ${use} }`,
    'Branch.java': 'package com.starrocks.toy; class Branch { String name = "main"; }',
    'Quorum.java': readFileSync(sourceOf('Quorum'), 'utf8')
      .replace('import ', `${imports}$&`)
      .replace('private Quorum() {}', use),
  };
  const out = folder();
  for (const [name, text] of Object.entries(sources)) writeFileSync(join(out, name), text);
  javac(['-g', '-d', '.', ...Object.keys(sources)], out);
  return (await Listing.of(await startToy(0, 100, `${out}:${root}`))).code;
}

test('the version and commit of a build are no change, but the text around them is', async () => {
  const base = await stampedCode('main', 'a01aa59', 'domain ');
  const changesIn = (code: typeof base) => [
    ...changedMethods(code, base).map(({ method }) => method.name),
    ...otherChangedFiles(code, base),
  ];
  expect(changesIn(await stampedCode('UNKNOWN', 'UNKNOWN', 'domain '))).toEqual([]);
  expect(changesIn(await stampedCode('main', '77c0ffe', 'realm '))).toEqual([
    'Quorum.tell',
    'com/starrocks/toy/Banner.java',
  ]);
});
