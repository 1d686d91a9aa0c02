import { spawnSync } from 'node:child_process';
import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { installPrograms } from '../../../../adapters/simulator/programs/install.ts';
import type { Ending } from '../../../../adapters/simulator/programs/processObject.ts';
import { Program } from '../../../../adapters/simulator/programs/program.ts';
import { World } from '../../../../adapters/simulator/world.ts';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { loadModule } from '../../../../fixtures/loadModule.ts';
import { jitiDialect } from './dialect.ts';
import { modules, processes } from './testing/samples.ts';

const tsx = pathToFileURL(realpathSync('node_modules/tsx/dist/loader.mjs')).href;

// No program may notice what is loaded outside the simulation. The kit registers tsx to read a user's TypeScript,
// and graceful-fs, which testcontainers brings, replaces `process.cwd` with a function that remembers its first answer.
beforeAll(async () => {
  installPrograms();
  await loadModule('examples/typescript/adapter.ts');
  await import('testcontainers');
});

test.each(Object.entries({ ...modules, ...processes }))('as on Node.js, at each start: %s', async (_, sample) => {
  const cwd = realpathSync(tempFolder());
  for (const [path, text] of Object.entries(sample.files)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  const args = (sample.args ?? Object.keys(sample.files).slice(0, 1)).map((word) => (word === 'tsx' ? tsx : word));
  const env = { HOME: cwd, TMPDIR: cwd };
  const real = spawnSync(process.execPath, args, { cwd, env, input: sample.input ?? '', encoding: 'utf8' });
  const expected = { output: real.stdout, ending: real.signal ? { signal: real.signal } : { code: real.status } };

  const world = new World({ seed: 1 });
  for (const node of ['a', 'b']) {
    const printed = ['', '', ''];
    const { promise, resolve: onEnd } = Promise.withResolvers<Ending>();
    const onOutput = (fd: number, chunk: string | Buffer): void => {
      printed[fd] += String(chunk);
    };
    const program = new Program(world, { node, args, cwd, env, hasInput: true, dialect: jitiDialect, onOutput, onEnd });
    program.send(Buffer.from(sample.input ?? ''));
    program.send(null);
    const ending = await world.run(promise, { ms: 60_000 });
    expect({ output: printed[1], ending }, `${printed[2]}\n${real.stderr}`).toEqual(expected);
  }
  world.end();
});
