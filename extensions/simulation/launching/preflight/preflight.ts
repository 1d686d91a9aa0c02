import { resolve } from 'node:path';
import { TargetError } from '../../../../adapters/adapter.ts';
import { cpuQuota } from '../../../../adapters/cores.ts';
import { frontendIn } from '../../supervisor/home.ts';
import { confinement } from '../confinement.ts';
import { type Launch, launchHere } from '../launch.ts';
import type { FrontendOptions, FrontendSource } from '../options.ts';
import { firstUsable } from './choice.ts';
import { javas } from './javas.ts';
import { expectLinux, expectLoopback } from './system.ts';
import { JOURNAL_BYTES, temporaryFolders } from './temporaryFolder.ts';

type Options = FrontendOptions & Required<Pick<FrontendOptions, 'tell'>>;

/**
 * Checks the machine before anything is started, and chooses a temporary folder and a Java that fit.
 * @throws TargetError `unable` with cause and cure when the frontend could not run here
 */
export async function launchFor(from: FrontendSource, given: FrontendOptions): Promise<Launch> {
  const options = { ...given, tell: given.tell ?? (() => {}) };
  if ('folder' in from) return asUnable(forFolder(from.folder, options));
  if ('url' in from) return asUnable(forAttached(options));
  const temporary = await asUnable(temporaryForImage(from.image, options));
  return (await import('../image.ts')).launchIn(from.image, temporary);
}

async function forFolder(named: string, options: Options): Promise<Launch> {
  const { tell, clock } = options;
  const confined = confinement(options);
  const JAVA_HOME = firstUsable(javas(frontendIn(resolve(named)), options, process.env), tell);
  const TMPDIR = firstUsable(temporaryFolders(spaceFor(options)), tell);
  // On a virtual clock the backends have no sockets, and a slow machine changes no verdict.
  if (clock === 'real') await checkForRealTime(options);
  return launchHere(confined, { ...process.env, JAVA_HOME, TMPDIR });
}

async function forAttached(options: Options): Promise<Launch> {
  if (options.mustBeConfined === true)
    throw new Error('a frontend that runs already cannot be confined: name a folder or an image');
  await checkForRealTime(options);
  return launchHere([], { ...process.env, TMPDIR: firstUsable(temporaryFolders(0), options.tell) });
}

/** Its Java and its journal are in the container. */
async function temporaryForImage(image: string, { tell }: Options): Promise<string> {
  expectLinux(image);
  return firstUsable(temporaryFolders(0), tell);
}

/** From 4.2 on, users can lower what the journal demands. */
function spaceFor({ configuration = [] }: Options): number {
  return configuration.some((line) => /^\s*bdbje_free_disk_size\s*=/.test(line)) ? 0 : JOURNAL_BYTES;
}

async function checkForRealTime({ tell }: Options): Promise<void> {
  if (process.platform !== 'linux') await expectLoopback();
  const quota = cpuQuota();
  if (quota < 1)
    tell(
      `this container may use only ${Math.round(100 * quota)} % of a core, so the run may end with exit code 2: give it two`,
    );
}

function asUnable<T>(checked: Promise<T>): Promise<T> {
  return checked.catch((error: Error) => {
    throw new TargetError('unable', error.message, error);
  });
}
