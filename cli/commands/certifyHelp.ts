/** Arranges the help of `certify` by its three kinds of reader. */
import type { Command } from 'commander';

/** The options that only some readers need. All others come first. */
const groups: Readonly<Record<string, string>> = {
  'If you implement the model (memory, module:, stdio:); also for StarRocks:':
    'profile clause without conventions custom-properties resume',
  'If you run a store or backups (system: with a compose, job or driver file):': 'simulate nemesis scenario',
  'If you work on StarRocks (frontend:, backend:, cluster:, mysql:, containers:):':
    'allow-destructive faults tune old-bugs no-fixed-bugs',
  'The report:': 'format out reporter verbose quiet',
};

/** Loading the faults themselves would slow down every command, so a test compares this list with theirs. */
export const faultsInHelp = {
  'second-process': 'a library is opened by two processes at once',
  partition: 'packets between nodes are dropped',
  power: 'nodes lose what they have not synced',
  'disk-full': 'the disks of nodes have no room left',
  corruption: 'a data file gets a flipped bit, or is truncated',
  'empty-disk': 'a node, also the leader, comes back empty at once',
  recreate: 'the nodes of a compose file get new containers, as by down and up',
  'rolling-restart': 'the nodes are shut down and started in turn',
  'first-start': 'a single server of a compose file is killed while it initialises',
  'crash-points': 'a crash at each file operation, and failed writes and syncs',
  delay: 'with --simulate: packets arrive late',
  reset: 'with --simulate: a connection is reset just before or after a request arrives',
  'slow-disk': 'with --simulate: file operations take long',
  'disk-error': 'with --simulate: writes and syncs fail',
  clock: 'with --simulate: clocks jump or drift',
};

const afterOptions = `
Nodes of a store are always crashed and frozen. --nemesis chooses among these:
${Object.entries(faultsInHelp)
  .map(([name, what]) => `  ${name.padEnd(17)}${what}`)
  .join('\n')}
Without it, a compose file and a simulation get all that they allow, and a driver
those that it asks for. StarRocks gets power and disk-full only by name.

Some targets have other defaults:
  system:    --runs 5 and --length 10 (sharded: 2 and 6, backups: 3 and 6),
             --shrink 30, --time 15m; with --simulate, at least --runs 30 and
             as many as fit into 17 s on each core, --shrink 200, --bail
  backend:   --runs unlimited, --time 5m
  cluster:   --runs unlimited, --time 570s
  frontend:  a fixed list of scenarios, unless --runs or --seed is given;
             --shrink 5000; --jobs 2 if the machine allows
  module:, stdio:, mysql:  --jobs 1
--runs lifts a default time limit. On a running StarRocks, --time without --runs
searches for all of that time.`;

/** Must follow the options. */
export function withGroupedHelp(command: Command): Command {
  const headings = ['For every target:', ...Object.keys(groups)];
  const rankOf = (name: string): number =>
    1 + Object.values(groups).findIndex((names) => names.split(' ').includes(name));
  for (const option of command.options) option.helpGroup(headings[rankOf(option.name())] ?? '');
  const { groupItems } = command.createHelp();
  return command.addHelpText('after', afterOptions).configureHelp({
    ...command.configureHelp(),
    // Commander would order the groups by their first options.
    groupItems: (...items) =>
      new Map([...groupItems(...items)].sort(([one], [other]) => placeOf(one, headings) - placeOf(other, headings))),
  });
}

function placeOf(heading: string, headings: readonly string[]): number {
  return headings.includes(heading) ? headings.indexOf(heading) : headings.length;
}
