import type { Facts } from '../../properties/questions/index.ts';

/** A failure or a counterexample, which stands for all occurrences of its kind. */
interface Occurring {
  readonly circumstances?: readonly Facts[];
}

/** The first, standing for the occurrences of the other as well. The order of the circumstances does not tell which came first. */
export function joined<Kept extends Occurring>(kept: Kept, other: Occurring | undefined): Kept {
  if (other?.circumstances === undefined) return kept;
  const all = new Map([...(kept.circumstances ?? []), ...other.circumstances].map((facts) => [keyOf(facts), facts]));
  if (all.size === kept.circumstances?.length) return kept;
  const sorted = [...all].sort(([one], [another]) => (one < another ? -1 : 1));
  return { ...kept, circumstances: sorted.map(([, facts]) => facts) };
}

function keyOf(facts: Facts): string {
  return JSON.stringify(facts, Object.keys(facts).sort());
}
