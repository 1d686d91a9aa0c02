import type { Command, Topology } from '../../../model/scenario.ts';
import { memoizedByValue } from '../../../model/util/memo.ts';

/** Commands of a scope that share a budget. */
export interface CommandGroup {
  readonly commands: readonly Command[];
  /** How often one of them may happen; as often as one likes when absent. A command that changes nothing costs nothing. */
  readonly atMost?: number;
  /** The n-th use takes the n-th command, so that things that are made one after the other get their names in order. */
  readonly inOrder?: true;
}

/** A small world that is searched exhaustively: every run of its commands, and every way in which choices can fall. */
export interface Scope {
  readonly name: string;
  /** What it is about, in one line. */
  readonly title: string;
  readonly topology: Topology;
  readonly commandGroups: readonly CommandGroup[];
  /** The most commands of a run; when absent the budgets end every run. */
  readonly depth?: number;
  /** Its runs reach a decision that goes by the order of backends, so that no two of them are interchangeable. */
  readonly isOrdered?: true;
  /** The commands that lead to where the search begins; choices fall to the first possibility there. */
  readonly prologue?: readonly Command[];
  /** With shared data: commands that end a run by healing the cluster and waiting, so that properties of whole runs can judge. */
  readonly epilogue?: readonly Command[];
}

/** A group that may be used once. */
export function once(...commands: readonly Command[]): CommandGroup {
  return { commands, atMost: 1 };
}

/** Every command that can lead to a state of the scope. */
export function commandsIn({ prologue = [], commandGroups }: Scope): readonly Command[] {
  return [...prologue, ...commandGroups.flatMap(({ commands }) => commands)];
}

/** A command that may be taken, and what is spent afterwards. */
export interface Move {
  readonly command: Command;
  /** What has been used of the budgets, in one number: a digit for each group that has a budget. */
  readonly spent: number;
}

/** The moves that are left once so much has been spent. */
export function movesAfter(commandGroups: readonly CommandGroup[]): (spent: number) => readonly Move[] {
  let next = 1;
  const digits = commandGroups.map((group) => {
    const weight = next;
    const most = mostOf(group);
    if (Number.isFinite(most)) next *= most + 1;
    return { group, weight, most };
  });
  if (next > Number.MAX_SAFE_INTEGER) throw new RangeError('the budgets of the scope do not fit into one number');
  return memoizedByValue((spent: number) =>
    digits.flatMap(({ group, weight, most }) => {
      if (!Number.isFinite(most)) return group.commands.map((command) => ({ command, spent }));
      const used = Math.floor(spent / weight) % (most + 1);
      return used === most ? [] : commandsOf(group, used).map((command) => ({ command, spent: spent + weight }));
    }),
  );
}

function mostOf({ atMost = Number.POSITIVE_INFINITY, inOrder, commands }: CommandGroup): number {
  return inOrder === true ? Math.min(atMost, commands.length) : atMost;
}

function commandsOf({ commands, inOrder }: CommandGroup, used: number): readonly Command[] {
  return inOrder === true ? commands.slice(used, used + 1) : commands;
}
