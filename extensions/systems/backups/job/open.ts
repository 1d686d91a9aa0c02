/**
 * Turns a job file, the YAML description of a backup job, into a driver that the kit can test. Each time the driver is
 * opened, it sets up a new isolated workplace, a simulated clock, the data to be saved and an empty store.
 */

import { availableParallelism } from 'node:os';
import { dirname, resolve } from 'node:path';
import { noteSecretsOfCommands } from '../../../../adapters/secrets/sources.ts';
import { readAs, readTextFile } from '../../../../fixtures/fileForm.ts';
import { standardError } from '../../../../reports/redactor.ts';
import { durations } from '../../../host/durations.ts';
import { isMissing } from '../../../host/network/namespaces.ts';
import { Processes } from '../../../host/processes/processes.ts';
import { noteSecretsOfFile } from '../../../host/processes/settings.ts';
import type { OpenSystem } from '../../scenarios/driver.ts';
import { propertiesOf } from '../../scenarios/kind.ts';
import { omissibleSorts } from '../data.ts';
import { type Backups, faultNames, type RetentionPromise } from '../driver.ts';
import { backups } from '../kind.ts';
import { Retention } from '../retention.ts';
import { JobClock } from './clock.ts';
import { type ClockChoice, chooseClock, type OpenJob } from './clockChoice.ts';
import { JobCommands, type Siblings } from './commands.ts';
import { JobError } from './errors.ts';
import { FailingRestores } from './failingRestores.ts';
import { Workplace } from './fence/workplace.ts';
import { hasDatabase, type JobFile, jobFile, type LoadedJob } from './file.ts';
import { Listings } from './listings.ts';
import { loseMachine } from './lostMachine.ts';
import { Nights } from './nights.ts';
import { hasOwnZone } from './ownZone.ts';
import { JobShell } from './shell.ts';
import { DatabaseSource } from './sources/database.ts';
import { FileSource } from './sources/files.ts';
import type { JobSource } from './sources/source.ts';
import { SqliteSource } from './sources/sqlite.ts';
import { BucketStore } from './stores/bucketStore.ts';
import { FolderStore } from './stores/folderStore.ts';
import { installTimePrograms } from './timePrograms.ts';

/** The optional program that each of these faults needs. */
const PROGRAMS: Readonly<Record<string, string>> = {
  power: 'strace',
  changing: 'perl',
  programs: 'perl',
  unreadable: 'setpriv',
};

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
    if (!warnings.has(warning)) standardError.write(`warning: ${warning}\n`);
    warnings.add(warning);
  };
  const loaded = { job, folder: dirname(resolve(path)), placeOf };
  noteSecretsOfFile([...commandsOf(job), ...Object.values(job.paths ?? {})], job.env ?? {}, loaded.folder);
  const siblings = { haveWorked: false };
  const openWith = (choice: ClockChoice) => open(loaded, choice, siblings, warn);
  let choosing: Promise<ClockChoice> | undefined;
  return async () => {
    choosing ??= chooseClock(loaded, new Retention(retentionOf(job)).horizonDays > 0, openWith).catch(
      (error: unknown) => {
        // The run that has made the trial may have been stopped.
        choosing = undefined;
        throw error;
      },
    );
    return (await openWith(await choosing)).driver;
  };
}

function commandsOf(job: JobFile): readonly (string | undefined)[] {
  return [job.setup, job.backup, job.list, job.restore, job.unlock, job.leftovers, job.writer];
}

async function open(
  loaded: LoadedJob,
  wanted: ClockChoice,
  siblings: Siblings,
  warn: (warning: string) => void,
): Promise<OpenJob> {
  const { job } = loaded;
  noteSecretsOfCommands(commandsOf(job), job.env);
  const processes = new Processes();
  const { isMoved, library, problem: whyUnmoved } = await possibleOf(wanted, processes);
  const { horizonDays } = new Retention(retentionOf(job));
  const clock = new JobClock(isMoved, horizonDays, library);
  const place = await Workplace.open(loaded, processes);
  place.warnings.forEach(warn);
  if (library && !place.overlay)
    throw new JobError(`libfaketime needs an overlay for its shared memory (${place.overlayProblem})`);
  if (clock.isMoved) await installTimePrograms(place, job.store === 'folder');
  const shell = new JobShell(loaded, processes, place, clock);
  const noGate = await shell.gateObstacle();
  const ofMachine = await limitsOfMachine(loaded, place, shell, noGate);
  const variables = Object.entries(job.env ?? {}).map(([name, value]) => `${name}=${value}`);
  const texts = [...commandsOf(job), ...variables, ...Object.values(job.paths ?? {})].flatMap((each) => each ?? []);
  const isZoned = hasOwnZone(texts, loaded.folder);
  const without = {
    ...(whyUnmoved && { clock: whyUnmoved }),
    ...(isZoned && { hours: 'the job sets a time zone of its own' }),
    ...ofMachine,
    ...limitsOfFile(job),
  };
  const store = await (job.store === 'folder'
    ? FolderStore.start(place, clock)
    : BucketStore.start(job, place, processes, clock));
  const source = await openSource(loaded, place, shell, processes);
  shell.set({ ...store.variables, ...source.variables });
  const commands = new JobCommands(loaded, shell, place, store, siblings);
  const surroundings = { commands, shell, clock, source, store, place };
  const nights = new Nights(surroundings);
  const listings = new Listings(commands, source, store, place);
  await nights.renewSource(0);
  await commands.run('setup');
  const machineLimits = Object.keys({ ...ofMachine, ...store.without }).filter((name) => !job.notPromised?.[name]);
  const driver: Backups = {
    ...promisesOf(job, place, { ...without, ...store.without }),
    machineLimits,
    missingPrograms: machineLimits.filter((fault) => PROGRAMS[fault] !== undefined && isMissing(PROGRAMS[fault])),
    ...store.members,
    faults: [
      ...store.faults,
      ...source.faults,
      'full-tmp',
      'late-restore',
      'failed-restore',
      'lost-machine',
      'varied-data',
      'varied-times',
    ],
    judgesFirstRun: true,
    ...(whyUnmoved &&
      horizonDays > 0 &&
      job.clock !== 'real' && { agesObstacle: `${whyUnmoved}; to leave the ages unchecked, declare \`clock: real\`` }),
    ...(!job.restores?.includes('linked-source') && { unpromised: ['linked-source'] }),
    ...(library && { notes: ['The job ran under libfaketime.'] }),
    source: job.source ?? 'folder',
    ...(job.sample !== undefined && { hasSample: true }),
    ...(job.source !== 'file' && { changeData: (changes) => source.change(changes) }),
    ...(noGate === undefined && { interceptPrograms: nights.interceptPrograms }),
    restoreThrough: new FailingRestores(surroundings, listings, noGate === undefined).restore,
    loseMachine: () => loseMachine(job, surroundings, listings),
    firstDay: clock.firstDay,
    ...(!whyUnmoved && { setTimes: (times) => clock.setTimes(times, isZoned), beganAt: () => clock.beganAt }),
    renewSource: nights.renewSource,
    backup: nights.backup,
    list: listings.list,
    restoreAgain: listings.restoreAgain,
    deletedByRestores: () => listings.deleted,
    sourceDamage: () => source.damage(),
    hasSourceFaultStruck: () => source.hasFaultStruck,
    ...(hasDatabase(job) && { endFault: () => source.endRun() }),
    async limitTemporaryFiles(bytes) {
      if (bytes !== undefined) await source.grow(new Date(clock.nowMs));
      await place.overlay?.leaveRoom(bytes);
    },
    ...(job.unlock && { unlock: () => commands.run('unlock') }),
    killRun: () => processes.stop('backup'),
    close: processes.close,
  };
  return { ...surroundings, driver, nights };
}

async function openSource(
  loaded: LoadedJob,
  place: Workplace,
  shell: JobShell,
  processes: Processes,
): Promise<JobSource> {
  if (hasDatabase(loaded.job)) return await DatabaseSource.start(loaded, place, processes);
  return loaded.job.source === 'sqlite'
    ? new SqliteSource(loaded, place, processes)
    : new FileSource(loaded, place, shell);
}

async function possibleOf(wanted: ClockChoice, processes: Processes): Promise<ClockChoice> {
  if (!wanted.isMoved) return wanted;
  return processes.run('date', ['-d', '1 day ago']).then(
    () => wanted,
    () => ({ isMoved: false, problem: 'it needs GNU date' }),
  );
}

/**
 * What the machine keeps from being tried, with the reasons.
 * @throws JobError if the machine cannot watch a folder.
 */
async function limitsOfMachine(
  { job, placeOf }: LoadedJob,
  place: Workplace,
  shell: JobShell,
  noGate: string | undefined,
): Promise<Reasons> {
  const changesFiles = job.consistent === true && !hasDatabase(job);
  if (noGate && job.store === 'folder')
    throw new JobError(`\`store: folder\` (${placeOf('store')}) cannot be had: ${noGate}`);
  const canRestrict = hasDatabase(job) || (await shell.canRestrict());
  return {
    ...(place.fenceProblem && { fence: place.fenceProblem }),
    ...(place.overlayProblem && { 'full-tmp': place.overlayProblem, 'lost-machine': place.overlayProblem }),
    ...(noGate && changesFiles && { changing: noGate }),
    ...(noGate && { programs: noGate }),
    ...(!canRestrict && { unreadable: 'root reads every file, and setpriv does not work here' }),
  };
}

/** The same for the job file. */
function limitsOfFile({ leftovers, consistent }: JobFile): Reasons {
  return {
    ...(!leftovers && { leftovers: 'add the command `leftovers`' }),
    ...(!consistent && { changing: 'if the job promises a consistent copy, say `consistent: true`' }),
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
  const { overlaps = true, settleSeconds, sweepSeconds, jobs = usualJobs(place) } = job;
  const declared = (names: readonly string[]) =>
    Object.fromEntries(Object.entries(job.notPromised ?? {}).filter(([name]) => names.includes(name)));
  const leftOut = { ...without, ...declared([...faultNames, ...omissibleSorts]) };
  return {
    ...retentionOf(job),
    overlaps,
    jobs,
    settleMs: settleSeconds ? 1000 * settleSeconds : durations.backups.usualSettleMs,
    ...(sweepSeconds && { sweepMs: 1000 * sweepSeconds }),
    ...(job.serverVersion && { serverVersion: job.serverVersion }),
    notPromised: declared(propertiesOf(backups).map(({ id }) => id)),
    without: {
      ...(leftOut.unreadable && (job.source ?? 'folder') === 'folder' && { 'unreadable-folder': leftOut.unreadable }),
      ...leftOut,
    },
  };
}
