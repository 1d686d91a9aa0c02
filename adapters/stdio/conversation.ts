import type { Flaw } from '../../model/util/flaw.ts';
import { isObject } from '../../model/util/json.ts';
import { TargetError } from '../adapter.ts';
import { parseJson } from '../documents/json.ts';
import type { Checks } from './checks.ts';
import { JsonReader } from './jsonReader.ts';
import { type Program, strayLine } from './program.ts';
import type { Answers, WireAnyShown } from './wireTypes.ts';

/** What is asked: the fields of `stdio-request.schema.json` but for the id. */
export type Request = { readonly ask: string } & Readonly<Record<string, unknown>>;

/** The line that came after a request, not read yet. */
export interface Reply {
  readonly id: number;
  readonly request: Request;
  readonly line: string;
}

/** Requests and answers as JSON lines; each answer repeats the id of its request. */
export class Conversation {
  readonly #program: Program;
  readonly #checks: Checks;
  readonly #reader = new JsonReader();
  #asked = 0;

  constructor(program: Program, checks: Checks) {
    this.#program = program;
    this.#checks = checks;
  }

  /** Sends a request and reads its answer. */
  async ask<Form extends keyof Answers>(form: Form, request: Request, timeoutMs: number): Promise<Answers[Form]> {
    return this.read(form, await this.send(request, timeoutMs));
  }

  /**
   * Sends a request and waits for the line that answers it.
   *
   * @throws TargetError when there is none.
   */
  async send(request: Request, timeoutMs: number): Promise<Reply> {
    this.#asked += 1;
    const id = this.#asked;
    return { id, request, line: await this.#program.exchange(JSON.stringify({ id, ...request }), timeoutMs) };
  }

  /** Has the relay send a series, if there is one. Nothing else may be sent until all replies are settled. */
  relay(
    requests: readonly Request[],
    changesLeft: number,
    timeoutMs: number,
  ): Promise<Reply | undefined>[] | undefined {
    if (!this.#program.isRelayed || requests.length === 0) return undefined;
    const first = this.#asked + 1;
    const lines = requests.map((request, nth) => JSON.stringify({ id: first + nth, ...request }));
    const answers = this.#program.exchangeAll({ lines, changesLeft }, timeoutMs);
    const replies = requests.map(async (request, nth) => {
      const line = await answers[nth];
      if (line === undefined) return undefined;
      this.#asked = first + nth;
      return { id: this.#asked, request, line };
    });
    // A failure is told when its turn comes.
    void Promise.allSettled(replies);
    return replies;
  }

  /**
   * Reads an answer, and checks that it has the form that it must have.
   *
   * @param form the definition of `stdio-answer.schema.json` that the answer must fit.
   * @param passed an observation from earlier answers; what the answer repeats of it is not checked again.
   * @throws TargetError when it does not fit, or says that the request cannot be carried out.
   */
  read<Form extends keyof Answers>(form: Form, { id, request, line }: Reply, passed?: WireAnyShown): Answers[Form] {
    const value = this.#parse(line);
    if (isLogRecord(value)) throw this.#program.giveUp('nonsense', strayLine('has no field of an answer', line));
    const answered = isObject(value) ? value.id : undefined;
    if (answered !== undefined && answered !== id) {
      throw this.#program.giveUp(
        'nonsense',
        `the program answered request ${String(answered)}, asked was ${id} (${request.ask})`,
      );
    }
    const failed = isObject(value) && 'error' in value ? this.#checks.failed(value) : undefined;
    if (failed !== undefined && 'value' in failed) {
      const message = `the program answered ${request.ask} with an error: ${failed.value.error}`;
      // A program may answer some decisions and not others; anything else that it cannot do leaves the cluster in the unknown.
      throw form === 'decided' ? new TargetError('unable', message) : this.#program.giveUp('unable', message);
    }
    const checked = this.#checks[form](value, passed);
    if ('value' in checked) return checked.value;
    throw this.#program.giveUp('nonsense', misfit(request.ask, checked.flaw));
  }

  #parse(line: string): unknown {
    try {
      return this.#reader.read(line);
    } catch {
      throw this.#program.giveUp('nonsense', line.startsWith('{') ? brokenJson(line) : strayLine('is no JSON', line));
    }
  }
}

const answerFields = ['id', 'protocol', 'outcome', 'observation', 'changes', 'answer', 'error'];

/** Loggers write JSON, too. */
function isLogRecord(value: unknown): boolean {
  const fields = isObject(value) ? Object.keys(value) : [];
  return fields.length > 0 && !fields.some((field) => answerFields.includes(field));
}

/** Where an answer stops to be JSON, and what stands there. */
function brokenJson(line: string): string {
  const parsed = parseJson(line);
  const [flaw] = 'flaws' in parsed ? parsed.flaws : [];
  const at = (flaw?.column ?? 1) - 1;
  const [word = ''] = /^[\w-]*/.exec(line.slice(at)) ?? [];
  const before = line.slice(Math.max(0, at - 60), at);
  const hint = /^-?(?:NaN|Infinity)/.test(word) ? '; JSON has no such number, null stands for none' : '';
  return `the answer of the program is no JSON from character ${at + 1} on: ...${before}${word || line.slice(at, at + 20)} (expected ${flaw?.expected}${hint})`;
}

function misfit(ask: string, { pointer, found, expected }: Flaw): string {
  const place = pointer === '' ? '' : ` at ${pointer}`;
  return `the answer of the program to ${ask} has a wrong form${place}: ${found}. Expected ${expected}.`;
}
