import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { TwoStepLoad } from '../../../adapters/starrocks/live/owner.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import type { Backends } from '../backends/backends.ts';

/** What is done to the backends from outside. */
export type Deed =
  | { readonly fault: Command; readonly host: string; readonly tabletId?: number }
  | { readonly begin: TwoStepLoad }
  | { readonly end: Pick<TwoStepLoad, 'database' | 'label'>; readonly how: 'commitLoad' | 'abortLoad' };

/** One thing that has happened between a real frontend and the backends. Bytes are in Base64. */
export type Happening =
  /** The frontend has sent this to a port of a backend. */
  | { readonly host: string; readonly port: number; readonly connection: number; readonly bytes: string }
  /** A backend has called the frontend. */
  | { readonly call: string; readonly answer: string }
  | { readonly deed: Deed; readonly outcome: Outcome }
  /** What the client of the frontend got for the statement that has just ended. */
  | { readonly sql: string; readonly rows?: readonly (readonly (string | null)[])[]; readonly error?: string };

/** A recording of `tools/recordConversation.ts`. */
export interface Conversation {
  readonly version: string;
  /** The ports that the backends got, in the order in which they asked for them. */
  readonly ports: readonly number[];
  readonly happenings: readonly Happening[];
}

/** The releases of which there is a conversation. */
export const recordedReleases = ['3.5', '4.1', 'main'] as const;

/** Reads one of them. */
export function conversationWith(release: string): Conversation {
  const file = new URL(`../../../fixtures/conversations/${release}.json.gz`, import.meta.url);
  return JSON.parse(gunzipSync(readFileSync(file)).toString());
}

/** Does something to the backends. */
export async function perform(backends: Backends, deed: Deed): Promise<Outcome> {
  if ('begin' in deed) return backends.loads.begin(deed.begin, { user: 'root', password: '' });
  if ('end' in deed) return backends.loads.end(deed.end.database, deed.end.label, deed.how);
  await backends.inject(deed.fault, deed.host, deed);
  return { kind: 'done' };
}
