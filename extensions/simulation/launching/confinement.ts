import { spawnSync } from 'node:child_process';
import { TargetError } from '../../../adapters/adapter.ts';
import { mayRunUnconfined, TO_RUN_UNCONFINED } from '../../../adapters/unconfined.ts';

/** What happens where a frontend cannot be confined. */
export interface ConfinementOptions {
  /** The frontend is not started unless it gets a network of its own, even if the user has allowed unconfined runs. */
  readonly mustBeConfined?: boolean;
  /** Receives warnings for the user. */
  readonly tell?: (line: string) => void;
}

const WITH_SYSTEM_PATH = 'PATH="$PATH:/usr/sbin:/sbin"';

/** A new network has a loopback, which is down. */
const inNetwork = ['sh', '-c', `${WITH_SYSTEM_PATH} ip link set lo up && exec "$@"`, 'sh'];

/** For root, and for others where the system lets them. */
const namespaces = [
  ['unshare', '--net'],
  ['unshare', '--user', '--map-root-user', '--net'],
];

const confinements = [
  ...namespaces.map((words) => [...words, ...inNetwork]),
  ['bwrap', '--dev-bind', '/', '/', '--unshare-net'],
];

const EXPOSED =
  'It is started all the same, and listens on all interfaces. Root gets a password, but its Thrift and journal ports take none';

/**
 * The words before a command that give it a network of its own. There are none if that cannot be had, and the user has allowed it.
 * @param succeeds tries a command
 * @throws TargetError `unable` with the cure, if the frontend cannot be confined and may not run so
 */
export function confinement({ mustBeConfined, tell }: ConfinementOptions, succeeds = endsWell): readonly string[] {
  const found = confinements.find((words) => succeeds([...words, 'true']));
  if (found !== undefined) return found;
  const why = `the frontend cannot be confined here, since ${obstacle(succeeds)}`;
  if (mustBeConfined === true) throw new TargetError('unable', `${why}. It was not started`);
  if (!mayRunUnconfined())
    throw new TargetError(
      'unable',
      `${why}. It was not started, since it would listen on all interfaces without a password. ${TO_RUN_UNCONFINED}`,
    );
  tell?.(`${why}. ${EXPOSED}`);
  return [];
}

function obstacle(succeeds: typeof endsWell): string {
  if (!succeeds(['unshare', '--version']))
    return 'there is no unshare: use Linux, with util-linux and iproute2 installed';
  const hasIp = succeeds(['sh', '-c', `${WITH_SYSTEM_PATH} ip -V`]);
  if (!hasIp && namespaces.some((words) => succeeds([...words, 'true']))) return 'there is no ip: install iproute2';
  return (
    'this user may not set up a network namespace: on Ubuntu run "sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0", ' +
    'and elsewhere allow user namespaces, or name an image instead of a folder'
  );
}

function endsWell([program = '', ...words]: readonly string[]): boolean {
  return spawnSync(program, words, { stdio: 'ignore' }).status === 0;
}
