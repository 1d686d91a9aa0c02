import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { noteSecrets } from '../adapters/secrets/sources.ts';
import { singleUseKinds } from '../adapters/starrocks/live/capabilities.ts';
import { altersUndoably } from '../adapters/starrocks/live/undoableActions.ts';
import { byConventions, designIn, type Fixture, profileNameOf, type Replayable } from '../fixtures/documents.ts';
import { measureReplay } from '../fixtures/measure.ts';
import { expectProfile, readReplayable } from '../fixtures/read.ts';
import { type Evidence, type ReplayFailure, type ReplayResult, replayAny, unjudgedReplay } from '../fixtures/replay.ts';
import { diskFaultsIn } from '../model/commands/unmodelled.ts';
import { withDesign } from '../model/design.ts';
import type { Profile, ProfileName } from '../model/profile.ts';
import { allProperties } from '../properties/catalog.ts';
import type { Property } from '../properties/questions/index.ts';
import { needsDefaultTimings, wasFoundInRealTime } from '../reports/counterexample.ts';
import { openFixtureFolder } from '../reports/folders/fixtures.ts';
import { standardError, withoutSecrets } from '../reports/redactor.ts';
import { PERMISSION_VARIABLE } from '../reports/regression.ts';
import { naming } from '../reports/story/names.ts';
import { plainStyle } from '../reports/style.ts';
import { plain } from '../reports/text.ts';
import { traceBlocks } from '../reports/trace.ts';
import { caseTargetFor } from './cases/targets.ts';
import type { Io } from './context.ts';
import { type CustomOptions, loadCustomProperties } from './customProperties.ts';
import { UsageError } from './errors.ts';
import { closedOnInterrupt } from './interrupt.ts';
import { replayCompared } from './library.ts';
import type { ProgressLine } from './progress.ts';
import { type Saved, type SaveOptions, saveFailure } from './saveFailure.ts';
import { altersOn, replayAlters } from './staging/alters.ts';
import type { Staged, StagingOptions } from './staging/replay.ts';
import { Simulations } from './staging/simulations.ts';
import { corePromises } from './targets/diskFaults.ts';
import type { OpenTarget } from './targets/target.ts';
import type { TargetOptions } from './targets/wishes.ts';

/** How `replayOn` treats a target: the options of the same names of `tabletproof replay`. */
export interface ReplayOnOptions {
  /** What the target promises; what the file says when absent. */
  readonly profile?: ProfileName;
  /** Let the run harm the target: needed for one over MySQL, unless `TABLETPROOF_ALLOW_DESTRUCTIVE` names the target. */
  readonly allowDestructive?: true;
  /** Let a running StarRocks wait less long meanwhile. */
  readonly tune?: true;
  /** Hold the target to the conventions of StarRocks, whatever the file says. */
  readonly conventions?: true;
  /** The module with your own properties. */
  readonly customProperties?: string;
  /** A `faults.yaml`. */
  readonly faults?: string;
}

/**
 * Replays one file in a test, on a target that is named as for `tabletproof replay --target`. For an adapter that the test has made
 * itself there is `executeFixture`.
 *
 * @param source a fixture, a bare scenario or a broken law.
 * @param target for example `memory:slot-kept-on-timeout`, `module:./adapter.ts` or `mysql://root@127.0.0.1:9030/`. Paths in it start
 *   at the working directory, and passwords come from the environment.
 * @throws MissingInputError when the file cannot be read.
 * @throws DataError when it holds nothing that can be replayed.
 * @throws TargetError when the target cannot be reached.
 */
export function replayOn(source: string | URL, target: string, options: ReplayOnOptions = {}): Promise<ReplayResult> {
  noteSecrets({}, [target]);
  return withoutSecrets(() => replayFile(source, target, options));
}

async function replayFile(
  source: string | URL,
  target: string,
  { profile: name, ...treatment }: ReplayOnOptions,
): Promise<ReplayResult> {
  const path = source instanceof URL ? fileURLToPath(source) : source;
  const profile = name === undefined ? {} : { profile: expectProfile(name, 'the options of replayOn()', '/profile') };
  if (treatment.allowDestructive !== true && caseTargetFor(target) === undefined)
    await expectPermission(target, process.env);
  const options = { target, ...treatment, ...profile, allowDestructive: true } as const;
  const [replayed] = (await replayFiles([path], options, { env: process.env })) ?? [];
  if (replayed === undefined) throw new Error(`the replay of ${path} was interrupted`);
  const { path: _path, profile: _profile, notes = [], ...result } = replayed;
  return { ...result, ...(notes.length > 0 && { notes }) };
}

/** @throws UsageError when replaying harms the target, and the environment does not allow that for this very one. */
async function expectPermission(target: string, env: Io['env']): Promise<void> {
  const { name, harm } = (await import('./targets/registry.ts')).parseTarget(target, env);
  if (harm === undefined || env[PERMISSION_VARIABLE] === name) return;
  throw new UsageError(
    `testing ${name} ${harm}. Run the tests with ${PERMISSION_VARIABLE}=${name} to allow that, as --allow-destructive does`,
  );
}

/** What one replay came to, and by which profile. */
export type Replayed = ReplayResult & Saved & Staged & { readonly profile?: string };

/** The options of `replay`. */
export type ReplayOptions = TargetOptions &
  SaveOptions &
  StagingOptions &
  CustomOptions & {
    readonly profile?: Profile;
    readonly conventions?: true;
    readonly harm?: boolean;
    readonly simulate?: boolean;
  };

/** The same, with the file. */
export type ReplayedFile = Replayed & { readonly path: string };

/** Where the command line runs. A test has no terminal, and leaves interrupts to its runner. */
export type Place = Pick<Io, 'env'> & { readonly terminal?: Io['stderr']; readonly progress?: ProgressLine };

type SharedPlace = Place & { readonly simulations: Simulations };

/** Replays files on the target of these options, for the command and for tests. Gives undefined after Ctrl-C. */
export async function replayFiles(
  paths: readonly string[],
  options: ReplayOptions,
  place: Place,
): Promise<readonly ReplayedFile[] | undefined> {
  const entry = caseTargetFor(options.target);
  if (entry !== undefined) return (await import('./cases/replay.ts')).replayCases(entry, paths, options, place);
  // All files are read before any of them is run, so that a broken one costs nothing.
  const inputs = paths.map((path) => ({ path, replayable: readReplayable(path) }));
  const simulations = new Simulations();
  const results: ReplayedFile[] = [];
  try {
    for (const { path, replayable } of inputs) {
      place.progress?.show(`${results.length + 1}/${inputs.length} ${path}`);
      results.push({ path, ...(await replayNamed(path, replayable, options, { ...place, simulations })) });
    }
  } finally {
    await simulations.close();
  }
  return results;
}

async function replayNamed(
  path: string,
  replayable: Replayable,
  options: ReplayOptions,
  place: SharedPlace,
): Promise<Replayed> {
  // The profile of a release would take the bugs of that release for granted, so the file's holds unless the user names another.
  const profile = options.profile ?? expectProfile(profileNameOf(replayable), path, '/profile');
  const judging = { properties: [...allProperties, ...(await loadCustomProperties(options))], profile };
  const replayed = await (replayable.form !== 'law' && needsStaging(replayable.fixture, options)
    ? staged(replayable.fixture, judging, options, place)
    : replayAsItIs(replayable, judging, options, place));
  return { ...replayed, profile: profile.name };
}

type Judging = { readonly properties: readonly Property[]; readonly profile: Profile };

/** A finding of a running cluster needs no simulation to say what it is about. Nor does one with faults of disks, whose waits are real. */
function needsStaging({ properties, scenario, story = '' }: Fixture, { target, save }: ReplayOptions): boolean {
  const isOfRunning = /\b(?:cluster|containers|mysql):/.test(story);
  return (
    target.startsWith('cluster:') &&
    save === undefined &&
    diskFaultsIn(scenario).length === 0 &&
    ((properties.length > 0 && !isOfRunning) || scenario.commands.some(({ do: kind }) => singleUseKinds.includes(kind)))
  );
}

async function staged(
  fixture: Fixture,
  judging: Judging,
  options: ReplayOptions,
  { terminal, simulations }: SharedPlace,
): Promise<Replayed> {
  const { clusterNamed } = await import('./targets/cluster.ts');
  const { replayStaged } = await import('./staging/replay.ts');
  const properties = judging.properties.filter(({ id }) => fixture.properties.includes(id));
  const absent = fixture.properties.find((id) => !properties.some((each) => each.id === id));
  if (absent !== undefined) return unjudgedReplay(`it is about ${absent}, whose definition is missing`);
  const tell = (line: string): void => void terminal?.write(`${plain(`${fixture.id}: ${line}`, 1_000)}\n`);
  const { trialFiles } = await import('./staging/confirm.ts');
  using folder = options.out ? openFixtureFolder(join(options.out, fixture.id), Object.values(trialFiles)) : undefined;
  return await replayStaged(
    { ...judging, fixture, folder, simulations, properties, cluster: clusterNamed(options.target), tell },
    options,
  );
}

async function openFor(
  replayable: Replayable,
  profile: Profile,
  options: ReplayOptions,
  { env, terminal = standardError }: SharedPlace,
): Promise<OpenTarget> {
  // Tests that judge adapters of their own only, need not load what reaches the others.
  const { openTarget, parseTarget } = await import('./targets/registry.ts');
  const { wishesOf } = await import('./targets/wishes.ts');
  const fixture = replayable.form === 'law' ? undefined : replayable.fixture;
  const spec = parseTarget(options.target, env);
  const diskFaults = fixture === undefined ? [] : diskFaultsIn(fixture.scenario);
  // The reference takes any design. Every other target says for itself which it has.
  const isModel = options.target === 'memory' || options.target.startsWith('memory:');
  return openTarget(
    spec,
    withDesign(profile, isModel ? designIn(replayable) : undefined),
    options.allowDestructive === true,
    {
      ...(await wishesOf(options, env)),
      ...(spec.diskFaults && diskFaults.length > 0 && { diskFaults, only: corePromises }),
      isProfileGiven: true,
      topology: fixture?.scenario.topology,
      mustRepeat: fixture?.compared !== undefined,
      hasSharedData: fixture?.scenario.topology.sharedData !== undefined,
      wasInRealTime: options.save === undefined && fixture !== undefined && wasFoundInRealTime(fixture),
      needsDefaultTimings: fixture !== undefined && needsDefaultTimings(fixture),
      mayAlter: fixture !== undefined && altersUndoably(fixture.scenario.commands),
      terminal,
    },
  );
}

async function replayAsItIs(
  replayable: Replayable,
  { properties, profile }: Judging,
  options: ReplayOptions,
  place: SharedPlace,
): Promise<Replayed> {
  const opening = openFor(replayable, profile, options, place);
  const { adapter, close } = await (place.terminal === undefined ? opening : closedOnInterrupt(opening));
  let evidence: Evidence | undefined;
  const follow = (seen: Evidence): void => {
    evidence = seen;
  };
  try {
    const judging = { properties, profile: adapter.inForce ?? profile };
    const { verdict, failures, notes, reason } = await (replayable.form !== 'law' &&
    altersOn(adapter, replayable.fixture)
      ? replayAlters(replayable.fixture, adapter, judging.profile)
      : replayAny(
          options.conventions ? byConventions(replayable) : replayable,
          adapter,
          judging.properties,
          judging.profile,
          options.trace && follow,
          replayCompared,
        ));
    const measured = await (options.save === undefined
      ? measureReplay(replayable, options.harm === true ? failures : [], adapter, judging)
      : saveFailure(replayable, failures, { ...judging, adapter }, options));
    const named = evidence?.form === 'scenario' ? naming(evidence.timeline?.aliases ?? []) : (text: string) => text;
    const shown = (failure: ReplayFailure): ReplayFailure => ({ ...failure, message: named(failure.message) });
    return {
      verdict,
      failures: failures.map(shown),
      ...(notes === undefined ? {} : { notes: notes.map(shown) }),
      ...(reason === undefined ? {} : { reason: named(reason) }),
      ...measured,
      ...(options.trace === undefined ? {} : { trace: traceText(evidence) }),
    };
  } finally {
    await close();
  }
}

function traceText(evidence: Evidence | undefined): string {
  return evidence === undefined ? 'Nothing was run.' : traceBlocks(evidence, plainStyle).join('\n');
}
