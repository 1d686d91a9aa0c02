import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { makeFolders } from '../../adapters/folders.ts';
import type { ClusterDefinition, ContainerDefinition } from '../../extensions/cluster/containers/definition.ts';
import { starrocksFrom } from '../../extensions/cluster/containers/starrocks.ts';
import { referenceImage } from './image.ts';

const starting = (command: string): string =>
  `#!/bin/bash\nexec node /app/dist/cli/main.js ${command} --host=0.0.0.0\n`;
const configured = "$(sed -nE 's/^(tablet_sched\\w+) = (\\w+)$/--config=\\1=\\2/p' /opt/starrocks/fe/conf/fe.conf)";

/** What `build.sh` leaves, with scripts that start the reference. */
const files = {
  'fe/bin/start_fe.sh': starting(`serve --clock=real --backend-processes ${configured}`),
  'fe/conf/fe.conf': 'tablet_sched_slot_num_per_path = 5',
  'be/bin/start_be.sh': starting('serve-backend'),
  'be/conf/be.conf': '',
  'be/lib/starrocks_be': '',
};

/** The image starts Node.js with every command, which those of StarRocks do not. */
const passingOn = [
  '--eval',
  "child_process.execFileSync(process.argv[1], process.argv.slice(2), { stdio: 'inherit' })",
];

/** Writes a build into the folder, and gives the cluster of `containers:FOLDER` on the image of the reference. */
export function referenceBuild(output: string): ClusterDefinition {
  for (const [path, text] of Object.entries(files)) {
    makeFolders(dirname(join(output, path)));
    writeFileSync(join(output, path), text, { mode: 0o755 });
  }
  const { frontend, backends, clones: _, ...rest } = starrocksFrom(output);
  return { ...rest, frontend: onReference(frontend), ...(backends && { backends: onReference(backends) }) };
}

function onReference<T extends ContainerDefinition>(node: T): T {
  return { ...node, image: referenceImage, command: [...passingOn, '--', ...(node.command ?? [])] };
}
