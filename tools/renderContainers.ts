import { yamlText } from '../adapters/yaml.ts';
import type { ClusterDefinition } from '../extensions/cluster/containers/definition.ts';

/** A file under `docs/examples/containers/`: a built-in cluster to start from. */
export function renderContainers(name: string, definition: ClusterDefinition): string {
  const notice = '# Made by `npm run docs`. Copy this file to change it.';
  return `${notice}\n# What \`--target containers:${name}@VERSION\` starts.\n${yamlText(definition, { lineWidth: 0 })}`;
}
