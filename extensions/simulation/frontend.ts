import { type StartAudit, TargetError } from '../../adapters/adapter.ts';
import type { Launch } from './launching/launch.ts';
import type { FrontendAdapter, FrontendOptions, FrontendSource } from './launching/options.ts';
import { launchFor } from './launching/preflight/preflight.ts';
import { inRealTime } from './realTime/realTime.ts';
import { SteppingError } from './stepping/line.ts';
import { SO_USE_REAL_TIME } from './stepping/realTimeAdvice.ts';
import { onVirtualClock } from './virtualTime/virtualTime.ts';

/** Starts a frontend on the clock that the options ask for. The package's `startFrontend` calls it with the core promises. */
export async function startAuditedFrontend(
  source: FrontendSource | string,
  options: FrontendOptions,
  startAudit: StartAudit,
): Promise<FrontendAdapter> {
  const from = typeof source === 'string' ? { folder: source } : source;
  if (options.hasSharedData === true && ('url' in from || options.debugPort !== undefined || options.isKept === true))
    throw new TargetError(
      'unable',
      'with shared data the kit starts the frontend again and again: name a folder or an image, without debug or keep',
    );
  if (options.hasDefaultTimings === true && options.clock !== 'virtual')
    throw new TargetError('unable', "only a frontend on the virtual clock can have StarRocks' default timings");
  if (options.drawsPauses === true && options.clock !== 'virtual')
    throw new TargetError('unable', 'only a frontend on the virtual clock can have its threads held');
  const { clock = 'real' } = options;
  const isSteppable = !('url' in from) && (options.hasSharedData !== true || options.store === undefined);
  if (clock === 'virtual' && !isSteppable)
    throw new TargetError(
      'unable',
      'a frontend with a real object store, or one that runs already, has no virtual clock',
    );
  const start = clock !== 'real' && isSteppable ? steppedIfPossible : inRealTime;
  return withinLimit(options.startByMs && options.startByMs - Date.now(), async (signal) => {
    const launch = await launchFor(from, { ...options, clock: isSteppable ? clock : 'real' });
    return start(from, { ...launch, signal }, options, startAudit);
  });
}

async function withinLimit<T>(ms: number | undefined, start: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const limit = new AbortController();
  const timer = ms === undefined ? undefined : setTimeout(() => limit.abort(), Math.min(ms, 2 ** 31 - 1));
  try {
    return await start(limit.signal);
  } catch (error) {
    throw limit.signal.aborted ? new TargetError('unable', 'the time ran out before the frontend had started') : error;
  } finally {
    clearTimeout(timer);
  }
}

async function steppedIfPossible(
  from: FrontendSource,
  launch: Launch,
  options: FrontendOptions,
  startAudit: StartAudit,
): Promise<FrontendAdapter> {
  try {
    return await onVirtualClock(from, launch, options, startAudit);
  } catch (error) {
    if (!(error instanceof SteppingError)) throw error;
    if (options.clock === 'virtual')
      throw new TargetError('unable', `the frontend cannot be stepped${SO_USE_REAL_TIME}: ${error.message}`);
    options.tell?.(`the frontend cannot be stepped, so it runs in real time: ${error.message}`);
    return inRealTime(from, launch, options);
  }
}
