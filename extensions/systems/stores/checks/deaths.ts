/**
 * Checks that no node of a store dies by itself (EX-2). Many servers stop on purpose after a fault of their own disk,
 * or when they have lost their quorum, so those ends are excused.
 */

import { staysAlive } from '../../../../engine/search/index.ts';
import type { Exit } from '../../../host/processes/scope.ts';
import type { Checker, Violation } from '../../history/checker.ts';
import type { HistoryEvent } from '../../history/events.ts';
import { restarted } from '../../history/restarts.ts';
import type { Store } from '../driver/store.ts';
import type { StoreCheck } from '../goals/shorthands.ts';
import { Membership } from '../state/membership.ts';
import { Outages } from '../state/outages.ts';
import { outlook } from '../state/quorum.ts';

const property = staysAlive.id;

/** These steps end servers in ways that the history does not show as faults. Their own checks judge what follows. */
const stepsThatEndServers = new Set([
  'runProcedure',
  'first-start',
  'crash-points',
  'second-process',
  'addNode',
  'removeNode',
  'lose',
]);

/** These faults of a node give it no reason to stop. */
const harmless = new Set(['crash', 'slow-disk']);

/** The last words of a server that has not chosen to stop. */
const DEFECTS = [
  /\bBUG\b|\b[Aa]ssert/,
  // SIGABRT is not among them, since Galera stops with it on purpose.
  /\bSIG(SEGV|BUS|ILL|FPE)\b|Segmentation fault/,
  // The runtimes of Go, Rust, Python, Node.js and Java print these.
  /\bruntime error: |\bfatal error: (concurrent map|all goroutines|stack overflow|sync: )|\bpanicked at /,
  /Traceback \(most recent|\bNode\.js v\d|\b(Type|Reference|Range|Key|Index|Attribute|Name)Error\b/,
  /(NullPointer|OutOfBounds|ClassCast|ConcurrentModification)Exception|StackOverflowError/,
];

/** The nodes that have had a reason to stop since the cluster last came to rest. */
class Excuses {
  private readonly driver: Store;
  private readonly outages: Outages;
  readonly #ofDisk = new Set<string>();
  readonly #ofQuorum = new Set<string>();
  /** A damaged file may first be read much later. */
  readonly #damaged = new Set<string>();
  #isEndingServers = false;

  constructor(driver: Store, outages: Outages) {
    this.driver = driver;
    this.outages = outages;
  }

  follow(event: HistoryEvent): void {
    const { driver, outages } = this;
    if (event.type === 'scenario') this.#isEndingServers = event.steps.some((step) => stepsThatEndServers.has(step.do));
    else if (event.type === 'call' && event.method === 'replace') this.#ofDisk.add(event.node ?? '');
    else if (event.type === 'waited' && event.for === 'contents' && outages.isFaultless) {
      this.#ofDisk.clear();
      this.#ofQuorum.clear();
    } else if (event.type === 'fault') {
      const { fault, nodes, links, effect } = event;
      const isolated = effect === 'frozen' ? nodes : (links ?? []).flat();
      for (const node of outlook(driver, outages) === 'must' ? isolated : outages.members) this.#ofQuorum.add(node);
      if (harmless.has(fault) || links !== undefined || isolated.length > 0) return;
      for (const node of nodes) (effect === 'damaged' ? this.#damaged : this.#ofDisk).add(node);
    }
  }

  covers(node: string, lastWords: string): boolean {
    if (this.#isEndingServers || this.#ofDisk.has(node) || this.#damaged.has(node)) return true;
    return this.#ofQuorum.has(node) && !DEFECTS.some((words) => words.test(lastWords));
  }
}

function checker(driver: Store): Checker {
  return (context) => {
    const membership = context.view(Membership);
    const excuses = new Excuses(driver, context.view(Outages));
    /** A fault is recorded only after it has begun, so an end waits for its excuse until its step is over. */
    let recent: readonly (Exit & { readonly step: number; readonly line: number })[] = [];
    let death: Violation | undefined;
    return (event, line) => {
      const [first] = recent;
      if (first && (event.type === 'step' || event.type === 'ended')) {
        const message = `${first.text}, although nobody had stopped it`;
        death ??= { property, kind: 'a node dies by itself', message, step: first.step, lines: [first.line] };
        recent = [];
      }
      excuses.follow(event);
      const end = event.type === 'exited' ? event : restarted.in(event);
      if (end && context.step >= 0 && membership.nodes.includes(end.node))
        recent = [...recent, { ...end, step: context.step, line }];
      if (recent.length > 0) recent = recent.filter(({ node, text }) => !excuses.covers(node, text));
      if (event.type !== 'ended') return;
      // Another violation says what the death has cost, and quotes it. A missed deadline would have to recur to count.
      if (death && (context.failure === undefined || context.failure.isLate)) context.fail(death);
      death = undefined;
    };
  };
}

/** Every scenario watches for it, and a report lists it only when it has failed. */
export const deaths: StoreCheck = {
  properties: [{ ...staysAlive, subjects: [], isOnlyWatched: true }],
  checker,
};
