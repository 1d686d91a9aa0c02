/** Proposes the switchover of etcd. */

import type { Recognised, Switchover } from './protocol.ts';

/** The images of etcd's makers. They have had no shell since 3.5.7, and a tag may not tell the release. */
const WITHOUT_SHELL = /^(quay\.io\/coreos|gcr\.io\/etcd-development|registry\.k8s\.io)\/etcd[\w.:@-]*$/;

/** The command must be sent to the leader, and name its successor. */
export function etcdSwitchover({ protocol, nodes: [first] }: Recognised): Switchover | undefined {
  if (first === undefined) return undefined;
  const run = [
    `members=$$(etcdctl --endpoints ${first.name}:${protocol.port} endpoint status --cluster)`,
    `leader=$$(echo "$$members" | grep ', true, false,' | cut -d, -f1)`,
    `other=$$(echo "$$members" | grep -m1 ', false, false,' | cut -d, -f2)`,
    'etcdctl --endpoints $$leader move-leader $$other',
  ].join('\n');
  return {
    remark: 'The leader hands over to another member.',
    steps: [{ service: first.name, run }],
    withoutShell: { images: WITHOUT_SHELL, program: '/usr/local/bin/etcdctl' },
  };
}
