import type { Answer, Wire } from './wire.ts';

/** Views that are the same for every session. */
const ofCluster = /^SHOW PROC '\/(?:backends|cluster_balance|statistic)\b/;

type Ask = () => Promise<Answer>;

/** Gives a wrapper for wires. Those that ask for the same view of the cluster at about the same time then share one statement. */
export function sharedViews(): (wire: Wire) => Wire {
  const views = new Map<string, (ask: Ask) => Promise<Answer>>();
  return (wire) => ({
    ...wire,
    ask: (sql, widths) => {
      if (!ofCluster.test(sql)) return wire.ask(sql, widths);
      const join = views.get(sql) ?? batching();
      views.set(sql, join);
      return join(() => wire.ask(sql, widths));
    },
  });
}

/** Callers join the next statement, never one that was sent already: its answer could be older than their last command. */
function batching(): (ask: Ask) => Promise<Answer> {
  let latest: Promise<unknown> = Promise.resolve();
  let unsent: Promise<Answer> | undefined;
  return (ask) => {
    unsent ??= latest.then(() => {
      unsent = undefined;
      return ask();
    });
    latest = unsent.catch(() => undefined);
    return unsent;
  };
}
