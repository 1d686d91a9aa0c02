import type { Outcome, Topology } from '../../../model/scenario.ts';
import { mustDo } from '../connection/ask.ts';
import { isLost, lastingWire, unlessLost } from '../connection/lastingWire.ts';
import { closingOnError, type Pool } from '../connection/pool.ts';
import type { Wire } from '../connection/wire.ts';
import { quotedText } from '../statements/quoting.ts';

/** A cluster on a target with procedures `chaos.*`, made for one scenario. */
export interface PrivateCluster {
  /** A connection that stands on the cluster. What only reads is asked again when it breaks. */
  readonly wire: Wire;
  /** Another connection that stands on it. */
  join(): Promise<Wire>;
  /**
   * Carries out a command. Whoever answers again can be judged: only the fate of a command whose answer got lost is not known.
   * @param choices decide what the specification leaves open in the command's own statement
   */
  command(choices: readonly number[], act: (prelude: readonly string[]) => Promise<Outcome>): Promise<Outcome>;
  /** Removes the cluster. */
  drop(): Promise<void>;
}

/**
 * Makes a cluster of that name, which is the run's own.
 * @param pool where connections come from
 * @throws TargetError when the conversation breaks or the target cannot make such a cluster
 */
export async function makeCluster(pool: Pool, name: string, topology: Topology): Promise<PrivateCluster> {
  const dropping = `CALL chaos.drop_cluster(${quotedText(name)})`;
  const placed = (place: (wire: Wire) => Promise<void>): Promise<Wire> =>
    unlessLost(async () => {
      const wire = await pool.take();
      await closingOnError(wire, () => place(wire));
      return wire;
    });
  const join = () => placed((wire) => mustDo(wire, `CALL chaos.use_cluster(${quotedText(name)})`));
  let open = await placed(async (wire) => {
    // A cluster of this name can only be a leftover of this very run; mostly there is none, and then a refusal is right.
    await wire.ask(dropping);
    await mustDo(wire, `CALL chaos.use_cluster(${quotedText(name)}, ${quotedText(JSON.stringify(topology))})`);
  });
  const wire = lastingWire(open, async () => {
    open = await join();
    return open;
  });
  return {
    wire,
    join,
    command: async (choices, act) => {
      try {
        return await act(choices.length === 0 ? [] : [`CALL chaos.choices(${quotedText(choices.join())})`]);
      } catch (error) {
        if (!isLost(error)) throw error;
        await wire.ask('CALL chaos.now()');
        return { kind: 'indefinite', message: error.message };
      }
    },
    drop: async () => {
      const last = await unlessLost(async () => {
        const idle = open.isOpen() ? open : await pool.take();
        await idle.ask(dropping);
        return idle;
      });
      pool.give(last);
    },
  };
}
