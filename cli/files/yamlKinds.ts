import { basename } from 'node:path';
import { closest } from '../../model/util/closest.ts';

/** What stands at the top of each kind of YAML file. */
const topKeys = {
  'cluster snapshot file': ['cluster_snapshot', 'frontends', 'compute_nodes', 'storage_volumes'],
  'known deviations': ['version', 'profile', 'deviations', 'unable'],
  'faults by hooks': ['environment', 'timeoutSeconds', 'faults'],
  'cluster in containers': ['frontend', 'backends', 'computeNodes', 'store', 'outages', 'startSeconds'],
} as const satisfies Readonly<Record<string, readonly string[]>>;

/** What a YAML file can be, as it is told. */
export type YamlKind = keyof typeof topKeys;

const kinds = ['cluster snapshot file', 'known deviations', 'faults by hooks', 'cluster in containers'] as const;

/**
 * What a YAML file is meant to be: what it says itself, or the kind that most of its top keys belong to; misspelt ones count half.
 *
 * @param path the file; one that is called cluster_snapshot.yaml is read as such by an FE, whatever is in it.
 * @param top what stands at its top, which need not be right.
 * @returns undefined when it is like none.
 */
export function yamlKindOf(path: string, top: ReadonlyMap<string, unknown>): YamlKind | undefined {
  if (top.get('kind') === 'tabletproof-faults') return 'faults by hooks';
  if (top.get('kind') === 'tabletproof-deviations') return 'known deviations';
  if (/^cluster_snapshot\.ya?ml$/i.test(basename(path))) return 'cluster snapshot file';
  const likenesses = kinds.map((kind) => ({ kind, likeness: likenessOf([...top.keys()], topKeys[kind]) }));
  const nearest = likenesses.reduce((best, each) => (each.likeness > best.likeness ? each : best));
  return nearest.likeness > 0 ? nearest.kind : undefined;
}

function likenessOf(keys: readonly string[], known: readonly string[]): number {
  return keys.reduce((sum, key) => {
    if (known.includes(key)) return sum + 1;
    return closest(key, known) === undefined ? sum : sum + 0.5;
  }, 0);
}

/** What would have been expected at the top of a file that is like none. */
export function expectedKeys(): string {
  return kinds.map((kind) => `${topKeys[kind].join(', ')} (${kind})`).join('; ');
}
