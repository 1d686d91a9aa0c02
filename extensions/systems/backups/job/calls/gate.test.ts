import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { closeAfterTest, tempFolder } from '../../../../../adapters/testing/cleanup.ts';
import { Scope } from '../../../../host/processes/scope.ts';
import { allowsFence } from '../../../testing/jobFiles.ts';
import { CallGate } from './gate.ts';
import { openedBy, openingCalls } from './operations.ts';

test.runIf(await allowsFence())(
  'the kit is asked about each open but that of a library',
  { tags: 'long' },
  async () => {
    const folder = tempFolder();
    const asked: string[] = [];
    const place = { folder: () => folder, processFolder: '/proc' };
    const open = () => new CallGate(place, 'gate', openingCalls, (call) => void asked.push(openedBy(call).path));
    const gate = await closeAfterTest(new Scope()).run(open);
    const script = 'cat /usr/lib/no-such.so /usr/library /usr/lib/../climbed; true >/usr/lib/no-such/written; true';
    // Under Yama, the relay can read the paths of a command only within a user namespace, such as that of the fence.
    await promisify(execFile)('unshare', ['--map-root-user', ...gate.words, 'sh', '-c', script]);
    expect(asked.filter((path) => /\.so|library|climbed|written/.test(path))).toEqual([
      '/usr/library',
      '/usr/climbed',
      '/usr/lib/no-such/written',
    ]);
  },
);
