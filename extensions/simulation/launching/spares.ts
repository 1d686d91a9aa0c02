import type { AsyncAdapter } from '../../../adapters/adapter.ts';
import type { Logs } from './logs.ts';

interface Frontend extends AsyncAdapter {
  readonly logs: Pick<Logs, 'exceptionsBetween'>;
  remarks(): readonly string[];
}

/**
 * A frontend that offers so many more. None of them is started before somebody asks for it.
 * @param start gives the nth of them, from 1; it gives up at the signal
 */
export function withSpares<F extends Frontend>(
  first: F,
  count: number,
  start: (nth: number, signal: AbortSignal) => Promise<F>,
): F {
  const starting = new Map<number, Promise<F>>();
  const all = [first];
  const end = new AbortController();
  const spare = (nth: number): Promise<F> => {
    const started = starting.get(nth) ?? start(nth, end.signal).then(enter);
    starting.set(nth, started);
    return started;
  };
  const enter = (frontend: F): F => {
    all.push(frontend);
    return frontend;
  };
  return {
    ...first,
    spares: Array.from({ length: count }, (_, nth) => () => spare(nth + 1)),
    logs: { exceptionsBetween: (fromMs, toMs) => all.flatMap(({ logs }) => logs.exceptionsBetween(fromMs, toMs)) },
    remarks: () => [...new Set(all.flatMap((each) => each.remarks()))],
    close: async () => {
      end.abort();
      await Promise.allSettled(starting.values());
      await Promise.all(all.map((each) => each.close()));
    },
  };
}
