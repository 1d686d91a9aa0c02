/**
 * Checks in the history of a store that reads return no write that was answered as failed, no id
 * that nobody wrote, and no value other than the one written (WQ-6).
 */

import type { Checker, Violation } from '../../history/checker.ts';
import { DriverError } from '../../history/run.ts';
import { Data } from '../state/data.ts';
import { nameOf, type Readout, someOf, type Write } from '../state/dataset.ts';
import type { Fetch } from '../state/fetches.ts';

const property = 'WQ-6';

function refused(writes: readonly Write[], line: number): Violation {
  const message = `a read returned ${someOf(writes.map(nameOf))}, whose write was answered as failed`;
  return { property, kind: 'failed write read', message, lines: [writes[0]?.called ?? line, line] };
}

function invented({ node, invented, answered, dataset }: Readout): Violation {
  const keys = [...invented].map(dataset.workload.keyOf);
  const contended = keys.filter((key) => dataset.writesOf(key).some(({ isContended }) => isContended));
  const overlap = contended.length > 0 ? `; writes of ${someOf(contended)} have overlapped` : '';
  const message = `${node ?? 'a read'} returned ${someOf([...invented])}, which nobody has written${overlap}`;
  return { property, kind: 'invented data', message, lines: [answered] };
}

function wrongValue({ write, answered }: Fetch): Violation {
  const message = `a read returned other bytes for ${write.key} than were written`;
  return { property, kind: 'wrong value', message, lines: [write.called, answered] };
}

/** Judges each read of the application, also while a node has a damaged file, and the nodes' copies at rest. */
export const provenance: Checker = (context) => {
  const data = context.view(Data);
  /** The writes that were read before they had their answer, with the line of that read. */
  const readEarly = new WeakMap<Write, number>();
  const checkRead = (copy: Readout, added: readonly Write[], line: number): void => {
    context.checked(property);
    if (copy.invented.size > 0) context.fail(invented(copy));
    const failed = added.filter(({ answer }) => answer === 'failed');
    if (failed.length > 0) context.fail(refused(failed, line));
    for (const write of added) if (write.answer === undefined) readEarly.set(write, line);
  };
  return (event, line) => {
    const { read, written, fetched } = data;
    if (fetched && context.step < 0) expectStored(fetched);
    // The reads that follow tell whether the value is lost for good.
    if (fetched?.state === 'wrong') context.suspect(wrongValue(fetched));
    if (read && context.step < 0) expectOwn(read.copy);
    if (read && read.copy.node === undefined) checkRead(read.copy, read.added, line);
    const readAt = written?.answer === 'failed' ? readEarly.get(written) : undefined;
    if (written && readAt !== undefined) context.fail(refused([written], readAt));
    // A driver may read a node's files while they are written, so only what stays there counts.
    if (event.type !== 'waited' || event.for !== 'contents') return;
    const copies = data.sets.flatMap((set) => set.nodeCopies(event.since));
    context.fail(...copies.filter((copy) => copy.invented.size > 0).map(invented));
  };
};

/** @throws DriverError for a new system whose values are not those written, since its driver may have ignored them. */
function expectStored({ state, write }: Fetch): void {
  if (state === 'wrong')
    throw new DriverError('readValue', `does not return the value that write() got for ${write.key}`);
}

/** @throws DriverError for old data or mangled ids in a new system, which would later pass for its failures. */
function expectOwn({ invented, dataset, node }: Readout): void {
  if (invented.size === 0) return;
  const problem = `returned ${someOf([...invented])}, which the kit has not written to this system`;
  throw new DriverError(dataset.workload.readMethod(node), problem);
}
