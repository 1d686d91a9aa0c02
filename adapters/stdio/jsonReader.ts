/** A place in the documents that were read, such as `/observation/tables/0`: what stood there last, and the places below it. */
interface Place {
  text: string;
  value: unknown;
  below: Map<string | number, Place> | undefined;
}

const STRING = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"`;
const BETWEEN_STRINGS = String.raw`[^"[\]{}]*`;
/** How far a value reaches that holds no list or object. Whether it is JSON is for `JSON.parse` to say. */
const FLAT = new RegExp(
  String.raw`${STRING}|[\w.+-]+|[[{]${BETWEEN_STRINGS}(?:${STRING}${BETWEEN_STRINGS})*[\]}]`,
  'y',
);
/** A name without escapes. `__proto__` cannot be assigned. */
const NAME = /"(?!__proto__")[ !#-[\]-~]*"/y;
/** Each place keeps the document alive that it was cut from, so long ones are not remembered. */
const MOST_REMEMBERED = 1024 * 1024;

/**
 * Reads one JSON document after another. A list or object whose text is the same as the last time at its place is not parsed
 * again: it is the same object. Nobody may change what was read.
 */
export class JsonReader {
  readonly #root = newPlace();
  #text = '';
  #at = 0;

  /** Gives what `JSON.parse` gives, and throws what it throws. */
  read(text: string): unknown {
    if (text.length > MOST_REMEMBERED) return JSON.parse(text);
    this.#text = text;
    this.#at = 0;
    try {
      const value = this.#value(this.#root);
      if (this.#next() === undefined) return value;
    } catch {
      // Whatever is unusual or wrong is left to `JSON.parse`.
    }
    return JSON.parse(text);
  }

  #value(place: Place): unknown {
    const first = this.#next();
    const start = this.#at;
    if (this.#isUnchanged(place)) {
      this.#at += place.text.length;
      return place.value;
    }
    if (this.#skip(FLAT)) place.value = JSON.parse(this.#text.slice(start, this.#at));
    else place.value = first === '[' ? this.#list(place) : this.#object(place);
    place.text = this.#text.slice(start, this.#at);
    return place.value;
  }

  /** A number may go on where the one before has ended. Comparing a slice is several times as fast as `startsWith`. */
  #isUnchanged({ text, value }: Place): boolean {
    return text !== '' && typeof value !== 'number' && this.#text.slice(this.#at, this.#at + text.length) === text;
  }

  #list(place: Place): unknown[] {
    const list: unknown[] = [];
    this.#expect('[');
    do list.push(this.#value(placeBelow(place, list.length)));
    while (this.#takes(','));
    this.#expect(']');
    return list;
  }

  #object(place: Place): object {
    const object: Record<string, unknown> = {};
    this.#expect('{');
    do {
      const name = this.#name();
      object[name] = this.#value(placeBelow(place, name));
    } while (this.#takes(','));
    this.#expect('}');
    return object;
  }

  #name(): string {
    this.#next();
    const start = this.#at;
    if (!this.#skip(NAME)) throw new SyntaxError('expected a plain name');
    const name = this.#text.slice(start + 1, this.#at - 1);
    this.#expect(':');
    return name;
  }

  #skip(pattern: RegExp): boolean {
    pattern.lastIndex = this.#at;
    if (!pattern.test(this.#text)) return false;
    this.#at = pattern.lastIndex;
    return true;
  }

  #expect(sign: string): void {
    if (!this.#takes(sign)) throw new SyntaxError(`expected ${sign}`);
  }

  #takes(sign: string): boolean {
    if (this.#next() !== sign) return false;
    this.#at += 1;
    return true;
  }

  /** Skips spaces, and gives the character after them. */
  #next(): string | undefined {
    while (this.#at < this.#text.length) {
      const character = this.#text[this.#at];
      if (character !== ' ') return character;
      this.#at += 1;
    }
    return undefined;
  }
}

function newPlace(): Place {
  return { text: '', value: undefined, below: undefined };
}

function placeBelow(place: Place, key: string | number): Place {
  place.below ??= new Map();
  const known = place.below.get(key);
  if (known !== undefined) return known;
  const below = newPlace();
  place.below.set(key, below);
  return below;
}
