/**
 * Turns a job file, the YAML description of a backup job, into a driver that the kit can test. Each time the driver is
 * opened, it sets up a new isolated workplace, a simulated clock, the data to be saved and an empty store.
 */

import { availableParallelism } from 'node:os';
import { dirname, resolve } from 'node:path';
import { readAs, readTextFile } from '../../../../fixtures/fileForm.ts';
import { Processes } from '../../../host/processes/processes.ts';
import type { OpenSystem } from '../../scenarios/driver.ts';
import { type Backups, faultNames, type RetentionPromise } from '../driver.ts';
import { Retention } from '../retention.ts';
import { JobClock } from './clock.ts';
import { JobCommands } from './commands.ts';
import { JobError } from './errors.ts';
import { Workplace } from './fence/workplace.ts';
import { hasDatabase, type JobFile, jobFile, type LoadedJob } from './file.ts';
import { Listings } from './listings.ts';
import { Nights } from './nights.ts';
import { JobShell } from './shell.ts';
import { DatabaseSource } from './sources/database.ts';
import { FileSource } from './sources/files.ts';
import { BucketStore } from './stores/bucketStore.ts';
import { FolderStore } from './stores/folderStore.ts';
import { installTimePrograms } from './timePrograms.ts';

type Reasons = Readonly<Record<string, string>>;

/**
 * The backup job in a YAML file, in the place of a driver's default export.
 *
 * @throws MissingInputError if there is no such file.
 * @throws DataError with the place of what is wrong in it.
 */
export function backupJob(path: string): OpenSystem<Backups> {
  const job = readAs(jobFile, path);
  const lines = readTextFile(path).split('\n');
  const placeOf = (name: string) => `${path}:${1 + lines.findIndex((line) => line.startsWith(`${name}:`)) || 1}`;
  const warnings = new Set<string>();
  const warn = (warning: string): void => {
    if (!warnings.has(warning)) process.stderr.write(`warning: ${warning}\n`);
    warnings.add(warning);
  };
  return () => open({ job, folder: dirname(resolve(path)), placeOf }, warn);
}

async function open(loaded: LoadedJob, warn: (warning: string) => void): Promise<Backups> {
  const { job } = loaded;
  const processes = new Processes();
  const whyUnmoved = await clockProblem(job, processes);
  const { horizonDays, isTiered } = new Retention(retentionOf(job));
  if (isTiered && whyUnmoved) throw new JobError(`tiers need a clock that the kit moves, but ${whyUnmoved}`);
  const clock = new JobClock(whyUnmoved === undefined, horizonDays);
  const place = await Workplace.open(loaded, processes);
  place.warnings.forEach(warn);
  if (clock.isMoved) await installTimePrograms(place, job.store === 'folder');
  const shell = new JobShell(loaded, processes, place, clock);
  const without = { ...(whyUnmoved && { clock: whyUnmoved }), ...(await limitsOf(loaded, place, shell)) };
  const store = await (job.store === 'folder'
    ? FolderStore.start(place, clock)
    : BucketStore.start(job, place, processes, clock));
  const source = hasDatabase(job)
    ? await DatabaseSource.start(job, place, processes)
    : new FileSource(job, place, shell);
  shell.set({ ...store.variables, ...source.variables });
  const commands = new JobCommands(loaded, shell, place, store);
  const nights = new Nights({ commands, shell, clock, source, store });
  const listings = new Listings(commands, source, store, place);
  await nights.renewSource(0);
  await commands.run('setup');
  return {
    ...promisesOf(job, place, { ...without, ...store.without }),
    ...store.members,
    faults: [...store.faults, ...source.faults, 'full-tmp', 'late-restore'],
    firstDay: clock.firstDay,
    renewSource: nights.renewSource,
    backup: nights.backup,
    list: listings.list,
    restoreAgain: listings.restoreAgain,
    deletedByRestores: () => listings.deleted,
    sourceDamage: () => source.damage(),
    hasSourceFaultStruck: () => source.hasFaultStruck,
    async limitTemporaryFiles(bytes) {
      if (bytes !== undefined) await source.grow(new Date(clock.nowMs));
      await place.overlay?.leaveRoom(bytes);
    },
    ...(job.unlock && { unlock: () => commands.run('unlock') }),
    killRun: () => processes.stop('backup'),
    close: processes.close,
  };
}

async function clockProblem({ clock }: JobFile, processes: Processes): Promise<string | undefined> {
  if (clock === 'real') return 'the file says `clock: real`';
  return processes.run('date', ['-d', '1 day ago']).then(
    () => undefined,
    () => 'it needs GNU date',
  );
}

/**
 * What the job file or the machine keeps from being tried, with the reasons.
 * @throws JobError if the machine cannot watch a folder.
 */
async function limitsOf({ job, placeOf }: LoadedJob, place: Workplace, shell: JobShell): Promise<Reasons> {
  const changesFiles = job.consistent === true && !hasDatabase(job);
  const noGate = job.store === 'folder' || changesFiles ? await shell.gateObstacle() : undefined;
  if (noGate && job.store === 'folder')
    throw new JobError(`\`store: folder\` (${placeOf('store')}) cannot be had: ${noGate}`);
  const canRestrict = hasDatabase(job) || (await shell.canRestrict());
  return {
    ...(place.fenceProblem && { fence: place.fenceProblem }),
    ...(place.overlayProblem && { 'full-tmp': place.overlayProblem }),
    ...(!job.leftovers && { leftovers: 'add the command `leftovers`' }),
    ...(!job.consistent && { changing: 'if the job promises a consistent copy, say `consistent: true`' }),
    ...(noGate && { changing: noGate }),
    ...(!canRestrict && { unreadable: 'root reads every file, and setpriv does not work here' }),
  };
}

function retentionOf({
  keep = 1,
  keepAtMost,
  keepDays,
  keepDaily,
  keepWeekly,
  keepMonthly,
}: JobFile): RetentionPromise {
  if (keep === 'all') return { keep: 1, keepsAll: true };
  const given = Object.entries({ keepAtMost, keepDays, keepDaily, keepWeekly, keepMonthly });
  return { keep, ...Object.fromEntries(given.filter(([, count]) => count !== undefined)) };
}

/** Copies of a job share nothing but the sockets that its file names, by which it may feed a real database. */
function usualJobs({ overlay, sockets }: Workplace): number {
  return overlay && sockets.length === 0 ? Math.min(2, availableParallelism()) : 1;
}

function promisesOf(job: JobFile, place: Workplace, without: Reasons) {
  const { overlaps = true, settleSeconds = 30, sweepSeconds, jobs = usualJobs(place) } = job;
  const declared = (areFaults: boolean) =>
    Object.fromEntries(
      Object.entries(job.notPromised ?? {}).filter(([name]) => faultNames.some((each) => each === name) === areFaults),
    );
  return {
    ...retentionOf(job),
    overlaps,
    jobs,
    settleMs: 1000 * settleSeconds,
    ...(sweepSeconds && { sweepMs: 1000 * sweepSeconds }),
    ...(job.serverVersion && { serverVersion: job.serverVersion }),
    notPromised: declared(false),
    without: { ...without, ...declared(true) },
  };
}
