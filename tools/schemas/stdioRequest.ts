import { type LawCall, lawNames } from '../../adapters/adapter.ts';
import type { Command, Topology } from '../../model/scenario.ts';
import { anything, between, count, described, exactly, listOf, oneOf, tagged, text } from '../../model/util/schema.ts';
import { schemaFile } from './file.ts';
import { command, topology } from './words.ts';

type Request = { readonly id: number } & (
  | { readonly ask: 'hello'; readonly protocol: 1; readonly profile: string }
  | { readonly ask: 'open'; readonly topology: Topology }
  | { readonly ask: 'apply'; readonly command: Command; readonly choices: readonly number[] }
  | { readonly ask: 'observe' | 'close' }
  | ({ readonly ask: 'law' } & LawCall)
);

const id = described('Counts from 1; the answer repeats it.', between(1, Number.MAX_SAFE_INTEGER));

const stdioRequest = tagged<Request, 'ask'>('ask', {
  hello: [
    'The first request.',
    { id, protocol: exactly(1), profile: described('What the program is checked against.', text(64)) },
  ],
  open: ['Makes a new cluster; the one before is closed already.', { id, topology }],
  apply: [
    'Carries out one command.',
    {
      id,
      command,
      choices: described(
        'The decisions that the command takes where the specification leaves something open, in order; missing ones are 0. Only a program with the capability choices follows them.',
        listOf(count, 100_000),
      ),
    },
  ],
  observe: ['Asks what a client sees now.', { id }],
  law: ['Asks for a pure decision, without any cluster.', { id, law: oneOf(lawNames), args: listOf(anything, 64) }],
  close: ['Ends the cluster. The program goes on until its input ends.', { id }],
});

export const stdioRequestSchema = schemaFile(
  'stdio-request',
  'Request to a program',
  'One line that a program behind --target stdio: reads.',
  stdioRequest,
);
