import type { Duplex } from 'node:stream';
import { frameOf, type Payload, readFrame } from '../../../../simulation/wire/brpc.ts';
import { onMessages } from '../../../../simulation/wire/stream.ts';
import { callOf, readReply, type ThriftMethod } from '../../../../simulation/wire/thriftCalls.ts';

/** Calls a method of one of a backend's services. */
export type BrpcCall = (method: string, request: Payload) => Promise<Payload>;

/** Makes calls of bRPC on a connection, many at a time. */
export function brpcOn(connection: Duplex, service = 'PInternalService'): BrpcCall {
  const open = new Map<bigint, (response: Payload | Error) => void>();
  let calls = 0n;
  onMessages(connection, (cursor) => {
    const { meta, ...payload } = readFrame(cursor);
    const { correlation = 0n, response } = meta;
    open.get(correlation)?.(response?.errorCode ? new Error(`bRPC: ${response.errorText}`) : payload);
    open.delete(correlation);
  });
  return (method, request) =>
    new Promise((resolve, reject) => {
      calls += 1n;
      open.set(calls, (response) => (response instanceof Error ? reject(response) : resolve(response)));
      connection.write(frameOf({ correlation: calls, request: { service, method } }, request));
    });
}

/** Calls one method of Thrift on a connection that stays open. The answers come in the order of the calls. */
export function thriftOn<Argument, Result>(
  connection: Duplex,
  method: ThriftMethod<{ readonly argument: Argument }, Result>,
): (argument: Argument) => Promise<Result> {
  const open: ((reply: Result | Error) => void)[] = [];
  onMessages(connection, (cursor) => {
    const reply = readReply(method, cursor);
    open.shift()?.(reply);
  });
  return (argument) =>
    new Promise((resolve, reject) => {
      open.push((reply) => (reply instanceof Error ? reject(reply) : resolve(reply)));
      connection.write(callOf(method, { argument }));
    });
}

/** What the work gives, or `otherwise` once the time is up. */
export async function within<T>(ms: number, work: Promise<T>, otherwise: T): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<T>((resolve) => {
    timer = setTimeout(resolve, ms, otherwise).unref();
  });
  return Promise.race([work, late]).finally(() => clearTimeout(timer));
}
