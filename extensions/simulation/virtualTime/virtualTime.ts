import type { StartAudit } from '../../../adapters/adapter.ts';
import {
  addedConfiguration,
  sharedDataConfiguration,
  steppedConfiguration,
  steppedSharedDataConfiguration,
  withoutTimings,
} from '../launching/configuration.ts';
import { awaitDebugger, keptText } from '../launching/debugging.ts';
import type { Launch } from '../launching/launch.ts';
import {
  bootOf,
  countOf,
  type FrontendAdapter,
  type FrontendOptions,
  type FrontendSource,
  nameOf,
} from '../launching/options.ts';
import { Supervisor } from '../launching/supervisor.ts';
import { storeConfiguration } from '../sharedData/stepped/store.ts';
import type { Boot } from '../supervisor/orders.ts';
import { startStepped } from './adapter.ts';

/**
 * Starts a frontend on a virtual clock.
 * @throws SteppingError when it cannot be stepped; another TargetError when it does not start
 */
export async function onVirtualClock(
  from: FrontendSource,
  launch: Launch,
  options: FrontendOptions,
  startAudit: StartAudit,
): Promise<FrontendAdapter> {
  const { debugPort, profile, release, tell = () => {}, isLogged = false } = options;
  const boot = steppedBoot(from, options);
  // Trying other timings would end the process that a user is waiting to look at.
  const staysAsItIs = options.hasDefaultTimings === true || options.isKept === true || debugPort !== undefined;
  const defaultBoot = staysAsItIs ? undefined : steppedBoot(from, { ...options, hasDefaultTimings: true });
  const supervisors: Supervisor[] = [];
  const supervisorOf = async (nth: number): Promise<Supervisor> => {
    const supervisor = await Supervisor.start(launch, options.logFolder, nth);
    supervisors.push(supervisor);
    return supervisor;
  };
  const stop = async (): Promise<void> => void (await Promise.all(supervisors.map((supervisor) => supervisor.close())));
  options.onProgress?.('starting the frontend');
  try {
    const [target, frontends] = [`frontend:${nameOf(from)}?clock=virtual`, countOf(from, options, 'virtual')];
    const { adapter, latest } = await startStepped({
      target,
      boot,
      defaultBoot,
      profile,
      release,
      frontends,
      isLogged,
      supervisorOf,
      startAudit,
    });
    if (debugPort !== undefined) await awaitDebugger(latest().supervisor, debugPort, tell);
    const { whyReadBySql } = latest();
    if (whyReadBySql !== undefined)
      tell(`the views of this frontend cannot be read inside its JVM, so the run is slower: ${whyReadBySql}`);
    const lacking = await latest().jvm.simulation.order('replay', 'missing');
    if (lacking !== '') tell(`followers, images and restores are not checked, since this frontend lacks ${lacking}`);
    const keep = async (): Promise<void> => {
      tell(keptText(latest().supervisor, latest().jvm.access));
      latest().runFreely().catch(stop);
    };
    return {
      ...adapter,
      ...(adapter.stepping && { stepping: { ...adapter.stepping, drawsPauses: options.drawsPauses === true } }),
      access: latest().jvm.access,
      // Its log has virtual times. A finding gets its exceptions when it is confirmed.
      logs: { exceptionsBetween: () => [] },
      remarks: () => supervisors.flatMap((supervisor) => supervisor.refusals()),
      close: options.isKept === true ? keep : stop,
    };
  } catch (error) {
    await stop();
    throw error;
  }
}

function steppedBoot(from: FrontendSource, options: FrontendOptions): Boot {
  const { debugPort, hasSharedData = false, hasDefaultTimings = false } = options;
  const ofMode = hasSharedData
    ? [...sharedDataConfiguration, ...steppedSharedDataConfiguration, ...storeConfiguration]
    : [];
  const boot = bootOf(from, [...steppedConfiguration, ...ofMode], debugPort !== undefined);
  const own = hasDefaultTimings ? withoutTimings(boot.configuration) : boot.configuration;
  const added = addedConfiguration(options.configuration ?? [], 'the configuration');
  return { ...boot, configuration: [...own, ...added], hasSharedData, hasDefaultTimings };
}
