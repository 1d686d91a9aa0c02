import type { Property } from './property.ts';

/** Whether a failure means that acknowledged rows are missing or that their last copy is gone, as its property declares. */
export function losesRows(
  properties: readonly Property[],
  { property, kind }: { readonly property: string; readonly kind: string },
): boolean {
  const declared = properties.find(({ id }) => id === property)?.losesRows ?? [];
  return 'except' in declared ? !declared.except.includes(kind) : declared.includes(kind);
}
