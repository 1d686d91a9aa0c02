/** Finds the line of the user's code that has made an HTTP request. Its bytes are written later, with only Node.js on the stack. */
import { AsyncLocalStorage } from 'node:async_hooks';
import http from 'node:http';
import https from 'node:https';
import { intercept } from '../intercept.ts';
import { currentPlaces, type Place } from '../trace.ts';

const origin = new AsyncLocalStorage<readonly Place[]>();

export function interceptOrigins(): void {
  const calls = [
    [globalThis, 'fetch'],
    ...[http, https].flatMap(
      (owner) =>
        [
          [owner, 'request'],
          [owner, 'get'],
        ] as const,
    ),
  ] as const;
  for (const [owner, name] of calls)
    intercept<object>(owner, name, ({ world }, args, real, self) =>
      world.trace === undefined ? real.apply(self, args) : origin.run(currentPlaces(), () => real.apply(self, args)),
    );
}

/** @param text what the trace says of the message. */
export function placesOfMessage(text: string): readonly Place[] {
  // All that follows from a request inherits its origin, but was sent by other code.
  return (/^[A-Z]+ \//.test(text) && origin.getStore()) || currentPlaces();
}
