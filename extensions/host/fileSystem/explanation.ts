/**
 * Explains a simulated crash in words for a report: after which file operation it came, which unsynced changes it lost,
 * and on which file systems that can happen.
 */

import { isMetadata, type Journal } from './journal.ts';
import type { Crash, DiskModel, Loss } from './model.ts';
import { type Operation, PAGE } from './recording.ts';

/** A real file system, or one that does no more than POSIX demands. */
export type FileSystem = Journal | 'btrfs' | 'strict POSIX';

/** What a finding says of its crash. */
export interface Explanation {
  /** Such as `power lost after rename(log.new, log), before its data was synced`. */
  readonly text: string;
  /** The rule of the model that allows it, with the file systems that follow the rule. */
  readonly rule: string;
  /** The same for code, which must not depend on the wording. */
  readonly ruleId: Loss['rule'];
  readonly fileSystems: readonly FileSystem[];
  /** The operations around the crash, one to a line, each with its fate. */
  readonly operations: readonly string[];
}

/** A write, and when its acknowledgement arrived. */
interface Answer {
  readonly id: string;
  readonly ms: number;
}

const SHOWN = { before: 20, after: 3, earlierLost: 5 };

const ruleTexts: Record<Loss['rule'], string> = {
  nothing: 'a killed process leaves its files as they are',
  everything: 'whatever was not synced may be lost',
  'all data': 'a name may reach the disk before the data of its file',
  'all names': 'a name is safe only after a sync',
  'one name': 'a name is safe only after a sync of its folder',
  'one file': 'the data of one file may reach the disk before that of another',
  'one page': 'the unsynced pages of a file reach the disk in any order',
  'torn write': 'a write of several pages may reach the disk in part',
  'old length': 'the data of a file may reach the disk before its new length',
  zeros: 'the new length of a file may reach the disk before the bytes that were appended to its last block',
};

/** Whether a file has replaced another by a rename that survives, although data that it had before is lost. */
function isReplacedWithoutData(model: DiskModel, crash: Crash): boolean {
  const lost = new Set(model.lostIn(crash));
  const incomplete = new Set<number>();
  for (const operation of model.recording.operations.slice(0, crash.after)) {
    if (operation.kind === 'write' && lost.has(operation)) incomplete.add(operation.inode);
    const replaces = operation.kind === 'names' && operation.replaces && !lost.has(operation);
    if (replaces && incomplete.has(operation.inode)) return true;
  }
  return false;
}

/** The index of the first change of the journal that a crash takes although something else was synced after it. */
function passedOver(model: DiskModel, crash: Crash): number | undefined {
  const done = model.recording.operations.slice(0, crash.after);
  const first = done.findIndex((operation, index) => isMetadata(operation) && !model.survives(index, 0, crash));
  const lostMs = done[first]?.endedMs ?? Number.POSITIVE_INFINITY;
  return done.some(({ kind, beganMs }) => kind === 'sync' && beganMs >= lostMs) ? first : undefined;
}

function ruleOf(model: DiskModel, crash: Crash): string {
  return model.rules === 'linux' && passedOver(model, crash) !== undefined
    ? 'a name is safe after a sync of its folder, but not after every other sync'
    : ruleTexts[crash.loss.rule];
}

/** The clause for a program that has called `sync_file_range` after a write which the crash takes. */
function writebackClause({ recording }: DiskModel, crash: Crash, lost: ReadonlySet<Operation>): string {
  const { operations, writebacks = [] } = recording;
  const firstLost = new Map<number, number>();
  for (const [index, each] of operations.entries())
    if (each.kind === 'write' && lost.has(each) && !firstLost.has(each.inode)) firstLost.set(each.inode, index);
  return writebacks.some(({ after, inode }) => after <= crash.after && after > (firstLost.get(inode) ?? after))
    ? "; sync_file_range is no sync, since it neither saves a file's length nor empties the disk's cache"
    : '';
}

/** The file systems on which a loss can happen. */
export function fileSystemsOf(model: DiskModel, crash: Crash): readonly FileSystem[] {
  const { rule } = crash.loss;
  if (rule === 'nothing') return ['ext4', 'XFS', 'btrfs'];
  if (rule === 'zeros') return ['ext4'];
  if (model.rules === 'posix') return ['strict POSIX'];
  const change = passedOver(model, crash);
  if (change !== undefined) return model.journalsWithout(change, crash);
  // ext4 and btrfs write a file's data before they commit such a rename.
  if (isReplacedWithoutData(model, crash)) return ['XFS'];
  return ['all names', 'torn write', 'old length'].includes(rule) ? ['ext4', 'XFS'] : ['ext4', 'XFS', 'btrfs'];
}

function listOfPaths(operations: readonly Operation[]): string {
  const paths = [...new Set(operations.map(({ path }) => path).toReversed())];
  return paths.length > 2 ? `${paths[0]} and ${paths.length - 1} more files` : paths.join(' and ');
}

/** What was not safe yet, as a clause. */
function unsafePart(loss: Loss, lost: readonly Operation[], last: Operation | undefined): string {
  const writes = lost.filter(({ kind }) => kind === 'write');
  // A rename or removal that is undone explains more than the creation of a file whose data is lost too.
  const undone = lost.find((each) => each.kind === 'names' && each.entries.some(({ inode }) => inode === undefined));
  const firstName = undone ?? lost.find(isMetadata);
  if (loss.rule === 'torn write') return `, which reached the disk only up to byte ${loss.page * PAGE}`;
  if (loss.rule === 'old length') return `, which reached the disk, but the file kept its length of ${loss.size} bytes`;
  if (loss.rule === 'zeros')
    return `, when ${listOfPaths(writes)} had reached a length of ${loss.size} bytes, but ended with zeros in place of the new data`;
  if (loss.rule === 'one page')
    return `, when the page at byte ${loss.page * PAGE} of ${listOfPaths(writes)} had not reached the disk, but later writes had`;
  if (firstName && (undone || writes.length === 0 || loss.rule === 'all names')) {
    const synced = firstName.kind === 'names' ? 'the folder' : 'the file';
    const name = firstName === last ? synced : firstName.text;
    const hasLostData = loss.rule === 'everything' && writes.length > 0;
    return hasLostData
      ? `, before ${name} and the data of ${listOfPaths(writes)} were synced`
      : `, before ${name} was synced`;
  }
  if (writes.length === 0) return '';
  const isOwn = writes.every(({ inode }) => inode === last?.inode);
  return isOwn ? ', before its data was synced' : `, before the data of ${listOfPaths(writes)} was synced`;
}

/** The line for the writes that were acknowledged between two instants, if there are any. */
function answersBetween(answers: readonly Answer[], fromMs: number, toMs: number): readonly string[] {
  const ids = answers.flatMap(({ id, ms }) => (fromMs <= ms && ms < toMs ? id : []));
  const named = ids.length > 3 ? `${ids.length} writes, up to ${ids.at(-1)}` : ids.join(', ');
  return ids.length === 0 ? [] : [`-- acknowledged: ${named} --`];
}

function operationsAround(model: DiskModel, crash: Crash, answers: readonly Answer[]): readonly string[] {
  const lost = new Set(model.lostIn(crash));
  const { operations, writebacks = [] } = model.recording;
  const first = Math.max(0, crash.after - SHOWN.before);
  const earlier = operations.slice(0, first);
  const lostEarlier = earlier.filter((operation) => lost.has(operation)).slice(0, SHOWN.earlierLost);
  const shownEarlier = earlier.filter((each) => each.kind === 'failure' || lostEarlier.includes(each));
  const inPart = ['one page', 'torn write', 'old length'].includes(crash.loss.rule) ? ' in part' : '';
  const lineOf = (operation: Operation): string => {
    if (operation.kind === 'failure') return `${operation.text}  <-- the failed call`;
    return `${operation.text}${lost.has(operation) ? `: lost${inPart}` : ''}`;
  };
  const restartAfter = (index: number): readonly string[] =>
    index + 1 === model.recording.restartedAfter ? ['-- killed, and started again --'] : [];
  const answersAfter = (index: number): readonly string[] =>
    answersBetween(
      answers,
      operations[index]?.endedMs ?? 0,
      operations[index + 1]?.endedMs ?? Number.POSITIVE_INFINITY,
    );
  const writebacksAfter = (index: number): readonly string[] => [
    ...new Set(
      writebacks.flatMap(({ after, path }) => (after === index + 1 ? `sync_file_range(${path}): no sync` : [])),
    ),
  ];
  const next = operations.slice(crash.after, crash.after + SHOWN.after);
  const crashMs = next[0]?.endedMs ?? 0;
  return [
    ...shownEarlier.map(lineOf),
    ...(first > 0 ? ['...'] : []),
    ...operations
      .slice(first, crash.after)
      .flatMap((each, nth) => [
        lineOf(each),
        ...writebacksAfter(first + nth),
        ...restartAfter(first + nth),
        ...answersAfter(first + nth),
      ]),
    crash.loss.rule === 'nothing' ? '-- killed --' : '-- power lost --',
    ...next.map(({ text, beganMs }) => `${text}: ${beganMs < crashMs ? 'had not returned' : 'came later'}`),
  ];
}

/**
 * Explains a crash to the maintainer of the program.
 * @param answers the writes that the program has acknowledged, which are marked among its operations.
 */
export function explain(
  model: DiskModel,
  crash: Crash,
  answers: readonly Answer[] = [],
  isPowerLoss = crash.loss.rule !== 'nothing',
): Explanation {
  const lost = model.lostIn(crash);
  const done = model.recording.operations.slice(0, crash.after);
  const last = done.findLast(({ kind }) => kind !== 'sync');
  const what = isPowerLoss ? 'power lost' : 'killed';
  const when = last === undefined ? 'before the first change of a file' : `after ${last.text}`;
  const fileSystems = fileSystemsOf(model, crash);
  const where = crash.loss.rule === 'nothing' ? 'any file system' : new Intl.ListFormat('en-GB').format(fileSystems);
  return {
    text: `${what} ${when}${unsafePart(crash.loss, lost, last)}`,
    rule: `${where}: ${ruleOf(model, crash)}${writebackClause(model, crash, new Set(lost))}`,
    ruleId: crash.loss.rule,
    fileSystems,
    operations: operationsAround(model, crash, answers),
  };
}
