import { type LawName, lawNames } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import type { Profile } from '../../model/profile.ts';
import { type Cells, type Comparison, compare, everything } from './comparison.ts';

/** One question to a pure decision, with both answers. */
export interface Question {
  readonly law: string;
  readonly given: Cells;
  readonly answers: Comparison;
}

const parameters: Readonly<Record<LawName, readonly string[]>> = {
  quorumSize: ['replicationNum', 'writeQuorum'],
  loadSucceeds: ['tablets'],
  updateVersions: ['current', 'newVersion', 'lastFailedVersion', 'lastSuccessVersion'],
  diagnose: ['tablet', 'rules'],
  isDead: ['alive', 'downMs', 'toleranceMs'],
  compareTasks: ['left', 'right'],
  raisePriority: ['dynamic', 'original'],
  timeoutMs: ['bytes', 'minMs', 'maxMs'],
  clampSlots: ['configured'],
  capacityCoefficient: ['usedShare', 'highWater'],
  loadScore: ['backend', 'averages', 'highWater'],
  classifyLoad: ['score', 'average', 'threshold'],
  readRestoreFile: ['cluster_snapshot.yaml', 'leaderHost'],
};

/** Asks the reference what the target was asked. */
export function questionsOf(
  calls: readonly { readonly law: string; readonly args: readonly unknown[]; readonly answer: unknown }[],
  profile: Profile,
): Question[] {
  return calls.flatMap(({ law: asked, args, answer }, nth) => {
    const law = lawNames.find((known) => known === asked);
    if (law === undefined) return [];
    const given = Object.fromEntries(
      args.flatMap((value, place) => flat(parameters[law][place] ?? `argument ${place + 1}`, value, 2)),
    );
    const name = calls.length === 1 ? law : `${law}, question ${nth + 1}`;
    const [expected, seen] = [memoryAdapter(profile).law({ law, args }), answer].map((value) =>
      Object.fromEntries(flat('answer', value, 2)),
    );
    return [{ law, given, answers: compare({ subject: 'answer', name, owners: [] }, expected, seen, everything) }];
  });
}

/** A value as cells, taken apart down to some depth. */
function flat(name: string, value: unknown, depth: number): [string, string][] {
  if (typeof value === 'string') return [[name, value === '' ? '""' : value]];
  const parts =
    typeof value === 'object' && value !== null && depth > 0
      ? Object.entries(value).filter(([, part]) => part !== undefined)
      : [];
  if (parts.length === 0)
    return [
      [name, (JSON.stringify(value, undefined, 1) ?? 'nothing').replace(/\n */g, ' ').replace(/"(\w+)":/g, '$1:')],
    ];
  return parts.flatMap(([key, part]) =>
    flat(Array.isArray(value) ? `${name}[${key}]` : `${name}.${key}`, part, depth - 1),
  );
}
