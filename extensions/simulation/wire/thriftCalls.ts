import type { Duplex } from 'node:stream';
import type { Cursor } from './cursor.ts';
import { Malformed, needed, optional } from './fields.ts';
import { Output } from './output.ts';
import { onMessages } from './stream.ts';
import { encode, i32, struct, type ThriftType, text } from './thrift.ts';

/** A method of a Thrift service. Those of StarRocks have one argument at most. */
export interface ThriftMethod<Arguments, Result> {
  readonly name: string;
  readonly arguments: ThriftType<Arguments>;
  readonly result: ThriftType<{ readonly result: Result }>;
}

/** A method with what carries it out. */
export interface ThriftHandler {
  readonly name: string;
  /** Reads the arguments, and gives the bytes of the result. If it rejects, the connection ends. */
  answer(cursor: Cursor): Buffer | Promise<Buffer>;
}

const kinds = { call: 1, reply: 2, exception: 3 } as const;
/** The first two bytes of a message in the strict protocol. */
const STRICT = 0x8001_0000 | 0;
const UNKNOWN_METHOD = 1;
const INTERNAL_ERROR = 6;

/** The other side has understood a call, and failed at it. */
export class RemoteFailure extends Error {}

/** The other side has no method of that name. */
export class UnknownMethod extends Error {}

const nothing = struct({});
const exception = struct({ message: optional(1, text), type: optional(2, i32) });

/** A method with one argument. */
export function method<Argument, Result>(
  name: string,
  argument: ThriftType<Argument>,
  result: ThriftType<Result>,
): ThriftMethod<{ readonly argument: Argument }, Result> {
  return { name, arguments: struct({ argument: needed(1, argument) }), result: struct({ result: needed(0, result) }) };
}

/** A method whose arguments, if it has any, say nothing that matters. */
export function plainMethod<Result>(name: string, result: ThriftType<Result>): ThriftMethod<object, Result> {
  return { name, arguments: nothing, result: struct({ result: needed(0, result) }) };
}

/** Lets a function carry out a method. */
export function handler<Arguments, Result>(
  { name, arguments: given, result }: ThriftMethod<Arguments, Result>,
  carryOut: (given: Arguments) => NoInfer<Result> | Promise<NoInfer<Result>>,
): ThriftHandler {
  return {
    name,
    answer: (cursor) => whenReady(carryOut(given.read(cursor)), (value) => encode(result, { result: value })),
  };
}

/** Uses a value at once, or when its promise is kept. */
export function whenReady<Value, Next>(
  value: Value | Promise<Value>,
  use: (value: Value) => Next,
): Next | Promise<Next> {
  return value instanceof Promise ? value.then(use) : use(value);
}

/**
 * Answers the calls on a connection. There are no frames: a message is complete when it parses.
 * @param onUnknown called with the name of a method that nothing carries out; the caller gets an exception
 */
export function serveThrift(
  connection: Duplex,
  handlers: readonly ThriftHandler[],
  onUnknown: (name: string) => void,
): void {
  onMessages(connection, (cursor) => {
    const { name, sequence } = readHead(cursor);
    const known = handlers.find((each) => each.name === name);
    const reply = (body: Buffer): boolean => connection.write(message(kinds.reply, name, sequence, body));
    if (known !== undefined)
      return void Promise.resolve(whenReady(known.answer(cursor), reply)).catch(() => connection.destroy());
    nothing.read(cursor);
    onUnknown(name);
    const refusal = encode(exception, { message: `Invalid method name: '${name}'`, type: UNKNOWN_METHOD });
    connection.write(message(kinds.exception, name, sequence, refusal));
  });
}

/** Makes one call on a connection, and ends it. Rejects when it breaks, or the other side answers with an exception. */
export function callThrift<Arguments, Result>(
  connection: Duplex,
  called: ThriftMethod<Arguments, Result>,
  given: Arguments,
): Promise<Result> {
  return new Promise((resolve, reject) => {
    connection.on('error', reject).on('close', () => reject(new Error(`${called.name}: the connection was closed`)));
    onMessages(connection, (cursor) => {
      const reply = readReply(called, cursor);
      if (reply instanceof Error) reject(reply);
      else resolve(reply);
      connection.end();
    });
    connection.write(callOf(called, given));
  });
}

/** The bytes of a call. */
export function callOf<Arguments, Result>(called: ThriftMethod<Arguments, Result>, given: Arguments): Buffer {
  return message(kinds.call, called.name, 1, encode(called.arguments, given));
}

/** Reads the answer to a call, which may be an exception. */
export function readReply<Arguments, Result>(
  { name, result }: ThriftMethod<Arguments, Result>,
  cursor: Cursor,
): Result | Error {
  return readHead(cursor).kind === kinds.reply ? result.read(cursor).result : readException(name, cursor);
}

function readException(name: string, cursor: Cursor): Error {
  const { message: why, type } = exception.read(cursor);
  if (type === UNKNOWN_METHOD) return new UnknownMethod(`${name}: ${why}`);
  return new (type === INTERNAL_ERROR ? RemoteFailure : Error)(`${name}: ${why}`);
}

/** Whether these bytes begin as a call does. */
export function isCall(bytes: Buffer): boolean {
  return bytes.length >= 4 && bytes.readInt32BE() === (STRICT | kinds.call);
}

/** Reads what stands before the body of a message. */
export function readHead(cursor: Cursor): { readonly kind: number; readonly name: string; readonly sequence: number } {
  const first = i32.read(cursor);
  if ((first & ~0xff) !== STRICT) throw new Malformed("this is not Thrift's strict binary protocol");
  return { kind: first & 0xff, name: text.read(cursor), sequence: i32.read(cursor) };
}

/** The bytes of a whole message. */
export function message(kind: number, name: string, sequence: number, body: Buffer): Buffer {
  const out = new Output();
  i32.write(out, STRICT | kind);
  text.write(out, name);
  i32.write(out, sequence);
  out.push(body);
  return out.bytes;
}
