/**
 * Looks in a history for evidence that an injected fault had an effect: a proof from the driver, or a write that failed
 * or a server that exited under the fault. A fault's fixed scenarios need such evidence to count.
 * A read that is answered while no node can run is evidence to the contrary.
 */

import { record, texts, words } from '../../../../model/util/schema.ts';
import { answerOf } from '../../history/answers.ts';
import type { Checker } from '../../history/checker.ts';
import { tookEffect, wasInForce, wasMet } from '../goals/goals.ts';
import { Data } from '../state/data.ts';
import { Outages } from '../state/outages.ts';

/** Checks the value of an event that holds the proof of a fault. */
export const asProof = answerOf('proof', record({ fault: words, nodes: texts, text: words }));

/** Sees the situations of `goals.ts`. */
export const proofs: Checker = (context) => {
  const data = context.view(Data);
  const outages = context.view(Outages);
  let stoppedAt = 0;
  return (event, line) => {
    const called = data.read?.copy.node === undefined ? data.read?.copy.called : undefined;
    const down = called === undefined ? [] : outages.downSince(called);
    if (down[0] && outages.members.every((member) => down.some(({ node }) => node === member)))
      context.failedToInject(`the fault ${down[0].fault} did not strike: a read was answered while every node had it`);
    if (event.type === 'call' && event.method === 'stop') stoppedAt = line;
    else if (event.type === 'fault' && event.edge === 'begins') context.saw(wasInForce(event.fault));
    else if (event.type === 'observed' && event.what === 'proof') {
      const { fault, nodes, text } = asProof(event.value);
      context.saw(tookEffect(fault), ...(data.newest ? [data.newest.due] : []));
      context.note(nodes[0] ?? 'client', text);
    } else if (event.type === 'observed' && event.what === 'doubt') {
      const { fault, text } = asProof(event.value);
      context.doubts(`the fault ${fault} proves nothing: ${text}`);
    } else if (event.type === 'exited' || (data.written && data.written.answer !== 'ok')) {
      const [first] = outages.all;
      const isAlone = first && outages.links.length === 0 && outages.disturbed.size === outages.all.length;
      if (isAlone && outages.all.every(({ fault }) => fault === first.fault) && stoppedAt < first.line)
        context.saw(wasMet(first.fault), first.line);
    }
  };
};
