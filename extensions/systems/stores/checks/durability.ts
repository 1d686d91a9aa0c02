/**
 * Checks in the history of a store that a read returns every write acknowledged before it (DU-1).
 * When a read lacks a write, later reads decide whether the write is reported as lost or the read as stale.
 */

import { counted } from '../../../../model/util/words.ts';
import { type Checker, harshnesses, type Violation } from '../../history/checker.ts';
import type { Waited } from '../../history/events.ts';
import { seconds } from '../../history/run.ts';
import { lostIn } from '../state/copies.ts';
import { Data, type Gap } from '../state/data.ts';
import { type Dataset, nameOf, type Readout, someOf, type Write } from '../state/dataset.ts';
import type { Fetch } from '../state/fetches.ts';
import { hasCopiedEmptyDisk, isBeyondAnyBudget, isWithinBudget, type Loss, Losses, unheldIn } from '../state/losses.ts';
import { Outages } from '../state/outages.ts';
import { extentByCount } from '../state/saved.ts';

const property = 'DU-1';

/** The events of the first of some writes. */
export function linesOf([write]: readonly Write[]): readonly number[] {
  return write === undefined ? [] : [write.called, write.due];
}

function lossOf(writes: readonly Write[], read: number, step: number): Violation {
  const acknowledged = writes.filter(({ answer }) => answer === 'ok');
  const shown = acknowledged.length > 0 ? acknowledged : writes;
  const names = someOf(shown.map(nameOf));
  const proof = { property, step, lines: [...linesOf(shown), read], lost: acknowledged.map(nameOf) };
  if (acknowledged.length === 0)
    return { ...proof, kind: 'write lost after it was read', message: `a read had shown ${names}, now gone for good` };
  if (shown.every(({ item }) => item === undefined)) {
    const message = `reads keep returning ${someOf(shown.map(({ key }) => key))} after an acknowledged deletion`;
    return { ...proof, kind: 'deleted key is back', message };
  }
  const message = `${counted(shown.length, 'acknowledged write')} ${shown.length === 1 ? 'is' : 'are'} lost: ${names}`;
  return { ...proof, kind: 'acknowledged write lost', message };
}

function gapAs(kind: string, { writes, line, step }: Gap, outcome: string): Violation {
  const how = writes[0]?.answer === 'ok' ? 'acknowledged' : 'seen';
  const message = `a read lacks ${someOf(writes.map(nameOf))}, ${how} before the read began; ${outcome}`;
  return { property, kind, message, step, lines: [...linesOf(writes), line] };
}

/** A read that stops at a round number of items may be the first page of several, unless reads have become shorter, as no page does. */
function pagingHint({ held, hasBecomeShorter }: Readout): string {
  if (hasBecomeShorter) return '';
  const isRound = held.size >= 100 && (held.size % 100 === 0 || Number.isInteger(Math.log2(held.size)));
  return isRound ? `; the read has exactly ${held.size} items, so check that the client reads all pages` : '';
}

/** The loss that the lists since a line show, if there is one. */
function lossIn(data: Data, causes: Losses, since: number, nodes: number, step: number): Violation | undefined {
  const { sets, gap } = data;
  const losses = sets
    .map((set) => ({ set, writes: lostIn(data, set, since, nodes) }))
    .filter(({ writes }) => writes.length > 0);
  const [first] = losses;
  if (first === undefined) return undefined;
  const last = [first.set.copy(), ...first.set.nodeCopies(since)].find(({ called }) => called > since);
  const read = gap?.writes.some((each) => each === first.writes[0]) ? gap.line : (last?.answered ?? since);
  const all = losses.flatMap(({ writes }) => writes);
  const loss = lossOf(all, read, gap?.step ?? step);
  const held = first.writes.find(({ item }) => item !== undefined);
  const holders = first.set.nodeCopies(since).flatMap((copy) => (held && copy.shows(held) ? (copy.node ?? []) : []));
  const remains = held && holders.length > 0 ? `; ${nameOf(held)} is still on ${someOf(holders)}` : '';
  // A store that loses a few writes in each failover would otherwise have one finding for that and for losing all.
  const kind = causes.of(all).some(hasCopiedEmptyDisk) ? 'empty disk copied' : loss.kind;
  const unheld = unheldIn(causes.of(all));
  if (unheld !== undefined) {
    // An upgrade is no accident, so this finding stands before those whose repairs would recreate the containers.
    const message = `${unheld}, so ${loss.message}${remains}`;
    return { ...loss, kind: 'data in no volume', harshness: harshnesses.none, message };
  }
  // A node that still has the data shows that it is out of reach, and not deleted.
  const extent = remains === '' ? causes.of(all)[0]?.extent : 'some';
  if (kind === loss.kind && extent === 'all saved') {
    const message = `all data is gone, including writes that had outlived a restart of all nodes; ${loss.message}`;
    return { ...loss, extent, message };
  }
  return {
    ...loss,
    kind,
    extent: extent === 'all saved' ? 'all' : extent,
    message: loss.message + remains + pagingHint(first.set.copy()),
  };
}

/** Adds the further writes whose values are absent, unreadable or wrong. */
function withLostValues(
  loss: Violation | undefined,
  failing: readonly Fetch[],
  data: Data,
  step: number,
): Violation | undefined {
  const known = new Set(loss?.lost);
  const fetches = failing.filter(({ write }) => !known.has(nameOf(write)));
  const [first] = fetches;
  if (first === undefined) return loss;
  const writes = fetches.map(({ write }) => write);
  const ofValues = lossOf(writes, first.answered, step);
  const how = first.state === 'unreadable' ? `cannot be read${data.thrownBy('readValue')}` : `is ${first.state}`;
  const { key } = first.write;
  const value = data.ids.copy().held.has(key) ? `${key} is listed, but its value` : `the value of ${key}`;
  const message = `${ofValues.message}; ${value} ${how}`;
  // A call that fails may only have timed out.
  const isOutage = fetches.every(({ state }) => state === 'unreadable');
  const extent = extentByCount(fetches.length, data.acknowledged - fetches.length);
  if (loss === undefined) return { ...ofValues, message, extent, ...(isOutage && { isOutage }) };
  return {
    ...loss,
    message: `${loss.message}; besides, ${message}`,
    lost: [...(loss.lost ?? []), ...(ofValues.lost ?? [])],
  };
}

/** How far the first loss that the budget does not allow goes beyond it, to be appended to a sentence. */
function budgetText(losses: readonly Loss[]): string {
  const { strike, spanMs = 0 } = losses.find((loss) => !isWithinBudget(loss) && !isBeyondAnyBudget(loss)) ?? {};
  return strike
    ? `; the loss spans ${seconds(spanMs)}, and the budget for ${strike.fault} is ${seconds(strike.lostMs)}`
    : '';
}

function unansweredValues({ fetches }: Data, { since, ms }: Waited): readonly Violation[] {
  const writes = fetches.unanswered(since);
  const message = `all faults are over, but readValue() has not answered for ${someOf(writes.map(nameOf))} in ${seconds(ms)}`;
  return writes.length === 0 ? [] : [{ property, kind: 'value does not come', message, isLate: true }];
}

/**
 * What is wrong with the application's reads after a wait without faults, if no write is lost.
 * @param isFinal whether the system has had all the time and help that it can ask for.
 */
function unserved(data: Data, set: Dataset, { since, ms }: Waited, isFinal: boolean): readonly Violation[] {
  const [copy, method] = [set.copy(), set.workload.readMethod(undefined)];
  if (copy.called <= since) {
    const message = `all faults are over, but ${method}() has not answered in ${seconds(ms)}${data.thrownBy(method)}`;
    return [{ property, kind: 'nothing can be read', message, isLate: !isFinal, isOutage: true }];
  }
  const writes = copy.lacks(since);
  if (data.gap !== undefined) {
    if (isFinal && data.gap.copy === copy && data.gap.writes.every((write) => copy.hasLetGo(write)))
      return [
        gapAs('key expired early', data.gap, 'its time to live had not passed, so it went early or the read was stale'),
      ];
    const outcome = writes.length > 0 ? `a node still has that${pagingHint(copy)}` : 'a later read has that';
    // A single node has no replica that could lag.
    const advice = writes.length > 0 || data.hasOneNode ? '' : '; if reads may lag, declare staleReads';
    return isFinal && data.gap.copy === copy ? [gapAs('stale read', data.gap, outcome + advice)] : [];
  }
  if (writes.length === 0) return [];
  const message = `reads still lack ${someOf(writes.map(nameOf))} after ${seconds(ms)}`;
  const isLate = !isFinal || data.newest === undefined || !data.ids.copy().shows(data.newest);
  return [
    {
      property,
      kind: isLate ? 'late read' : 'stale read',
      message,
      isLate,
      lines: [...linesOf(writes), copy.answered],
    },
  ];
}

/**
 * Judges the application's reads: each at once, and finally at each wait for `contents`, or for `service` in vain.
 * @param holdAll whether each node holds every write, so that all together prove a loss while the application gets no answer.
 * @param mayNeedOperator whether a system that does not serve may be waiting for one, so that this must recur.
 */
export function durability(holdAll: boolean, mayNeedOperator?: (outages: Outages) => boolean): Checker {
  return (context) => {
    const data = context.view(Data);
    const outages = context.view(Outages);
    /** The line at which the last wait for `contents` became overdue. A value that cannot be read is lost if it still fails after that. */
    let overdue = 0;
    const losses = context.view(Losses);
    let beyondBudget = '';
    const lossAfter = ({ since, ms }: Waited): Violation | undefined => {
      const isDefinite = ({ state, called }: Fetch): boolean =>
        state !== 'unreadable' || (overdue > since && called > overdue);
      const values = data.lostValues(since).filter(isDefinite);
      const witnesses = holdAll ? outages.members.length : Number.POSITIVE_INFINITY;
      const loss = withLostValues(lossIn(data, losses, since, witnesses, context.step), values, data, context.step);
      const isSeenOnNodes = context.header.methods.includes('readNode');
      return loss && !isSeenOnNodes
        ? { ...loss, message: `${loss.message} (waited ${seconds(ms)} for the data)` }
        : loss;
    };
    const withBudget = (loss: Violation | undefined): Violation | undefined =>
      loss && beyondBudget !== '' ? { ...loss, message: loss.message + beyondBudget } : loss;
    const judge = (wait: Waited, isOver: boolean, isFinal: boolean): void => {
      const loss = isOver ? withBudget(lossAfter(wait)) : undefined;
      // That a store serves nothing at all breaks another promise, and says nothing about its data.
      const isToldElsewhere = ({ isOutage }: Violation): boolean =>
        isOutage === true && wait.for === 'service' && context.isChecked('WQ-12');
      const found = loss
        ? [loss]
        : data.sets.flatMap((set) => unserved(data, set, wait, isFinal)).filter((each) => !isToldElsewhere(each));
      context.fail(...found.filter(({ isLate }) => !isLate));
      context.suspect(...found.filter(({ isLate }) => isLate));
    };
    return (event, line) => {
      const { read, gap } = data;
      if (read !== undefined && read.copy.node === undefined && data.acknowledged > 0) context.checked(property);
      if (gap?.line === line)
        context.suspect(gapAs('acknowledged write not read', gap, 'no later read tells whether that is lost'));
      if (event.type !== 'waited') return;
      if (event.for === 'losses') beyondBudget = context.header.driver.budget ? budgetText(losses.counted) : '';
      else if (event.for === 'contents overdue') {
        overdue = line;
        judge(event, false, false);
      } else if (event.for === 'contents') {
        judge(event, true, true);
        if (event.isLate) context.suspect(...unansweredValues(data, event));
      } else if (event.for === 'service' && !data.hasWrittenSince(event.since))
        judge(event, true, !mayNeedOperator?.(outages));
    };
  };
}
