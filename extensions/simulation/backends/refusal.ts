import { type Status, statusCodes } from '../wire/messages/common.ts';

/** What a real backend fails at as well. */
export class Refusal extends Error {
  readonly code: number;

  constructor(message: string, code: number = statusCodes.internalError) {
    super(message);
    this.code = code;
  }
}

/** What a real backend can do, and these cannot. Nothing that follows from it is the frontend's fault. */
export class NotOffered extends Refusal {
  /** Such as `a task of type 26`. */
  readonly what: string;

  constructor(what: string) {
    super(`the backends of tabletproof do not know ${what}`, statusCodes.notImplemented);
    this.what = what;
  }
}

/** The status that reports a failure. The frontend reads its first message, so there is always one. */
export function statusOf(error: Refusal): Status {
  return { code: error.code, messages: [error.message] };
}

/** The refusal that was thrown. Anything else comes from input that these backends were not made for. */
export function refusalOf(error: unknown): Refusal {
  return error instanceof Refusal ? error : new NotOffered(`input that ends in ${String(error).slice(0, 200)}`);
}

/** A part of a request that must be there for its type. */
export function given<T>(part: T | undefined, what: string): T {
  if (part === undefined) throw new NotOffered(`a request without ${what}`);
  return part;
}
