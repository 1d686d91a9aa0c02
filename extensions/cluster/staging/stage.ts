import type { Adapter } from '../../../adapters/adapter.ts';
import type { Failure } from '../../../engine/running/checker/judge.ts';
import type { LastingHarm } from '../../../engine/running/findings.ts';
import type { Scenario } from '../../../model/scenario.ts';
import {
  type Aftermath,
  aftermathOn,
  type ClientSymptom,
  checkBrokenBy,
  isLoss,
  type Played,
} from '../../../properties/core/index.ts';
import { propertyOfCheck } from '../../../properties/incidents.ts';
import { Performance } from './performance.ts';
import { type Judging, Player } from './player.ts';
import type { Rehearsal } from './rehearsal.ts';

/** What has come of a finding on a real cluster. */
export interface Staging {
  readonly result: 'reproduced' | 'not reproduced' | 'cannot be staged';
  /** What was seen, or what stood in the way. */
  readonly reason: string;
  /** Of the fixture's properties, by the places of its commands. */
  readonly failures: readonly Failure[];
  /** Only the simulation fails. Either it is wrong, or the bug needs a moment that no view shows, and the cluster has missed that. */
  readonly isDisputed?: true;
  /** Absent unless the scenario has run to its end. */
  readonly run?: StagedRun;
}

/** What was done to the cluster, with its own names of backends. */
export interface StagedRun extends Aftermath {
  /** `isAwaited` marks the waits for a situation that the failure needs. */
  readonly steps: readonly (Played & { readonly isAwaited: boolean })[];
  readonly harm: LastingHarm;
  /** What has shown the finding to a client, here and in the simulation. */
  readonly proof: ClientSymptom | undefined;
}

const MOST_SYMPTOMS = 4;

/** A staging that has come to nothing, for this reason. */
export function unstaged(reason: string): Staging {
  return { result: 'cannot be staged', reason, failures: [] };
}

/** Why no run on a real cluster could show the failure of a rehearsal; undefined when one could. */
export function whyInvisible(rehearsal: Rehearsal): string | undefined {
  const { failure, isInViews } = rehearsal;
  const { atOnce, lasting } = expectedOf(rehearsal);
  if (failure === undefined || isInViews || atOnce.length + lasting.length > 0) return undefined;
  return `${failure.property} (${failure.kind}) shows only inside the simulation: no view, query or load of the kit shows it there`;
}

/**
 * Brings a cluster into the situations of a rehearsal, and looks whether it fails alike.
 * @throws TargetError when the conversation breaks
 */
export function stage(cluster: Adapter, scenario: Scenario, judging: Judging, rehearsal: Rehearsal): Promise<Staging> {
  return Player.on(cluster, scenario, judging, async (player) => {
    const performance = new Performance(player, scenario.topology);
    const failures: Failure[] = [];
    // Without a failure, what the last waits bring is the result of the scenario, and no situation for it.
    const failedAt = rehearsal.failure?.index ?? scenario.commands.findLastIndex((each) => each.do !== 'advance') + 1;
    let [preparing, isJudged] = [0, !rehearsal.isInViews];
    for (const [index, cue] of rehearsal.cues.entries()) {
      const { exercised } = player;
      const departure = await performance.follow(cue);
      failures.push(...player.failures.slice(failures.length).map((failure) => ({ ...failure, index })));
      // From the failing command on, a cluster without the bug must go another way.
      const isNeeded = failures.length === 0 && index < failedAt;
      isJudged ||= index === failedAt && player.exercised > exercised;
      if (index <= failedAt) preparing = player.steps.length;
      if (departure !== undefined && isNeeded)
        return unstaged(`command ${index + 1} (${cue.command.do}): ${departure}`);
    }
    const steps = player.steps.map((step, nth) => ({
      ...step,
      isAwaited: nth < preparing && performance.awaited.has(nth),
    }));
    const aftermath = await aftermathOn(player, cluster, judging.profile);
    const run = { ...aftermath, steps, harm: harmOf(aftermath, rehearsal.harm), proof: proofIn(aftermath, rehearsal) };
    const staging = { ...conclusion(failures, run, rehearsal), run };
    if (staging.failures.length > 0 || rehearsal.failure === undefined) return staging;
    if (!isJudged)
      return unstaged(`command ${failedAt + 1}: ${rehearsal.failure.property} could not be checked at that moment`);
    const load = unwrittenLoadIn(scenario);
    return load === undefined
      ? staging
      : unstaged(`the simulation writes the rows of ${load} at its beginning, and a real backend only at its end`);
  });
}

/** A load that stays open while other commands come, and is then prepared or committed. */
function unwrittenLoadIn({ commands }: Scenario): string | undefined {
  const writtenAt = (load: string): number =>
    commands.findIndex((each) => (each.do === 'prepareLoad' || each.do === 'commitLoad') && each.load === load);
  return commands.flatMap((each, nth) =>
    each.do === 'beginLoad' && writtenAt(each.load) > nth + 1 ? [each.load] : [],
  )[0];
}

/** With these a scenario may destroy every copy of some rows itself. */
const destroying: readonly string[] = ['loseReplica', 'dropBackend', 'setReplicaStatus'];

/** Plays a scenario that no simulation can, such as one with a partition. Its waits last as long as they say, and no harm may stay. */
export function stageUnrehearsed(cluster: Adapter, scenario: Scenario, judging: Judging): Promise<Staging> {
  const { commands } = scenario;
  return Player.on(cluster, scenario, judging, async (player) => {
    for (const command of commands)
      await (command.do === 'advance' ? player.waitUntil(command.seconds) : player.play(command));
    const [steps, failures] = [player.steps.map((step) => ({ ...step, isAwaited: false })), [...player.failures]];
    const aftermath = await aftermathOn(player, cluster, judging.profile);
    const [proof] = commands.some((command) => destroying.includes(command.do)) ? [] : aftermath.lasting;
    if (proof !== undefined)
      failures.push({
        property: propertyOfCheck[checkBrokenBy(proof, aftermath.lasting)].id,
        kind: 'lasting harm',
        message: proof.text,
        index: commands.length - 1,
      });
    const [run, [first]] = [{ ...aftermath, steps, proof, harm: harmOf(aftermath, undefined) }, failures];
    return first === undefined
      ? { result: 'not reproduced', reason: 'no promise was seen broken', failures, run }
      : { result: 'reproduced', reason: `${first.property}: ${first.message}`, failures, run };
  });
}

function conclusion(failures: readonly Failure[], { proof }: StagedRun, { failure }: Rehearsal): Staging {
  const same = failures.find(({ kind }) => failure === undefined || kind === failure.kind);
  if (same !== undefined) return { result: 'reproduced', reason: `${same.property}: ${same.message}`, failures };
  if (failure === undefined)
    return { result: 'not reproduced', reason: 'the simulation of this frontend does not fail either', failures };
  const { property, kind, index } = failure;
  if (proof === undefined)
    return {
      result: 'not reproduced',
      reason: `the views were as in the simulation, but only that shows ${property} (${kind})`,
      isDisputed: true,
      failures,
    };
  const shown = { property, kind, index, message: proof.text };
  return { result: 'reproduced', reason: `${property}: ${proof.text}`, failures: [shown, ...failures] };
}

/** What lasts although the harm counts as healed is what the scenario would do to any system. */
function expectedOf({ aftermath, harm }: Rehearsal): Pick<Aftermath, 'atOnce' | 'lasting'> {
  return { atOnce: aftermath.atOnce, lasting: harm === undefined || harm === 'healed' ? [] : aftermath.lasting };
}

/** A query fails only if it is sent to the replica that does, so that one is the surer proof. */
function proofIn(seen: Aftermath, rehearsal: Rehearsal): ClientSymptom | undefined {
  const expected = expectedOf(rehearsal);
  const alike = (['lasting', 'atOnce'] as const).flatMap((when) =>
    seen[when].filter(({ kind }) => expected[when].some((each) => each.kind === kind)),
  );
  return alike.find(({ kind, isUnreadable }) => kind !== 'query' || isUnreadable) ?? alike[0];
}

/** A frontend may fail to read what backends still have. */
function harmOf({ lasting, waitedSeconds }: Aftermath, harm: Rehearsal['harm']): LastingHarm {
  const isLost = lasting.some(
    (each) => isLoss(each, lasting) || (each.isUnreadable === true && harm === 'lost for good'),
  );
  const level = isLost ? 'lost for good' : lasting.length > 0 ? 'stuck' : 'healed';
  return { level, waitedSeconds, symptoms: lasting.slice(0, MOST_SYMPTOMS).map(({ text }) => text) };
}
