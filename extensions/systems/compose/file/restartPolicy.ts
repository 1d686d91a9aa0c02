/** Tells when Docker starts a service again, by its `restart` or its `deploy.restart_policy`. */

import type { Restarts } from '../../stores/driver/restarts.ts';
import type { DeclaredCluster } from './cluster.ts';
import type { Service } from './project.ts';

/** Compose prefers `deploy.restart_policy`. `unless-stopped` differs from `always` only after an operator's stop. */
function policyOf({ restart = 'no', deploy }: Service): 'always' | 'on-failure' | 'never' {
  const written = deploy?.restart_policy ? (deploy.restart_policy.condition ?? 'any') : restart;
  if (written.startsWith('on-failure')) return 'on-failure';
  return ['no', 'none', ''].includes(written) ? 'never' : 'always';
}

/** After how many restarts the file has its engine give up on a service, if it ever does. */
export function mostRestarts({ restart = '', deploy }: Service): number | undefined {
  return deploy?.restart_policy?.max_attempts || Number(restart.split(':')[1]) || undefined;
}

/** Whether the file has its engine start a service again that has ended with this exit code, after so many restarts. */
export function isRestarted(service: Service, exitCode: number, restarts = 0): boolean {
  const policy = policyOf(service);
  if (policy !== 'on-failure') return policy === 'always';
  return exitCode !== 0 && restarts < (mostRestarts(service) ?? Number.POSITIVE_INFINITY);
}

/** The nodes that Docker starts again. Its manual says that `on-failure` does not outlast a restart of the engine. */
export function restartsOf({ nodes, project }: DeclaredCluster): Restarts {
  const policyOfNode = (node: string) => policyOf(project.services[node] ?? {});
  const always = nodes.filter((node) => policyOfNode(node) === 'always');
  return {
    afterCrash: nodes.filter((node) => policyOfNode(node) !== 'never'),
    afterExit: always,
    afterPowerLoss: always,
  };
}
