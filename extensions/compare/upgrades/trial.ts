import { allowsHandover, type MetadataForm, metadataForms } from '../../../adapters/adapter.ts';
import { cutAfter } from '../../../engine/scenarios/edits.ts';
import type { Scenario } from '../../../model/scenario.ts';
import type { Schedule } from '../../simulation/virtualTime/schedules.ts';
import type { Pair } from '../traces/pair.ts';
import type { Trace } from '../traces/trace.ts';
import { type Both, comparedPromises, opposite, type Side, type StepFailure } from '../types.ts';
import { type Flaw, flawsIn, type Trio } from './readings.ts';
import { restoreFlaws } from './restore.ts';
import { failuresAfter, haveSameBackends } from './takeOver.ts';

/** A scenario in whose first change of the leader the builds exchange their metadata. */
export interface Plan {
  readonly scenario: Scenario;
  readonly startsFrom: MetadataForm;
  readonly schedule?: Schedule;
}

/** A plan, and what both builds did in it with their own metadata. */
export interface UpgradeTrial extends Plan {
  readonly own: Both<Trace>;
}

/** A promise about upgrades that is broken. */
export type UpgradeFailure = StepFailure & Flaw;

/** What has come of giving one build the other's metadata. */
export interface Exchange {
  readonly hasTakenOver: boolean;
  readonly failures: readonly UpgradeFailure[];
}

/** The index of the command in which the metadata is exchanged; -1 if there is none. */
export function handoverIn({ commands }: Scenario): number {
  return commands.findIndex(allowsHandover);
}

/** Runs both builds with their own metadata. A restore boots a JVM, so theirs is left for when it is needed. */
export async function trialOf(pair: Pair, plan: Plan): Promise<UpgradeTrial> {
  const { startsFrom, schedule } = plan;
  const scenario = hasRestore(plan.scenario) ? cutAfter(plan.scenario, handoverIn(plan.scenario)) : plan.scenario;
  return { ...plan, own: await pair.both((build) => build.handOver({ scenario, schedule, handover: { startsFrom } })) };
}

/** Runs one build again, with the other's metadata. Undefined if that cannot be tried. */
export async function exchanged(
  pair: Pair,
  { scenario, startsFrom, schedule, own }: UpgradeTrial,
  side: Side,
  isFresh = false,
): Promise<Exchange | undefined> {
  const [index, writer, reader] = [handoverIn(scenario), own[opposite[side]], own[side]];
  const [written, read] = [writer.handover, reader.handover];
  if (written === undefined || read === undefined) return undefined;
  const canGoOn = scenario.topology.sharedData === undefined ? haveSameBackends(own, index) : hasRestore(scenario);
  const fits = written.isAdopted && read.isAdopted && canGoOn;
  const mixed = await pair[side].handOver({
    ...{ scenario: fits ? scenario : cutAfter(scenario, index), schedule, isFresh },
    handover: { metadata: written.metadata, startsFrom: fits ? startsFrom : undefined },
  });
  const { handover } = mixed;
  if (handover === undefined) return undefined;
  const ofReading = metadataForms.flatMap((form) =>
    flawsIn({ writer: written[form], reader: read[form], mixed: handover[form] }).map((flaw) => ({
      ...{ ...flaw, property: comparedPromises[form].id, index },
      message: `when the ${side} reads the ${opposite[side]}'s ${form}, ${flaw.message}`,
    })),
  );
  if (!fits || !handover.isAdopted) return { hasTakenOver: false, failures: ofReading };
  if (hasRestore(scenario))
    return {
      hasTakenOver: true,
      failures: [...ofReading, ...(await unrestored(pair, scenario, side, { writer, mixed }))],
    };
  const ofLeading = failuresAfter(index, { writer, reader, mixed }).map((each) => ({
    ...{ ...each, property: comparedPromises.takeOver.id },
    message: `once the ${side} leads from the ${opposite[side]}'s ${startsFrom}: ${each.message}`,
  }));
  return { hasTakenOver: true, failures: [...ofReading, ...ofLeading] };
}

/** Whether the other build goes on from a snapshot. */
export function hasRestore({ commands }: Scenario): boolean {
  return commands.some((command) => command.do === 'restore');
}

/** What fails with the other build's snapshot, and on neither build with its own. */
async function unrestored(
  pair: Pair,
  scenario: Scenario,
  side: Side,
  { writer, mixed }: Omit<Trio<Trace>, 'reader'>,
): Promise<UpgradeFailure[]> {
  const index = handoverIn(scenario);
  const flaws = restoreFlaws(scenario, index, writer, mixed);
  if (flaws.length === 0) return [];
  const own = await pair.both((build) => build.run(scenario));
  const known = [own.base, own.target].flatMap((trace) => restoreFlaws(scenario, index, trace, trace));
  return flaws
    .filter(({ kind }) => !known.some((each) => each.kind === kind))
    .map((flaw) => ({
      ...{ ...flaw, property: comparedPromises.restore.id },
      message: `when the ${side} restores the ${opposite[side]}'s snapshot: ${flaw.message}`,
    }));
}
