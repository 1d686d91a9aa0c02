import { Argument, type Command } from 'commander';
import { shippedDeviations } from '../../fixtures/deviations/shipped.ts';
import { profileNames } from '../../model/profile.ts';
import { suiteNames } from '../../properties/questions/index.ts';
import { reporterNames } from '../../reports/reporters.ts';
import { shellWord } from '../../reports/shellWord.ts';
import type { Context } from '../context.ts';

const shells = { bash: bashScript, zsh: zshScript, fish: fishScript } as const;

/** `completion SHELL`: prints a script that holds all words, so that a press of Tab starts no program. */
export function defineCompletion(command: Command, { stdout }: Context): void {
  command
    .addArgument(new Argument('<shell>').choices(Object.keys(shells)))
    .action((shell: keyof typeof shells) => void stdout.write(shells[shell](command.parent ?? command)));
}

/** The values of options that have few. All others complete file names. */
function values(): ReadonlyMap<string, readonly string[]> {
  return new Map<string, readonly string[]>([
    ['--suite', suiteNames],
    ['--profile', profileNames],
    ['--reporter', reporterNames],
    ['--format', ['table', 'json']],
    ['--deviations', shippedDeviations()],
  ]);
}

/** Every command with the words that lead to it, inner ones first. */
function commandsOf(command: Command, path: readonly string[] = []): { path: readonly string[]; command: Command }[] {
  return [...command.commands.flatMap((inner) => commandsOf(inner, [...path, inner.name()])), { path, command }];
}

function wordsOf({ commands, registeredArguments }: Command): string {
  return [
    ...commands.map((inner) => inner.name()),
    ...registeredArguments.flatMap(({ argChoices = [] }) => argChoices),
  ].join(' ');
}

function bashScript(program: Command): string {
  const commands = commandsOf(program).map(({ path, command }) => {
    const flags = [...command.options.flatMap(({ long }) => long ?? []), '--help'].join(' ');
    return `    "${path.map((word) => `${word} `).join('')}"*) choices='${wordsOf(command)}' flags='${flags}' ;;`;
  });
  return `_tabletproof() {
  local word="\${COMP_WORDS[COMP_CWORD]}" choices flags
  case "\${COMP_WORDS[1]} \${COMP_WORDS[2]} " in
${commands.join('\n')}
  esac
  case "\${COMP_WORDS[COMP_CWORD-1]}" in
${[...values()].map(([flag, words]) => `    ${flag}) choices='${words.join(' ')}' ;;`).join('\n')}
  esac
  [[ $COMP_CWORD == 1 ]] && choices='${wordsOf(program)}'
  [[ $word == -* ]] && choices=$flags
  COMPREPLY=($(compgen -P "\${word%"\${word##*,}"}" -W "$choices" -- "\${word##*,}"))
}
complete -o default -F _tabletproof tabletproof
`;
}

function zshScript(program: Command): string {
  return `(( $+functions[compdef] )) || { autoload -U compinit && compinit; }\nautoload -U bashcompinit && bashcompinit\n${bashScript(program)}`;
}

function fishScript(program: Command): string {
  const known = values();
  const lines = commandsOf(program).flatMap(({ path, command }) => {
    const condition =
      path.map((word) => `__fish_seen_subcommand_from ${word}`).join('; and ') || '__fish_use_subcommand';
    const start = `complete -c tabletproof -n '${condition}'`;
    const options = command.options.map((option) => {
      const value = option.required ? ` -r -a '${known.get(option.long ?? '')?.join(' ') ?? ''}'` : '';
      return `${start} -l ${option.name()}${value} -d ${shellWord(option.description)}`;
    });
    return wordsOf(command) === '' ? options : [`${start} -f -a '${wordsOf(command)}'`, ...options];
  });
  return `${lines.join('\n')}\n`;
}
