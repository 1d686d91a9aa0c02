/** Guesses the commands that list and restore the usual dumps of PostgreSQL, MySQL and MongoDB, and archives of a volume. */

import { basename } from 'node:path';
import { shellWord } from '../../../../reports/shellWord.ts';
import type { Protocol } from '../../clients/protocol.ts';
import { loginFor } from './conventions.ts';
import { databaseOf } from './destinations.ts';
import type { Mount, Project } from './project.ts';
import { commandsIn } from './scriptOutputs.ts';
import type { CachedServiceView } from './view.ts';

/** A backup service beside the node that it saves. */
export interface BackupSite {
  readonly project: Project;
  readonly job: CachedServiceView;
  readonly node: CachedServiceView;
  readonly protocol: Protocol | undefined;
  /** The text of the script that makes a backup. */
  readonly script: string;
  /** That of the backups' names, where the image is known. */
  readonly ending: string | undefined;
}

const FOR_BACKUPS = /backup|dump|archive/i;
const ENDING =
  /\.(?:sql|dump|pgdump|archive|tar)\.(?:gz|zst|xz|bz2|age|gpg|enc)\b|\.(?:sql|dump|pgdump|backup|archive|tgz|tar|gz)\b(?![\w.]*\/)/g;
const unpackers: Readonly<Record<string, string>> = {
  gz: 'gunzip -c',
  tgz: 'gunzip -c',
  zst: 'zstd -dc',
  xz: 'xz -dc',
  bz2: 'bzip2 -dc',
};

const COMPRESSED = /\.(t?gz|zst|xz|bz2)$/;

/** An ending without its compression. */
const formatOf = (ending: string): string => ending.replace('.tgz', '.tar').replace(COMPRESSED, '');

/**
 * The longest ending wins, since a script may compress its dump in a second step. A script may also choose among
 * several ways to compress, so the others of the same format follow.
 */
function endingsIn(script: string): readonly string[] {
  const all = [...new Set(script.replace(/^\s*#.*/gm, '').match(ENDING))];
  const [longest = ''] = all.toSorted((one, other) => other.length - one.length);
  if (!COMPRESSED.test(longest))
    return [/(^|[;&]\s*)\s*gzip\s+(-\w+\s+)*["$/]/m.test(script) ? `${longest}.gz` : longest];
  return [
    longest,
    ...all.filter((each) => each !== longest && COMPRESSED.test(each) && formatOf(each) === formatOf(longest)),
  ];
}

/**
 * The command of a script that writes a compressed dump, if there is one. The same script often archives the
 * application's files too, into another folder and with another ending.
 */
function dumpIn({ script, job }: BackupSite): string | undefined {
  return commandsIn(script, job.variables).find(
    (each) => /dump(all)?\b.*\|.*>/.test(each) && COMPRESSED.test(endingsIn(each)[0] ?? ''),
  );
}

/** The command that prints a backup with one of these endings as plain text. */
function unpackerOf(endings: readonly string[]): string {
  const commandFor = (ending = '') => `${unpackers[ending.split('.').at(-1) ?? ''] ?? 'cat'} "$SNAPSHOT"`;
  if (endings.length === 1) return commandFor(endings[0]);
  return `case $SNAPSHOT in ${endings.map((ending) => `*${ending}) ${commandFor(ending)} ;;`).join(' ')} esac`;
}

/** The archives of a script may lie beside its dumps, and `*.gz` would take them in. */
function namedWith(endings: readonly string[], script: string): string {
  const tests = endings.map((ending) => `-name '*${ending}'`).join(' -o ');
  const archives = endings.map((ending) => `.tar${ending}`).filter((ending) => script.includes(ending));
  const exceptions = archives.map((ending) => ` ! -name '*${ending}'`).join('');
  return (endings.length === 1 ? tests : `\\( ${tests} \\)`) + exceptions;
}

/** The mount of the backup service that has the node's data. */
function sharedMount({ job, node }: BackupSite): Mount | undefined {
  const sources = node.service.volumes?.flatMap(({ source, read_only, target }) =>
    read_only || /backup/.test(target) ? [] : (source ?? []),
  );
  return job.service.volumes?.find(({ source = '' }) => sources?.includes(source));
}

/** A folder that the script or a variable names counts for more than one whose own name suits backups. */
function folderOf(site: BackupSite): string | undefined {
  const mounts = (site.job.service.volumes ?? []).filter(
    (mount) => !mount.read_only && mount !== sharedMount(site) && !/\.\w+$|log/.test(mount.target),
  );
  const { script, job } = site;
  function namedIn(text: string): readonly Mount[] {
    const paths = text.match(/(?<![\w.])\/[\w./-]+/g)?.filter((path) => !path.endsWith('.sh')) ?? [];
    return mounts.filter(({ target }) => paths.some((path) => `${path}/`.startsWith(`${target.replace(/\/$/, '')}/`)));
  }
  const [ofDump] = namedIn(dumpIn(site)?.replace(/^.*>/, '') ?? '');
  const named = namedIn([script, job.command, ...Object.values(job.variables)].join(' '));
  const suiting = (some: readonly Mount[]) =>
    some.find(({ target }) => FOR_BACKUPS.test(target)) ??
    some.find(({ source = '' }) => FOR_BACKUPS.test(basename(source)));
  const suitsByPath = mounts.find(({ target }) => FOR_BACKUPS.test(target));
  return (ofDump ?? suiting(named) ?? suitsByPath ?? named[0] ?? suiting(mounts) ?? mounts[0])?.target;
}

/** How a shell of the backup service gets the password. It is never written into the block. */
function passwordIn(job: CachedServiceView, password: string | undefined): string | undefined {
  const names = Object.keys(job.variables).filter((name) => /PASS|PWD/.test(name));
  const plain = names.find((name) => job.variables[name] === password);
  const ofFile = names.find((name) => name.endsWith('_FILE') && job.setting([name.slice(0, -5)])?.value === password);
  return plain ? `"$${plain}"` : ofFile && `"$(cat "$${ofFile}")"`;
}

function urlIn({ variables }: CachedServiceView, scheme: RegExp): string | undefined {
  const name = Object.keys(variables).find((each) => scheme.test(variables[each] ?? ''));
  return name && `"$${name}"`;
}

function loginOf({ job, node, protocol }: BackupSite) {
  const { user, password, database } = loginFor({ client: protocol?.name ?? 'commands' }, node);
  return { user, database: databaseOf(job) ?? database, password: passwordIn(job, password) };
}

/** The account in variables of the service such as DB_USER and DB_PASS. */
function ownAccountOf({ variables }: CachedServiceView) {
  return Object.entries(variables).flatMap(([name, user]) => {
    const [, prefix] = /^(PG|\w*(?:DB|DATABASE|POSTGRES|POSTGRESQL)_)USER(?:NAME)?$/.exec(name) ?? [];
    const secret = ['PASSWORD', 'PASS'].map((ending) => `${prefix}${ending}`).find((each) => variables[each]);
    return prefix && user && secret ? { user, password: `"$${secret}"` } : [];
  })[0];
}

function intoPostgres(site: BackupSite, unpack: string, ending: string): string {
  const { database = 'postgres', ...ofNode } = loginOf(site);
  const { user = 'postgres', password } = ofNode.password === undefined ? (ownAccountOf(site.job) ?? ofNode) : ofNode;
  const text = `${site.script} ${site.job.setting(['POSTGRES_EXTRA_OPTS'])?.value ?? ''}`;
  const isWhole =
    /\bpg_dumpall\b(?!.*(--globals|--roles| -g))/.test(text) || site.job.variables.POSTGRES_CLUSTER === 'TRUE';
  const isCustom = /-F\s*[ct]\b|--format[= ]"?[ct]/.test(text) || (site.script === '' && ending === '.dump');
  const url = password === undefined ? urlIn(site.job, /^postgres(ql)?:\/\//) : undefined;
  const place = url
    ? `-d ${url}`
    : `-h ${site.node.name} -U ${shellWord(user)} -d ${shellWord(isWhole ? 'postgres' : database)}`;
  const variable = password === undefined || password === '"$PGPASSWORD"' ? '' : `PGPASSWORD=${password} `;
  return `${unpack} | ${variable}${isCustom ? 'pg_restore --clean --if-exists' : 'psql -q'} ${place}`;
}

function intoMysql(site: BackupSite, unpack: string): string {
  const { node, job, script } = site;
  const { user = 'root', password, database = '' } = loginOf(site);
  const ownUser = node.setting(['MARIADB_USER', 'MYSQL_USER'])?.value;
  const ownPassword = passwordIn(job, node.setting(['MARIADB_PASSWORD', 'MYSQL_PASSWORD'])?.value);
  const account =
    password === undefined && ownUser && ownPassword ? { user: ownUser, password: ownPassword } : { user, password };
  const program = /mariadb-dump/.test(script) || /mariadb/.test(job.image) ? 'mariadb' : 'mysql';
  const variable = account.password === undefined ? '' : `MYSQL_PWD=${account.password} `;
  return `${unpack} | ${variable}${program} -h ${node.name} -u ${shellWord(account.user)} ${database && shellWord(database)}`.trim();
}

function intoMongodb(site: BackupSite, ending: string): string {
  const { user, password } = loginOf(site);
  const url = urlIn(site.job, /^mongodb:\/\//);
  const account = user && password ? ` -u ${shellWord(user)} -p ${password} --authenticationDatabase admin` : '';
  const restore = `mongorestore ${url ? `--uri ${url}` : `--host ${site.node.name}${account}`}${/--gzip/.test(site.script) ? ' --gzip' : ''}`;
  if (/--archive/.test(site.script))
    return /--gzip/.test(site.script) || !ending.endsWith('.gz')
      ? `${restore} --archive="$SNAPSHOT"`
      : `gunzip -c "$SNAPSHOT" | ${restore} --archive`;
  if (!/\.(tar|tgz)/.test(ending)) return `${restore} "$SNAPSHOT"`;
  const ofDatabase = `"$(dirname "$(find "$dump" -name '*.bson*' | head -n 1)")"`;
  // mongorestore misreads a path that ends with two dots.
  const dump = url ? ofDatabase : `"$(dirname ${ofDatabase})"`;
  return `dump=$(mktemp -d) && tar -xf "$SNAPSHOT" -C "$dump" && ${restore} ${dump}`;
}

/** An archive has the paths of the mount below the folder in which tar was started. */
function ontoVolume({ script }: BackupSite, { target }: Mount): string {
  const [, folder = '/'] = /\btar\b[^\n|;&]*?(?:-C\s*|--directory[= ])"?(\/[\w./-]*)/.exec(script) ?? [];
  const isInside = new RegExp(String.raw`\bcd\s+"?${target.replace(/\W/g, '\\$&')}\b`).test(script);
  return `tar -xf "$SNAPSHOT" -C ${shellWord(isInside ? target : folder)}`;
}

/** @param program pgBackRest with its stanza. */
export function withPgBackRest(program: string) {
  return {
    list: `${program} info | sed -n 's/^ *[a-z]* backup: //p'`,
    restore: `${program} --set="$SNAPSHOT" restore`,
  };
}

/**
 * The commands for a shell. One that cannot be guessed is empty.
 * @param known a pattern of the shell for the backups, and the path of the dump, where the script has shown those.
 */
export function restoringFor(
  site: BackupSite,
  known?: { readonly backups: string; readonly dump: string },
): { readonly list: string; readonly restore: string } {
  const { script, protocol } = site;
  const stanza = site.job.setting(['PGBACKREST_STANZA'])?.value ?? /--stanza[= ]"?([\w-]+)/.exec(script)?.[1] ?? 'main';
  if (/\bpgbackrest\b/.test(script)) return withPgBackRest(`pgbackrest --stanza=${stanza}`);
  const endings = site.ending === undefined ? endingsIn(known?.dump ?? dumpIn(site) ?? script) : [site.ending];
  const [ending = ''] = endings;
  const folder = folderOf(site);
  const isFolderDump = /\bmongodump\b/.test(script) && ending === '';
  const pattern = isFolderDump ? '-mindepth 1 -maxdepth 1 -type d' : `-type f ${namedWith(endings, script)}`;
  const search = folder === undefined ? '' : `find ${shellWord(folder)} ${pattern} ! -name '.*'`;
  const list = known === undefined ? search : `ls -d ${known.backups}`;
  const unpack = unpackerOf(endings);
  const shared = sharedMount(site);
  const isDump = /dump\b|dumpall\b/.test(script) || (script === '' && !ending.includes('.tar'));
  if (/\b(age|gpg|openssl enc|restic|borg)\s+-?-?\w/.test(script)) return { list, restore: '' };
  if (!isDump) return { list, restore: shared && /tar|tgz/.test(ending) ? ontoVolume(site, shared) : '' };
  if (protocol?.name === 'mongodb') return { list, restore: intoMongodb(site, ending) };
  if (script + ending === '' || /tar|tgz/.test(ending)) return { list, restore: '' };
  if (protocol?.name === 'mysql') return { list, restore: intoMysql(site, unpack) };
  return { list, restore: protocol?.name === 'postgres' ? intoPostgres(site, unpack, ending) : '' };
}
