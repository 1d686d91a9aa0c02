/** Says which members the driver of a store may have, and what is wrong with their values. */

import { validatorOf } from '../../../adapters/documents/schemaCompiler.ts';
import { closest, didYouMean } from '../../../model/util/closest.ts';
import type { MemberTypes } from '../scenarios/kind.ts';
import { budgetSchema, MACHINE_LOSS } from './driver/budget.ts';
import { asReplicated, asSharded, quorumOf } from './driver/design.ts';
import { changedBy, proceduresSchema } from './driver/procedures.ts';
import { restartsSchema } from './driver/restarts.ts';
import type { Sharded } from './driver/sharded.ts';
import type { Replicated, Store } from './driver/store.ts';
import { faults } from './faults/index.ts';
import { workloads } from './workloads/index.ts';

/** The members of every store's driver. */
export const storeMembers: MemberTypes<Store> = {
  nodes: 'names',
  write: 'function',
  read: 'function',
  stop: 'function',
  start: 'function',
  restarts: 'object?',
  hasBackup: 'boolean?',
  readValue: 'function?',
  valueBytes: 'count?',
  largestValueBytes: 'count?',
  valueEvery: 'count?',
  readNode: 'function?',
  freeze: 'function?',
  replace: 'function?',
  repair: 'function?',
  addNode: 'function?',
  removeNode: 'function?',
  budget: 'object?',
  readsEndWriter: 'boolean?',
  staleReads: 'boolean?',
  writeTimeoutMs: 'count?',
  outageMs: 'count?',
  monotonicReads: 'boolean?',
  concurrentKeyWrites: 'boolean?',
  putKey: 'function?',
  deleteKey: 'function?',
  readKeys: 'function?',
  writeExpiring: 'function?',
  readExpiring: 'function?',
  transact: 'function?',
  readRows: 'function?',
  isolation: 'string?',
  compact: 'function?',
  cutLinks: 'function?',
  cutPower: 'function?',
  syncDisks: 'function?',
  fillDisk: 'function?',
  damageFile: 'function?',
  stopGracefully: 'function?',
  interruptFirstStart: 'function?',
  recreate: 'function?',
  bringUp: 'function?',
  crashPoints: 'function?',
  delayLinks: 'function?',
  resetConnections: 'function?',
  slowDisk: 'function?',
  failDisk: 'function?',
  skewClock: 'function?',
  crashAmid: 'function?',
  survivesClockFaults: 'boolean?',
  addProof: 'function?',
  runSecondProcess: 'function?',
  deleteId: 'function?',
  crashPointsMs: 'count?',
  strictPosix: 'boolean?',
  procedures: 'object?',
  runStep: 'function?',
  runRecovery: 'function?',
  killStep: 'function?',
  openMoves: 'function?',
};

/** The members that a quorum adds. */
export const quorumMembers: MemberTypes<Omit<Replicated, keyof Store>> = {
  quorum: 'count',
  dynamicQuorum: 'boolean?',
  outsideVoters: 'boolean?',
  clusterSizes: 'counts?',
  fixedLeader: 'string?',
  lazyRepair: 'boolean?',
  leader: 'function?',
  restoreQuorum: 'function?',
  fullCopies: 'function?',
  isReceivingCopy: 'function?',
  readNodeValue: 'function?',
};

/** The members that a placement adds. */
export const placementMembers: MemberTypes<Omit<Sharded, keyof Store>> = {
  replicas: 'count',
  limits: 'object?',
  spread: 'count?',
  placement: 'function',
  copies: 'function?',
  throttle: 'function?',
  forget: 'function?',
};

/** The methods without which a run can go on. A fault that cannot be injected is not among them, and leaves no verdict. */
export const dispensable: readonly string[] = [
  ...new Set<keyof (Replicated & Sharded)>([
    ...(['readValue', 'readNodeValue', 'readNode', 'replace', 'repair', 'addNode', 'removeNode'] as const),
    ...workloads.flatMap(({ needs }) => needs),
    // It fails only for a client that refuses crash states.
    'crashPoints',
    ...(['leader', 'compact', 'fullCopies', 'copies', 'throttle'] as const),
  ]),
];

/**
 * The kit supplies the crash points, and all methods of a compose file but its repair. If one of those does not work, that
 * is something which the target cannot have.
 */
export function isOwnMethod({ isFromFile }: Store, method: string): boolean {
  return isFromFile ? method === 'repair' : method !== 'crashPoints';
}

/** The methods without which one that the driver has is never called. A driver that says why it lacks one has not forgotten it. */
export function forgottenMethods(driver: Store): readonly string[] {
  const has = (name: string): boolean => Reflect.get(driver, name) !== undefined;
  const ofWorkloads = workloads.flatMap(({ needs: [writes, ...others] }) => (writes && has(writes) ? others : []));
  const needed = [...ofWorkloads, ...(has('readNodeValue') && !has('valueEvery') ? ['readValue'] : [])];
  return needed.filter((name) => !has(name) && driver.unavailable?.[name] === undefined);
}

/** A driver that has forgotten or misspelt its quorum or its placement must not pass on the few checks of a plain store. */
function plainProblems(driver: Store): readonly string[] {
  return Object.entries({ quorum: quorumMembers, placement: placementMembers }).flatMap(([needed, members]) => {
    const misspelt = Object.keys(driver).find((name) => name !== needed && closest(name, [needed]) !== undefined);
    if (misspelt !== undefined) return `the kit knows no ${misspelt} (did you mean ${needed}?)`;
    // The built-in clients give `readNodeValue` to any driver.
    const given = Object.keys(members).filter(
      (name) => name !== 'readNodeValue' && Reflect.get(driver, name) !== undefined,
    );
    return given.length === 0 ? [] : `a driver with ${given.join(' and ')} must have ${needed} too`;
  });
}

function leaderProblems({ nodes, fixedLeader, leader, outsideVoters }: Replicated): readonly string[] {
  return [
    ...(outsideVoters && fixedLeader !== undefined ? ['give fixedLeader or outsideVoters, not both'] : []),
    ...(fixedLeader === undefined || nodes.includes(fixedLeader) ? [] : ['fixedLeader must be one of the nodes']),
    ...(fixedLeader !== undefined && leader !== undefined ? ['give fixedLeader or leader(), not both'] : []),
  ];
}

function limitProblems({ limits = {} }: Sharded): readonly string[] {
  const areValid = Object.entries(limits).every(
    ([end, limit]) => ['incoming', 'outgoing'].includes(end) && Number.isInteger(limit) && limit > 0,
  );
  return areValid ? [] : ['limits may have only incoming and outgoing, as whole numbers from 1'];
}

/** The schema of `budget`, for drivers and for the files that stand for them. */
export const storeBudgetSchema = budgetSchema(faults.map(({ name }) => name));

const asBudget = validatorOf(storeBudgetSchema, 'budget');

function budgetProblems(driver: Store): readonly string[] {
  const { budget } = driver;
  const limits = ['lostMs', 'stalledMs'];
  const misplaced = limits.find((name) => Reflect.get(driver, name) !== undefined);
  if (misplaced !== undefined) return [`${misplaced} belongs in budget, as in budget: { ${misplaced}: 1000 }`];
  if (budget === undefined) return [];
  const known = [...limits, ...faults.map(({ name }) => name), MACHINE_LOSS];
  const stray = Object.keys(budget).find((name) => !known.includes(name));
  if (stray !== undefined) return [`budget names ${stray}${didYouMean(stray, known)}; there are: ${known.join(', ')}`];
  const checked = asBudget(budget);
  return 'value' in checked ? [] : [checked.malformed];
}

const asRestarts = validatorOf(restartsSchema, 'restarts');

function restartProblems({ restarts }: Store): readonly string[] {
  if (restarts === undefined) return [];
  const checked = asRestarts(restarts);
  return 'value' in checked ? [] : [checked.malformed];
}

const asProcedures = validatorOf(proceduresSchema, 'procedures');

function procedureProblems({ procedures, runStep, nodes }: Store): readonly string[] {
  if (procedures === undefined) return [];
  if (runStep === undefined) return ['procedures must be spread into the driver, as in ...procedures({ ... })'];
  const checked = asProcedures(procedures);
  if (!('value' in checked)) return [checked.malformed];
  return Object.entries(procedures).flatMap(([name, { steps, nodes: parties = [] }]) => {
    const known = [...nodes, ...steps.flatMap(({ adds = [] }) => adds)];
    const stray = [...parties, ...steps.flatMap(changedBy)].find((node) => !known.includes(node));
    return stray === undefined ? [] : `the procedure ${name} names ${stray}, which is no node`;
  });
}

/** What is wrong with a driver whose members have the right types. */
export function problemsOf(driver: Store): readonly string[] {
  const [replicated, sharded] = [asReplicated(driver), asSharded(driver)];
  const { length } = driver.nodes;
  const tooMany = Object.entries({ quorum: quorumOf(driver), replicas: sharded?.replicas ?? 1 }).flatMap(
    ([name, count]) => (count > length ? `${name} is ${count}, but there are only ${length} nodes` : []),
  );
  const common = [...tooMany, ...budgetProblems(driver), ...restartProblems(driver), ...procedureProblems(driver)];
  if (sharded) return [...common, ...limitProblems(sharded)];
  return [...common, ...(replicated ? leaderProblems(replicated) : plainProblems(driver))];
}
