import { isMap, isNode, isScalar, parseAllDocuments, visit } from 'yaml';
import type { TextFlaw } from '../documents/document.ts';

/**
 * A warning for a file for Kubernetes that switches disaster recovery on, and mounts no `cluster_snapshot.yaml`. The operator looks for such
 * a mount before it starts anything. A ConfigMap that only holds the file is not enough.
 *
 * @param outer untrusted, and within the bounds of a document.
 */
export function unmountedIn(outer: string): readonly TextFlaw[] {
  const switches: number[] = [];
  let isMounted = false;
  for (const document of parseAllDocuments(outer, { schema: 'failsafe', uniqueKeys: false, prettyErrors: false })) {
    visit(document, {
      Pair: (_key, { key, value }) => {
        const isOn = String(key) === 'disasterRecovery' && isMap(value) && value.get('enabled') === 'true';
        if (isOn && isNode(key)) switches.push(key.range?.[0] ?? 0);
        isMounted ||= isScalar(value) && mounts(String(key), String(value.value));
      },
    });
  }
  const found = 'disaster recovery is on, but no cluster_snapshot.yaml is mounted';
  const expected =
    'an entry of configMaps of the FE with subPath: cluster_snapshot.yaml and a mountPath in its folder conf';
  return isMounted ? [] : switches.slice(0, 1).map((offset) => ({ offset, found, expected }));
}

/** The operator goes by these two names of a mount, and by nothing else. */
function mounts(key: string, value: string): boolean {
  return (
    (key === 'subPath' && value.includes('cluster_snapshot.yaml')) ||
    (key === 'mountPath' && /fe\/conf\/?$/.test(value))
  );
}
