import { fileURLToPath } from 'node:url';
import { byConventions, profileNameOf, type Replayable } from '../fixtures/documents.ts';
import { measureReplay } from '../fixtures/measure.ts';
import { expectProfile, readReplayable } from '../fixtures/read.ts';
import { type Evidence, type ReplayFailure, type ReplayResult, replayAny } from '../fixtures/replay.ts';
import type { Profile, ProfileName } from '../model/profile.ts';
import { allProperties } from '../properties/catalog.ts';
import { needsDefaultTimings, wasFoundInRealTime } from '../reports/counterexample.ts';
import { PERMISSION_VARIABLE } from '../reports/regression.ts';
import { naming } from '../reports/story/names.ts';
import { plainStyle } from '../reports/style.ts';
import { traceBlocks } from '../reports/trace.ts';
import type { Io } from './context.ts';
import { type CustomOptions, loadCustomProperties } from './customProperties.ts';
import { UsageError } from './errors.ts';
import { type Saved, type SaveOptions, saveFailure } from './saveFailure.ts';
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
export async function replayOn(
  source: string | URL,
  target: string,
  { profile: name, ...treatment }: ReplayOnOptions = {},
): Promise<ReplayResult> {
  const path = source instanceof URL ? fileURLToPath(source) : source;
  const profile = name === undefined ? {} : { profile: expectProfile(name, 'the options of replayOn()', '/profile') };
  const replayable = readReplayable(path);
  if (treatment.allowDestructive !== true) await expectPermission(target, process.env);
  return replayNamed(path, replayable, { target, ...treatment, ...profile, allowDestructive: true }, process.env);
}

/** @throws UsageError when replaying harms the target, and the environment does not allow that for this very one. */
async function expectPermission(target: string, env: Io['env']): Promise<void> {
  const { name, harm } = (await import('./targets/registry.ts')).parseTarget(target, env);
  if (harm === undefined || env[PERMISSION_VARIABLE] === name) return;
  throw new UsageError(
    `testing ${name} ${harm}. Run the tests with ${PERMISSION_VARIABLE}=${name} to allow that, as --allow-destructive does`,
  );
}

/** What one replay came to, and where it was asked for, what happened step by step. */
export type Replayed = ReplayResult & Saved & { readonly trace?: string };

/** Replays what a file holds on the target of these options; what the target says is shown without its secrets. */
export async function replayNamed(
  path: string,
  replayable: Replayable,
  options: TargetOptions &
    SaveOptions &
    CustomOptions & {
      readonly profile?: Profile;
      readonly trace?: true;
      readonly conventions?: true;
      readonly harm?: boolean;
    },
  env: Io['env'],
  terminal: Io['stderr'] = process.stderr,
): Promise<Replayed> {
  // Tests that judge adapters of their own only, need not load what reaches the others.
  const { openTarget, parseTarget } = await import('./targets/registry.ts');
  const { wishesOf } = await import('./targets/wishes.ts');
  const profile = options.profile ?? expectProfile(profileNameOf(replayable), path, '/profile');
  const hasSharedData = replayable.form !== 'law' && replayable.fixture.scenario.topology.sharedData !== undefined;
  const mustRepeat = replayable.form !== 'law' && replayable.fixture.compared !== undefined;
  const isProfileGiven = options.profile !== undefined || mustRepeat;
  const wasInRealTime =
    options.save === undefined && replayable.form !== 'law' && wasFoundInRealTime(replayable.fixture);
  const wishes = {
    ...(await wishesOf(options, env)),
    isProfileGiven,
    mustRepeat,
    hasSharedData,
    wasInRealTime,
    needsDefaultTimings: replayable.form !== 'law' && needsDefaultTimings(replayable.fixture),
    terminal,
  };
  const custom = await loadCustomProperties(options);
  const spec = parseTarget(options.target, env);
  const { adapter, redact, close } = await openTarget(spec, profile, options.allowDestructive === true, wishes);
  let evidence: Evidence | undefined;
  const follow = (seen: Evidence): void => {
    evidence = seen;
  };
  try {
    const judging = { properties: [...allProperties, ...custom], profile: adapter.inForce ?? profile };
    const { verdict, failures, notes, reason } = await replayAny(
      options.conventions ? byConventions(replayable) : replayable,
      adapter,
      judging.properties,
      judging.profile,
      options.trace && follow,
    );
    const measured = await (options.save === undefined
      ? measureReplay(replayable, options.harm === true ? failures : [], adapter, judging)
      : saveFailure(replayable, failures, { ...judging, adapter, redact }, options));
    const named = evidence?.form === 'scenario' ? naming(evidence.timeline?.aliases ?? []) : (text: string) => text;
    const shown = (failure: ReplayFailure): ReplayFailure => ({ ...failure, message: named(redact(failure.message)) });
    return {
      verdict,
      failures: failures.map(shown),
      ...(notes === undefined ? {} : { notes: notes.map(shown) }),
      ...(reason === undefined ? {} : { reason: named(redact(reason)) }),
      ...measured,
      ...(measured.harm && { harm: { ...measured.harm, symptoms: measured.harm.symptoms.map(redact) } }),
      ...(options.trace === undefined ? {} : { trace: redact(traceText(evidence)) }),
    };
  } finally {
    await close();
  }
}

function traceText(evidence: Evidence | undefined): string {
  return evidence === undefined ? 'Nothing was run.' : traceBlocks(evidence, plainStyle).join('\n');
}
