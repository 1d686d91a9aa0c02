import { type Adapter, carriesOut } from '../../../adapters/adapter.ts';
import { definitionOf } from '../../../model/commands/definitions.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Command } from '../../../model/scenario.ts';
import type { Client, Played } from './client.ts';
import { type ClientSymptom, ofLoad, ofReads, ofViews } from './symptoms.ts';

/** What a scenario has left for clients. */
export interface Aftermath {
  /** What was wrong with reads right after its last command. Empty where its own faults could explain that. */
  readonly atOnce: readonly ClientSymptom[];
  /** The end of every fault, and what an operator would obviously try. */
  readonly remedies: readonly Played[];
  /** What was wrong at each look from then on. */
  readonly lasting: readonly ClientSymptom[];
  readonly waitedSeconds: number;
}

/** The waits before the looks, in rounds of the checker. Together they outlast every timer of repairs, clones and load statistics. */
const rounds = [2, 5, 10, 15];

/** Reads the tables, ends every fault, applies the obvious remedies, and then reads and loads until all is well or the time is over. */
export async function aftermathOn(client: Client, adapter: Adapter, profile: Profile): Promise<Aftermath> {
  const { checkerIntervalMs } = adapter.inForce ?? profile;
  const played = [...client.steps];
  const atOnce: ClientSymptom[] = [];
  const visible = played.filter(({ outcome }) => outcome.kind !== 'loaded' || outcome.status === 'VISIBLE');
  if (!mayHinderReads(played))
    for (const table of client.seen.tables) atOnce.push(...(await ofReads(client, table, visible)));
  const first = client.steps.length;
  for (const command of remediesAfter(played)) if (carriesOut(adapter, command)) await client.play(command);
  const [remedies, startMs] = [client.steps.slice(first), client.seen.nowMs];
  let lasting: readonly ClientSymptom[] | undefined;
  for (const count of rounds) {
    await client.waitUntil((count * checkerIntervalMs) / 1000);
    const earlier = lasting;
    const found = await symptomsOn(client, [...played, ...remedies]);
    lasting = found.filter(({ subject }) => earlier?.some((each) => each.subject === subject) !== false);
    if (lasting.length === 0) break;
  }
  return { atOnce, remedies, lasting: lasting ?? [], waitedSeconds: Math.round((client.seen.nowMs - startMs) / 1000) };
}

/** The load comes first, since only a new version makes some damage show, or go away. */
async function symptomsOn(client: Client, counted: readonly Played[]): Promise<readonly ClientSymptom[]> {
  const [ofTables, shown]: [ClientSymptom[], readonly ClientSymptom[]] = [[], ofViews(client)];
  for (const table of client.seen.tables) {
    const loading = await ofLoad(client, table);
    ofTables.push(...(await ofReads(client, table, counted)), ...loading);
  }
  return [...ofTables, ...shown];
}

function mayHinderReads(steps: readonly Played[]): boolean {
  return steps.some(({ command }) => ['crashBackend', 'loseReplica', 'dropBackend'].includes(command.do));
}

/** A backend that was dropped while it ran is added again. One that was dead by then stands for a machine that is gone. */
function remediesAfter(steps: readonly Played[]): readonly Command[] {
  const done = steps.filter(({ outcome }) => outcome.kind === 'done');
  const isHealed = (end: Command): boolean => 'on' in end || end.do === 'restartBackend';
  const hasEnded = (end: Command): boolean =>
    'load' in end &&
    steps.some(
      ({ command }) => /^(commit|abort)Load$/.test(command.do) && 'load' in command && command.load === end.load,
    );
  const ends = done.flatMap(({ command }) => definitionOf(command.do).end?.(command) ?? []);
  const returns = done.flatMap(({ command, before }): Command[] => {
    if (command.do !== 'dropBackend' && command.do !== 'dropBackendWithoutForce') return [];
    const wasAlive = before.backends.some(({ name, alive }) => name === command.backend && alive);
    return wasAlive ? [{ do: 'addBackend', backend: command.backend, isReturning: true }] : [];
  });
  const repairs = (steps.at(-1)?.after.tables ?? []).map(({ name }): Command => ({ do: 'repairTable', table: name }));
  return [{ do: 'heal' }, ...ends.filter((end) => !isHealed(end) && !hasEnded(end)), ...returns, ...repairs];
}
