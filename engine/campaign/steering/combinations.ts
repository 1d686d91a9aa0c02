import type { Command } from '../../../model/scenario.ts';

/** The combinations that one scenario has met. */
export class Combinations {
  readonly #onMet: (name: string) => void;
  readonly #names = new Set<string>();
  /** Most steps meet nothing new, and to look that up costs far less than to spell a name. */
  readonly #partners = new Map<string, Set<string>>();

  /** @param onMet told of each name once. */
  constructor(onMet: (name: string) => void) {
    this.#onMet = onMet;
  }

  /** Notes one that has a name already. */
  add(name: string): void {
    if (!this.#names.has(name)) this.#onMet(name);
    this.#names.add(name);
  }

  /** Notes the kind of a command with the clauses that it has. */
  addClauses(command: Command): void {
    const clauses = Object.keys(command).filter((key) => key !== 'do');
    this.add([command.do, ...clauses.sort()].join(' '));
  }

  /** Notes each of the left with each of the right. Two words are always joined by the same third. */
  addPairs(left: readonly string[], word: string, right: readonly string[]): void {
    if (right.length === 0) return;
    for (const one of left) {
      const partners = this.#partners.get(one) ?? new Set();
      if (partners.size === 0) this.#partners.set(one, partners);
      for (const other of right) {
        if (partners.has(other)) continue;
        partners.add(other);
        this.add(`${one} ${word} ${other}`);
      }
    }
  }

  /** Notes each two of these. */
  addAmong(words: readonly string[]): void {
    for (const [nth, one] of words.entries()) this.addPairs([one], 'and', words.slice(nth + 1));
  }
}

/** The words that hold. */
export function wordsFor(holds: Readonly<Record<string, boolean>>): readonly string[] {
  return Object.keys(holds).filter((word) => holds[word]);
}
