import { createInterface } from 'node:readline';
import type { LawName, SyncAdapter, SyncSession } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { mutantNamed } from '../../../adapters/mutants/catalog.ts';
import { wireShown } from '../../../adapters/stdio/wireObservation.ts';
import { checkRequestForm } from '../../../fixtures/schemas.ts';
import { profileNamed } from '../../../model/profile.ts';
import type { Command, Topology } from '../../../model/scenario.ts';
import type { TaskRow } from '../../../model/views/replication.ts';

type Request =
  | { readonly ask: 'hello'; readonly profile: string }
  | { readonly ask: 'open'; readonly topology: Topology }
  | { readonly ask: 'apply'; readonly command: Command; readonly choices: readonly number[] }
  | { readonly ask: 'observe' }
  | { readonly ask: 'law'; readonly law: LawName; readonly args: readonly unknown[] }
  | { readonly ask: 'close' };

/**
 * The reference as a program behind `--target stdio:`, so that the protocol can be judged by a system that is known.
 * It refuses requests that do not have the published form. Its first argument names a mutant; `together` shows the cluster with every answer, `apart` only when that is asked for.
 */
const [mutant = '', manner = 'together'] = process.argv.slice(2);

let adapter: SyncAdapter | undefined;
let session: SyncSession | undefined;
let history: TaskRow[] = [];

function shown(): object {
  const observation = session?.observe();
  if (observation === undefined) return {};
  history = [...history, ...observation.ended];
  return { observation: wireShown(observation, history) };
}

function answer(request: Request): object {
  const shownAtOnce = (): object => (manner === 'together' ? shown() : {});
  switch (request.ask) {
    case 'hello': {
      const profile = profileNamed(request.profile);
      if (profile === undefined) return { error: `no profile ${request.profile}` };
      adapter = memoryAdapter(profile, mutantNamed(mutant));
      const capabilities = [...adapter.capabilities].filter((each) => each !== 'localFiles');
      return { protocol: 1, name: 'the reference', capabilities, takesSkew: true };
    }
    case 'open':
      session = adapter?.open(request.topology);
      history = [];
      return shownAtOnce();
    case 'apply': {
      const outcome = session?.apply(request.command, request.choices);
      return { outcome, ...shownAtOnce() };
    }
    case 'observe':
      return shown();
    case 'law':
      return { answer: adapter?.law(request) ?? null };
    case 'close':
      return {};
    default:
      return request satisfies never;
  }
}

createInterface({ input: process.stdin }).on('line', (line) => {
  const request: Request & { readonly id: number } = JSON.parse(line);
  const checked = checkRequestForm(request);
  const answered = 'flaws' in checked ? { error: JSON.stringify(checked.flaws) } : answer(request);
  process.stdout.write(`${JSON.stringify({ id: request.id, ...answered })}\n`);
});
