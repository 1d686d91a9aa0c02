import { shellWord } from './shellWord.ts';

/** The system that was judged, as the command line names and treats it, so that a failure can be shown on it again. */
export interface NamedTarget {
  /** The value of `--target`, without a password. */
  readonly target: string;
  /** The profile by which it was judged. */
  readonly profile: string;
  /** Whether it waited less long meanwhile. */
  readonly tune?: true;
  /** The programs that break it. */
  readonly faults?: string;
  /** The file with the custom properties. */
  readonly customProperties?: string | undefined;
  /** The name comes from a recording. It says what was judged, and nothing is ever aimed at it. */
  readonly isRecorded?: true;
}

/** Where a finding keeps the name of its target, for `promote`. */
export const targetFile = 'target.json';

/** What the command line knows by its name alone. The reference itself never fails: what is only called `memory` is something else. */
const nameable = /^(?:memory:|mysql:\/\/|stdio:|module:|containers:|frontend:)/;

/**
 * The target of a campaign that code has started with an adapter of its own.
 *
 * @returns undefined when the command line could not find it by the adapter's name.
 */
export function namedByAdapter({ target, profile }: NamedTarget): NamedTarget | undefined {
  return nameable.test(target) ? { target, profile } : undefined;
}

/** Whether showing a failure again changes a system that is not the kit's own, which the user must allow. */
export function needsPermission({ target }: Pick<NamedTarget, 'target'>): boolean {
  return /^(?:frontend:)?mysql:/.test(target);
}

/** A line for a shell that shows a failure again. It holds neither a password nor the permission to destroy. */
export function replayCommand(path: string, named: NamedTarget): string {
  const { tune, faults, profile, customProperties } = named;
  const words = [
    ...['replay', path, '--target', named.target],
    ...(tune === undefined ? [] : ['--tune']),
    ...(faults === undefined ? [] : ['--faults', faults]),
    ...(customProperties === undefined ? [] : ['--custom-properties', customProperties]),
    ...['--profile', profile],
  ];
  return kitCommand(words);
}

/** A line for a shell that runs the kit. Reports are also read where it is not installed, and the name on npm is not ours. */
export function kitCommand(words: readonly string[], nodeOption?: string): string {
  const options = nodeOption === undefined ? [] : [`--node-options=${nodeOption}`];
  return ['npx', '--no-install', ...options, 'tabletproof', ...words].map(shellWord).join(' ');
}

/** For the reader of a job's summary, in Markdown. */
export const HOW_TO_REPLAY =
  'The kit is not on npm. To run these commands, clone it, run `npm ci` there, and put the report and your build at the paths that they name.';
