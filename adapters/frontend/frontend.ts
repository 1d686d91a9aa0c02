import { TargetError } from '../adapter.ts';
import { type ConfinementOptions, confinement } from './confinement.ts';
import { type Launch, launchHere } from './launch.ts';
import type { FrontendAdapter, FrontendOptions, FrontendSource } from './options.ts';
import { inRealTime } from './realTime.ts';
import { SteppingError } from './stepping/line.ts';
import { onVirtualClock } from './virtualTime.ts';

export type { FrontendAdapter, FrontendOptions, FrontendSource };

/**
 * Starts a StarRocks frontend, or attaches to one that runs, and plays its backends. Closing the adapter removes all that was started,
 * and so does the end of this process.
 *
 * @param source where it comes from; a text is a folder.
 * @throws TargetError with the cause when it cannot be started or judged.
 */
export async function startFrontend(
  source: FrontendSource | string,
  options: FrontendOptions = {},
): Promise<FrontendAdapter> {
  const from = typeof source === 'string' ? { folder: source } : source;
  if (options.hasSharedData === true && ('url' in from || options.debugPort !== undefined || options.isKept === true))
    throw new TargetError(
      'unable',
      'with shared data the kit starts the frontend again and again: name a folder or an image, without debug or keep',
    );
  const canBeStepped = !('url' in from) && options.hasSharedData !== true;
  if (options.clock === 'virtual' && !canBeStepped)
    throw new TargetError('unable', 'a frontend with shared data, or one that runs already, has no virtual clock');
  const launch = await launchFor(from, options);
  if (options.clock !== 'virtual' || !canBeStepped) return inRealTime(from, launch, options);
  return onVirtualClock(from, launch, options).catch(async (error: unknown) => {
    if (!(error instanceof SteppingError)) throw error;
    const why = `the frontend cannot be stepped: ${error.message}`;
    if (options.clock === 'virtual') throw new TargetError('unable', why);
    const remark = `real time is used, since ${why}`;
    options.tell?.(remark);
    const adapter = await inRealTime(from, launch, options);
    return { ...adapter, remarks: () => [remark, ...adapter.remarks()] };
  });
}

async function launchFor(from: FrontendSource, options: ConfinementOptions): Promise<Launch> {
  if ('image' in from) return (await import('./image.ts')).launchIn(from.image);
  if ('folder' in from) return launchHere(confinement(options));
  if (options.mustBeConfined !== true) return launchHere([]);
  throw new TargetError('unable', 'a frontend that runs already cannot be confined: name a folder or an image');
}
