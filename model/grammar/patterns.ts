/**
 * The notation of the grammar: `<name>` stands for one of the patterns of a rule, `{a|b}` for one of several, and `[a]` for that or
 * nothing. All else is text. No rule may lead to itself, so a pattern derives finitely many texts.
 */

/** The patterns of each rule, by its name. One that stands twice is likelier. */
export type Rules = Readonly<Record<string, readonly string[]>>;

/** A pattern with its rules filled in. */
export type Pattern = readonly (string | Choice)[];

/** One of several patterns. */
export interface Choice {
  readonly among: readonly Pattern[];
  /** The rule whose patterns they are. */
  readonly rule?: string;
}

const tokens = /(<[a-z][A-Za-z]*>|[{|}[\]])/;

/** @throws SyntaxError for a bracket without its partner, or an unknown rule */
export function parsed(text: string, rules: Rules): Pattern {
  const left = text.split(tokens).filter((token) => token !== '');
  const partFrom = (token: string): string | Choice => {
    if (token === '{') return { among: alternativesUntil('}') };
    if (token === '[') return { among: [[], [{ among: alternativesUntil(']') }]] };
    if (!tokens.test(token)) return token;
    const rule = token.slice(1, -1);
    const among = rules[rule]?.map((each) => parsed(each, rules));
    if (among === undefined) throw new SyntaxError(`unexpected ${token} in: ${text}`);
    return { among, rule };
  };
  const alternativesUntil = (end?: string): Pattern[] => {
    const parts: (string | Choice)[] = [];
    for (let token = left.shift(); token !== end; token = left.shift()) {
      if (token === undefined) throw new SyntaxError(`${end} is missing in: ${text}`);
      if (token === '|') return [parts, ...alternativesUntil(end)];
      parts.push(partFrom(token));
    }
    return [parts];
  };
  return [{ among: alternativesUntil() }];
}

/** The text that these choices lead to. */
export function derived(pattern: Pattern, choose: (choice: Choice) => Pattern): string {
  return pattern.map((part) => (typeof part === 'string' ? part : derived(choose(part), choose))).join('');
}

/** Whether some choices lead to exactly this text. */
export function derives(pattern: Pattern, text: string): boolean {
  return endsOf(pattern, text, [0]).includes(text.length);
}

/** Where in the text the pattern can end, if it begins at one of these places. */
function endsOf(pattern: Pattern, text: string, starts: readonly number[]): readonly number[] {
  return pattern.reduce((places, part) => {
    if (places.length === 0) return places;
    if (typeof part === 'string') return places.filter((at) => text.startsWith(part, at)).map((at) => at + part.length);
    return [...new Set(part.among.flatMap((each) => endsOf(each, text, places)))];
  }, starts);
}
