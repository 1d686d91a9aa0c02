import type { Command } from '../../model/scenario.ts';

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
    if (before?.command.do === 'advance' && command.do === 'advance' && command.own === undefined && last !== cut) {
      const seconds = Math.round(1000 * (before.command.seconds + command.seconds)) / 1000;
      spans[spans.length - 1] = { ...before, last, command: { ...before.command, seconds } };
    } else spans.push({ first: last, last, command });
  }
  return spans;
}
