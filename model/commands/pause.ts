/** A place in the code of a frontend. It has no line number, so it survives a rebuild. It needs either `before` or `lock`. */
export interface Point {
  /** Such as `TabletScheduler.addTablet`. Its lambdas and overloads belong to it. */
  readonly method: string;
  /** The start of the line of that method which makes this call, such as `Replica.isBad`; `Replica.isBad#2` is the second such line, and `#2` the second without a call. */
  readonly before?: string;
  /** The moment before a thread within that method asks for this lock, as reports name it. */
  readonly lock?: string;
  /** With `lock`: only while the thread holds this one. */
  readonly holding?: string;
  /** With `lock`: only where the method takes that itself, and either before it does or after it has given it back. */
  readonly edge?: 'takes' | 'leaves';
}

/** Holds the next thread of a stepped frontend that comes to a point, while the scenario goes on. It replaces an earlier pause. */
export interface Pause extends Point {
  readonly do: 'pause';
  /** How long the thread is held. */
  readonly seconds: number;
  /** So many arrivals pass first. */
  readonly skip?: number;
  /** How many arrivals are held, one at a time; 1 when absent. */
  readonly times?: number;
  /** The command itself lets time pass until a thread is held, so many seconds at most. */
  readonly wait?: number;
  /**
   * The next commands are a second actor: the command during which any thread is held waits for them, and then goes on. With `repeat`,
   * a backend's call that is held also comes a second time.
   */
  readonly meanwhile?: 'proceed' | 'repeat';
}

/** A point as reports say it. */
export function pointWords({ method, before, lock, holding, edge }: Point): string {
  if (before?.startsWith('#')) return `in ${method}, before line ${before.slice(1)} of those that make no call`;
  if (lock === undefined) return `in ${method}, before it calls ${before}`;
  return `in ${method}, ${edge === 'leaves' ? 'after it unlocks' : 'before it locks'} ${lock}${holding === undefined ? '' : ` while holding ${holding}`}`;
}
