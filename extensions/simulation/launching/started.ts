import { randomBytes } from 'node:crypto';
import { connect } from 'node:net';
import { GoneError, TargetError } from '../../../adapters/adapter.ts';
import { mustDo } from '../../../adapters/starrocks/connection/ask.ts';
import type { Target } from '../../../adapters/starrocks/connection/target.ts';
import { openWire, type Wire } from '../../../adapters/starrocks/connection/wire.ts';
import { configOf } from '../../../adapters/starrocks/live/discovery.ts';
import { frontendsOf, versionOf } from '../../../adapters/starrocks/live/frontends.ts';
import { patiently } from '../../../adapters/starrocks/live/patience.ts';
import type { ConfigInForce } from '../../../adapters/starrocks/live/profileInForce.ts';
import { type Boot, socketsIn } from '../supervisor/orders.ts';
import type { Supervisor } from './supervisor.ts';

/** How long a frontend may take until it answers, also on a busy machine. */
export const BOOT_MS = 180_000;
const POLL_MS = 100;

/** A frontend that the kit has started. */
export interface Started {
  readonly target: Target;
  /** Kills it, and starts it again from its journal. */
  restart(): Promise<void>;
}

/**
 * Starts a frontend and waits until it leads. Where others can reach it, its root gets a password at once.
 * @throws TargetError with the cause when it does not come up
 */
export async function startBy(
  supervisor: Supervisor,
  boot: Boot,
  patience: Pick<Target, 'timeoutMs' | 'loadSeconds'>,
): Promise<Started> {
  const dial = () => {
    supervisor.expectThere();
    return connect(socketsIn(supervisor.folder).mysql);
  };
  const open: Target = { host: 'the frontend', port: 0, user: 'root', password: '', ...patience, dial };
  const target = supervisor.isConfined ? open : { ...open, password: randomBytes(16).toString('hex') };
  await supervisor.order('boot', boot);
  if (target !== open)
    await whenUp(supervisor, open, (wire) => mustDo(wire, `SET PASSWORD = PASSWORD('${target.password}')`));
  const atBoot = await whenUp(supervisor, target, configOfLeader);
  return {
    target,
    restart: async () => {
      // In a cluster, what was set reaches all frontends, so that the next leader has it too.
      const lines = changedLines(atBoot, await whenUp(supervisor, target, configOf));
      await supervisor.order('boot', { ...boot, configuration: [...boot.configuration, ...lines] });
      await whenUp(supervisor, target, configOfLeader);
    },
  };
}

/** What was set while a frontend ran, as lines for its next start. */
export function changedLines(atBoot: ConfigInForce, now: ConfigInForce): readonly string[] {
  return [...now].flatMap(([name, value]) => (isChanged(atBoot, name, value) ? [`${name} = ${value}`] : []));
}

/** The frontend has said both, and they become a line that a shell reads. */
function isChanged(atBoot: ConfigInForce, name: string, value: string): boolean {
  return atBoot.get(name) !== value && /^[a-z]\w*$/.test(name) && /^[\w.+-]*$/.test(value);
}

/** A leader shows its release when it has sent its first heartbeats. */
export async function configOfLeader(wire: Wire): Promise<ConfigInForce> {
  if (['', 'NULL'].includes(versionOf(await frontendsOf(wire))))
    throw new TargetError('unable', 'it does not lead yet');
  return configOf(wire);
}

async function whenUp<T>(supervisor: Supervisor, target: Target, use: (wire: Wire) => Promise<T>): Promise<T> {
  const attempt = async (): Promise<T> => {
    const wire = await openWire(target);
    return use(wire).finally(() => wire.close());
  };
  return patiently(attempt, BOOT_MS, POLL_MS).catch((error: unknown) => {
    if (!(error instanceof TargetError) || error instanceof GoneError) throw error;
    const late = `the frontend does not answer ${BOOT_MS / 1000} s after its start (${error.message})`;
    throw new TargetError('unable', `${late}. It printed last:\n${supervisor.logs.lastOfFrontend()}`);
  });
}
