/**
 * No output of the kit has a secret. Each kind of target gets a project with a marker in every place where users keep
 * secrets, and a program that prints all of them. The terminal and every file that the kit writes are then searched.
 * A compose file is started only on an engine of tools/compose/withEngine.sh that has the image postgres:15.
 * Containers need its image debian:bookworm-slim.
 */
import { execFile, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { stringify } from 'yaml';
import { makeFolders } from '../adapters/folders.ts';
import { listen } from '../adapters/loopback.ts';
import { tempFolder } from '../adapters/testing/cleanup.ts';
import { isWhole } from '../adapters/testing/effort.ts';
import { writeReferenceRelease } from '../cli/targets/testing/referenceRelease.ts';
import { builtProgram } from '../cli/testing/builtProgram.ts';
import { launchOf } from '../extensions/cluster/local/cluster.ts';
import { straceObstacle } from '../extensions/host/fileSystem/index.ts';
import { allowsFence } from '../extensions/systems/testing/jobFiles.ts';
import { plainCluster } from '../model/plainCluster.ts';

/** Gives the marker of a place. One whose name begins with "short" has five characters. */
type Plant = (place: string) => string;

interface Project {
  readonly files: Readonly<Record<string, string>>;
  readonly env?: Readonly<Record<string, string>>;
  /** The kit by default. */
  readonly program?: string;
  /** Its command lines. */
  readonly runs: readonly string[];
  /** What the outputs must have, which shows that the kit has quoted the program, or written the files in question. */
  readonly proofs: readonly string[];
}

const library = (path: string): string => pathToFileURL(join(dirname(builtProgram), '..', path)).href;
const succeeds = (script: string): boolean => spawnSync('sh', ['-c', script]).status === 0;

function environment(plant: Plant): Record<string, string> {
  return {
    API_TOKEN: plant('a variable of the environment'),
    REPLICA_URL: `postgres://app:${plant('a URL in the environment')}@db/app`,
    CHAT: `https://hooks.example/services/${plant('a webhook in the environment')}`,
  };
}
const ENVIRONMENT = '$API_TOKEN $REPLICA_URL $CHAT';

function dotEnv(plant: Plant, file = '.env'): string {
  return [
    `DB_PW=${plant(`a password in ${file}`)}`,
    `export STRIPE="${plant(`a value without a telling name in ${file}`)}"`,
    `PING='https://ping.example/${plant(`a webhook in ${file}`)}'`,
    `OPS_PASSWORD=${plant(`short, in ${file}`)}`,
    '',
  ].join('\n');
}
const DOT_ENV = '$DB_PW $STRIPE $PING $OPS_PASSWORD';

/** What job files and store files have in common. */
function commandFile(plant: Plant) {
  return {
    env: { ENCRYPTION_KEY: plant('a key under env'), LICENCE: plant('a token under env') },
    words: `--password ${plant('an option of a command')} settings.ini backup.key`,
    files: {
      '.env': dotEnv(plant),
      'settings.ini': `[db]\npassword = ${plant('a file of settings')}\n`,
      'backup.key': `${plant('a file with a key')}\n`,
    },
    prints: `echo printed ${DOT_ENV} $ENCRYPTION_KEY $LICENCE "$@" $(cat settings.ini backup.key) >&2`,
  };
}

function libraryProject(plant: Plant): Project {
  const { env, words, files, prints } = commandFile(plant);
  const command = (name: string) =>
    `. ./.env; export DB_PW STRIPE PING OPS_PASSWORD; sh store.sh ${name} ${words} login.sh`;
  const store = `${prints}; cd "$DATA"; printf '\\377%s' "$ENCRYPTION_KEY" >.header
    [ "$1" = write ] || { ls; exit; }
    while read -r id; do : >$id && echo $id; done`;
  return {
    files: {
      ...files,
      'login.sh': `curl -u ops:${plant('a script')} db\n`,
      'store.sh': store,
      'store.yaml': stringify({ write: command('write'), read: command('read'), env, settleSeconds: 5 }),
    },
    runs: ['certify --target system:store.yaml --scenario writes --bail --shrink 0 --jobs 1'],
    proofs: ['printed ***', 'file .env', 'variable LICENCE', 'store/.header: left out'],
  };
}

function jobProject(plant: Plant, folder: string): Project {
  const { env, words, files, prints } = commandFile(plant);
  const script = `. "$(dirname "$0")/../.env"; TOKEN=${plant('a script')}
    echo $TOKEN $(cat ${folder}/home/.aws/* ${folder}/etc/backup.env) >&2; ${prints}; exit 1`;
  return {
    env: { HOME: `${folder}/home` },
    files: {
      ...files,
      'home/.aws/credentials': plant('the home'),
      'etc/backup.env': dotEnv(plant, 'backup.env'),
      'scripts/nightly.sh': script,
      'job.yaml': stringify({ keep: 1, backup: `sh scripts/nightly.sh ${words}`, list: ':', restore: ':', env }),
    },
    runs: ['certify --target system:job.yaml --bail --shrink 0 --jobs 1'],
    proofs: ['printed ***'],
  };
}

function driverProject(plant: Plant): Project {
  const own = { DB_PASSWORD: plant('a variable of a server'), OPS_PASSWORD: plant('short, of a server') };
  const driver = `import { Processes, retry, secret } from '${library('extensions/systems/index.js')}';
    export default () => {
      const words = ['--requirepass', '${plant('an option')}', secret('${plant('secret()')}'), secret('${plant('short, in secret()')}')];
      const script = 'echo printed ${ENVIRONMENT} $DB_PASSWORD $OPS_PASSWORD "$@"; exit 1';
      new Processes().start('a', 'sh', ['-c', script, 'sh', ...words], { env: { ...process.env, ...${JSON.stringify(own)} } });
      return retry(() => Promise.reject(new Error(words.join(' ') + ' ' + process.env.CHAT)), 5000);
    };`;
  return {
    files: { 'driver.mjs': driver },
    runs: ['certify --target system:driver.mjs --jobs 1', 'doctor --target system:driver.mjs'],
    proofs: ['printed ***'],
  };
}

function programProject(): Project {
  return {
    files: { program: `echo printed ${ENVIRONMENT} >&2; exit 1` },
    runs: ['certify --target stdio:sh\tprogram', 'certify --target system:stdio:sh\tprogram --out second'],
    proofs: ['printed ***'],
  };
}

function moduleProject(): Project {
  const adapter = `import { memoryAdapter } from '${library('index.js')}';
    const fail = () => { throw new Error(['printed', ...['API_TOKEN', 'REPLICA_URL', 'CHAT'].map((name) => process.env[name])].join(' ')); };
    export const early = fail;
    export default (profile) => {
      const adapter = memoryAdapter(profile);
      return { ...adapter, open: (...given) => Object.assign(adapter.open(...given), { apply: fail }) };
    };`;
  return {
    files: { 'adapter.mjs': adapter },
    runs: [
      'certify --target module:adapter.mjs --runs 1 --suite quorum --shrink 0',
      'doctor --target module:adapter.mjs#early',
    ],
    proofs: ['printed ***'],
  };
}

function vitestProject(): Project {
  const test = `import { conformance } from '${library('cli/vitest.js')}';
    import adapter from './adapter.mjs';
    conformance({ adapter, suites: ['quorum'], runs: 1, shrinkExecutions: 0 });`;
  return {
    files: { ...moduleProject().files, 'own.test.mjs': test },
    program: join(dirname(createRequire(import.meta.url).resolve('vitest/package.json')), 'vitest.mjs'),
    runs: ['run --no-cache'],
    proofs: ['printed ***'],
  };
}

/** A start script that prints the secrets of its configuration and its environment, and ends. */
function startScript(kind: 'fe' | 'be'): string {
  return `settings=$(tr '\\r' '\\n' <"$(dirname "$0")/../conf/${kind}.conf" | grep -iE 'password|secret')
    echo ${kind} printed $(echo "$settings" | cut -d= -f2) ${ENVIRONMENT}; exit 1`;
}

function frontendProject(plant: Plant, folder: string): Project {
  return {
    env: { JAVA_HOME: `${folder}/java`, TABLETPROOF_ALLOW_UNCONFINED: '1' },
    files: {
      'java/bin/java': '',
      'release/fe/bin/start_fe.sh': startScript('fe'),
      'release/fe/conf/fe.conf': `ssl_keystore_password = ${plant('fe.conf')}\n`,
      'release/fe/lib/empty': '',
      'added.conf': `aws_s3_secret_key = ${plant('the added configuration')}\n`,
    },
    runs: ['certify --target frontend:release/fe?clock=real&conf=added.conf'],
    proofs: ['printed ***'],
  };
}

/** The nodes get neither the kit's environment nor the configuration of the release. */
function clusterProject(plant: Plant): Project {
  const partsOf = (kind: 'fe' | 'be') => ({
    [`release/${kind}/bin/start_${kind}.sh`]: startScript(kind),
    [`release/${kind}/conf/${kind}.conf`]: `aws_s3_secret_key = ${plant(`${kind}.conf`)}\n`,
    [`release/${kind}/lib/starrocks_${kind}`]: '',
  });
  return {
    files: { ...partsOf('fe'), ...partsOf('be') },
    runs: ['certify --target cluster:release', 'certify --target backend:release --out second'],
    proofs: ['be printed', 'has ended with exit code 1'],
  };
}

function canStartCluster(): boolean {
  const folder = tempFolder();
  writeReferenceRelease(folder);
  try {
    return Boolean(launchOf({ folder, frontends: 1, topology: plainCluster(4) }));
  } catch {
    return false;
  }
}

function containersProject(plant: Plant): Project {
  const container = {
    image: 'debian:bookworm-slim',
    command: [
      'sh',
      '-c',
      'echo printed $ROOT_PASSWORD $LICENCE $OPS_PASSWORD "$@"; exit 1',
      'sh',
      '--password',
      plant('an option'),
    ],
    environment: {
      ROOT_PASSWORD: plant('a variable of a container'),
      LICENCE: plant('a variable without a telling name'),
      OPS_PASSWORD: plant('short, of a container'),
    },
  };
  const cluster = {
    frontend: { ...container, command: ['sleep', 'infinity'], queryPort: 9030 },
    backends: { ...container, count: 3, heartbeatPort: 9050 },
  };
  return {
    files: { 'cluster.yaml': stringify(cluster) },
    runs: ['certify --target containers:cluster.yaml'],
    proofs: ['printed ***'],
  };
}

function sessionProject(plant: Plant): Project {
  const key = `"aws.s3.secret_key" = "${plant('a pasted property')}"`;
  const session = `$ mysql -uroot -p${plant('a pasted command')}
mysql> CREATE USER a IDENTIFIED BY '${plant('a pasted statement')}';
Query OK, 0 rows affected (0.01 sec)
mysql> CREATE STORAGE VOLUME v TYPE = S3 LOCATIONS = ("s3://b") PROPERTIES (${key});
ERROR 1064 (HY000): ${key} is wrong
mysql> ADMIN SHOW FRONTEND CONFIG LIKE '%key%';
+-------------------+-------+--------+
| Key               | Value | Type   |
+-------------------+-------+--------+
| aws_s3_secret_key | ${plant('a pasted answer')} | String |
+-------------------+-------+--------+
`;
  return {
    files: { 'session.txt': session },
    runs: ['certify --target recording:session.txt --suite operations', 'explain session.txt'],
    proofs: ['read 3 answers', '<html'],
  };
}

/** Files that are refused at a line with a secret. */
function refusedProject(plant: Plant): Project {
  const login = `mysql://root:${plant('a URL in a file')}@127.0.0.1:1/`;
  return {
    files: {
      'cluster.yaml': `url: ${login}\nenvironment: { ROOT_PASSWORD: "${plant('a container')} }\n`,
      'typed.yaml': stringify({ nodes: login, bucket: { secretKey: [plant('the key of a bucket')] } }),
      'run.jsonl': `{"target": "${login}\n`,
    },
    runs: [
      ...['cluster', 'typed'].map((name) => `certify --target containers:${name}.yaml`),
      'certify --target recording:run.jsonl',
    ],
    proofs: ['cluster.yaml', 'typed.yaml', 'run.jsonl'],
  };
}

async function mysqlProject(plant: Plant): Promise<Project> {
  const password = plant('the URL of the target');
  const key = plant('the key of the bucket');
  // The server greets with an error that repeats the secrets.
  const error = Buffer.concat([Buffer.from([0xff, 0x51, 0x04]), Buffer.from(`printed ${password} ${key}`)]);
  const packet = Buffer.concat([Buffer.from([error.length, 0, 0, 0]), error]);
  const server = createServer((client) => client.on('error', () => {}).end(packet));
  onTestFinished(() => void server.close());
  const target = `--target mysql://root:${password}@127.0.0.1:${await listen(server, 0)}/ --allow-destructive`;
  return {
    files: {},
    env: { BUCKET_SECRET_KEY: key },
    runs: [`certify ${target}`, `doctor ${target}`],
    proofs: ['printed ***'],
  };
}

/** @param run what the backup service does beside its dump. */
function composeFiles(plant: Plant, run: string, user = 'postgres') {
  const db = {
    image: 'postgres:15',
    environment: { POSTGRES_PASSWORD: '$DB_PW', POSTGRES_USER: '$DB_USER' },
    volumes: ['data:/var/lib/postgresql/data'],
  };
  const backup = {
    image: 'postgres:15',
    depends_on: ['db'],
    command: [
      'sh',
      '-c',
      `while true; do pg_dump postgres://postgres:$DB_PW@db >/backups/a.sql; ${run}; sleep 9; done`,
    ],
    environment: { SIGNING_KEY: plant('environment'), LICENCE: plant('environment, without a telling name') },
    env_file: 'service.env',
    secrets: ['key'],
    configs: ['settings'],
    volumes: ['backups:/backups', './mounted.conf:/mounted.conf:ro'],
  };
  const file = {
    services: { db, backup },
    volumes: { data: {}, backups: {} },
    secrets: { key: { file: './key' } },
    configs: { settings: { content: `password = ${plant('a config')}` } },
  };
  return {
    'compose.yaml': stringify(file),
    '.env': `${dotEnv(plant)}DB_USER=${user}\n`,
    'service.env': `MAIL_PASSWORD=${plant('env_file')}\nMAILER=${plant('env_file, without a telling name')}\n`,
    key: plant('a secret of Compose'),
    'mounted.conf': `requirepass ${plant('a mounted file')}`,
  };
}

function initProject(plant: Plant): Project {
  return {
    files: composeFiles(plant, `echo ${DOT_ENV} ${ENVIRONMENT}`, plant('the name of a user in .env')),
    runs: ['init compose', 'certify --target system:compose.yaml', 'validate compose.yaml'],
    proofs: [`echo ${DOT_ENV} ${ENVIRONMENT}`],
  };
}

function composeProject(plant: Plant): Project {
  const files = '$$(cat /run/secrets/key /settings /mounted.conf)';
  const prints = `echo printed ${DOT_ENV} ${ENVIRONMENT} $$SIGNING_KEY $$LICENCE $$MAIL_PASSWORD $$MAILER ${files}`;
  const block = {
    client: 'postgres',
    nodes: ['db'],
    diskGigabytes: 1,
    backup: { service: 'backup', run: `${prints}; exit 1`, list: 'ls /backups', restore: ':' },
    procedures: { notify: { steps: [{ service: 'db', run: `echo ${DOT_ENV} $CHAT; exit 1` }] } },
  };
  const certify = 'certify --target system:compose.yaml,block.yaml --jobs 1 --bail --shrink 0 --scenario';
  return {
    files: { ...composeFiles(plant, prints), 'block.yaml': stringify({ 'x-tabletproof': block }) },
    runs: [`${certify} backup`, `${certify} undisturbed --out second`],
    proofs: ['printed ***', 'run in db: echo ***'],
  };
}

/** What the kit has printed, and the files that it has written, by their names. */
async function outputsOf({ files, env, runs, program = builtProgram }: Project, folder: string, plant: Plant) {
  for (const [name, text] of Object.entries(files)) {
    makeFolders(dirname(join(folder, name)));
    writeFileSync(join(folder, name), text);
  }
  const options = { cwd: folder, env: { ...process.env, ...environment(plant), ...env } };
  const outputs = new Map<string, string>();
  for (const line of runs)
    await new Promise((resolve) =>
      execFile(process.execPath, [program, ...line.split(' ')], options, (_, out, err) =>
        resolve(outputs.set(line.replace(/:[^:]*@/, '@'), out + err)),
      ),
    );
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (name in files || !statSync(join(folder, name)).isFile()) continue;
    const bytes = readFileSync(join(folder, name));
    outputs.set(name, (name.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString('latin1'));
  }
  return outputs;
}

const markers = (pattern: RegExp) => fc.uniqueArray(fc.noBias(fc.stringMatching(pattern)), { minLength: 30 });

const hasEngine = process.env.TABLETPROOF_TEST_ENGINE === '1';

const kinds: readonly [string, (plant: Plant, folder: string) => Project | Promise<Project>, boolean][] = [
  ['a library', libraryProject, !(await straceObstacle())],
  ['a backup job', jobProject, await allowsFence()],
  ['a driver', driverProject, true],
  ['a program', programProject, true],
  ['a module', moduleProject, true],
  ['vitest', vitestProject, true],
  ['a frontend', frontendProject, process.platform === 'linux'],
  ['a cluster and its backends', clusterProject, canStartCluster()],
  ['a pasted session', sessionProject, true],
  ['refused files', refusedProject, true],
  ['a MySQL target', mysqlProject, true],
  ['a compose file without a block', initProject, succeeds('docker compose version || docker-compose version')],
  ['a running compose file', composeProject, hasEngine],
  ['running containers', containersProject, hasEngine],
];

test.for(kinds)('no output on %s has a secret', { timeout: 900_000 }, async ([, projectOf, canRun], { skip }) => {
  if (!canRun) skip();
  const long = markers(/^[A-Z][a-z]\d[\w-]{7,14}\d$/);
  const short = markers(/^Z[q-z]\d[A-Z]\d$/);
  const property = fc.asyncProperty(long, short, async (longOnes, shortOnes) => {
    const planted = new Map<string, string>();
    const plant: Plant = (place) => {
      const marker = planted.get(place) ?? (place.startsWith('short') ? shortOnes : longOnes)[planted.size] ?? '';
      planted.set(place, marker);
      return marker;
    };
    const folder = tempFolder();
    const project = await projectOf(plant, folder);
    const outputs = [...(await outputsOf(project, folder, plant))];
    const leaks = [...planted].flatMap(([place, marker]) =>
      outputs.flatMap(([name, text]) => (text.includes(marker) ? `${place}: ${name}` : [])),
    );
    expect(leaks).toEqual([]);
    const all = outputs.map(([, text]) => text.replace(/\s+/g, ' ')).join('\n');
    const unproven = project.proofs.filter((proof) => !all.includes(proof));
    expect(unproven, all.slice(0, 3000)).toEqual([]);
  });
  await fc.assert(property, { numRuns: isWhole ? 3 : 1, endOnFailure: true });
});
