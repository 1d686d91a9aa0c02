import type { Command } from 'commander';
import type { Context } from './context.ts';
import { PASSWORD_VARIABLE } from './secrets.ts';

/** Adds arguments, options and what is done to a command that has its name and description. */
export type Define = (command: Command, context: Context) => void;

/** One command of the program. */
export interface CommandEntry {
  readonly name: string;
  readonly description: string;
  /** Under which heading the help lists it. */
  readonly group: string;
  /** Loads the rest, which takes longer than many a run: only whoever names a command pays for it. */
  readonly load: () => Promise<Define>;
}

const groups = {
  judging: 'Check a system:',
  keeping: 'Repeat findings, and keep them as tests:',
  helping: 'Look up, check files, practise:',
  sharing: 'Share a run among machines:',
  ofTheKit: 'For work on the kit itself:',
};

/** Every command, in the order of the help. */
export const commands: readonly CommandEntry[] = [
  {
    name: 'init',
    description: 'write a working adapter, driver or backup job into your project',
    group: groups.judging,
    load: async () => (await import('./commands/init.ts')).defineInit,
  },
  {
    name: 'certify',
    description: 'test a system against the specification, and write a report',
    group: groups.judging,
    load: async () => (await import('./commands/certify.ts')).defineCertify,
  },
  {
    name: 'compare',
    description: 'run the same scenarios on two builds or stores, and show what has changed',
    group: groups.judging,
    load: async () => (await import('./commands/compare.ts')).defineCompare,
  },
  {
    name: 'doctor',
    description:
      'check that a system is ready to be certified: connection, privileges, clocks, bucket, and every operation it claims',
    group: groups.judging,
    load: async () => (await import('./commands/doctor.ts')).defineDoctor,
  },
  {
    name: 'watch',
    description: `monitor a StarRocks cluster in use, without changing anything; set its password in ${PASSWORD_VARIABLE}`,
    group: groups.judging,
    load: async () => (await import('./commands/watch.ts')).defineWatch,
  },
  {
    name: 'explain',
    description: 'say why a cluster is stuck and what would end it, from pasted answers or by reading the cluster',
    group: groups.judging,
    load: async () => (await import('./commands/explain.ts')).defineExplain,
  },
  {
    name: 'replay',
    description: 'run counterexamples or other recorded cases again',
    group: groups.keeping,
    load: async () => (await import('./commands/replay.ts')).defineReplay,
  },
  {
    name: 'promote',
    description: 'keep a finding as a fixture of your project, with a test that fails while the bug is there',
    group: groups.keeping,
    load: async () => (await import('./commands/promote.ts')).definePromote,
  },
  {
    name: 'generate',
    description: 'write regression fixtures: cases with expected results, which a test suite in any language can run',
    group: groups.keeping,
    load: async () => (await import('./commands/generate.ts')).defineGenerate,
  },
  {
    name: 'spec',
    description: 'list the clauses of the specification and the properties that test them',
    group: groups.helping,
    load: async () => (await import('./commands/spec.ts')).defineSpec,
  },
  {
    name: 'validate',
    description: 'check that files of the kit, or a cluster_snapshot.yaml, are well-formed',
    group: groups.helping,
    load: async () => (await import('./commands/validate.ts')).defineValidate,
  },
  {
    name: 'serve',
    description: `run the reference as a server that speaks the MySQL protocol, and optionally S3; set the password of root in ${PASSWORD_VARIABLE}`,
    group: groups.helping,
    load: async () => (await import('./commands/serve.ts')).defineServe,
  },
  {
    name: 'serve-backend',
    description: 'run a process that stands for one backend of `serve --backend`; stop it to make that backend fail',
    group: groups.helping,
    load: async () => (await import('./commands/serveBackend.ts')).defineServeBackend,
  },
  {
    name: 'completion',
    description: 'print a script that completes commands and options in bash, zsh or fish',
    group: groups.helping,
    load: async () => (await import('./commands/completion.ts')).defineCompletion,
  },
  {
    name: 'merge',
    description: 'join the reports of `certify --shard` into one, and give the verdict',
    group: groups.sharing,
    load: async () => (await import('./commands/merge.ts')).defineMerge,
  },
  {
    name: 'campaign',
    description: 'share the runs of a large campaign among many machines, through a queue on Redis or Valkey',
    group: groups.sharing,
    load: async () => (await import('./commands/campaign.ts')).defineCampaign,
  },
  {
    name: 'mutants',
    description: 'test the kit itself: run each mutant of the reference, and show which property catches it',
    group: groups.ofTheKit,
    load: async () => (await import('./commands/mutants.ts')).defineMutants,
  },
  {
    name: 'explore',
    description: 'check every reachable state of small clusters',
    group: groups.ofTheKit,
    load: async () => (await import('./commands/explore.ts')).defineExplore,
  },
  {
    name: 'vectors',
    description: 'compare the reference with recorded behaviour of StarRocks',
    group: groups.ofTheKit,
    load: async () => (await import('./commands/vectors.ts')).defineVectors,
  },
];
