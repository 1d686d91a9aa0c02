import type { Adapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { flawOfAdapter } from '../../adapters/module/form.ts';
import { withUserCode } from '../../adapters/module/userCode.ts';
import type { CampaignOptions, CampaignResult } from '../../engine/index.ts';
import {
  campaignDefaults,
  drawableSuites,
  holding,
  judgedWithList,
  runCampaign,
  suitesForTarget,
} from '../../engine/index.ts';
import { readDeviations } from '../../fixtures/deviations/read.ts';
import { shippedDeviationsFile } from '../../fixtures/deviations/shipped.ts';
import { listFor } from '../../fixtures/deviations/stepped.ts';
import { expectProfile } from '../../fixtures/read.ts';
import type { Profile } from '../../model/profile.ts';
import { propertiesWithSafety } from '../../properties/catalog.ts';
import type { Property, Suite } from '../../properties/questions/index.ts';
import { isCheckedIn } from '../../properties/selection.ts';
import { campaignDocument } from '../campaign/document.ts';
import { articleOf } from '../document/article.ts';
import { writeDocument } from '../document/folder.ts';
import { articlePage } from '../document/page.ts';
import { type Findings, findingsOf } from '../findings.ts';
import { openReport } from '../folders/report.ts';
import { namedByAdapter } from '../namedTarget.ts';
import { isMainPromise } from '../outline/promises.ts';
import type { ConformanceSettings } from './options.ts';
import { withOutOfReach } from './reach.ts';

/** Connecting may start a whole cluster. */
const CONNECTING_MINUTES = 10;

/** The entry point passes in its own, which can load extensions. */
export type RunCampaign = (options: CampaignOptions) => Promise<CampaignResult>;

/**
 * Judges the system by some properties and writes a report.
 *
 * @throws TargetError when it cannot be reached.
 * @throws DataError, MissingInputError when the known deviations cannot be read.
 * @throws OutputError when the report cannot be written.
 */
export async function judge(
  options: ConformanceSettings & { readonly out: string },
  suites: readonly Suite[],
  properties: readonly Property[],
  run: RunCampaign = runCampaign,
): Promise<Findings> {
  const profile = profileOf(options);
  using folder = openReport(options.out, ['report.html']);
  const adapter = await adapterOf(options, profile);
  try {
    const campaign = campaignOf(options, adapter, profile, suites, properties);
    const result = withNamedPromises(await judged(options, campaign, run), options);
    const findings = findingsOf(result, {
      out: folder.path,
      named: namedByAdapter({ ...result, target: options.replayTarget ?? result.target }),
      complete: true,
      date: new Date(),
      inForce: adapter.inForce,
    });
    const document = campaignDocument(findings);
    writeDocument(document, new Map([['report.html', articlePage(articleOf(document))]]));
    return findings;
  } finally {
    if (adapter.mode === 'async') await adapter.close();
  }
}

/** A subject's main promise that the user has named must be checked, as if its subject had been chosen. */
function withNamedPromises(result: CampaignResult, { properties = [] }: ConformanceSettings): CampaignResult {
  const named = properties.map((id) => id.trim().toUpperCase());
  return {
    ...result,
    properties: result.properties.map((each) =>
      named.includes(each.id) && isMainPromise(each) ? { ...each, isMain: true } : each,
    ),
  };
}

/** The profile that the options name. */
export function profileOf({ profile = 'documented-3.4' }: ConformanceSettings): Profile {
  return expectProfile(profile, 'the options of conformance()', '/profile');
}

async function adapterOf({ adapter }: ConformanceSettings, profile: Profile): Promise<Adapter> {
  if (adapter === undefined) return memoryAdapter(profile);
  const made = typeof adapter === 'function' ? await connectedInTime(adapter(profile)) : adapter;
  const flaw = flawOfAdapter(made);
  if (flaw !== undefined) throw new TypeError(`the option adapter gives no adapter: ${flaw}`);
  return withUserCode(made);
}

async function connectedInTime(connecting: Adapter | Promise<Adapter>): Promise<Adapter> {
  let timer: NodeJS.Timeout | undefined;
  const overdue = new Promise<never>((_, reject) => {
    const giveUp = () => reject(new Error(`the option adapter gave no adapter within ${CONNECTING_MINUTES} minutes`));
    timer = setTimeout(giveUp, CONNECTING_MINUTES * 60_000);
  });
  try {
    return await Promise.race([connecting, overdue]);
  } finally {
    clearTimeout(timer);
  }
}

function campaignOf(
  options: ConformanceSettings,
  adapter: Adapter,
  profile: Profile,
  declared: readonly Suite[],
  tested: readonly Property[],
): CampaignOptions {
  // The tests were declared before the system could say that it has fewer suites.
  const wanted = suitesForTarget(adapter, declared, options.suites !== undefined);
  const properties = wanted === declared ? tested : judgedAmong(tested, wanted);
  const suites = options.suites === undefined ? drawableSuites(wanted, adapter.capabilities) : wanted;
  if (
    options.ownCommands !== undefined &&
    !(adapter.capabilities.has('advance') && adapter.capabilities.has('virtualTime'))
  )
    throw new RangeError('ownCommands need a system with the capabilities advance and virtualTime');
  return {
    adapter,
    profile: adapter.inForce ?? profile,
    suites,
    properties: properties.filter((each) => suites.includes(each.suite) || !wanted.includes(each.suite)),
    only:
      (options.properties ?? []).length + (options.clauses ?? []).length > 0 ? tested.map(({ id }) => id) : undefined,
    runs: options.runs ?? campaignDefaults.runs,
    length: options.length ?? campaignDefaults.length,
    seed: options.seed ?? campaignDefaults.seed,
    shrinkExecutions: options.shrinkExecutions,
    bail: options.bail ?? true,
    shrinksOnlyFirst: options.bail ?? true,
    timeLimitMs: options.timeLimitMs,
    ownCommands: options.ownCommands,
    conventions: options.conventions,
  };
}

function judgedAmong(properties: readonly Property[], suites: readonly Suite[]): readonly Property[] {
  const builtIn = propertiesWithSafety(suites);
  return properties.filter((each) => isCheckedIn(each, suites) || builtIn.includes(each));
}

async function judged(
  options: ConformanceSettings,
  campaign: CampaignOptions,
  run: RunCampaign,
): Promise<CampaignResult> {
  if (options.deviations === undefined) return withOutOfReach(await run(campaign), campaign);
  const list = readDeviations(shippedDeviationsFile(options.deviations) ?? options.deviations);
  const deviations = listFor(campaign.adapter.target, list);
  const today = options.today ?? new Date().toISOString().slice(0, 'YYYY-MM-DD'.length);
  const { capabilities } = campaign.adapter;
  const result = await run({ ...campaign, known: holding(deviations, capabilities, today) });
  return judgedWithList(await withOutOfReach(result, campaign), deviations, { today, complete: true, capabilities });
}
