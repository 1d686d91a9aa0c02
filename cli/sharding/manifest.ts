import { createHash } from 'node:crypto';
import { type Adapter, allCapabilities } from '../../adapters/adapter.ts';
import type { Campaign, CampaignOptions } from '../../engine/index.ts';
import { deviationsOf } from '../../fixtures/deviations/habits/catalog.ts';
import type { Manifest } from '../../fixtures/parts/format.ts';
import { definitionOf } from '../../model/commands/definitions.ts';
import { isDenseKind } from '../../model/commands/kinds.ts';
import { declarationsOf, withDesign } from '../../model/design.ts';
import { laterKinds } from '../../model/editions.ts';
import type { DenseKind } from '../../model/scenario.ts';
import { properties } from '../../properties/catalog.ts';
import { redacted } from '../../reports/redactor.ts';
import { version } from '../../reports/version.ts';
import { knowledgeOf } from '../certifying/deviations.ts';
import type { Custom } from '../customProperties.ts';
import { UsageError } from '../errors.ts';
import type { DrawOptions, ProfileOptions } from '../options.ts';
import { judgedIn, type Only } from '../selecting.ts';
import type { OpenTarget } from '../targets/target.ts';
import { profileValue } from '../values.ts';
import { expectSameRun, type RunSettings } from './files.ts';

const digest = createHash('sha256').update(properties.map(({ id }) => id).join());

/** This kit, as manifests name it. Builds from git share a version, but number their jobs differently if their properties differ. */
export const thisKit = `${version}+${digest.digest('hex').slice(0, 8)}`;

/**
 * Earlier versions whose shards and checkpoints this one can finish. All their builds have the same laws, so they number
 * their jobs alike, and this one still has all their properties. `tools/released/parts.long.test.ts` fails when that is
 * no longer so.
 */
const earlierVersions: readonly string[] = ['0.1.0'];

/** The kit that some work must be of, given the one that it names: this one, or a released one. */
export function expectedKit(manifest: Manifest): string {
  return earlierVersionOf(manifest) === undefined ? thisKit : manifest.kit;
}

/** The version that has done some work, unless it is this one. */
export function earlierVersionOf({ kit }: Manifest): string | undefined {
  return earlierVersions.find((earlier) => kit.startsWith(`${earlier}+`));
}

/** Those versions stored this number where the user had not given `--shrink`. */
const EARLIER_SHRINK = 5000;

/**
 * Which campaign these options mean.
 *
 * @param name the value of `--target`, without a password.
 */
export function manifestOf(
  name: string,
  target: OpenTarget,
  options: DrawOptions & ProfileOptions & Only & Custom,
): Manifest {
  const { profile, suite: suites, seed, runs, length, shrink, only, custom = [] } = options;
  return {
    ...judgedWith(name, target),
    ...(target.baseline && { baseline: target.baseline.target }),
    profile: profile.name,
    suites,
    seed,
    runs,
    length,
    ...(shrink !== undefined && { shrink }),
    ...(only && { only }),
    ...(custom.length > 0 && { customIds: custom.map(({ id }) => id) }),
  };
}

/** The part of a manifest that the kit and the target decide. */
export function judgedWith(
  name: string,
  { adapter }: OpenTarget,
): Pick<Manifest, 'kit' | 'target' | 'title' | 'capabilities' | 'design'> {
  const capabilities = [...adapter.capabilities].sort();
  const design = adapter.inForce?.design;
  return { kit: thisKit, target: name, title: adapter.target, capabilities, ...(design && { design }) };
}

/** The campaign of a manifest, as far as it can be known without its target. */
export function campaignOf(manifest: Manifest, custom?: Custom['custom']): Campaign {
  const { title, capabilities, profile, suites, seed, runs } = manifest;
  const adapter = { target: title, capabilities: new Set(capabilities) };
  return {
    adapter,
    profile: withDesign(profileValue(profile), manifest.design),
    suites,
    properties: judgedIn(suites, { ...manifest, custom }),
    only: manifest.only,
    seed,
    runs,
  };
}

/** The campaign of a manifest on an open target. */
export function campaignOn(adapter: Adapter, manifest: Manifest, custom?: Custom['custom']): CampaignOptions {
  const campaign = campaignOf(manifest, custom);
  const { length, shrink: shrinkExecutions } = manifest;
  const profile = adapter.inForce ?? campaign.profile;
  return { ...campaign, adapter, profile, length, shrinkExecutions, timeLimitMs: undefined, known: knownIn(manifest) };
}

function knownIn({ terms, causes, capabilities }: Manifest): CampaignOptions['known'] {
  if (causes !== undefined) return causes.release === undefined ? [] : deviationsOf(profileValue(causes.release));
  return knowledgeOf(terms?.deviations, new Set(capabilities), new Date()).known;
}

/**
 * Makes sure that some work belongs to a campaign.
 *
 * @param what names the work in the message.
 * @throws UsageError with the first difference.
 */
export function expectSameCampaign(what: string, stored: Manifest, own: Manifest): void {
  // A manifest loses the secrets in the name of its target when it is stored.
  const [found, expected] = [redacted(stored), redacted(own)];
  // Older files do not say their terms, and fit any.
  const hasTerms = found.terms !== undefined && expected.terms !== undefined;
  expectSameRun(what, settingsOf(found, hasTerms), settingsOf(expected, hasTerms));
  const [one, other] = [usedCapabilities(found), usedCapabilities(expected)];
  const uneven = [...one, ...other].filter((each) => one.includes(each) !== other.includes(each));
  if (uneven.length > 0) {
    throw new UsageError(
      `${what} belongs to another campaign: only one of the two targets can do ${uneven.join(', ')}`,
    );
  }
}

/** Earlier kits did not list what only a stepped frontend can do, commands of a later edition under other profiles, or dense ones for other systems. */
function usedCapabilities({ capabilities, profile, target }: Manifest): Manifest['capabilities'] {
  const isDrawn = (kind: DenseKind): boolean => target.startsWith('frontend:') && definitionOf(kind).weight !== 0;
  const used = capabilities.filter((each) => allCapabilities.includes(each) && (!isDenseKind(each) || isDrawn(each)));
  if (profileValue(profile).edition !== undefined) return used;
  return used.filter((each) => !laterKinds.some((kind) => kind === each));
}

function settingsOf(manifest: Manifest, withTerms: boolean): RunSettings {
  const { kit, target, baseline, profile, suites, only, customIds, seed, runs, length, shrink, terms } = manifest;
  // Each machine may run its own copy of a server, at an address of its own. Two running clusters are never the same.
  const isCopy = manifest.capabilities.includes('virtualTime');
  const [anyTarget, anyBaseline] = [target, baseline].map((name) =>
    isCopy ? name?.replace(/^mysql:.*/, 'mysql:') : name,
  );
  const isUsualShrink = earlierVersionOf(manifest) !== undefined && shrink === EARLIER_SHRINK;
  const options = terms && {
    '--without': terms.without.toSorted(),
    '--conventions': terms.conventions,
    '--deviations': terms.deviations,
  };
  return {
    ...{ kit, target: anyTarget, baseline: anyBaseline, profile, suites, only, customIds, seed, runs, length },
    design: manifest.design && declarationsOf(manifest.design),
    shrink: isUsualShrink ? undefined : shrink,
    ...(withTerms && options),
  };
}

/** Whether a campaign on the target can be cut into jobs: the same scenario always goes the same way there. */
export function isDivisible({ adapter, recording }: OpenTarget): boolean {
  return recording === undefined && adapter.capabilities.has('virtualTime');
}

/** @throws UsageError when a campaign on the target cannot be cut into jobs; `what` needs that. */
export function expectDivisible(what: string, target: OpenTarget): void {
  if (isDivisible(target)) return;
  throw new UsageError(
    `${what} needs a target with a virtual clock. To test running clusters for longer, run certify on each with another --seed`,
  );
}
