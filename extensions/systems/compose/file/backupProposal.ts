/** Recognises the service that backs a database up, and guesses the key `backup` of the block from its scripts and settings. */

import { basename } from 'node:path';
import type { Protocol } from '../../clients/protocol.ts';
import type { Guesses } from '../../clients/recognition.ts';
import { type AsWritten, formInBlock, withVariables } from './asWritten.ts';
import { bucketServicesOf, databaseOf, FOR_A_REMOTE, namesHost, remoteOf } from './destinations.ts';
import { filesProposalFor } from './filesProposal.ts';
import { inlineScriptOf, SCHEDULES } from './inlineScript.ts';
import { mountedText } from './mounted.ts';
import type { Project } from './project.ts';
import { referenceToScript } from './references.ts';
import { type BackupSite, restoringFor, withPgBackRest } from './restoreProposal.ts';
import { DASHBOARD, protocolOf } from './servers.ts';
import { isApplication, type SeenStore } from './stores.ts';
import { type CachedServiceView, viewOf } from './view.ts';

const BACKUP_LABEL = /backup|bkup|dump|restic|borg|backrest|wal-?g|barman|kopia|duplicity/;
const SAVES =
  /\b(pg_dump(all)?|pg_basebackup|mysqldump|mariadb-dump|mongodump|pgbackrest\b.*\bbackup|backup-push|restic backup|borg create)\b/;
const ARCHIVES = /\btar\s+(-?\w*c|--create)/;
/** A script with a loop of its own may test a variable that lets it end after one backup. */
const ONCE = /\$\{?(\w*ONCE)\b[^\n=]*==? *"?(\w+)/;
/** The wait with which a script's loop, and so the script, ends. */
const LAST_SLEEP = /\bsleep ("[^"'\n]+"|\$\(\([^'\n]+\)\)|[\w${}:-]+)[ \t]*(?:#.*)?[;\s]+done\s*$/;

const USER = /USER(NAME)?\b/i;
const DATABASE = /(DB|DATABASE|DB_NAME)\b/i;

/** With these, a script keeps the application from writing while it runs. The kit's own uploads would not heed that. */
const PAUSES =
  /maintenance|artisan down|\b(docker|docker-compose|supervisorctl|systemctl|kubectl)\b.*\b(stop|pause|scale)\b|kill -STOP/i;
/** The programs that dump each kind of database. */
const dumpPrograms = new Map([
  ['postgres', /\bpg_(dump|dumpall|basebackup)\b/],
  ['mysql', /\b(mysqldump|mariadb-dump)\b/],
  ['mongodb', /\bmongodump\b/],
  ['redis', /\b(redis|valkey)-cli\b/],
  ['s3', /\b(mc (mirror|cp)|rclone|aws s3)\b/],
]);

/** How a service makes one backup. */
interface Run {
  readonly run: string;
  /** The script that does the work. For a published image, it only shows the names of what that leaves. */
  readonly script: string;
  /** That of the backups' names. */
  readonly ending?: string;
}

/**
 * Zammad's script waits until `bundle` finds the application's tables, which the test does not have, and then sleeps
 * between its rounds.
 */
const zammad: Run = {
  run: `BACKUP_ON_START=true bash -c 'bundle() { :; }; sleep() { exit 0; }; . /opt/zammad/contrib/docker/backup.sh'`,
  script: `name=\${BACKUP_DIR:-/var/tmp/zammad}/$(date +%Y%m%d%H%M%S)_zammad
    tar -czf \${name}_files.tar.gz /opt/zammad/storage
    pg_dump | gzip >\${name}_db.psql.gz
    find -mtime +$HOLD_DAYS`,
};

const publishedImages: readonly (readonly [image: RegExp, run: Run])[] = [
  [/postgres-backup-local/, { run: '/backup.sh', script: '', ending: '.sql.gz' }],
  [/docker-volume-backup/, { run: 'backup', script: '', ending: '.tar.gz' }],
  [/mysql-cron-backup/, { run: '/backup.sh', script: '', ending: '.sql.gz' }],
  [/postgres-backup-s3|mysql-backup-s3/, { run: 'sh backup.sh', script: '', ending: '.dump' }],
  [/(^|\/)zammad\/zammad([:@]|$)/, zammad],
];

/** While a command is edited, this stands for each dollar sign that Compose reads, and `$` for those of the shell. */
const FOR_COMPOSE = '\uE000';

/** What `init compose` says of a file's backup. */
export interface BackupProposal {
  /** The keys under `backup`; absent if none can be proposed. */
  readonly guesses?: Guesses;
  /** The database that the backup saves, if the kit would write to another. */
  readonly database?: string;
  /** The services that those need. */
  readonly services: readonly string[];
  readonly remarks: readonly string[];
}

/** Whether a service looks as if it made backups. */
export function isBackupService(view: CachedServiceView): boolean {
  if (protocolOf(view) !== undefined || view.isLabelled(DASHBOARD) || /restore|verify/.test(view.name)) return false;
  // An application may mount its whole repository, with a script for backups that it never runs.
  const texts = isApplication(view) ? [view.command, ...view.scripts] : view.texts;
  return (
    view.isLabelled(BACKUP_LABEL) ||
    (!view.isLabelled(/init|setup|migrat|seed/) && texts.some((text) => SAVES.test(text)))
  );
}

/** Whether a backup service seems to save a node. */
export function saves(project: Project, job: CachedServiceView, node: CachedServiceView, protocol?: Protocol): boolean {
  const sources = node.service.volumes?.map(({ source }) => source) ?? [];
  if (job.service.volumes?.some(({ source }) => source !== undefined && sources.includes(source))) return true;
  // A job with the settings of the whole application names each of its stores, and yet dumps only some.
  const { script } = runOf(project, job);
  const dumped = [...dumpPrograms].flatMap(([name, program]) => (program.test(script) ? name : []));
  if (SAVES.test(script) && dumped.length > 0 && !dumped.some((name) => name === protocol?.name)) return false;
  const texts = [...Object.values(job.variables), ...job.texts];
  return node.name in (job.service.depends_on ?? {}) || texts.some((text) => namesHost(text ?? '', node));
}

/** The scripts that a service mounts or is built with, by their paths in its container. */
function scriptsOf(project: Project, job: CachedServiceView): ReadonlyMap<string, string> {
  const copied = job.texts.flatMap((text) =>
    [...text.matchAll(/^COPY[ \t]+(.+)[ \t](\/\S*)[ \t]*$/gm)].flatMap(([, sources = '', to = '']) =>
      sources
        .trim()
        .split(/\s+/)
        .map((from) => ({ name: basename(from), path: to.endsWith('/') ? `${to}${basename(from)}` : to })),
    ),
  );
  const named = job.texts.flatMap((text) => text.match(/\/[\w./-]+/g) ?? []);
  const mounted = (job.service.volumes ?? []).flatMap(({ target }) => [target, `${target}/backup.sh`]);
  const paths = [...new Set([...named, ...mounted, ...copied.map(({ path }) => path)])];
  return new Map(
    paths.flatMap((path) => {
      const name = copied.find((each) => each.path === path)?.name;
      const text = mountedText(project, job.service, path) ?? (name && job.builtText(name));
      return text && (text.startsWith('#!') || path.endsWith('.sh')) ? [[path, text] as const] : [];
    }),
  );
}

const marked = (written: string): string => written.replace(/\$\$?/g, (signs) => (signs === '$' ? FOR_COMPOSE : '$'));

/** A guessed command names its user and its database after an option, or as its last word. */
function withWrittenNames(
  command: string,
  { job, node }: Pick<BackupSite, 'job' | 'node'>,
  written?: AsWritten,
): string {
  return command.replace(
    /(?<= -[Uud] )(?:'[^']*'|\S+)|(?<= -u (?:'[^']*'|\S+) )(?:'[^']*'|[^\s']+)$/g,
    (word, position: number) => {
      const isUser = / -[Uu] $/.test(command.slice(0, position));
      // The account is the node's, and another variable of the job may have the same value by chance.
      const services = isUser ? [node.name, job.name] : [job.name, node.name];
      const form = formInBlock(written?.sources, word.replace(/^'|'$/g, ''), isUser ? USER : DATABASE, services);
      return form === undefined ? word : `'${marked(form)}'`;
    },
  );
}

/** Runs a script up to the `sleep` that ends the first round of its loop. Its other waits must be told from that one. */
function oneRoundOf(shell: string, path: string, code: string): string | undefined {
  const [, pause] = LAST_SLEEP.exec(code) ?? [];
  if (pause === undefined || code.split(`sleep ${pause}`).length !== 2) return undefined;
  const ending = `sleep() { code=$?; [ "$1" != ${pause} ] || exit $code; command sleep "$@"; }`;
  return `${shell} -c '${ending}; . "$0"' ${path}`;
}

/**
 * The command that makes one backup, and the text of the script that does the work. The command only refers to that
 * script, which may spell out secrets that no pattern finds.
 */
function runOf(project: Project, job: CachedServiceView): Run {
  const [, published] = publishedImages.find(([image]) => image.test(job.image)) ?? [];
  if (published !== undefined) return published;
  const isJob = (text: string): boolean => SAVES.test(text) || ARCHIVES.test(text);
  const scripts = [...scriptsOf(project, job)].filter(
    ([path, text]) => isJob(text) && !/restore|verify/.test(basename(path)),
  );
  for (const [path, text] of scripts) {
    const shell = /^#!.*bash/.test(text) ? 'bash' : 'sh';
    const code = text.replace(/^\s*#.*/gm, '');
    if (!SCHEDULES.test(code)) return { run: `${shell} ${path}`, script: text };
    const [, variable, value] = ONCE.exec(text) ?? [];
    const run = variable === undefined ? oneRoundOf(shell, path, code) : `${variable}=${value} ${shell} ${path}`;
    if (run !== undefined) return { run, script: text };
  }
  const inline = inlineScriptOf(job.service);
  const script = [inline, ...scripts.map(([, each]) => each)].join('\n');
  return { run: isJob(inline) ? referenceToScript(job.name) : '', script };
}

/** The days after which a backup expires, as far as a variable or the script says. */
function keepDaysOf(job: CachedServiceView, script: string): number | undefined {
  const [, ofVariable] =
    Object.entries(job.variables).find(([name]) => /(KEEP|RETENTION|RETAIN)\w*_DAYS$|DAYS_TO_KEEP/.test(name)) ?? [];
  const filled = script.replace(/\$\{?(\w+)\}?/g, (variable, name: string) => job.variables[name] ?? variable);
  const [, ofScript] =
    /-mtime\s+"?\+"?(\d+)/.exec(filled) ?? /(?:KEEP|RETENTION)_DAYS(?:=|:-)"?(\d+)/.exec(script) ?? [];
  const days = Number(ofVariable ?? ofScript);
  return Number.isInteger(days) && days >= 1 && days <= 800 ? days : undefined;
}

/** A command as a compose file must have it. */
const forCompose = (command: string): string => command.replaceAll('$', '$$$$').replaceAll(FOR_COMPOSE, '$');

function guessesFor(site: Omit<BackupSite, 'script' | 'ending'>, written: AsWritten | undefined): Guesses {
  const { project, job } = site;
  const { run, script, ending } = runOf(project, job);
  const whole = { ...site, script, ending: job.setting(['BACKUP_SUFFIX'])?.value ?? ending };
  const files = filesProposalFor(whole);
  const { list, restore: ofDatabase } = restoringFor(whole, files);
  const { preparing = [], commands = [] } = files ?? {};
  const restore = ofDatabase && [...preparing, withWrittenNames(ofDatabase, site, written), ...commands].join(' && ');
  const isPaused = PAUSES.test(script.replace(/^\s*#.*/gm, ''));
  const days = keepDaysOf(job, script);
  const ofScript = /-mtime\s+"?\+"?\$\{?(\w+)/.exec(script)?.slice(1) ?? [];
  const namesDays = new RegExp(['DAYS', 'mtime', ...ofScript].join('|'), 'i');
  const keepDays = days && (formInBlock(written?.sources, String(days), namesDays, [job.name]) ?? days);
  const guessed = (command: string) => withVariables(forCompose(command), [job.name, site.node.name], written);
  const guess = (command: string, meaning: string) =>
    [command, command === '' ? `fill this in: it ${meaning}` : `it ${meaning}`] as const;
  return {
    service: [job.name, 'the commands run in its image, and its own schedule does not'],
    run: guess(
      forCompose(run),
      run === '' ? `makes one backup, as the command of ${job.name} does` : 'makes one backup',
    ),
    list: guess(guessed(list), 'prints the id of each backup'),
    restore: guess(guessed(restore), 'restores the backup $$SNAPSHOT after the disk was lost'),
    ...(files && { files: [files.folders, "the job saves the application's files too, and restore brings them back"] }),
    ...(files && isPaused && { notPromised: [{ uploading: 'the job pauses the application' }, 'its script seems to'] }),
    keep: [1, 'so many of the newest backups must always restore'],
    ...(keepDays !== undefined && { keepDays: [keepDays, 'older backups expire'] }),
  };
}

/** pgBackRest mostly runs in the container of the database, which names it as its `archive_command`. */
function inNode(node: CachedServiceView, written?: AsWritten): Guesses | undefined {
  const stanza = node.texts
    .map((text) => /pgbackrest .*?--stanza[= ]([\w-]+).* archive-push/.exec(text)?.[1])
    .find(Boolean);
  if (stanza === undefined) return undefined;
  const program = `gosu postgres pgbackrest --stanza=${stanza}`;
  const { list, restore } = withPgBackRest(program);
  const guessed = (command: string) => withVariables(forCompose(command), [node.name], written);
  return {
    service: [node.name, 'the database archives its log by pgBackRest'],
    setup: [guessed(`${program} stanza-create`), 'it runs once'],
    run: [guessed(`${program} backup`), 'it makes one backup; give it the options that your schedule does'],
    list: [guessed(list), 'it prints the id of each backup'],
    restore: [guessed(restore), 'it restores the backup $$SNAPSHOT after the disk was lost'],
    keep: [1, 'so many of the newest backups must always restore'],
  };
}

/** Why the backup of a service cannot be tried as it is. */
function obstacleTo(project: Project, job: CachedServiceView): string | undefined {
  const remote = remoteOf(project, job);
  if (remote !== undefined) return `it goes to the remote in ${remote}. ${FOR_A_REMOTE}`;
  const hasSocket = job.service.volumes?.some(({ source }) => source?.endsWith('docker.sock'));
  return hasSocket ? "it has Docker's socket. Remove that for the test" : undefined;
}

/**
 * The backup of a store, and remarks on the backup services that are not tried.
 * @param written says which values come from variables.
 */
export function backupProposalFor(
  project: Project,
  { protocol, nodes }: SeenStore,
  written?: AsWritten,
): BackupProposal {
  const candidates = Object.keys(project.services)
    .map((name) => viewOf(project, name))
    .filter((view) => isBackupService(view) && !nodes.some(({ name }) => name === view.name));
  const [node, second] = nodes;
  const job = node && !second ? candidates.find((each) => saves(project, each, node, protocol)) : undefined;
  const obstacle = job && obstacleTo(project, job);
  const why = second ? 'only the backup of a single node is tried' : 'it does not seem to save this store';
  const remarks = candidates.flatMap((each) => {
    if (each === job)
      return obstacle ? `The backup by ${each.name} is not tried, since ${obstacle}, and run init again.` : [];
    return `${each.name} looks like a backup service, but ${job ? `only ${job.name} is tried` : why}.`;
  });
  const own = node && !second && !job ? inNode(node, written) : undefined;
  if (own !== undefined) return { guesses: own, services: [], remarks };
  if (node === undefined || job === undefined || obstacle !== undefined) return { services: [], remarks };
  const database = databaseOf(job);
  const sources = protocol?.recognition.databaseFrom;
  const isOther = database !== undefined && sources !== undefined && database !== node.setting(sources)?.value;
  return {
    guesses: guessesFor({ project, job, node, protocol }, written),
    ...(isOther && { database: formInBlock(written?.sources, database, DATABASE, [job.name]) ?? database }),
    services: [job.name, ...bucketServicesOf(project, job)],
    remarks,
  };
}
