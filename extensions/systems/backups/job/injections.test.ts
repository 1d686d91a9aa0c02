import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { sampled } from '../../../../adapters/testing/effort.ts';
import { Folder, straceObstacle } from '../../../host/fileSystem/index.ts';
import { Run } from '../../history/run.ts';
import { checkSystem } from '../../runner/checkSystem.ts';
import { allowsFence, archiveJob, jobOf } from '../../testing/jobFiles.ts';
import { type Backups, type FaultName, faultNames, type Interceptor } from '../driver.ts';
import { Fence } from './fence/fence.ts';
import { Workplace } from './fence/workplace.ts';
import { Restores } from './restores.ts';
import { DatabaseProxy } from './sources/databaseProxy.ts';
import { FileSource } from './sources/files.ts';
import { VariedFiles } from './sources/variedFiles.ts';
import { JobBucket } from './stores/bucket.ts';
import { PowerCuts } from './stores/powerCuts.ts';

/** Removes an injection from the kit: from its classes at once, or by members that replace those of the driver. */
type Removal = () => unknown;
type Replacement = (driver: Backups) => Partial<Backups>;

const inFolder = archiveJob('test -n "$(ls $SOURCE/)"; tar -cf .new -C $SOURCE .');
const inBucket = {
  keep: 1,
  keepAtMost: 2,
  env: { URL: '$AWS_ENDPOINT_URL/$BUCKET' },
  backup: 'set -e; tar -cf ~/$$ -C $SOURCE .; curl -fsS -T ~/$$ $URL/db1/$((RUN % 2)); curl -fsS $URL?prefix=db1/',
  list: 'curl -fsS $URL?prefix=db1/ | grep -oP "(?<=<Key>db1/)."',
  restore: 'set -o pipefail; curl -fsS $URL/db1/$SNAPSHOT | tar -xm -C $DESTINATION',
};
const ofDatabase = { ...archiveJob('pg_dump >.new'), source: 'postgres', restore: 'psql -q <$BACKUP_DIR/$SNAPSHOT' };

const passing =
  (interceptor: Interceptor): Interceptor =>
  (request) =>
    interceptor({ ...request, serve: () => request.serve('pass') });
const passesAll: Replacement = (driver) => ({ intercept: (given) => driver.intercept?.(given && passing(given)) });
const answersAll: Replacement = (driver) => ({
  intercept: (given) => driver.intercept?.(given && ((request) => given(request).then(() => true))),
});
const passesRestores: Replacement = ({ restoreThrough }) =>
  restoreThrough ? { restoreThrough: (id, given) => restoreThrough(id, passing(given)) } : {};

const sparesSource: Removal = () => {
  const { write } = FileSource.prototype;
  vi.spyOn(FileSource.prototype, 'write').mockImplementation(async function (this: FileSource, version, now) {
    await write.call(this, version, now);
  });
};
const keepsRoom: Removal = () => {
  const { administer } = Fence.prototype;
  vi.spyOn(Fence.prototype, 'administer').mockImplementation(function (this: Fence, script) {
    return administer.call(this, script.replace(/^mount -o remount,size.*/, ':'));
  });
};
const startsNoSecondRun: Removal = () => {
  const { invoke } = Run.prototype;
  let isRunning = false;
  vi.spyOn(Run.prototype, 'invoke').mockImplementation(async function (this: Run, request, work) {
    if (request !== 'backup') return invoke.call(this, request, work);
    if (isRunning) return undefined;
    isRunning = true;
    return invoke.call(this, request, work).finally(() => {
      isRunning = false;
    });
  });
};

interface Mutant {
  readonly name: string;
  readonly fault: FaultName;
  readonly scenario: string;
  readonly keys: object;
  readonly remove?: Removal;
  readonly replace?: Replacement;
}

const mutant = (fault: FaultName, scenario: string, keys: object, how: Pick<Mutant, 'remove' | 'replace'>): Mutant => ({
  name: `${fault}: ${scenario}${keys === inBucket ? ', in a bucket' : ''}`,
  ...{ fault, scenario, keys, ...how },
});

const mutants: readonly Mutant[] = [
  mutant('refuse', 'refuse each request once', inFolder, { replace: passesAll }),
  mutant('refuse', 'refuse each request once', inBucket, { replace: passesAll }),
  mutant('refuse-rest', 'each request and all after it', inFolder, { replace: passesAll }),
  mutant('full-disk', 'fill the disk at each', inFolder, { replace: passesAll }),
  mutant('short-pages', 'short pages', { ...inBucket, keep: 2 }, { replace: passesAll }),
  mutant('lose-answer', 'lose the answer to each', inBucket, { replace: answersAll }),
  mutant('failed-restore', 'of a restore', inBucket, { replace: passesRestores }),
  mutant('kill', 'kill the job after each', inFolder, { replace: () => ({ killRun: async () => {} }) }),
  mutant('overlap', 'hold each request', inFolder, { remove: startsNoSecondRun }),
  mutant('power', 'cut the power at each', inFolder, {
    remove: () => vi.spyOn(Folder.prototype, 'write').mockReturnValue(),
  }),
  mutant('power', 'the power at each request', inFolder, {
    remove: () => vi.spyOn(PowerCuts.prototype, 'wordsForRun').mockReturnValue([]),
  }),
  mutant('unreadable', 'a file cannot be read', inFolder, {
    remove: () => vi.spyOn(FileSource.prototype, 'wordsForRun').mockReturnValue([]),
  }),
  mutant('unreadable-folder', 'cannot be entered', inFolder, { remove: sparesSource }),
  mutant('missing', 'the source is missing', inFolder, { remove: sparesSource }),
  mutant('empty', 'the source is empty', inFolder, { remove: sparesSource }),
  mutant('linked-source', 'is a link', { ...inFolder, restores: ['linked-source'] }, { remove: sparesSource }),
  mutant(
    'changing',
    'the source changes',
    { ...inFolder, consistent: true, writer: 'flock $BACKUP_DIR $CHANGE' },
    { remove: () => vi.spyOn(FileSource.prototype, 'wordsForRun').mockReturnValue([]) },
  ),
  mutant('unreachable', 'refuses connections', ofDatabase, {
    remove: () => vi.spyOn(DatabaseProxy.prototype, 'goDown').mockReturnValue(),
  }),
  mutant('dying', 'dies during', ofDatabase, {
    remove: () => vi.spyOn(DatabaseProxy.prototype, 'goDown').mockReturnValue(),
  }),
  mutant('full-tmp', 'have no room', inFolder, { remove: keepsRoom }),
  mutant('late-restore', 'months late', inFolder, {
    remove: () => vi.spyOn(Restores.prototype, 'repeatOne').mockReturnValue(),
  }),
  mutant('lost-machine', 'machine is lost', inFolder, {
    remove: () => vi.spyOn(Workplace.prototype, 'replaceMachine').mockResolvedValue(),
  }),
  mutant('varied-data', 'the data is old', inFolder, {
    remove: () => vi.spyOn(VariedFiles.prototype, 'change').mockReturnValue(),
  }),
  mutant('neighbour', 'a neighbour', inBucket, {
    remove: () => vi.spyOn(JobBucket.prototype, 'copy').mockResolvedValue(),
  }),
];

async function verdictOf({ keys, scenario }: Mutant, replace?: Replacement): Promise<string> {
  const open = async () => {
    const driver = await jobOf(keys)();
    return { ...driver, ...replace?.(driver) };
  };
  return (await checkSystem(open, { scenarios: [scenario], runs: 0, shrinkExecutions: 0, jobs: 1 })).verdict;
}

test('the injection of every fault is removed by a mutant of the kit', () => {
  // Retries are refused by the same code as a single request, and only within the sweep of that.
  // Varied times have no scenario of their own, and `../times.test.ts` shows that they catch their flaw.
  // Only the backup service of a compose file has both a database and files.
  const spared = faultNames.filter((name) => !mutants.some(({ fault }) => fault === name));
  expect(spared).toEqual(['refuse-retries', 'uploading', 'varied-times']);
});

describe.runIf((await allowsFence()) && !(await straceObstacle()))('a sound job', { tags: 'long' }, () => {
  test.each(sampled(mutants, 4))('conforms, but gets no verdict from a kit without $name', async (each) => {
    expect(await verdictOf(each)).toBe('conforms');
    onTestFinished(() => void vi.restoreAllMocks());
    each.remove?.();
    expect(await verdictOf(each, each.replace)).toBe('unknown');
  });
});
