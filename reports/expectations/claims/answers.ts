import { mayStayOpen } from '../../../adapters/adapter.ts';
import { rowsWhere } from '../expectation.ts';
import { type Claim, type Moment, membership, partitionsOf, uniform, valuesOf } from './claim.ts';

/** The columns of each statement whose meaning the documents give, with its clauses. */
const documented: Readonly<Record<string, { clauses: readonly string[]; columns: readonly string[] }>> = {
  showReplicaStatus: { clauses: ['R17'], columns: ['BackendId', 'Version', 'IsBad', 'State', 'Status'] },
  showTablets: { clauses: ['R18'], columns: ['BackendId', 'Version', 'RowCount', 'State'] },
  showReplicaDistribution: { clauses: ['R19'], columns: ['ReplicaNum'] },
  showTablet: { clauses: ['R20'], columns: ['TableName', 'PartitionName'] },
};

/** Claims about what a command has answered. */
export function answerClaims(moment: Moment): Claim[] {
  if (mayLieElsewhere(moment)) return contentClaims(moment).filter(([form]) => form?.count === undefined);
  return [...outcomeClaims(moment), ...contentClaims(moment), ...listingClaims(moment)];
}

/**
 * Where there are more backends than replicas, a balancer may have moved a replica to or from the one that is read. Then only what it
 * holds can be expected, if it is there.
 */
function mayLieElsewhere({ command, past, sight }: Moment): boolean {
  if (command.do !== 'readReplica' || !past.some((each) => each.do === 'advance')) return false;
  const usable = rowsWhere(sight, 'backends', { alive: true, decommissioned: false });
  const wanted = Number(rowsWhere(sight, 'tables', { name: command.table })[0]?.replicationNum);
  return usable.length > wanted && usable.some(({ name }) => name === command.backend);
}

function outcomeClaims({ command, sight }: Moment): Claim[] {
  const [kind] = valuesOf(sight('outcome'), 'kind');
  if (kind === undefined || command.do === 'advance') return [];
  const about = {
    view: 'outcome',
    clauses: 'load' in command ? ['R03', 'R13'] : command.do === 'query' ? ['R12'] : [],
  };
  // Nobody has promised that a client learns for sure that it has failed.
  const isOpen = (kind === 'refused' || kind === 'indefinite') && mayStayOpen.has(command.do);
  return [
    [{ ...about, each: { kind: isOpen ? ['refused', 'indefinite'] : kind } }],
    ...uniform(about, sight('outcome'), ['status']),
  ];
}

function contentClaims({ past, sight }: Moment): Claim[] {
  const view = 'outcome.contents';
  const loads = past.flatMap((command) => ('load' in command ? [command.load] : []));
  const clauses = past.some((command) => command.do === 'writeTable') ? ['S10', 'S11'] : ['R02', 'R05'];
  return partitionsOf(sight(view)).flatMap((where) => {
    const rows = rowsWhere(sight, view, where);
    const about = { view, where, clauses };
    return [[{ ...about, count: rows.length }], ...membership(about, 'loads', loads, valuesOf(rows, 'loads'))];
  });
}

function listingClaims({ command, past, sight }: Moment): Claim[] {
  const view = 'listed';
  if (command.do === 'showStatistic') {
    const where = { DbName: 'd1' };
    const columns = ['TableNum', 'PartitionNum', 'TabletNum', 'ReplicaNum', 'UnhealthyTabletNum'];
    return uniform({ view, where, clauses: ['R15'] }, rowsWhere(sight, view, where), columns);
  }
  if (command.do === 'showProc' && command.path.endsWith('/running_tablets')) {
    const where = { Type: 'REPAIR' };
    return uniform({ view, where, clauses: ['R28'] }, rowsWhere(sight, view, where), ['SrcBe', 'DestBe']);
  }
  const statement = documented[command.do];
  if (statement === undefined || sight('outcome')[0]?.kind !== 'listed') return [];
  const about = { view, clauses: statement.clauses };
  // The replica of a dropped backend may be shown as dead, or be forgotten at once, so that its row is that of a missing one.
  if (command.do === 'showReplicaStatus' && past.some((each) => each.do === 'dropBackend'))
    return [[{ ...about, each: { Status: [...new Set([...valuesOf(sight(view), 'Status'), 'DEAD', 'MISSING'])] } }]];
  return [[{ ...about, count: sight(view).length }], ...uniform(about, sight(view), statement.columns)];
}
