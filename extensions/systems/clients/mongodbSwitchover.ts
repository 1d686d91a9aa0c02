/** Proposes the switchover of a MongoDB replica set. */

import type { Recognised, Switchover } from './protocol.ts';

/** The shell finds the primary among all members. */
export function mongodbSwitchover({ protocol, nodes }: Recognised): Switchover | undefined {
  const [first] = nodes;
  if (first === undefined) return undefined;
  const seeds = nodes.map(
    (node) => `${node.name}:${node.setting(protocol.recognition.portFrom)?.value ?? protocol.port}`,
  );
  const login = first.variables.MONGO_INITDB_ROOT_USERNAME
    ? ' -u "$$MONGO_INITDB_ROOT_USERNAME" -p "$$MONGO_INITDB_ROOT_PASSWORD"'
    : '';
  const run = `mongosh 'mongodb://${seeds.join(',')}/'${login} --quiet --eval 'rs.stepDown()'`;
  return { remark: 'The primary steps down once a secondary has caught up.', steps: [{ service: first.name, run }] };
}
