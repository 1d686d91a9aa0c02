import { counted } from '../../../../model/util/words.ts';
import type { Checker } from '../../history/checker.ts';
import { Data } from '../state/data.ts';
import { nameOf, someOf, type Write } from '../state/dataset.ts';

/** The calls of one step, with the first and the last id that was acknowledged. */
interface Sum {
  sent: number;
  acknowledged: number;
  /** How many of those are ids. The others are changes of keys. */
  ids: number;
  reads: number;
  first?: Write;
  last?: Write;
}

/** Sums up the calls of each step for the timeline, which has no room for thousands. */
export const narration: Checker = (context) => {
  const data = context.view(Data);
  const none = (): Sum => ({ sent: 0, acknowledged: 0, ids: 0, reads: 0 });
  let sum = none();
  // Answers overtake each other, so the range goes by the order of the calls.
  const widenRange = (write: Write): void => {
    sum.ids += 1;
    if (write.called <= (sum.first ?? write).called) sum.first = write;
    if (write.called >= (sum.last ?? write).called) sum.last = write;
  };
  const tell = (): void => {
    const { sent, acknowledged, ids, reads, first, last } = sum;
    const range = first === last ? (first?.key ?? '') : `${first?.key} to ${last?.key}`;
    const others = acknowledged > ids ? `, and ${counted(acknowledged - ids, 'change')} of keys` : '';
    const writes = `${counted(acknowledged, 'write')} acknowledged${range && ` (${range}${others})`}`;
    const parts = [sent + acknowledged > 0 && writes, reads > 0 && `${counted(reads, 'read')} answered`].filter(
      Boolean,
    );
    if (parts.length > 0) context.note('client', parts.join(', '));
    sum = none();
  };
  return (event, line, call) => {
    const { written, read, gap } = data;
    if (event.type === 'call' && event.method === 'write') sum.sent += 1;
    else if (written?.answer === 'ok') {
      sum.acknowledged += 1;
      if (call?.method === 'write') widenRange(written);
    } else if (gap?.line === line) context.note('client', `a read lacks ${someOf(gap.writes.map(nameOf))}`);
    else if (read && read.copy.node === undefined) sum.reads += 1;
    else if (event.type === 'scenario') sum = none();
    else if (event.type === 'step' || (event.type === 'waited' && event.for === 'contents')) tell();
  };
};
