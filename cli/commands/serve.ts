import { readFileSync } from 'node:fs';
import { type Command, Option } from 'commander';
import { mutants } from '../../adapters/mutants/catalog.ts';
import type { Account } from '../../extensions/server/protocol/index.ts';
import type { ServeOptions as ServerOptions } from '../../extensions/server/serve.ts';
import { messageOf } from '../../fixtures/errors.ts';
import type { Setting } from '../../model/replication/config.ts';
import { referenceRules } from '../../model/replication/rules.ts';
import { type Context, print } from '../context.ts';
import { ConfigurationError, listeningError, UsageError } from '../errors.ts';
import { exits } from '../exits.ts';
import { askedToEnd } from '../interrupt.ts';
import { namedAmong } from '../names.ts';
import { type OutputOptions, type ProfileOptions, withFormat, withProfile } from '../options.ts';
import { DEFAULT_BUCKET, DEFAULT_REGION, S3_ACCESS_KEY_VARIABLE, S3_SECRET_KEY_VARIABLE } from '../s3Access.ts';
import { PASSWORD_VARIABLE } from '../secrets.ts';
import { openServedBucket, type ServedBucket } from '../serve/bucket.ts';
import { followsProcesses, sharedTopology, type TopologyOptions, topologyOf } from '../serve/topology.ts';
import { integerValue } from '../values.ts';

type ServeOptions = OutputOptions &
  ProfileOptions &
  TopologyOptions & {
    readonly clock: 'virtual' | 'real';
    readonly config: readonly Setting[];
    readonly controlPort?: number;
    readonly host: string;
    readonly port: number;
    readonly mutant?: string;
    readonly auth: (typeof plugins)[number];
    readonly tlsKey?: string;
    readonly tlsCert?: string;
    readonly tlsRequired?: true;
    readonly sharedData?: true;
    readonly s3Endpoint?: string;
    readonly s3Bucket: string;
    readonly s3Region: string;
    readonly s3Style: 'path' | 'virtual';
    readonly s3Port?: number;
    readonly dataDir?: string;
  };

/** Collects what `--config` is given. */
function settingValue(text: string, before: readonly Setting[]): readonly Setting[] {
  const [, name, value] = /^([^=\s]+)=(.*)$/.exec(text) ?? [];
  if (name === undefined || value === undefined) {
    throw new UsageError(
      `--config is '${text}', but must have the form NAME=VALUE, for example heartbeat_timeout_second=1`,
    );
  }
  return [...before, { name, value }];
}

/** Collects what `--backend` is given. */
function placeValue(place: string, before: readonly string[]): readonly string[] {
  if (!/^[\w.:[\]-]+:\d{1,5}$/.test(place)) {
    throw new UsageError(`--backend is '${place}', but must have the form HOST:PORT, for example 127.0.0.1:9051`);
  }
  return [...before, place];
}

const plugins = ['mysql_native_password', 'caching_sha2_password', 'mysql_clear_password'] as const;

const DEFAULT_PORT = 9030;
/** Room for three replicas and one to spare. */
const DEFAULT_BACKENDS = 4;

/** `serve`: the reference behind the MySQL protocol, until the process is asked to end. */
export function defineServe(command: Command, context: Context): void {
  command
    .option('--host <host>', 'address to listen on', '127.0.0.1')
    .option('--port <port>', 'port to listen on; 0 picks a free one', integerValue('--port', 0, 65_535), DEFAULT_PORT)
    .option('--backends <n>', 'number of backends at the start', integerValue('--backends', 1, 64), DEFAULT_BACKENDS)
    .addOption(
      new Option(
        '--backend <host:port>',
        'add a backend that is alive while a process answers at this address (see serve-backend); may be repeated',
      )
        .argParser(placeValue)
        .default([], 'none'),
    )
    .option(
      '--backend-processes',
      'start with the backends of --backend only, and treat each one that is added later in the same way',
    )
    .option('--topology <file>', 'JSON file with the backends and disks at the start, instead of --backends')
    .addOption(
      new Option(
        '--clock <clock>',
        'virtual: time passes only when a client calls chaos.advance; real: as in a release, without the chaos procedures',
      )
        .choices(['virtual', 'real'])
        .default('virtual'),
    )
    .addOption(
      new Option('--config <name=value>', 'set an item of the FE configuration; may be repeated')
        .argParser(settingValue)
        .default([], 'none'),
    )
    .option(
      '--control-port <port>',
      'accept requests for faults over HTTP on this port of 127.0.0.1; 0 picks a free one',
      integerValue('--control-port', 0, 65_535),
    )
    .option('--mutant <name>', 'run as this mutant; `tabletproof mutants --list` names them')
    .addOption(new Option('--auth <plugin>', 'authentication method').choices(plugins).default(plugins[0]))
    .option('--tls-key <file>', 'private key (PEM); enables TLS')
    .option('--tls-cert <file>', 'certificate of that key (PEM)')
    .option('--tls-required', 'refuse clients that do not use TLS')
    .option('--shared-data', 'run a cluster with shared data, which is kept in a bucket instead of on backends')
    .option(
      '--s3-endpoint <url>',
      `use a bucket at this S3 endpoint; set its keys in ${S3_ACCESS_KEY_VARIABLE} and ${S3_SECRET_KEY_VARIABLE}`,
    )
    .option('--s3-bucket <name>', 'name of the bucket', DEFAULT_BUCKET)
    .option('--s3-region <name>', 'region of the bucket', DEFAULT_REGION)
    .addOption(
      new Option('--s3-style <style>', 'whether the bucket is named in the path or in the host name')
        .choices(['path', 'virtual'])
        .default('path'),
    )
    .option(
      '--s3-port <port>',
      'keep the bucket in memory and serve it over S3 on this port; 0 picks a free one',
      integerValue('--s3-port', 0, 65_535),
    )
    .option('--data-dir <folder>', 'folder in which clusters with shared data are kept when the server stops');
  withFormat(withProfile(command)).action(async (options: ServeOptions) =>
    context.exitWith(await serveUntilAsked(options, context)),
  );
}

async function serveUntilAsked(options: ServeOptions, context: Context): Promise<number> {
  const { format, mutant, profile, dataDir, clock } = options;
  if (clock === 'real' && dataDir !== undefined) {
    throw new UsageError(
      '--data-dir works only with --clock virtual: the time that passes while the server is stopped cannot be replayed',
    );
  }
  if (clock !== 'real' && followsProcesses(options))
    throw new UsageError('--backend and --backend-processes work only with --clock real');
  const bucket = await openServedBucket(options, context.env);
  try {
    const chosen = serverOptions(options, context, bucket);
    const { serve } = await import('../../extensions/server/serve.ts');
    const server = await listening(() => serve(chosen), options);
    const asked = askedToEnd();
    const { host, port, controlPort } = server;
    const url = `mysql://root@${host.includes(':') ? `[${host}]` : host}:${port}/`;
    const s3 = bucket?.endpoint === undefined ? null : { endpoint: bucket.endpoint, bucket: bucket.home.bucket };
    const document = {
      host,
      port,
      url,
      controlPort: controlPort ?? null,
      profile: profile.name,
      mutant: mutant ?? null,
      s3,
      dataDir: dataDir ?? null,
    };
    const where = s3 === null ? '' : `, objects in the bucket ${s3.bucket} at ${s3.endpoint}`;
    const faults = controlPort === undefined ? '' : `, faults at http://127.0.0.1:${controlPort}/`;
    print(context, format, document, () => `listening on ${url}${where}${faults}`);
    await asked;
    await server.close();
    return exits.conforms;
  } finally {
    await bucket?.close();
  }
}

function serverOptions(options: ServeOptions, { env }: Context, bucket: ServedBucket | undefined): ServerOptions {
  const { host, port, profile, mutant, clock, config, controlPort, auth, sharedData, s3Bucket, dataDir } = options;
  const tls = tlsOf(options);
  const password = env[PASSWORD_VARIABLE] ?? '';
  const planted = mutant === undefined ? undefined : namedAmong('mutant', mutant, mutants);
  return {
    host,
    port,
    profile,
    rules: planted?.rules ?? referenceRules,
    ...(planted?.snapshotRules === undefined ? {} : { snapshotRules: planted.snapshotRules }),
    ...(planted?.restoreFileRules === undefined ? {} : { restoreFileRules: planted.restoreFileRules }),
    clock,
    // As a release does, which takes the zone of its machine.
    timeZone: clock === 'real' ? new Intl.DateTimeFormat().resolvedOptions().timeZone : 'UTC',
    settings: config,
    topology: sharedData === true ? sharedTopology(bucket?.home.bucket ?? s3Bucket) : topologyOf(options),
    // Its backends must be there for a release to make them.
    hasStatisticsTables: clock === 'real' && !followsProcesses(options),
    ...(followsProcesses(options) ? { processes: options.backend } : {}),
    ...(controlPort === undefined ? {} : { controlPort }),
    accounts: [{ user: 'root', password, ...loginBy(auth) }],
    ...(tls === undefined ? {} : { tls }),
    ...(bucket === undefined ? {} : { objects: bucket.home }),
    ...(dataDir === undefined ? {} : { dataDirectory: dataDir }),
  };
}

function loginBy(auth: ServeOptions['auth']): Pick<Account, 'plugin' | 'isCleartext'> {
  return auth === 'mysql_clear_password' ? { plugin: 'mysql_native_password', isCleartext: true } : { plugin: auth };
}

/** Key and certificate as PEM texts; one without the other is of no use. */
function tlsOf({ tlsKey, tlsCert, tlsRequired }: ServeOptions): ServerOptions['tls'] {
  if (tlsKey === undefined && tlsCert === undefined && tlsRequired === undefined) return undefined;
  if (tlsKey === undefined || tlsCert === undefined) {
    throw new ConfigurationError('TLS needs both a key and its certificate: set --tls-key and --tls-cert');
  }
  return { key: pemIn(tlsKey), cert: pemIn(tlsCert), isRequired: tlsRequired === true };
}

function pemIn(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    throw new ConfigurationError(`${path} cannot be read: ${messageOf(error)}. Expected a PEM file.`, error);
  }
}

async function listening<Server>(start: () => Promise<Server>, { host, port }: ServeOptions): Promise<Server> {
  try {
    return await start();
  } catch (error) {
    if (error instanceof Error && knownFailures.includes(error.name))
      throw new ConfigurationError(error.message, error);
    throw listeningError(error, `${host}:${port}`);
  }
}

/** What a server says when it cannot go on with its data, or the store does not work. */
const knownFailures: readonly string[] = [
  'JournalError',
  'OccupiedBucketError',
  'ObjectStoreError',
  'Refusal',
  'SettingError',
];
