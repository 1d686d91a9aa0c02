/**
 * Splits a shell script into words and operators. This is the kit's only shell lexer. shell-quote cannot serve, since
 * it gives no positions, drops the ends of lines, and takes the inside of `$(...)` for words of the outer command.
 */

/** A word or an operator. */
export interface Token {
  readonly kind: 'word' | 'end of command' | 'redirection' | 'comment';
  /** Without quotes and escapes. Variables and substitutions stay as they are written. */
  readonly text: string;
  /** Where it stands in the script. `end` is the first position after it. */
  readonly start: number;
  readonly end: number;
  /** The variables and substitutions in a word, such as `$HOME` and `$(date)`. */
  readonly expansions: readonly string[];
}

/** What a script consists of. */
export interface Lexed {
  readonly tokens: readonly Token[];
  /** False if a quote or a bracket stays open, or after a here-document, whose lines are taken for commands. */
  readonly isSure: boolean;
}

const OPERATORS = [
  ['comment', /#.*/y],
  ['redirection', /\d?(?:<<[<-]?|>[>&|]?|<[&>]?)|&>>?/y],
  ['end of command', /&&|\|\||;;|[;&|()\n]/y],
] as const;
const BLANKS = /(?:[^\S\n]|\\\n)*/y;
const VARIABLE = /\$(?:[A-Za-z_]\w*|[\d*@#?$!-])/y;
const END_OF_WORD = /[\s;&|()<>]/;
/** Brackets that lie deeper are ordinary characters, so that no input can overflow the stack. */
const DEEPEST = 50;

class Lexer {
  private readonly script: string;
  private readonly hasEscapes: boolean;
  isSure = true;
  #at = 0;
  #depth = 0;

  constructor(script: string, hasEscapes: boolean) {
    this.script = script;
    this.hasEscapes = hasEscapes;
  }

  /** Reads to the end of the script, or within a substitution to the bracket that closes it. */
  tokens(): readonly Token[] {
    const tokens: Token[] = [];
    let openBrackets = 0;
    for (this.#take(BLANKS); this.#at < this.script.length; this.#take(BLANKS)) {
      const token = this.#operator() ?? this.#word();
      if (token.kind === 'redirection' && /^\d?<<-?$/.test(token.text)) this.isSure = false;
      if (token.kind === 'end of command' && token.text === '(') openBrackets += 1;
      if (token.kind === 'end of command' && token.text === ')') openBrackets -= 1;
      if (openBrackets < 0 && this.#depth > 0) return tokens;
      tokens.push(token);
    }
    if (this.#depth > 0) this.isSure = false;
    return tokens;
  }

  #take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.script)?.[0];
    this.#at += found?.length ?? 0;
    return found;
  }

  #next(): string {
    this.#at += 1;
    return this.script.charAt(this.#at - 1);
  }

  #operator(): Token | undefined {
    const start = this.#at;
    for (const [kind, pattern] of OPERATORS) {
      const text = this.#take(pattern);
      if (text !== undefined) return { kind, text, start, end: this.#at, expansions: [] };
    }
    return undefined;
  }

  #word(): Token {
    const start = this.#at;
    const expansions: string[] = [];
    const text = this.#until(END_OF_WORD, expansions, false);
    return { kind: 'word', text, start, end: this.#at, expansions };
  }

  /** The text up to a character that no quote or escape protects. */
  #until(end: RegExp, expansions: string[], isQuoted: boolean): string {
    let text = '';
    while (this.#at < this.script.length && !end.test(this.script.charAt(this.#at))) {
      const expansion = this.#expansion(isQuoted);
      if (expansion !== undefined) expansions.push(expansion);
      text += expansion ?? this.#literal(expansions, isQuoted);
    }
    return text;
  }

  /** Reads one character, one escape, or one quoted part. */
  #literal(expansions: string[], isQuoted: boolean): string {
    const character = this.#next();
    if (character === '\\' && this.hasEscapes && this.#at < this.script.length) {
      const escaped = this.#next();
      if (escaped === '\n') return '';
      return isQuoted && !'"\\$`'.includes(escaped) ? `\\${escaped}` : escaped;
    }
    if (isQuoted || (character !== '"' && character !== "'")) return character;
    const closing = this.script.indexOf(character, this.#at);
    if (closing < 0) {
      this.isSure = false;
      return character;
    }
    if (character === '"') return this.#closedBy(/"/, expansions, true);
    const text = this.script.slice(this.#at, closing);
    this.#at = closing + 1;
    return text;
  }

  #closedBy(end: RegExp, expansions: string[], isQuoted: boolean): string {
    const text = this.#until(end, expansions, isQuoted);
    if (this.#at < this.script.length) this.#at += 1;
    else this.isSure = false;
    return text;
  }

  #expansion(isQuoted: boolean): string | undefined {
    const start = this.#at;
    const found = this.#take(VARIABLE) ?? this.#take(/`(?:\\.|[^`\\])*`/sy);
    if (found !== undefined) return found;
    const opening = this.#take(/\$[({]/y);
    if (opening === undefined) return undefined;
    this.#depth += 1;
    if (this.#depth > DEEPEST) this.isSure = false;
    else if (opening === '$(') this.tokens();
    else this.#closedBy(/\}/, [], isQuoted);
    this.#depth -= 1;
    return this.script.slice(start, this.#at);
  }
}

/** It never throws. What it cannot follow makes the result unsure. */
export function lex(script: string, { hasEscapes = true } = {}): Lexed {
  const lexer = new Lexer(script, hasEscapes);
  return { tokens: lexer.tokens(), isSure: lexer.isSure };
}

/** The tokens of a command that names a program of this machine. On Windows a backslash is part of a path. */
export function lexLocal(command: string): Lexed {
  return lex(command, { hasEscapes: process.platform !== 'win32' });
}

/** The words and redirections of each simple command. */
export function commandsAmong(tokens: readonly Token[]): readonly (readonly Token[])[] {
  const commands: Token[][] = [[]];
  for (const token of tokens) {
    if (token.kind === 'end of command') commands.push([]);
    else if (token.kind !== 'comment') commands.at(-1)?.push(token);
  }
  return commands.filter(({ length }) => length > 0);
}

/** The scripts that a word runs by `$(...)` or by backquotes. */
export function substitutionsIn({ expansions }: Pick<Token, 'expansions'>): readonly string[] {
  return expansions.flatMap((each) => /^(?:\$\(|`)(.*?)[)`]?$/s.exec(each)?.[1] ?? []);
}
