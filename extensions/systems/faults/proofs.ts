/** What a history shows of any fault. */
import { record, texts, words } from '../../../model/util/schema.ts';
import { answerOf } from '../answers.ts';
import type { Checker } from '../history/checker.ts';
import { Data } from '../store/data.ts';
import { Outages } from '../store/outages.ts';
import { faults } from './index.ts';

const asProof = answerOf('proof', record({ fault: words, nodes: texts, text: words }));

/** The situation that the driver or the machine has proven a fault. */
export function tookEffect(fault: string): string {
  const method = faults.find(({ name }) => name === fault)?.needs[0];
  return `the fault ${fault} took effect, by the sentence that ${method}() returns`;
}

/** The situation that the system has run into a fault, which it may escape, as by space that it has set aside. */
export function wasMet(fault: string): string {
  return `a write went unacknowledged or a server exited under the fault ${fault} alone`;
}

/** Sees those two situations. */
export const proofs: Checker = (context) => {
  const [data, outages] = [context.view(Data), context.view(Outages)];
  let stoppedAt = 0;
  return (event, line) => {
    if (event.type === 'call' && event.method === 'stop') stoppedAt = line;
    else if (event.type === 'observed' && event.what === 'proof') {
      const { fault, nodes, text } = asProof(event.value);
      context.saw(tookEffect(fault), ...(data.newest ? [data.newest.due] : []));
      context.note(nodes[0] ?? 'client', text);
    } else if (event.type === 'exited' || (data.written && data.written.answer !== 'ok')) {
      const [first] = outages.all;
      const isAlone = first && !outages.cut && outages.disturbed.size === outages.all.length;
      if (isAlone && outages.all.every(({ fault }) => fault === first.fault) && stoppedAt < first.line)
        context.saw(wasMet(first.fault), first.line);
    }
  };
};
