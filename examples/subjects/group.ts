import { type Command, type PlainGroup, type Profile, plainAdapter, type Topology } from 'tabletproof';

/** A replicated log that commits on a majority. Replace it with calls to your own system. */
function open({ backends }: Topology): PlainGroup {
  const nodes = backends.map(({ name }) => ({ name, alive: true, log: [] as string[] }));
  const longestLog = (among = nodes) => among.map(({ log }) => log).toSorted((a, b) => b.length - a.length)[0] ?? [];
  return {
    apply(command: Command) {
      if (command.do === 'crashBackend' || command.do === 'restartBackend') {
        const node = nodes.find(({ name }) => name === command.backend);
        if (node === undefined) return { kind: 'refused', message: 'unknown node' };
        node.alive = command.do === 'restartBackend';
        return { kind: 'done' };
      }
      const voters = nodes.filter(({ alive }) => alive);
      if (voters.length <= nodes.length / 2) return { kind: 'refused', message: 'no majority' };
      const log = longestLog(voters);
      if (command.do !== 'load') return { kind: 'read', loads: log };
      for (const node of voters) node.log = [...log, command.load];
      return { kind: 'loaded', status: 'VISIBLE' };
    },
    observe: () => ({
      group: {
        writes: longestLog().length,
        nodes: nodes.map(({ name, alive, log }) => ({ name, alive, writes: log.length })),
      },
    }),
  };
}

export default (profile: Profile) =>
  plainAdapter(
    {
      name: 'my log',
      design: { groups: 'one', writeQuorums: ['MAJORITY'], reads: 'quorum' },
      capabilities: ['load', 'query', 'crashBackend', 'restartBackend', 'exclusive'],
      fakeTimers: true,
      open,
    },
    profile,
  );
