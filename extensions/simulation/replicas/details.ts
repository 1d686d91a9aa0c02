import type { DetailedView, Details } from '../../../adapters/adapter.ts';
import type { Wire } from '../../../adapters/starrocks/connection/wire.ts';
import { tableOf } from '../../../adapters/starrocks/statements/quoting.ts';
import { SCENARIO_DATABASE } from '../../../model/replication/names.ts';

type Source = Omit<DetailedView, 'answer'> & { readonly sql: string };

/** Reads whole views. Observations ask for several of them too, and inside the JVM those cost nothing more. */
export async function detailedViews(wire: Wire, tables: readonly string[]): Promise<Details['views']> {
  const views: DetailedView[] = [];
  for (const { sql, ...source } of [...ofCluster, ...tables.flatMap(ofTable)]) {
    const answer = await wire.ask(sql, 'any');
    if (answer.kind === 'rows') views.push({ ...source, answer });
  }
  return views;
}

const ofCluster: readonly Source[] = [
  { of: 'backends', sql: "SHOW PROC '/backends'" },
  { of: 'databases', sql: "SHOW PROC '/statistic'" },
  { of: 'groups', sql: "SHOW PROC '/colocation_group'" },
  { of: 'loads', sql: `SHOW PROC '/transactions/${SCENARIO_DATABASE}/running'` },
  { of: 'loads', sql: `SHOW PROC '/transactions/${SCENARIO_DATABASE}/finished'` },
];

function ofTable(table: string): readonly Source[] {
  const name = tableOf(table, SCENARIO_DATABASE);
  return [
    { of: 'partitions', table, sql: `SHOW PARTITIONS FROM ${name}` },
    { of: 'replicas', sql: `ADMIN SHOW REPLICA STATUS FROM ${name}` },
    { of: 'replicas', sql: `SHOW TABLET FROM ${name}` },
  ];
}
