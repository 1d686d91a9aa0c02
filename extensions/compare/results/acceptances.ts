import { carriesOut } from '../../../adapters/adapter.ts';
import type { Scenario } from '../../../model/scenario.ts';
import type { Sides } from '../bases.ts';
import type { Build } from '../traces/build.ts';
import { digestOf } from '../traces/state.ts';
import type { Acceptance, Symptom } from '../types.ts';

/** What accepts this symptom. */
export function acceptanceOf({ kind, example }: Symptom): Acceptance {
  if (example === undefined) return { kind };
  return { kind, example: { base: example.base.digest, target: example.target.digest, scenario: example.scenario } };
}

/** Those whose example still goes as it did. So an entry lapses when the change grows, and when the base has it too. */
export async function holdingOf(
  accepted: readonly Acceptance[],
  { base, target }: Sides,
  laws: readonly Symptom[],
): Promise<Acceptance[]> {
  const holds = async ({ kind, example }: Acceptance): Promise<boolean> => {
    if (isAboutUpgrade(kind)) return true;
    if (example === undefined) return laws.some((law) => law.kind === kind && law.breaks.length === 0);
    const isBaseAlike = base === undefined || (await digestOn(base, example.scenario, kind)) === example.base;
    return isBaseAlike && (await digestOn(target, example.scenario, kind)) === example.target;
  };
  const holding: Acceptance[] = [];
  for (const acceptance of accepted) if (await holds(acceptance)) holding.push(acceptance);
  return holding;
}

/** Whether this very symptom is accepted. A broken promise never is. */
export function isAccepted({ kind, breaks, example }: Symptom, holding: readonly Acceptance[]): boolean {
  return (
    breaks.length === 0 && holding.some((each) => each.kind === kind && each.example?.target === example?.target.digest)
  );
}

async function digestOn(build: Build, scenario: Scenario, kind: string): Promise<string | undefined> {
  if (!scenario.commands.every((command) => carriesOut(build.adapter, command))) return undefined;
  return digestOf((await build.run(scenario)).at(scenario.commands.length), kind);
}

/** Whether this is the kind of an incompatibility. */
export function isAboutUpgrade(kind: string): boolean {
  return /^(up|down)grade: /.test(kind);
}
