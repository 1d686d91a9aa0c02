import { type Adapter, carriesOut } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { wait } from '../../../model/commands/script.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { countOf } from '../../../model/util/lists.ts';
import { newJudge } from '../../running/checker/judge.ts';
import { interruption, runAsync, runSync } from '../../running/execute.ts';
import type { LastingHarm } from '../../running/findings.ts';
import { type Counterexample, harmLevels } from '../../running/findings.ts';
import { withOtherDecisions } from '../../tolerating/accusations.ts';
import type { Inquiry, Symptom } from './inquiry.ts';
import { sharedDataInquiry } from './sharedData.ts';
import { tabletInquiry } from './tablets.ts';

/** Nothing is called stuck or lost before it has had twenty more minutes, and twice the time that a correct system needs. */
const PATIENCE_MS = 1_200_000;
/** So many symptoms stay with a finding. */
const MOST_SYMPTOMS = 4;

/** A scenario that goes on after its end, and the place of its last wait. */
interface Continued {
  readonly scenario: Scenario;
  readonly waited: number;
}

/**
 * Runs a scenario, ends every fault, waits, and asks the cluster for its rows, its health and a new load. What the reference suffers
 * too is the doing of the scenario, and does not count.
 *
 * @returns undefined where time passes by itself, or the target does not get through the questions.
 */
export async function measureHarm(
  adapter: Adapter,
  scenario: Scenario,
  profile: Profile,
): Promise<LastingHarm | undefined> {
  if (!adapter.capabilities.has('virtualTime') || !adapter.capabilities.has('advance')) return undefined;
  const usualMs = recoveryMs(adapter, scenario, profile);
  const after = (...waitsMs: readonly number[]) =>
    harmAfter(adapter, profile, continued(adapter, scenario, waitsMs), waitsMs);
  const soon = await after(usualMs);
  return soon === undefined || soon.level === 'healed' ? soon : after(usualMs, Math.max(PATIENCE_MS, 2 * usualMs));
}

/** How long the target may need to recover from a scenario, by what it promises or by what its release does. */
export function recoveryMs({ behaviour }: Adapter, scenario: Scenario, profile: Profile): number {
  return Math.max(...[profile, behaviour ?? profile].map(inquiryInto(scenario).recoveryMs));
}

function inquiryInto({ topology }: Scenario): Inquiry {
  return topology.sharedData === undefined ? tabletInquiry : sharedDataInquiry;
}

/** Between two waits each table gets a load, since only that makes some damage show, or go away. */
function continued(adapter: Adapter, scenario: Scenario, waitsMs: readonly number[]): Continued {
  const inquiry = inquiryInto(scenario);
  const label = labelsAfter(scenario);
  const possible = (commands: readonly Command[]) => commands.filter((command) => carriesOut(adapter, command));
  const ends = new Map(inquiry.endsOfFaults(scenario).map((command) => [JSON.stringify(command), command]));
  const waits = waitsMs.flatMap((ms, nth) => [...(nth === 0 ? [] : inquiry.loads(scenario, label)), wait(ms)]);
  const recovery = [...scenario.commands, ...possible([...ends.values(), ...waits])];
  const commands = [...recovery, ...possible([...inquiry.reads(scenario), ...inquiry.loads(scenario, label)])];
  return { scenario: { ...scenario, commands }, waited: recovery.length - 1 };
}

function labelsAfter({ commands }: Scenario): () => string {
  const used = new Set(commands.flatMap((command) => ('load' in command ? [command.load] : [])));
  let nth = used.size;
  return () => {
    do nth += 1;
    while (used.has(`l${nth}`));
    return `l${nth}`;
  };
}

async function harmAfter(
  adapter: Adapter,
  profile: Profile,
  run: Continued,
  waitsMs: readonly number[],
): Promise<LastingHarm | undefined> {
  const all = await symptomsOf(adapter, profile, run);
  if (all === undefined) return undefined;
  const own = all.length === 0 ? [] : await ownAmong(all, profile, run);
  const losses = own.filter(({ isLoss }) => isLoss === true);
  return {
    level: losses.length > 0 ? 'lost for good' : own.length > 0 ? 'stuck' : 'healed',
    waitedSeconds: waitsMs.reduce((sum, ms) => sum + Math.ceil(ms / 1000), 0),
    symptoms: [...new Set([...losses, ...own].map(({ text }) => text))].slice(0, MOST_SYMPTOMS),
    ...(own.length < all.length ? { hasUnavoidable: true } : {}),
  };
}

/** The reference puts its replicas elsewhere, so symptoms are compared by how many of a kind each table has. */
async function ownAmong(all: readonly Symptom[], profile: Profile, run: Continued): Promise<readonly Symptom[]> {
  const count = (symptoms: readonly Symptom[], { key }: Symptom): number =>
    countOf(symptoms, (each) => each.key === key);
  let own = all.filter(({ isInevitable }) => isInevitable !== true);
  for (const scenario of withOtherDecisions(run.scenario)) {
    if (own.length === 0) break;
    const shared = (await symptomsOf(memoryAdapter(profile), profile, { ...run, scenario })) ?? [];
    own = own.filter((symptom) => count(all, symptom) > count(shared, symptom));
  }
  return own;
}

async function symptomsOf(
  adapter: Adapter,
  profile: Profile,
  { scenario, waited }: Continued,
): Promise<readonly Symptom[] | undefined> {
  let symptoms: readonly Symptom[] | undefined;
  const examiner = inquiryInto(scenario).examiner(waited, scenario.commands.length - 1, (told) => {
    symptoms = told;
  });
  const judge = newJudge([examiner], profile);
  const interrupted = await interruption(async () =>
    adapter.mode === 'sync' ? runSync(adapter, scenario, judge) : runAsync(adapter, scenario, judge),
  );
  return interrupted === undefined ? symptoms : undefined;
}

/** Sorts the most harmful first. What was not measured may be anything, and stands before what has healed. */
export function harmRank({ harm }: Pick<Counterexample, 'harm'>): number {
  return harm === undefined ? harmLevels.indexOf('healed') - 0.5 : harmLevels.indexOf(harm.level);
}
