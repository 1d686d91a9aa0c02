/** WQ-3 and WQ-13: an acknowledged write is on a quorum. */
import { referenceWriteRules } from '../../../../model/writeQuorum/rules.ts';
import type { Replicated } from '../../driver.ts';
import type { Checker, Violation } from '../../history/checker.ts';
import { seconds } from '../../run.ts';
import { Data } from '../../store/data.ts';
import { nameOf, type Write } from '../../store/dataset.ts';
import { Outages } from '../../store/outages.ts';
import { canReachQuorum, possibleHolders } from '../quorum.ts';

function withoutQuorum(driver: Replicated, outages: Outages, write: Write, line: number): Violation {
  const [{ nodes, quorum }, down] = [driver, outages.downSince(write.called)];
  const able = possibleHolders(driver, outages, write.called).length;
  const message = `${nameOf(write)} was acknowledged while ${outages.condition('was')}: at most ${able} of ${nodes.length} nodes stored it, and the quorum is ${quorum}`;
  const lines = [...[...down, ...(outages.cut ? [outages.cut] : [])].map((each) => each.line), write.called, line];
  const running = nodes.length - down.filter(({ effect }) => effect === 'stopped').length;
  return referenceWriteRules.admitsLoad(running, quorum, nodes.length)
    ? { property: 'WQ-3', kind: 'too few copies', message, lines }
    : { property: 'WQ-13', kind: 'acknowledged without a quorum', message, lines };
}

/**
 * Why the last acknowledged write but one is not on a quorum, by the reads since a line. A silent node may have anything,
 * and a follower may hide the latest write until the next one tells it that it is committed.
 */
export function missingCopies({ nodes, quorum }: Replicated, { ids }: Data, since: number): string | undefined {
  const last = ids.due.findLast(({ due, answer }) => due <= since && answer === 'ok');
  const write = last && ids.due.findLast(({ due, answer }) => due < last.called && answer === 'ok');
  if (write === undefined) return undefined;
  const lacking = ids.nodeCopies(since).flatMap((copy) => (copy.shows(write) ? [] : copy.node));
  if (referenceWriteRules.loadSucceeds([{ acknowledged: nodes.length - lacking.length, quorum }])) return undefined;
  return `${write.key} was acknowledged with a quorum of ${quorum}, but is not on ${lacking.join(' or ')}`;
}

/** Judges each acknowledgement by the faults that lasted from its call, and each count of `copies`. */
export function acknowledgements(driver: Replicated): Checker {
  return (context) => {
    const [data, outages] = [context.view(Data), context.view(Outages)];
    return (event, line) => {
      const { written } = data;
      if (written?.answer === 'ok') {
        context.checked('WQ-3');
        context.checked('WQ-13');
        if (!canReachQuorum(driver, outages, written.called))
          context.fail(withoutQuorum(driver, outages, written, line));
      } else if (event.type === 'waited' && event.for === 'copies') {
        const missing = missingCopies(driver, data, event.since);
        // A node may apply late what it has.
        const message = `${missing} (waited ${seconds(event.ms)})`;
        if (missing) context.suspect({ property: 'WQ-3', kind: 'copies missing', message, isLate: true });
      }
    };
  };
}
