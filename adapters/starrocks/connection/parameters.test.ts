import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { RunningServer } from '../../../extensions/server/serve.ts';
import { selfSigned } from '../../testing/certificate.ts';
import { tempFolder } from '../../testing/cleanup.ts';
import { startServer, useServer } from '../../testing/servers.ts';
import { faultyTarget } from '../../testing/targets.ts';
import { leaderConnections } from '../live/frontends.ts';
import { nameOfTarget, parseTarget } from './target.ts';
import { openWire } from './wire.ts';

test.each([
  ['password=hunter2', 'it may have, each once: ssl-mode'],
  ['ssl-mode=hunter2', 'must be one of DISABLED'],
  ['ssl-mode=REQUIRED&ssl-ca=hunter2', 'ssl-ca needs'],
  ['ssl-mode=VERIFY_IDENTITY', 'for an address use VERIFY_CA'],
  ['timeout=0', 'between 1s and 60m'],
  ['timeout=5&timeout=6', 'each once'],
])('a target with ?%s is refused, and none of it is repeated', (query, message) => {
  const parse = () => parseTarget(`mysql://root@127.0.0.1/?${query}`, '', 1);
  expect(parse).toThrow(message);
  expect(parse).not.toThrow('hunter2');
});

test('the name of a target keeps its parameters and loses its password', () => {
  const target = parseTarget('mysql://me:secret@fe:9030/?ssl-ca=certs/ca.pem&timeout=2m', '', 1);
  expect(target).toMatchObject({ timeoutMs: 120_000, tls: { mode: 'VERIFY_CA', caFile: 'certs/ca.pem' } });
  expect(nameOfTarget(target)).toBe('mysql://me@fe:9030/?ssl-ca=certs/ca.pem&timeout=2m');
});

describe('a frontend without TLS', () => {
  const { server } = useServer('starrocks-main', { clock: 'real' });

  test('is not talked to in the clear when TLS was asked for', async () => {
    const target = parseTarget(`mysql://root@127.0.0.1:${server.port}/?ssl-mode=REQUIRED`, '', 5_000);
    await expect(openWire(target)).rejects.toThrow('offers no TLS');
  });

  test('has more time for a load, which waits for statistics, than for other statements', {
    tags: 'long',
  }, async () => {
    const hanging = await faultyTarget(server, (sql) => (/^(INSERT|SELECT)/.test(sql) ? 'hang' : 'pass'));
    const open = leaderConnections(parseTarget(`mysql://root@127.0.0.1:${hanging.port}/?timeout=1s`, '', 60_000));
    const [loading, reading] = [await open(), await open()];
    const load = loading.ask('INSERT INTO t VALUES (1)').catch(() => undefined);
    await expect(reading.ask('SELECT 1')).rejects.toThrow('within 1000 ms; see whether it hangs, or add ?timeout=');
    expect(loading.isOpen()).toBe(true);
    await hanging.close();
    await load;
  });
});

const tls = selfSigned();

describe.skipIf(tls === undefined)(
  'a frontend that insists on TLS and checks passwords by LDAP',
  { tags: 'long' },
  () => {
    const folder = tempFolder();
    const ca = join(folder, 'ca.pem');
    writeFileSync(ca, tls?.cert ?? '');
    let server: RunningServer;
    beforeAll(async () => {
      const accounts = [
        { user: 'root', password: 'secret', plugin: 'mysql_native_password', isCleartext: true },
      ] as const;
      server = await startServer('starrocks-main', { accounts, ...(tls && { tls: { ...tls, isRequired: true } }) });
    });
    afterAll(() => server.close());
    const open = (query: string, password = 'secret') =>
      openWire(parseTarget(`mysql://root@localhost:${server.port}/?${query}`, password, 5_000));
    const cleartext = 'enable-cleartext-plugin=true';

    test.each(['ssl-mode=REQUIRED', `ssl-ca=${ca}`, `ssl-mode=VERIFY_IDENTITY&ssl-ca=${ca}`])(
      'is reached with %s',
      async (query) => {
        const wire = await open(`${query}&${cleartext}`);
        await wire.ask('CREATE DATABASE IF NOT EXISTS d');
        await wire.ask('CREATE TABLE IF NOT EXISTS d.t (k INT) DISTRIBUTED BY HASH(k) BUCKETS 1');
        await wire.ask('ALTER TABLE d.t MODIFY PARTITION (*) SET ("replication_num" = "4")');
        // The short row of a missing replica is only seen by who measures what was decrypted.
        await expect(wire.ask('ADMIN SHOW REPLICA STATUS FROM d.t')).rejects.toThrow('expected one cell for each');
        wire.close();
      },
    );

    test.each([
      [cleartext, 'accepts only TLS; add ?ssl-mode='],
      ['ssl-mode=REQUIRED', 'add enable-cleartext-plugin=true'],
      [`ssl-mode=VERIFY_CA&${cleartext}`, 'name the certificate of its authority by ssl-ca='],
      [`ssl-ca=${ca}.none&${cleartext}`, 'ssl-ca cannot be read'],
    ])('says what to change with ?%s', async (query, message) => {
      await expect(open(query)).rejects.toThrow(message);
    });

    test('refuses a wrong password, and a certificate for another host is refused', async () => {
      await expect(open(`ssl-mode=REQUIRED&${cleartext}`, 'wrong')).rejects.toThrow('correct the user or the password');
      const elsewhere = parseTarget(
        `mysql://root@fe.example:${server.port}/?ssl-mode=VERIFY_IDENTITY&ssl-ca=${ca}&${cleartext}`,
        'secret',
        5_000,
      );
      await expect(openWire({ ...elsewhere, host: '127.0.0.1' })).rejects.toThrow('does not match certificate');
    });
  },
);
