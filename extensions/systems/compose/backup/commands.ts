/** Runs the commands of a compose file's backup in the containers of its service. */

import { stripVTControlCharacters } from 'node:util';
import { type CommandFailure, endOfOutput, LONGEST_TAIL, lastLines } from '../../../host/processes/output.ts';
import { JobError } from '../../backups/job/errors.ts';
import { placeOf } from '../file/read.ts';
import type { Stack } from '../stack.ts';
import { daysToStart, divertDate, variablesFor, WITH_DATE } from './date.ts';
import type { BackupLayout } from './layout.ts';

/** The keys of `backup` that are commands. */
export type BackupCommandName = 'run' | 'list' | 'restore' | 'setup' | 'unlock';

/** `run` is the user's job, and runs as it is. The other commands serve only the test, and must not hide an error in a pipe. */
const STRICTLY = `if command -v bash >/dev/null; then exec bash -o pipefail -c "$KIT_COMMAND"; fi
  if (set -o pipefail) 2>/dev/null; then exec sh -o pipefail -c "$KIT_COMMAND"; fi
  exec sh -c "$KIT_COMMAND"`;

const scripts: Readonly<Record<BackupCommandName, string>> = {
  run: `${WITH_DATE}\nexec sh -c "$KIT_COMMAND" 2>&1`,
  // A pattern or a `grep` that matches nothing is no error of a listing.
  list: 'exec sh -c "$KIT_COMMAND"',
  // A client prints each result, which would hide its errors.
  restore: `exec 2>&1 >/dev/null\n${STRICTLY}`,
  setup: `exec 2>&1\n${STRICTLY}`,
  unlock: `exec 2>&1\n${STRICTLY}`,
};

/** How a command has ended. */
export interface CommandEnd {
  /** The end of what it has printed. */
  readonly output: string;
  /** Its message is a sentence with the exit code and the last words. Absent if the command has succeeded. */
  readonly failure?: CommandFailure;
}

/** The last words of a command, as the end of a sentence. */
export const lastWordsOf = (output: string): string => lastLines(stripVTControlCharacters(output));

/** The commands of one copy. */
export class BackupCommands {
  private readonly stack: Pick<Stack, 'launch' | 'containerOf'>;
  private readonly layout: BackupLayout;
  /** How many days have passed. */
  day = 0;
  /** How many days `date` is ahead beyond those. */
  readonly daysAhead = daysToStart();
  #diverting: Promise<void> | undefined;

  constructor(stack: Pick<Stack, 'launch' | 'containerOf'>, layout: BackupLayout) {
    this.stack = stack;
    this.layout = layout;
  }

  /** Runs a command to its end. One that the block lacks does nothing. */
  async attempt(name: BackupCommandName, variables: Readonly<Record<string, string>> = {}): Promise<CommandEnd> {
    const { backup, restorer } = this.layout;
    const command = backup[name];
    if (command === undefined) return { output: '' };
    this.#diverting ??= divertDate(this.stack, backup.service).catch(() => undefined);
    await this.#diverting;
    const running = this.stack.launch(name === 'restore' ? restorer : backup.service, scripts[name], {
      ...variables,
      KIT_COMMAND: command,
      ...(name === 'run' && variablesFor(this.daysAhead + this.day)),
    });
    running.input.end();
    const [output, failure] = await Promise.all([endOfOutput(running.output), running.ended]);
    // A listing that lacks its beginning would make backups look lost.
    if (name === 'list' && output.length >= LONGEST_TAIL)
      throw this.mistake(
        `list prints more than ${LONGEST_TAIL} characters; it should print only the ids of the backups`,
      );
    if (failure === undefined) return { output };
    const lastWords = name === 'list' ? '' : lastWordsOf(output);
    return { output, failure: failure.saying(`${name} ${failure.message}${lastWords}`) };
  }

  /** The error for a command that does not do what the block promises. */
  mistake(what: string): JobError {
    return new JobError(`${what} (see backup in ${placeOf(this.layout.cluster.files, '/x-tabletproof/backup')})`);
  }
}
