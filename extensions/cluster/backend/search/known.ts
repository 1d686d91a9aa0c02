import type { BackendGroup } from '../adapters/session.ts';
import { backendNumbers, dependsOnTiming, diskFaultsOf, type Operation, type Sequence } from '../model/operations.ts';
import { isAlike, runRound, type SequenceFailure } from './round.ts';

/** A bug that StarRocks is known to have. */
export interface KnownBackendBug extends Pick<SequenceFailure, 'property' | 'kind' | 'sequences'> {
  readonly title: string;
}

/**
 * Whether a failure is of the bug's kind, and its sequence contains one of the bug's: it has the same sort of keys, and one backend gets
 * the same tasks in the same order. After a fault of a disk, the kind itself names the task.
 */
export function isCaseOf(sequenceFailure: SequenceFailure, bug: KnownBackendBug): boolean {
  if (!isAlike(sequenceFailure, bug)) return false;
  return (
    diskFaultsOf(bug.sequences).length > 0 ||
    sequenceFailure.sequences.some((whole) => bug.sequences.some((part) => contains(whole, part)))
  );
}

/** The bugs whose fixtures fail on these backends. One that depends on timing counts as present. */
export async function presentBugs(
  group: BackendGroup,
  bugs: readonly KnownBackendBug[],
  isOver = () => false,
): Promise<readonly KnownBackendBug[]> {
  const sequences = bugs.flatMap((bug) => (bug.sequences.some(dependsOnTiming) ? [] : bug.sequences));
  const { played } = await runRound({ group, isOver }, [...sequences, ...sequences]);
  return bugs.filter(
    (bug) =>
      bug.sequences.some(dependsOnTiming) ||
      played.some(
        ({ sequence, failures }) => bug.sequences.includes(sequence) && failures.some((each) => isAlike(each, bug)),
      ),
  );
}

function contains(whole: Sequence, part: Sequence): boolean {
  if ((whole.keys === 'duplicate') !== (part.keys === 'duplicate')) return false;
  const given = backendNumbers.map((on) => whole.operations.flatMap((each) => readingsOn(on, each)));
  const needed = backendNumbers.map((on) => part.operations.flatMap((each) => nameOn(on, each)));
  return needed.every((names) => given.some((all) => isSubsequence(names, all)));
}

/** What an operation does to a backend, if anything. Loads only fill the replicas. */
function nameOn(on: number, operation: Operation): readonly string[] {
  if (operation.do === 'sweep') return ['sweep'];
  if (operation.do === 'retry') return nameOn(on, operation.clone);
  if ('load' in operation || operation.do === 'create') return [];
  const parts = partsOn(on, operation);
  const isThere = operation.do === 'race' ? parts.length > 0 : operation.on === on;
  return isThere ? [[operation.do, ...parts].join(' ')] : [];
}

function partsOn(on: number, operation: Operation): readonly string[] {
  if (operation.do === 'race') return operation.between.flatMap((each) => nameOn(on, each)).sort();
  return operation.do === 'kill' && operation.during ? nameOn(on, operation.during) : [];
}

/** All that an operation may amount to: its parts may take effect in either order, and a clone that races may end last. */
function readingsOn(on: number, operation: Operation): readonly string[] {
  const parts = partsOn(on, operation);
  const last = operation.do === 'kill' ? 'kill' : parts.includes('clone') ? 'resume' : 'race';
  return [...nameOn(on, operation), ...(parts.length > 0 ? [...parts, ...parts, last] : [])];
}

function isSubsequence(needed: readonly string[], all: readonly string[]): boolean {
  return all.reduce((met, each) => met + Number(each === needed[met]), 0) === needed.length;
}
