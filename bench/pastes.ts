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

/** Of forty backends three are dead and two are leaving. */
const manyBackends = [
  backends[0] ?? [],
  ...Array.from({ length: 40 }, (_, nth) => [
    `${10_001 + nth}`,
    `10.0.0.${nth + 1}`,
    `${nth > 2}`,
    `${nth === 3 || nth === 4}`,
  ]),
];

/** Hardly two tablets lie on the same backends, and every nineteenth replica has missed a load. */
function scatteredReplicasOf(nth: number): readonly (readonly string[])[] {
  const [id, version] = [100_000 + 4 * nth, 3 + (nth % 97)];
  return [0, 1 + (nth % 17), 18 + (nth % 21)].map((offset, at) => {
    const [backend, lags] = [(nth + offset) % 40, (3 * nth + at) % 19 === 0];
    const held = lags ? version - 1 : version;
    return [
      ...[id, id + at + 1, 10_001 + backend, held, lags ? version : -1, held, version].map(String),
      ...['1234567', '2', 'false', 'false', 'NORMAL', backend < 5 ? 'DEAD' : lags ? 'VERSION_ERROR' : 'OK'],
    ];
  });
}

function tabletsWithin(bytes: number): number {
  return Math.ceil(bytes / (statusOf(0, 2).length - statusOf(0, 1).length));
}

/** One long answer of tablets that are alike, one of tablets that differ, and many short ones. */
export const largePastes: readonly LargePaste[] = [
  {
    name: 'one table',
    text: (bytes) => printed('SHOW BACKENDS', backends) + statusOf(0, tabletsWithin(bytes)),
  },
  {
    name: 'forty backends',
    text: (bytes) => {
      const rows = Array.from({ length: tabletsWithin(bytes) }, (_, nth) => scatteredReplicasOf(nth)).flat();
      return (
        printed('SHOW BACKENDS', manyBackends) + printed('ADMIN SHOW REPLICA STATUS FROM shop.t0', [head, ...rows])
      );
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
