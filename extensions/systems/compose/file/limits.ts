/** Refuses a small compose file that stands for so much that Compose or the kit would work on it for minutes. */

import { isAlias, isCollection, isNode, isPair, parseDocument } from 'yaml';
import { outOfBounds } from '../../../../adapters/documents/bounds.ts';
import { textFlaws } from '../../../../adapters/documents/document.ts';
import type { Flaw } from '../../../../model/util/flaw.ts';
import { type Project, replicasOf } from './project.ts';

const MOST_VALUES = 100_000;
const MOST_CONTAINERS = 1000;

/** The place at which the aliases of a file have come to stand for too many values, if there is one. */
export function aliasFlaws(text: string): readonly Flaw[] {
  if (outOfBounds(text) !== undefined) return [];
  const sizes = new Map<string, number>();
  let repeated = 0;
  let offset: number | undefined;
  function sizeOf(node: unknown): number {
    if (isPair(node)) return sizeOf(node.key) + sizeOf(node.value);
    if (isAlias(node)) {
      const size = sizes.get(node.source) ?? 1;
      repeated += size;
      if (repeated > MOST_VALUES) offset ??= node.range?.[0];
      return size;
    }
    const items: readonly unknown[] = isCollection(node) ? node.items : [];
    const size = items.reduce<number>((sum, item) => sum + sizeOf(item), 1);
    if (isNode(node) && node.anchor !== undefined) sizes.set(node.anchor, size);
    return size;
  }
  sizeOf(parseDocument(text, { schema: 'failsafe', uniqueKeys: false, prettyErrors: false }).contents);
  if (offset === undefined) return [];
  const found = `up to here, the aliases stand for more than ${MOST_VALUES} values`;
  return textFlaws(text, [{ offset, found, expected: 'fewer aliases within anchors' }]).flaws;
}

/** Names the service with the most replicas, if the file asks for too many containers. */
export function replicaFlaws({ services }: Project): readonly Flaw[] {
  const counts = Object.entries(services).map(([name, service]) => ({ name, replicas: replicasOf(service) }));
  const [largest] = counts.toSorted((one, other) => other.replicas - one.replicas);
  if (largest === undefined || counts.reduce((sum, { replicas }) => sum + replicas, 0) <= MOST_CONTAINERS) return [];
  const found = `${largest.name} has ${largest.replicas} replicas`;
  return [{ pointer: `/services/${largest.name}`, found, expected: `at most ${MOST_CONTAINERS} containers in all` }];
}
