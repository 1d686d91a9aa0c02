import { setTimeout } from 'node:timers/promises';
import type { Answer, Wire } from './wire.ts';

/** Views that are the same for every session. */
const ofCluster = /^SHOW PROC '\/(?:backends|cluster_balance|statistic)\b/;

/** Between two statements for a view that a crowd reads, so that many share each. The history has a thousand rows, and would take most of a core. */
const PAUSE_MS = 50;
const PAUSE_MS_A_ROW = 0.1;

type Ask = () => Promise<Answer>;
type Join = (ask: Ask, pauses: boolean) => Promise<Answer>;

/** Gives a wrapper for wires. Those that ask for the same view of the cluster at about the same time then share one statement. */
export function sharedViews(): (wire: Wire, isCrowded?: boolean) => Wire {
  const views = new Map<string, Join>();
  return (wire, isCrowded = false) => ({
    ...wire,
    ask: (sql, widths) => {
      if (!ofCluster.test(sql)) return wire.ask(sql, widths);
      const join = views.get(sql) ?? batching();
      views.set(sql, join);
      return join(() => wire.ask(sql, widths), isCrowded);
    },
  });
}

/** Callers join the next statement, never one that was sent already: its answer could be older than their last command. */
function batching(): Join {
  let latest: Promise<unknown> = Promise.resolve();
  let unsent: Promise<Answer> | undefined;
  let isPaced = false;
  const pause = async (answer: Answer): Promise<void> => {
    if (isPaced && answer.kind === 'rows') await setTimeout(PAUSE_MS + answer.rows.length * PAUSE_MS_A_ROW);
  };
  const send = (ask: Ask): Promise<Answer> => {
    const answer = latest.then(() => {
      unsent = undefined;
      return ask();
    });
    latest = answer.then(pause, () => undefined);
    return answer;
  };
  return (ask, pauses) => {
    isPaced = pauses;
    unsent ??= send(ask);
    return unsent;
  };
}
