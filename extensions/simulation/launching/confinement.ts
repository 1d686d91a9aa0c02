import { spawnSync } from 'node:child_process';
import { TargetError } from '../../../adapters/adapter.ts';

/** What happens where a frontend cannot be confined. */
export interface ConfinementOptions {
  /** The frontend is not started unless it gets a network of its own. */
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
  'It is started all the same, and listens on all interfaces. Root gets a password, but its Thrift and journal ports take none. ' +
  'To refuse such a start, add the parameter confined to the target';

/**
 * The words before a command that give it a network of its own. Where that cannot be had there are none, and the user is told the cure.
 * @param succeeds tries a command
 * @throws TargetError `unable` instead, if the frontend must be confined
 */
export function confinement({ mustBeConfined, tell }: ConfinementOptions, succeeds = endsWell): readonly string[] {
  const found = confinements.find((words) => succeeds([...words, 'true']));
  if (found !== undefined) return found;
  const why = `the frontend cannot be confined here, since ${obstacle(succeeds)}`;
  if (mustBeConfined === true) throw new TargetError('unable', `${why}. It was not started`);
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
