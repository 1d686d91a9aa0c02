import { durations } from '../../host/durations.ts';

/**
 * Spreads calls over nodes, as a load balancer does. Each call goes to one node, and is never repeated. The least busy
 * nodes take turns, and one whose call was rejected comes last for a second.
 * @param isInUse says whether a node gets calls now.
 */
export function balancer<Node>(
  nodes: readonly Node[],
  isInUse = (_: Node) => true,
): <Reply>(ask: (node: Node) => Promise<Reply>) => Promise<Reply> {
  const all = nodes.map((node) => ({ node, calls: 0, turn: 0, shunnedUntil: 0 }));
  let turn = 0;
  return async (ask) => {
    const states = all.filter(({ node }) => isInUse(node));
    const healthy = states.filter(({ shunnedUntil }) => shunnedUntil <= performance.now());
    const [state] = (healthy.length > 0 ? healthy : states).toSorted((a, b) => a.calls - b.calls || a.turn - b.turn);
    if (state === undefined) throw new Error('there is no node to ask');
    state.turn = ++turn;
    state.calls += 1;
    try {
      return await ask(state.node);
    } catch (error) {
      state.shunnedUntil = performance.now() + durations.clients.avoidServerMs;
      throw error;
    } finally {
      state.calls -= 1;
    }
  };
}
