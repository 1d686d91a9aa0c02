import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { addressOfContext, adviceWithoutEngine } from './chosenEngine.ts';

test.each([
  ['rootless unix:///run/user/1000/docker.sock', 'unix:///run/user/1000/docker.sock'],
  ['default unix:///var/run/docker.sock', undefined],
  ['production ssh://deploy@example.org', undefined],
])('the context %s gives %s', async (printed, address) => {
  const PATH = tempFolder();
  writeFileSync(join(PATH, 'docker'), `#!/bin/sh\necho ${printed}`, { mode: 0o755 });
  expect(await addressOfContext({ PATH })).toBe(address);
});

test('the advice depends on the sockets that exist', () => {
  const folder = tempFolder();
  const sockets = { docker: join(folder, 'docker.sock'), podman: join(folder, 'podman.sock') };
  expect(adviceWithoutEngine(sockets)).toMatch(/^start Docker/);
  writeFileSync(sockets.podman, '');
  expect(adviceWithoutEngine(sockets)).toContain(`DOCKER_HOST=unix://${sockets.podman}`);
  writeFileSync(sockets.docker, '');
  expect(adviceWithoutEngine(sockets, () => false)).toContain('join the group docker');
});
