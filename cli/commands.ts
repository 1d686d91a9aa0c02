import type { Command } from 'commander';
import type { Context } from './context.ts';
import { PASSWORD_VARIABLE } from './secrets.ts';

/** Adds arguments, options and what is done to a command that has its name and description. */
export type Define = (command: Command, context: Context) => void;

/** One command of the program. */
export interface CommandEntry {
  readonly name: string;
  readonly description: string;
  /** Loads the rest, which takes longer than many a run: only whoever names a command pays for it. */
  readonly load: () => Promise<Define>;
}

/** Every command, in the order of the help. */
export const commands: readonly CommandEntry[] = [
  {
    name: 'certify',
    description: 'test a system against the specification, and write a report',
    load: async () => (await import('./commands/certify.ts')).defineCertify,
  },
  {
    name: 'replay',
    description: 'run counterexamples or other recorded cases again',
    load: async () => (await import('./commands/replay.ts')).defineReplay,
  },
  {
    name: 'merge',
    description: 'join the reports of `certify --shard` into one, and give the verdict',
    load: async () => (await import('./commands/merge.ts')).defineMerge,
  },
  {
    name: 'campaign',
    description: 'share the runs of a large campaign among many machines, through a queue on Redis or Valkey',
    load: async () => (await import('./commands/campaign.ts')).defineCampaign,
  },
  {
    name: 'promote',
    description: 'keep a finding as a fixture of your project, with a test that fails while the bug is there',
    load: async () => (await import('./commands/promote.ts')).definePromote,
  },
  {
    name: 'doctor',
    description:
      'check that a system is ready to be certified: connection, privileges, clocks, bucket, and every operation it claims',
    load: async () => (await import('./commands/doctor.ts')).defineDoctor,
  },
  {
    name: 'mutants',
    description: 'test the kit itself: plant each known fault in the reference, and show which property catches it',
    load: async () => (await import('./commands/mutants.ts')).defineMutants,
  },
  {
    name: 'explore',
    description: 'check every reachable state of small clusters',
    load: async () => (await import('./commands/explore.ts')).defineExplore,
  },
  {
    name: 'watch',
    description: `monitor a StarRocks cluster in use, without changing anything; set its password in ${PASSWORD_VARIABLE}`,
    load: async () => (await import('./commands/watch.ts')).defineWatch,
  },
  {
    name: 'serve',
    description: `run the reference as a server that speaks the MySQL protocol; set the password of root in ${PASSWORD_VARIABLE}`,
    load: async () => (await import('./commands/serve.ts')).defineServe,
  },
  {
    name: 'serve-backend',
    description: 'run a process that stands for one backend of `serve --backend`; stop it to make that backend fail',
    load: async () => (await import('./commands/serveBackend.ts')).defineServeBackend,
  },
  {
    name: 'spec',
    description: 'list the clauses of the specification and the properties that test them',
    load: async () => (await import('./commands/spec.ts')).defineSpec,
  },
  {
    name: 'vectors',
    description: 'compare the reference with recorded behaviour of StarRocks',
    load: async () => (await import('./commands/vectors.ts')).defineVectors,
  },
  {
    name: 'validate',
    description: 'check that files of the kit, or a cluster_snapshot.yaml, are well-formed',
    load: async () => (await import('./commands/validate.ts')).defineValidate,
  },
  {
    name: 'generate',
    description:
      'write a regression fixture for each known fault: it fails on a system with the fault and passes without it',
    load: async () => (await import('./commands/generate.ts')).defineGenerate,
  },
  {
    name: 'completion',
    description: 'print a script that completes commands and options in bash, zsh or fish',
    load: async () => (await import('./commands/completion.ts')).defineCompletion,
  },
];
