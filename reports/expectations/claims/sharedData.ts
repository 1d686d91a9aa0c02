import type { Restore } from '../../../model/snapshot/commands.ts';
import { rowsWhere, type Sight } from '../expectation.ts';
import { type Claim, counted, type Moment, membership, uniform, valuesOf } from './claim.ts';

const catalog = 'sharedData.catalog';

/** The lists of the catalog that hold plain names, by the kind of their objects. */
const lists: Readonly<Record<string, string>> = {
  catalog: 'catalogs',
  database: 'databases',
  view: 'views',
  user: 'users',
  role: 'roles',
  grant: 'grants',
  loadJob: 'loadJobs',
  resourceGroup: 'resourceGroups',
  function: 'functions',
};

/** After these a leader has read what the cluster holds anew. */
const beginnings: readonly string[] = ['restore', 'restartFrontend', 'changeLeader'];

/** Claims about what a cluster with shared data shows. */
export function sharedDataClaims(moment: Moment): Claim[] {
  const { command, past, sight } = moment;
  const down = { view: 'sharedData', where: { isUp: false }, clauses: [] };
  const isDown = rowsWhere(sight, down.view, down.where).length > 0;
  if (isDown) return [];
  return [
    ...(past.some((each) => each.do === 'enableSnapshots' || each.do === 'advance') ? snapshotClaims(moment) : []),
    ...(past.some((each) => beginnings.includes(each.do))
      ? [counted({ ...down, clauses: ['S12'] }, 0), ...objectClaims(moment), ...rowClaims(moment)]
      : []),
    ...(command.do === 'restore' && sight('outcome')[0]?.kind === 'done' ? fileClaims(moment, command) : []),
  ];
}

function snapshotClaims({ past, sight, topology }: Moment): Claim[] {
  const howMany = (
    view: string,
    where: Record<string, string | boolean | readonly string[]>,
    ...clauses: string[]
  ): Claim =>
    counted(
      { view, ...(Object.keys(where).length === 0 ? {} : { where }), clauses },
      rowsWhere(sight, view, where).length,
    );
  // Any look may fall into the moment in which a new snapshot stands beside the old one.
  const orOneMore = (claim: Claim): Claim =>
    claim.map((form) =>
      typeof form.count === 'number' && form.count > 0
        ? { ...form, count: { min: form.count, max: form.count + 1 } }
        : form,
    );
  const [snapshots, jobs, folders] = ['sharedData.snapshots', 'sharedData.jobs', 'sharedData.bucket.folders'];
  return [
    orOneMore(howMany(snapshots, {}, 'S06', 'S08')),
    ...uniform({ view: snapshots, clauses: ['S02', 'S08'] }, sight(snapshots), ['SNAPSHOT_TYPE', 'STORAGE_VOLUME']),
    orOneMore(howMany(jobs, { STATE: 'FINISHED' }, 'S06', 'S09')),
    intervalClaim(sight),
    past.some((each) => each.do === 'stepClock')
      ? []
      : [
          {
            view: jobs,
            where: { STATE: 'FINISHED' },
            each: { CREATED_TIME: { min: 0 }, FINISHED_TIME: { min: 0 } },
            clauses: ['S09'],
          },
        ],
    // A system may try an upload again within one job, so that none fails. A new leader may find one that was under way.
    rowsWhere(sight, jobs, { STATE: 'ERROR' }).length === 0 && !past.some((each) => beginnings.includes(each.do))
      ? howMany(jobs, { STATE: 'ERROR' }, 'S09')
      : howMany(jobs, { STATE: 'ERROR', ERROR_MESSAGE: '' }, 'S09'),
    // A system need not list the folders of another cluster.
    topology.sharedData?.neighbour ? [] : orOneMore(howMany(folders, { isIntact: true }, 'S05', 'S06', 'S07')),
    ...(topology.sharedData?.neighbour ? [] : uniform({ view: folders, clauses: ['S05'] }, sight(folders), ['volume'])),
  ];
}

/** Snapshots have kept to their interval. Their number would not tell, since a system may forget jobs that are over. */
function intervalClaim(sight: Sight): Claim {
  const about = { view: 'sharedData.jobs', clauses: ['S03', 'S09'] };
  const STATE = ['FINISHED', 'EXPIRED', 'DELETED'];
  const times = valuesOf(rowsWhere(sight, about.view, { STATE }), 'CREATED_TIME').map(Number);
  if (times.length === 0) return [{ ...about, where: { STATE }, count: 0 }];
  const intervalMs = Number(sight('sharedData')[0]?.intervalMs);
  return [1, 2]
    .map((late) => Math.max(...times) - late * intervalMs)
    .filter((min) => min > 0)
    .map((min) => ({ ...about, where: { STATE, CREATED_TIME: { min } }, count: { min: 1 } }));
}

/** The rows that each table has. */
function rowClaims({ past, sight }: Moment): Claim[] {
  const view = `${catalog}.tables`;
  return sight(view).flatMap((row) => {
    const name = String(row.name);
    const loads = past.flatMap((each) => (each.do === 'writeTable' && each.table === name ? [each.load] : []));
    const about = { view, where: { name }, clauses: ['S10', 'S11'] };
    return row.loads === undefined ? [] : membership(about, 'loads', loads, valuesOf([row], 'loads'));
  });
}

/** Nodes and volumes are as the file of a restore says. */
function fileClaims(
  { sight, topology }: Moment,
  { frontends = [], computeNodes = [], volumes = [] }: Restore,
): Claim[] {
  const view = 'sharedData.frontends';
  const nodes = [...(topology.sharedData?.computeNodes ?? []), ...computeNodes];
  const seen = valuesOf(sight('sharedData'), 'computeNodes');
  return [
    [{ view, count: 1 + frontends.length, clauses: ['S14'] }],
    ...frontends.map(({ host, type = 'follower' }) => [
      { view, where: { host, role: type }, count: 1, clauses: ['S14'] },
    ]),
    ...membership({ view: 'sharedData', clauses: ['S15'] }, 'computeNodes', nodes, seen),
    ...volumes.map(({ name, location }) => {
      const plain = location.replace(/\/+$/, '');
      return [
        { view: `${catalog}.volumes`, where: { name }, each: { location: [plain, `${plain}/`] }, clauses: ['S16'] },
      ];
    }),
  ];
}

function objectClaims({ past, sight }: Moment): Claim[] {
  const about = { view: catalog, clauses: ['S10'] };
  const objects = past
    .flatMap((command) => (command.do === 'createObject' ? [command.object] : []))
    .map((object) => (object.kind === 'grant' ? { ...object, name: `${object.user} -> ${object.table}` } : object));
  const named = (view: string, name: string): Claim =>
    counted({ ...about, view, where: { name } }, rowsWhere(sight, view, { name }).length);
  return objects.flatMap(({ kind, name }) => {
    const list = lists[kind];
    return list === undefined
      ? [named(`${catalog}.tables`, name)]
      : membership(about, list, [name], valuesOf(sight(catalog), list));
  });
}
