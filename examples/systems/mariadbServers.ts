// Small MariaDB servers, whichever way they replicate.
import type { Processes } from 'tabletproof/systems';

/** MariaDB refuses to run as root. */
export const unprivileged = true;
const small = ['--innodb-log-file-size=8M', '--innodb-buffer-pool-size=32M', '--innodb-use-native-aio=0'];

/** The servers keep their data in the folders of their nodes. Clients connect by a socket in there. */
export function mariadbServers(processes: Processes) {
  const data = (node: string) => `${processes.folder(node)}/data`;
  const socket = (node: string) => `${processes.folder(node)}/socket`;
  const args = (node: string) => ['--no-defaults', `--datadir=${data(node)}`, `--socket=${socket(node)}`, ...small];
  const sockets = (nodes: readonly string[]) => Object.fromEntries(nodes.map((node) => [node, socket(node)]));
  async function install([first = '', ...others]: readonly string[]) {
    const options = ['--auth-root-authentication-method=normal', '--skip-test-db', '--skip-name-resolve'];
    await processes.run('mariadb-install-db', [...args(first), ...options], { node: first, unprivileged });
    for (const node of others) await processes.run('cp', ['-r', data(first), 'data'], { node, unprivileged });
  }
  return { data, args, sockets, install };
}
