import type { Wire } from '../../connection/wire.ts';

/** Faults that befall one replica. */
export type ReplicaFault = 'loseReplica' | 'compact';

const scripts: Readonly<Record<ReplicaFault, (tabletId: string) => string>> = {
  loseReplica: (tabletId) => `System.print(StorageEngine.drop_tablet(${tabletId}))`,
  compact: (tabletId) => `System.print(StorageEngine.do_compaction(${tabletId}, "base").toString(true))`,
};

/** The statement that makes such a fault. */
export function replicaFaultStatement(fault: ReplicaFault, backendId: string, tabletId: string): string {
  return `ADMIN EXECUTE ON ${backendId} '${scripts[fault](tabletId)}'`;
}

/**
 * Lets a backend drop or compact its copy of a tablet, by its own script engine.
 * @returns why it has not; undefined when it has
 */
export async function runScript(
  wire: Wire,
  fault: ReplicaFault,
  { id, tabletId }: { readonly id: string; readonly tabletId: string },
): Promise<string | undefined> {
  // The target has said both, and they become part of a program.
  if (!/^\d+$/.test(id) || !/^\d+$/.test(tabletId)) return 'the ids of backend and tablet are no numbers';
  const answer = await wire.ask(replicaFaultStatement(fault, id, tabletId));
  if (answer.kind === 'error') return answer.message;
  const printed = answer.kind === 'rows' ? answer.rows.flat().join(' ').trim() : '';
  return printed === 'OK' ? undefined : `the script printed "${printed.slice(0, 200)}"`;
}
