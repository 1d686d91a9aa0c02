import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../adapters/testing/cleanup.ts';

/** A process that the script leaves behind holds its output open, and so shows as a timeout. */
function runScript(script: string) {
  const head = 'set -euo pipefail; source "$0"; trap end_descendants EXIT';
  const result = spawnSync('bash', ['-c', `${head}; ${script}`, join(import.meta.dirname, '../.ci/limits.sh')], {
    cwd: tempFolder(),
    encoding: 'utf8',
    env: { ...process.env, TABLETPROOF_CI_DOWNLOAD_SECONDS: '3' },
    timeout: 60_000,
  });
  expect(result.error).toBeUndefined();
  return result;
}

const withTools = test.runIf(spawnSync('sh', ['-c', 'command -v timeout && command -v pgrep']).status === 0);

withTools.each([
  ['stalls once', '[ -e tried ] || { touch tried; exec sleep 99; }', 0, 2],
  ['always stalls', 'exec sleep 99', 124, 2],
  ['fails', 'exit 7', 7, 1],
])('an installer that %s', (_, installer, status, attempts) => {
  expect(runScript(`download sh -c 'echo x; ${installer}'`)).toMatchObject({ status, stdout: 'x\n'.repeat(attempts) });
});

withTools.each(['| cat', '& wait $!'])('a command that hangs is named and killed: %s', (how) => {
  const result = runScript(`limit_script 3; (trap '' TERM; sleep 99; true) ${how} || true; echo passed`);
  expect(result).toMatchObject({ status: 124, stdout: '', stderr: expect.stringMatching(/\d sleep 99$/m) });
});

withTools.each([0, 7])('a script that ends in time keeps its exit code %i', (status) => {
  expect(runScript(`limit_script 99; sleep 1; exit ${status}`)).toMatchObject({ status, stderr: '' });
});
