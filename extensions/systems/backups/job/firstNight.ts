/**
 * Decides whom to blame if the first backup of a job reports success, and nothing restores. That is a flaw of the job,
 * unless there is evidence that its job file does not fit it, which this file collects.
 */

import { lastLines } from '../../../host/processes/output.ts';
import type { ComparedSnapshot } from '../driver.ts';
import type { CommandName } from './shell.ts';
import { type JobStore, LEAST_BACKUP_BYTES } from './stores/store.ts';

/** How programs say that they have not reached systemd, Docker or a local server. */
export const OF_A_SERVICE = /\.sock\b|\bsocket\b|\bsystemd\b|connect to (\w+ )*bus/i;

/** How a shell or a program says that its command line is wrong on this machine. */
const OF_A_COMMAND =
  /: (command )?not found|unbound variable|unexpected (token|EOF)|(unrecognized|invalid|unknown) (option|flag)|^usage:/i;

/** What the kit has seen of the first night. */
export interface FirstNight {
  readonly snapshots: readonly ComparedSnapshot[];
  readonly store: Pick<JobStore, 'names' | 'description' | 'hasEnoughData' | 'variables'>;
  /** False if the backup has certainly not read its source. */
  readonly mayHaveReadSource: boolean;
  /** How many bytes the backup has left outside its store; undefined if the kit cannot see that. */
  readonly bytesElsewhere: number | undefined;
  /** The prefixes of what the restores have read in the store. */
  readonly readByRestores: readonly string[];
  /** The error of `list`, if that has failed. */
  readonly listFailure: string | undefined;
  /** What a command has printed as errors. */
  errorsOf(name: CommandName): string;
  /** What is known to be wrong with the variables or the network of some commands, as sentences; empty if nothing. */
  hintsFor(names: readonly CommandName[]): string;
}

/** A command that does not fit the job, and what it does. */
export interface Mistake {
  readonly command: CommandName;
  readonly what: string;
}

/** The mistake in the job file that explains why nothing restores, if the kit has evidence of one. */
export function mistakeOf(night: FirstNight): Mistake | undefined {
  const [first] = night.snapshots;
  // A restore that gives a link or a part of the source is set up rightly.
  if (night.snapshots.some(({ version, isOnlyLink }) => version !== undefined || isOnlyLink)) return undefined;
  if (!night.store.hasEnoughData || !night.mayHaveReadSource) return mistakeOfBackup(night);
  if (first === undefined)
    return { command: 'list', what: `${night.listFailure ?? 'prints nothing'}${night.hintsFor(['list'])}` };
  const hints = night.hintsFor(['restore']);
  const hasReadBackup = night.readByRestores.some((prefix) =>
    night.store.names.some((name) => name.startsWith(prefix)),
  );
  const isAstray = !hasReadBackup || complaintIn(night.errorsOf('restore')) || first.givesNothing;
  return isAstray || hints
    ? {
        command: 'restore',
        what: `of "${first.id}" fails: ${first.problem?.replace(/^restore \(.*?\) /, 'it ')}${hints}`,
      }
    : undefined;
}

/** The store cannot hold the source, whatever `list` and `restore` do. */
function mistakeOfBackup({ store, bytesElsewhere, errorsOf, hintsFor }: FirstNight): Mistake | undefined {
  // A clean-up may find nothing to delete in a new store.
  const isOwn = (line: string): boolean => line.includes('*') || line.includes(store.variables.BACKUP_DIR ?? '\n');
  const lines = errorsOf('backup').split('\n');
  const complaint =
    complaintIn(errorsOf('backup')) ?? lines.find((line) => line.includes('No such file') && !isOwn(line));
  const hasSavedElsewhere =
    bytesElsewhere === undefined ? store.names.length === 0 : bytesElsewhere > LEAST_BACKUP_BYTES;
  const hints = hintsFor(['backup']);
  if (complaint === undefined && !hasSavedElsewhere && hints === '') return undefined;
  const stored = `has stored ${store.names.length === 0 ? 'nothing' : 'too little'} in ${store.description}`;
  const elsewhere = hasSavedElsewhere && bytesElsewhere ? `, but ${bytesElsewhere} bytes elsewhere` : '';
  const printed = complaint === undefined ? '' : `, and has printed${lastLines(complaint)}`;
  return { command: 'backup', what: `${stored}${elsewhere}${printed}${hints}` };
}

function complaintIn(errors: string): string | undefined {
  return errors.split('\n').find((line) => OF_A_COMMAND.test(line) || OF_A_SERVICE.test(line));
}
