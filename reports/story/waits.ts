import type { Advance, Command } from '../../model/scenario.ts';

/** The commands from one index to another, told as one. */
export interface Span {
  readonly first: number;
  readonly last: number;
  readonly command: Command;
}

/**
 * The commands with consecutive waits joined. The indices stay, since messages and traces name steps by them.
 *
 * @param cut the index of a command that is not joined to the one before it.
 */
export function withJoinedWaits(commands: readonly Command[], cut?: number): readonly Span[] {
  const spans: Span[] = [];
  for (const [last, command] of commands.entries()) {
    const before = spans.at(-1);
    if (before && isTimed(before.command) && isTimed(command) && command.own === undefined && last !== cut) {
      const seconds = Math.round(1000 * (before.command.seconds + command.seconds)) / 1000;
      spans[spans.length - 1] = { ...before, last, command: { ...before.command, seconds } };
    } else spans.push({ first: last, last, command });
  }
  return spans;
}

function isTimed(command: Command): command is Advance & { readonly until?: never } {
  return command.do === 'advance' && command.until === undefined && !('timing' in command);
}
