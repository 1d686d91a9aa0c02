/** Tells a store file from the other YAML files, without loading what checks it. */

/** Whether the keys at the top of a YAML file are those of a store's commands. */
export function isStoreFile(top: ReadonlyMap<string, unknown>): boolean {
  const hasAny = (...keys: readonly string[]): boolean => keys.some((key) => top.has(key));
  return hasAny('write', 'read') && !hasAny('backup', 'restore', 'services', 'kind');
}
