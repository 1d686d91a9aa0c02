/** Carries out the procedures of a compose file on a running copy, and lets the client follow what they change. */

import type { Client } from '../clients/client.ts';
import { type FindLeader, remembering, selfDeclaredLeader } from '../clients/routing.ts';
import { type Operator, type Procedure, procedures, type StepFunction } from '../stores/driver/procedures.ts';
import type { Disk } from './copy/storage.ts';
import type { RolloutStep, RunbookStep } from './file/runbooks.ts';
import type { Stack, StepAction } from './stack.ts';

/** Compose gives no other sign of what it has done than its success. */
function proofOf({ to, stopped, started }: RolloutStep, lost: readonly Disk[]): string {
  const told = started.map((service) => {
    const { image } = to.project.services[service] ?? {};
    const folders = lost.flatMap(({ node, folder }) => (node === service ? folder : [])).join(' and ');
    const loss = folders && ` and lost ${folders}, which no named volume held`;
    return `${service} was ${stopped.includes(service) ? 'recreated' : 'added'}${image ? ` from ${image}` : ''}${loss}`;
  });
  return [...told, ...stopped.flatMap((each) => (started.includes(each) ? [] : `${each} was removed`))].join(', ');
}

/** The operator of one copy of a cluster. */
export class ComposeOperator {
  private readonly stack: Stack;
  /** Whether a procedure has begun, after which any node may lead. */
  hasBegun = false;

  constructor(stack: Stack) {
    this.stack = stack;
  }

  /** The members of the driver. */
  get members(): Operator {
    const all = [...this.stack.blueprint.runbooks.procedures].map(
      ([name, { steps, recover = [], ...rest }]): [string, Procedure<StepFunction>] => [
        name,
        { ...rest, steps: steps.map(this.#functionOf), recover: recover.map(this.#functionOf) },
      ],
    );
    return all.length === 0 ? {} : procedures(Object.fromEntries(all));
  }

  /**
   * Finds the node to which the application writes, as the operator would tell it. A new server leads its own empty data
   * until it is attached, so it counts only once it has been seen to follow.
   *
   * @param fixed the node that leads until a procedure begins, if there is no failover.
   */
  leaderFinder(client: () => Client, fixed: string | undefined): FindLeader {
    const { cluster, runbooks } = this.stack.blueprint;
    const attached = new Set(cluster.nodes);
    const leads = async (node: string): Promise<boolean> => {
      const isLeader = this.stack.has(node) && (await client().leads(node));
      if (!isLeader && this.stack.has(node)) attached.add(node);
      return isLeader && attached.has(node);
    };
    const find = remembering(selfDeclaredLeader(runbooks.whole.nodes, leads));
    return async () => (this.hasBegun ? undefined : fixed) ?? find();
  }

  readonly #functionOf = ({ step: { isCondition, ...step }, action }: RunbookStep<StepAction>): StepFunction => {
    const { stack } = this;
    function perform(signal: AbortSignal): Promise<unknown> {
      if (typeof action === 'function') return action(stack, signal);
      return 'run' in action ? stack.run(action, signal) : stack.apply(action).then((lost) => proofOf(action, lost));
    }
    if (isCondition) return { ...step, until: (signal) => perform(signal).then(() => true) };
    return {
      ...step,
      run: (signal) => {
        this.hasBegun = true;
        return perform(signal);
      },
    };
  };
}
