/**
 * The advice for real compose files. `applyAdvice.sh` follows it without any code of the kit. The tests need the engine
 * of `tools/compose/withEngine.sh`, with its stand-ins for Valkey and PostgreSQL.
 */
import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { describe, expect, test, vi } from 'vitest';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { isWhole } from '../../../adapters/testing/effort.ts';
import { builtProgram } from '../../../cli/testing/builtProgram.ts';
import { tabletproof } from '../../../cli/testing/judging.ts';

const APPLY_ADVICE = fileURLToPath(new URL('../../../tools/compose/applyAdvice.sh', import.meta.url));
const CRASH = ['--scenario', 'all nodes crash under load'];
const PASSWORD = 'from-the-environment';
const VARIABLES = { REDISCLI_AUTH: PASSWORD, DB_DIR: '/srv/kept', DB_PORT: '6391' };

/** It saves nothing, and no volume holds its folder. */
const VALKEY = `
services:
  db:
    image: valkey/valkey:9
    user: root
    working_dir: \${DB_DIR}
    command: valkey-server --requirepass \${REDISCLI_AUTH} --port \${DB_PORT} --save ''
x-tabletproof: { client: redis, nodes: [db], data: "\${DB_DIR}", settleMs: 10000 }`;

const POSTGRES = `
services:
  primary:
    image: postgres:15
    environment: { POSTGRES_PASSWORD: example, POSTGRES_DB: app }
    configs: [{ source: hba, target: /etc/pg_hba.conf }]
    command: -c hba_file=/etc/pg_hba.conf
  standby:
    image: postgres:15
    user: postgres
    environment: { PGPASSWORD: example }
    command:
      - sh
      - -ec
      - |
        until [ -e "$$PGDATA/standby.signal" ]; do
          find "$$PGDATA" -mindepth 1 -delete
          pg_basebackup -h primary -U postgres -D "$$PGDATA" -R -c fast || sleep 1
        done
        chmod 700 "$$PGDATA"
        exec postgres -c wal_retrieve_retry_interval=500ms
configs:
  hba: { content: "local all all trust\\nhost all,replication all all scram-sha-256\\n" }
x-tabletproof: { client: postgres, nodes: [primary, standby], leader: primary, budget: { machine-loss: { lostMs: 0 } } }`;

const WITH_SCRIPT = `
services:
  db:
    image: valkey/valkey:9
    command: sh /start.sh
    configs: [{ source: start, target: /start.sh }]
    volumes: [/data]
configs:
  start: { content: "exec valkey-server --protected-mode no --save ''" }
x-tabletproof: { client: redis, nodes: [db], settleMs: 5000 }`;

/** Only an `env_file` names its folder, which no volume holds. */
const WITH_ENV_FILE = `
services:
  db:
    image: valkey/valkey:9
    user: root
    env_file: db.env
    command: [sh, -c, 'mkdir -p $$DATA_DIR && exec valkey-server --protected-mode no --dir $$DATA_DIR --save ""']
x-tabletproof: { client: redis, nodes: [db], data: "{{db.env.DATA_DIR}}", settleMs: 5000 }`;

/** A compose file, and a report folder in which an earlier run has left its advice. */
function project(text: string) {
  const folder = tempFolder();
  const file = join(folder, 'compose.yaml');
  const out = join(folder, 'report');
  const safer = join(out, 'safer.yaml');
  writeFileSync(file, text);
  writeFileSync(join(folder, 'db.env'), 'DATA_DIR=/srv/outside');
  mkdirSync(out);
  writeFileSync(safer, 'services: {}\n');
  for (const [name, value] of Object.entries(VARIABLES)) vi.stubEnv(name, value);
  return {
    out,
    safer,
    certify: ['certify', '--target', `system:${file}`, '--out', out, '--shrink', '0'],
    async follow(fill: string, count: string) {
      const { stdout } = await promisify(execFile)(APPLY_ADVICE, [file, out, fill, count]);
      expect(stdout).toMatch(/with the change: 1000.*taken back: 1000.*from empty volumes: 1000/s);
    },
  };
}

describe.runIf(process.env.TABLETPROOF_TEST_ENGINE)('the advice for a compose file', { timeout: 900_000 }, () => {
  test('the append-only file and a volume come as steps, which keep the data of a Valkey', async () => {
    const { certify, follow, out, safer } = project(VALKEY);
    const { code, out: said } = await tabletproof([...certify, ...CRASH]);
    expect([code, said]).toEqual([1, expect.stringContaining('Tried: set appendonly yes, appendfsync always on db')]);
    expect(said).toMatch(/^as it is .* ms /m);
    expect(existsSync(safer)).toBe(false);
    for (const name of ['report.json', 'report.html', 'report.md'])
      expect(readFileSync(join(out, name), 'utf8')).not.toContain(PASSWORD);
    const { changes } = JSON.parse(readFileSync(join(out, 'report.json'), 'utf8'));
    for (const value of Object.values(VARIABLES)) expect(JSON.stringify(changes)).not.toContain(value);
    const cli = 'docker compose exec -T -e REDISCLI_AUTH db valkey-cli -p $DB_PORT';
    await follow(`seq 1000 | sed 's/.*/SET k& v/' | ${cli} | grep OK`, `${cli} dbsize`);
  });

  test('a synchronous standby comes as a file, with which PostgreSQL keeps its data and also starts anew', async () => {
    const { certify, follow, safer } = project(POSTGRES);
    const { code, out: said } = await tabletproof([...certify, '--scenario', 'machine']);
    expect([code, said]).toEqual([1, expect.stringContaining('Tried: set synchronous_standby_names=ANY 1 (*)')]);
    expect(readFileSync(safer, 'utf8')).toContain('synchronous_standby_names');
    const psql = 'psql -U postgres -d app -At';
    // The image's temporary server has no TCP, and this write waits for the standby.
    const overTcp = `docker compose exec -T standby ${psql} -h primary`;
    await follow(
      `${overTcp} -c 'CREATE TABLE t AS SELECT generate_series(1, 1000)'`,
      `for node in primary standby; do docker compose exec -T $node ${psql} -c 'SELECT count(*) FROM t' || echo 0; done`,
    );
  });

  test('a change that no file can make is named with its place, and no restart policy is advised', async () => {
    const { certify, safer } = project(WITH_SCRIPT);
    const { code, out } = await tabletproof([...certify, ...CRASH]);
    const said = out.replace(/\s+/g, ' ');
    expect([code, said]).toEqual([1, expect.stringMatching(/Untried: set appendonly yes.*compose\.yaml:\d/)]);
    expect(said).not.toContain('unless-stopped');
    expect(existsSync(safer)).toBe(false);
  });

  test('a change that would need a path from an env_file is only named, with the variable', async () => {
    const { certify, out, safer } = project(WITH_ENV_FILE);
    expect((await tabletproof([...certify, ...CRASH])).code).toBe(1);
    const { changes } = JSON.parse(readFileSync(join(out, 'report.json'), 'utf8'));
    expect(changes.proposed).toMatchObject([{ isTried: false }]);
    expect(changes.remarks).toContainEqual(expect.stringMatching(/first save \$\{DATA_DIR\} of db/));
    expect(JSON.stringify(changes)).not.toContain('/srv/outside');
    expect(existsSync(safer)).toBe(false);
  });

  const signals = isWhole ? (['SIGKILL', 'SIGINT'] as const) : (['SIGKILL'] as const);
  test.each(signals)('%s during a trial leaves nothing behind', async (signal) => {
    const { certify, safer } = project(VALKEY);
    const temporary = tempFolder();
    const docker = (...args: readonly string[]) => execFileSync('docker', [...args, '--quiet'], { encoding: 'utf8' });
    const everything = () => [docker('ps', '--all'), docker('volume', 'ls'), docker('network', 'ls')];
    const isTrying = () => readdirSync(temporary, { recursive: true }).some((path) => path.includes('safer'));
    const soon = { timeout: 300_000, interval: 300 };
    const before = everything();

    const env = { ...process.env, TMPDIR: temporary };
    const kit = spawn(process.execPath, [builtProgram, ...certify, ...CRASH], { stdio: 'ignore', env });
    await expect.poll(isTrying, soon).toBe(true);
    const running = docker('ps');
    await expect.poll(() => docker('ps').length, soon).toBeGreaterThan(running.length);
    kit.kill(signal);
    await once(kit, 'exit');
    await expect.poll(() => [everything(), readdirSync(temporary)], soon).toEqual([before, []]);
    expect(existsSync(safer)).toBe(false);
  });
});
