import type { Command } from '../../../model/scenario.ts';
import { type Expectation, rowsWhere, type Scalar, type Sight } from '../expectation.ts';
import { watchesBalancing } from '../panel.ts';
import { type Claim, counted, type Moment, partitionsOf, uniform, valuesOf } from './claim.ts';

/** After a shorter wait a move may be under way, with a replica more. */
const SECONDS_TO_REST = 600;

/** Claims about what a cluster with replicated tablets shows. */
export function tabletClaims(moment: Moment): Claim[] {
  // How soon a system notices a fault is left open, so that most is only claimed after a wait.
  if (moment.command.do !== 'advance') return isWrite(moment.command) ? versionClaims(moment) : [];
  return [versionClaims, healthClaims, backendClaims, taskClaims, hintClaims, slotClaims, limitClaims].flatMap(
    (claims) => claims(moment),
  );
}

function isWrite({ do: kind }: Command): boolean {
  return kind === 'createTable' || kind === 'load' || kind === 'commitLoad';
}

function versionClaims({ sight }: Moment): Claim[] {
  return partitionsOf(sight('tablets')).flatMap((where): Claim[] => {
    const rows = rowsWhere(sight, 'tablets', where);
    const min = Math.min(...valuesOf(rows, 'visibleVersion').map(Number));
    const current = {
      view: 'replicas',
      where: { ...where, healthy: true },
      each: { Version: { min } },
      clauses: ['R05'],
    };
    return [
      [{ view: 'tablets', where, count: rows.length, each: { doubled: 0 }, clauses: ['R01'] }],
      ...uniform({ view: 'tablets', where, clauses: ['R02'] }, rows, ['visibleVersion']),
      ...(min > 1 ? [[current]] : []),
    ];
  });
}

function healthClaims({ command, sight }: Moment): Claim[] {
  const isAtRest = command.do === 'advance' && command.seconds >= SECONDS_TO_REST && sight('tasks').length === 0;
  return partitionsOf(sight('tablets')).flatMap((where) => {
    const rows = rowsWhere(sight, 'tablets', where);
    const about = (clause: string): Expectation => ({ view: 'tablets', where, clauses: [clause] });
    const wanted = Number(rowsWhere(sight, 'tables', { name: where.table })[0]?.replicationNum);
    const healthy = valuesOf(rows, 'healthy').map(Number);
    const [min, max] = [Math.min(wanted, ...healthy), Math.max(...healthy)];
    return [
      min === 0 ? [] : [min, 1].map((least) => ({ ...about('R14'), each: { healthy: { min: least } } })),
      max < wanted ? [{ ...about('R06'), each: { healthy: { max: wanted - 1 } } }] : [],
      ...(isAtRest && min === wanted ? uniform(about('R11'), rows, ['replicas']) : []),
    ];
  });
}

/** What is said of a backend matters once something has been done to it. */
function backendClaims({ past, sight }: Moment): Claim[] {
  const names = new Set(
    past.flatMap((command) => ('backend' in command && command.do !== 'readReplica' ? [command.backend] : [])),
  );
  return [...names].flatMap((name) => {
    const shown = rowsWhere(sight, 'backends', { name });
    const healthy = { BackendId: name, healthy: true };
    const count = rowsWhere(sight, 'replicas', healthy).length;
    return [
      ...uniform({ view: 'backends', where: { name }, clauses: ['R06'] }, shown, ['alive']),
      // Which backends keep the replicas after a repair is left open.
      ...(sight('tablets').length > 0 && count === 0
        ? [[{ view: 'replicas', where: healthy, count, clauses: ['R06'] }]]
        : []),
      ...(watchesBalancing(past) ? shareClaims(sight, name) : []),
    ];
  });
}

/** A backend has got some replicas. That is read off the load statistics, without which the judge demands no balancing either. */
function shareClaims(sight: Sight, BeId: string): Claim[] {
  const each = { ReplicaNum: { min: 1 }, Capacity: { min: 1 } };
  return ['load.HDD', 'load.SSD']
    .filter((view) => rowsWhere(sight, view, { BeId, ...each }).length > 0)
    .map((view) => [{ view, where: { BeId }, each, clauses: ['R23'] }]);
}

function taskClaims({ sight }: Moment): Claim[] {
  const where = { Type: 'REPAIR' };
  const count = rowsWhere(sight, 'tasks', where).length;
  const about = { view: 'tasks', where, clauses: ['R06', 'R09'] };
  // Whether a repair that cannot start has a task is left open.
  const isClear =
    count === 0 ? sight('tablets').every(({ healthy, replicas }) => healthy === replicas) : sight('running').length > 0;
  return [
    ...(isClear ? [counted(about, count)] : []),
    ...uniform({ view: 'running', where, clauses: ['R07', 'R10'] }, rowsWhere(sight, 'running', where), [
      'SrcBe',
      'DestBe',
    ]),
  ];
}

function hintClaims({ past, sight }: Moment): Claim[] {
  if (!past.some((command) => command.do === 'repairTable')) return [];
  const where = { Type: 'REPAIR', Status: ['VERSION_INCOMPLETE', 'REPLICA_MISSING'] };
  const tasks = rowsWhere(sight, 'tasks', where);
  const about = { view: 'tasks', where, clauses: ['R21', 'R22'] };
  const urgent = { DynmPrio: 'VERY_HIGH' };
  const ordinary = tasks.length === 0 ? [] : [[{ ...about, each: { DynmPrio: ['LOW', 'NORMAL', 'HIGH'] } }]];
  if (sight('hints').length === 0) return [counted({ view: 'hints', clauses: about.clauses }, 0), ...ordinary];
  if (!valuesOf(tasks, 'DynmPrio').includes(urgent.DynmPrio)) return ordinary;
  // Where only some are urgent, those are the ones that have got the slots.
  return [['tasks', 'running'].map((view) => ({ ...about, view, each: urgent }))];
}

/** No backend has more repairs running than slots. */
function limitClaims({ sight }: Moment): Claim[] {
  const running = rowsWhere(sight, 'running', { Type: 'REPAIR' });
  if (running.length === 0) return [];
  const slotsOf = (BeId: Scalar): number =>
    rowsWhere(sight, 'slots', { BeId }).reduce((sum, { TotalSlots }) => sum + Number(TotalSlots), 0);
  const limited = (end: string, backend: Scalar): Claim => [
    { view: 'running', where: { Type: 'REPAIR', [end]: backend }, count: { max: slotsOf(backend) }, clauses: ['R29'] },
  ];
  return [
    ...['SrcBe', 'DestBe'].flatMap((end) => valuesOf(running, end).map((backend) => limited(end, backend))),
    [{ view: 'slots', each: { AvailSlots: { min: 0 } }, clauses: ['R29'] }],
  ];
}

function slotClaims({ past, sight }: Moment): Claim[] {
  const about = { view: 'slots', clauses: ['R29'] };
  const isSet = past.some((each) => each.do === 'setConfig' && each.name.endsWith('slot_num_per_path'));
  const busy = valuesOf(rowsWhere(sight, 'slots', { used: { min: 1 } }), 'BeId');
  // Where a tablet has two sound replicas, a system may always copy from the same one.
  const isSourceForced = sight('tablets').every(({ healthy, replicas }) => healthy === 1 || healthy === replicas);
  const isNeeded = (BeId: Scalar): boolean => isSourceForced || valuesOf(sight('running'), 'DestBe').includes(BeId);
  return [
    [...(busy.length === 0 ? [{ ...about, each: { used: 0 } }] : []), { ...about, each: { used: { min: 0 } } }],
    ...busy.filter(isNeeded).map((BeId): Claim => [{ ...about, where: { BeId, used: { min: 1 } }, count: { min: 1 } }]),
    ...(isSet ? uniform({ ...about, clauses: ['R30'] }, sight('slots'), ['TotalSlots']) : []),
  ];
}
