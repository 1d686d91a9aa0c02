import type { Link } from '../history/events.ts';
import { nodeOf } from '../nemesis/machine.ts';
import type { Nodes } from '../store/nodes.ts';
import type { Cluster, Fault, FaultStep, Supply } from './fault.ts';

const name = 'partition';

const words: Readonly<Record<string, string>> = {
  apart: 'cut off from the others',
  bridge: 'cut off from all others but one',
  outgoing: 'unable to send to the others',
  incoming: 'unable to hear the others',
};

function between(senders: readonly string[], receivers: readonly string[]): readonly Link[] {
  return senders.flatMap((from) => receivers.map((to): Link => [from, to]));
}

function linksOf({ nodes: side, how }: FaultStep, all: readonly string[]): readonly Link[] {
  const others = all.filter((node) => !side.includes(node)).slice(how === 'bridge' ? 1 : 0);
  return [...(how === 'incoming' ? [] : between(side, others)), ...(how === 'outgoing' ? [] : between(others, side))];
}

function setLinks({ run, driver }: Nodes, links: readonly Link[]): Promise<unknown> {
  return run.call({ method: 'cutLinks', args: [links] }, () => driver.cutLinks?.(links));
}

async function end(nodes: Nodes): Promise<void> {
  const { cut } = nodes.outages;
  if (cut === undefined) return;
  nodes.run.record({ type: 'fault', fault: name, edge: 'ends', nodes: cut.nodes, text: 'reconnected', links: [] });
  nodes.proves(name, cut.nodes, await setLinks(nodes, []));
}

async function apply(step: FaultStep, { nodes }: Cluster): Promise<void> {
  const links = linksOf(step, nodes.driver.nodes);
  if (links.length === 0) return;
  await end(nodes);
  const proof = await setLinks(nodes, links);
  nodes.begins({ fault: name, nodes: step.nodes, text: words[step.how ?? 'apart'] ?? '', links });
  nodes.proves(name, step.nodes, proof);
}

const supply: Supply = {
  equipment: 'network',
  methods: (machine, { nodes }) => ({
    async cutLinks(links) {
      const serversOf = (node: string) => machine.servers.filter((server) => nodeOf(server, nodes) === node);
      return machine.network?.cut(links.flatMap(([from, to]) => between(serversOf(from), serversOf(to))));
    },
  }),
};

/** Packets between nodes are dropped. Clients still reach every node. */
export const partition: Fault = {
  name,
  title: 'network partitions',
  needs: ['cutLinks'],
  supply,
  actions: [
    {
      ...{ name, weight: 5, hits: 'some', endedBy: 'reconnect', ways: Object.keys(words), apply },
      description: 'Cuts the links between these nodes and the others, in place of an earlier partition.',
      describe: (nodes, how = 'apart') => `partition: ${nodes} ${words[how]}`,
    },
    {
      ...{
        name: 'reconnect',
        description: 'Ends the partition, if it has cut off one of these nodes.',
        weight: 0,
        hits: 'any',
      },
      describe: (nodes) => `reconnect ${nodes}`,
      async apply(step, { nodes }) {
        if (nodes.outages.cut?.nodes.some((node) => step.nodes.includes(node))) await end(nodes);
      },
    },
  ],
  end,
};
