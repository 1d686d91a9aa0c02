/** Repeats single scenarios on a system outside any search, and then measures its price. */

import type { Incident } from '../../../engine/search/index.ts';
import { validated } from '../drivers/validate.ts';
import type { JointTarget } from '../runner/jointTarget.ts';
import { type FurtherParts, openTarget } from '../runner/openTarget.ts';
import type { SystemFailure } from '../runner/outcome.ts';
import type { TargetOptions } from '../runner/plannedTarget.ts';
import type { SystemTarget } from '../runner/target.ts';
import type { SystemScenario } from '../scenarios/kind.ts';
import type { Store } from '../stores/driver/store.ts';

/** What one repeat has shown. */
export interface Repeat {
  readonly violations: readonly SystemFailure[];
  readonly rows: readonly Incident[];
  /** Why it did not come to its end. */
  readonly obstacle?: string | undefined;
}

function isStore(driver: object): driver is Store {
  return 'write' in driver && 'nodes' in driver;
}

/** One system at a time. A repeat that fails leaves a new one to the next. */
export class Bench {
  private readonly target: SystemTarget | JointTarget;
  private readonly latest: { driver?: unknown };
  private readonly isOver: () => boolean;

  private constructor(target: SystemTarget | JointTarget, latest: { driver?: unknown }, isOver: () => boolean) {
    this.target = target;
    this.latest = latest;
    this.isOver = isOver;
  }

  /**
   * @param further has the other stores of a compose file, whose scenarios can then be repeated too.
   * @throws TargetError if the system does not start.
   */
  static async open(open: (size?: number) => unknown, options: TargetOptions, further?: FurtherParts): Promise<Bench> {
    const latest: { driver?: unknown } = {};
    const noting = async (...size: [number?]): Promise<unknown> => {
      latest.driver = await open(...size);
      return latest.driver;
    };
    // No scenario of a backup job is repeated, so the stores go without theirs.
    const stores = async () =>
      ((await further?.stores?.()) ?? []).map(({ system, ...store }) => ({ ...store, system: () => system() }));
    return new Bench(
      await openTarget(noting, { stores }, { ...options, jobs: 1 }),
      latest,
      options.isOver ?? (() => false),
    );
  }

  /** The fixed scenario with this id, if this system has one. */
  fixedScenario(id: string | undefined): SystemScenario | undefined {
    const goals = [...this.target.goals, ...this.target.onRequest];
    const cases = goals.flatMap(({ cases, obstacle }) => (obstacle === undefined ? cases : []));
    return cases.find((each) => each.id === id)?.scenario;
  }

  /** Whether this system makes a promise, so that a repeat would show its violation. */
  promises(property: string): boolean {
    return this.target.watched.includes(property);
  }

  /** @throws TargetError if the system breaks off. */
  async repeat(scenario: SystemScenario): Promise<Repeat> {
    const { target, isOver } = this;
    if (!target.canRun(scenario)) return { violations: [], rows: [], obstacle: 'the system lacks one of its faults' };
    const run = await target.run(scenario, { purpose: 'search', isMeasurement: true, isOver });
    const { failures, summaries } = target.check(scenario, run);
    const rows = (run.account && summaries?.at(-1)?.totals.incidents) ?? [];
    return { violations: failures.filter(({ isNote }) => !isNote), rows, obstacle: run.obstacle };
  }

  /** The first store with all its nodes up, for work that no scenario follows. Undefined for a backup job. */
  async store(): Promise<Store | undefined> {
    const system = this.target.goals[0]?.cases[0]?.scenario.system;
    if (system === undefined || !isStore(validated(this.latest.driver).driver)) return undefined;
    // A scenario without steps replaces a system that has failed, and waits until all nodes serve.
    const { violations, obstacle } = await this.repeat({ system, steps: [] });
    const { driver } = validated(this.latest.driver);
    return violations.length === 0 && obstacle === undefined && isStore(driver) ? driver : undefined;
  }

  close(): Promise<void> {
    return this.target.close();
  }
}
