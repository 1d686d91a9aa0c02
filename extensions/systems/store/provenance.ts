/** WQ-6: reads return nothing but writes that may have happened. */
import type { Checker, Violation } from '../history/checker.ts';
import { DriverError } from '../run.ts';
import { Data } from './data.ts';
import { type Copy, nameOf, someOf, type Write } from './dataset.ts';
import { Outages } from './outages.ts';

/** @param property under which a kind reports it. */
export function provenance(property: string): Checker {
  const refused = (writes: readonly Write[], line: number): Violation => ({
    ...{ property, kind: 'failed write read', lines: [writes[0]?.called ?? line, line] },
    message: `a read returned ${someOf(writes.map(nameOf))}, whose write was answered as failed`,
  });
  const invented = ({ node, invented, answered }: Copy): Violation => ({
    ...{ property, kind: 'invented data', lines: [answered] },
    message: `${node ?? 'a read'} returned ${someOf([...invented])}, which nobody has written`,
  });
  return (context) => {
    const [data, outages] = [context.view(Data), context.view(Outages)];
    /** The writes that were read before they had their answer, with the line of that read. */
    const readEarly = new WeakMap<Write, number>();
    const checkRead = (copy: Copy, added: readonly Write[], line: number): void => {
      context.checked(property);
      if (copy.invented.size > 0) context.fail(invented(copy));
      const failed = added.filter(({ answer }) => answer === 'failed');
      if (failed.length > 0) context.fail(refused(failed, line));
      for (const write of added) if (write.answer === undefined) readEarly.set(write, line);
    };
    return (event, line) => {
      const { read, written } = data;
      if (read && context.step < 0) expectOwn(read.copy);
      if (read && read.copy.node === undefined && !outages.wasDamagedSince(read.copy.called))
        checkRead(read.copy, read.added, line);
      const readAt = written?.answer === 'failed' ? readEarly.get(written) : undefined;
      if (written && readAt !== undefined) context.fail(refused([written], readAt));
      // A driver may read a node's files while they are written, so only what stays there counts.
      if (event.type !== 'waited' || event.for !== 'contents') return;
      const copies = data.sets.flatMap((set) => set.nodeCopies(event.since));
      context.fail(...copies.filter((copy) => copy.invented.size > 0).map(invented));
    };
  };
}

/** @throws DriverError for old data or mangled ids in a new system, which would later pass for its failures. */
function expectOwn({ invented, dataset, node }: Copy): void {
  if (invented.size === 0) return;
  const problem = `returned ${someOf([...invented])}, which the kit has not written to this system`;
  throw new DriverError(dataset.workload.readMethod(node), problem);
}
