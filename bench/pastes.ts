/** A paste in the shape that a client prints, with answers that `certify` judges and `explain` reads. */
export interface LargePaste {
  readonly name: string;
  readonly text: (bytes: number) => string;
}

const backends = [
  ['BackendId', 'IP', 'Alive', 'SystemDecommissioned'],
  ...[1, 2, 3].map((nth) => [`1000${nth}`, `10.0.0.${nth}`, String(nth < 3), 'false']),
];

const head =
  'TabletId ReplicaId BackendId Version LastFailedVersion LastSuccessVersion CommittedVersion SchemaHash VersionNum IsBad IsSetBadForce State Status'.split(
    ' ',
  );

/** The third backend is dead, so that every tablet is unhealthy. */
function replicasOf(nth: number): readonly (readonly string[])[] {
  const [id, version] = [100_000 + 4 * nth, String(2 + (nth % 97))];
  return [1, 2, 3].map((at) => [
    ...[id, id + at, 10_000 + at].map(String),
    ...[version, '-1', version, version, '1234567', '2', 'false', 'false', 'NORMAL', at < 3 ? 'OK' : 'DEAD'],
  ]);
}

function printed(sql: string, [columns = [], ...rows]: readonly (readonly string[])[]): string {
  const widths = columns.map((name) => Math.max(8, name.length));
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell, nth) => cell.padEnd(widths[nth] ?? 0)).join(' | ')} |\n`;
  const border = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`;
  const table = [border, line(columns), border, ...rows.map(line), border].join('');
  return `mysql> ${sql};\n${table}${rows.length} rows in set (0.01 sec)\n\n`;
}

function statusOf(table: number, tablets: number): string {
  const rows = Array.from({ length: tablets }, (_, nth) => replicasOf(table * tablets + nth)).flat();
  return printed(`ADMIN SHOW REPLICA STATUS FROM shop.t${table}`, [head, ...rows]);
}

/** One long answer, and many short ones. */
export const largePastes: readonly LargePaste[] = [
  {
    name: 'one table',
    text: (bytes) => {
      const tablets = Math.ceil(bytes / (statusOf(0, 2).length - statusOf(0, 1).length));
      return printed('SHOW BACKENDS', backends) + statusOf(0, tablets);
    },
  },
  {
    name: 'short answers',
    text: (bytes) => {
      const answers = Array.from({ length: Math.ceil(bytes / statusOf(0, 1).length) }, (_, nth) => statusOf(nth, 1));
      return printed('SHOW BACKENDS', backends) + answers.join('');
    },
  },
];
