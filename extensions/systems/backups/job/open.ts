/** Makes a driver of a job file. */
import { dirname, join, resolve } from 'node:path';
import { readAs, readTextFile } from '../../../../fixtures/fileForm.ts';
import type { OpenSystem } from '../../driver.ts';
import { Processes } from '../../support/processes.ts';
import { S3Gate } from '../../support/s3Gate.ts';
import type { Backups } from '../driver.ts';
import { JobBucket, startStore } from './bucket.ts';
import { JobClock } from './clock.ts';
import { CommandJob } from './commandJob.ts';
import { FENCE_REMEDY, fenceAround } from './fence.ts';
import { faultNames, type JobFile, jobFile } from './file.ts';
import { Neighbours } from './neighbours.ts';
import { JobShell, type LoadedJob } from './shell.ts';
import { Source } from './source.ts';

/**
 * The backup job in a YAML file, in the place of a driver's default export.
 *
 * @throws MissingInputError if there is no such file.
 * @throws DataError with the place of what is wrong in it.
 */
export function backupJob(path: string): OpenSystem<Backups> {
  const [job, lines] = [readAs(jobFile, path), readTextFile(path).split('\n')];
  const placeOf = (name: string) => `${path}:${1 + lines.findIndex((line) => line.startsWith(`${name}:`)) || 1}`;
  const warnings = new Set<string>();
  const warn = (warning: string): void => {
    if (!warnings.has(warning)) process.stderr.write(`warning: ${warning}\n`);
    warnings.add(warning);
  };
  return () => open({ job, folder: dirname(resolve(path)), placeOf }, warn);
}

async function open(loaded: LoadedJob, warn: (problem: string) => void): Promise<Backups> {
  const { job } = loaded;
  const processes = new Processes();
  const whyUnmoved = await clockProblem(job, processes);
  const clock = new JobClock(whyUnmoved === undefined);
  const bucket = new JobBucket(await startStore(job, processes), clock, job.keepDays !== undefined);
  const gate = new S3Gate(bucket);
  const fence = await fenceAround(gate.server);
  if (fence.problem) warn(`the job can reach this machine's network (${fence.problem}). ${FENCE_REMEDY}`);
  const shell = new JobShell(loaded, processes, fence, clock);
  if (shell.leftOut.length > 0)
    warn(`the job's folder is too large to copy, so the job does not see ${shell.leftOut.slice(0, 5).join(', ')}`);
  const source = new Source(join(processes.folder('data'), 'source'), job);
  const commands = new CommandJob({ ...loaded, shell, clock, source, bucket, scratch: processes.folder('restored') });
  const neighbours = new Neighbours(bucket, job.prefix);
  await commands.renewSource(0);
  await commands.run('setup');
  const without = {
    ...(fence.problem && { fence: fence.problem }),
    ...(whyUnmoved && { clock: whyUnmoved }),
    ...(!job.leftovers && { leftovers: 'add the command `leftovers`' }),
    ...(!(await shell.canRestrict()) && { unreadable: 'root reads every file, and setpriv does not work here' }),
  };
  return {
    ...promisesOf(job, without),
    ...gate.faults,
    ...{ renewSource: commands.renewSource, backup: commands.backup, list: commands.list },
    ...(job.unlock && { unlock: () => commands.run('unlock') }),
    sourceDamage: () => source.damage(),
    neighbour: (on) => neighbours.set(on).finally(() => commands.restores.forget()),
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

function promisesOf(job: JobFile, without: Readonly<Record<string, string>>) {
  const { keep = 1, keepAtMost, keepDays, overlaps = true, settleSeconds = 30, sweepSeconds, jobs = 1 } = job;
  const declared = (areFaults: boolean) =>
    Object.fromEntries(
      Object.entries(job.notPromised ?? {}).filter(([name]) => faultNames.includes(name) === areFaults),
    );
  return {
    ...{ keep, overlaps, jobs, settleMs: 1000 * settleSeconds },
    ...(keepAtMost && { keepAtMost }),
    ...(keepDays && { keepDays }),
    ...(sweepSeconds && { sweepMs: 1000 * sweepSeconds }),
    ...(job.serverVersion && { serverVersion: job.serverVersion }),
    notPromised: declared(false),
    without: { ...without, ...declared(true) },
  };
}
