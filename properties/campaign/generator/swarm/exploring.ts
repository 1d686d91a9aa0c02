import type { Command, Scenario } from '../../../../model/scenario.ts';
import { oneIn, oneOf, type Random } from '../random.ts';
import { type WalkOptions, walk } from '../walk.ts';
import { type Disturbance, disturbances } from './disturbances.ts';
import { rareDisturbances } from './rareDisturbances.ts';
import { Stage } from './stage.ts';
import { disturbed, openingOn, scenarioOn, stageFor, themeOf } from './swarm.ts';

const everyKind: readonly Disturbance[] = [...Object.values(disturbances), ...Object.values(rareDisturbances)];

/** So many of them join the usual ones of a theme. They come in turn, so a short search has them all. */
const GUESTS = 3;

/** Most decisions depend on the health of replicas and backends, and on how many are needed. */
const damages = (
  ['crash', 'lag', 'badMark', 'decommission', 'openLoad', 'stalledPublish', 'quorum', 'replicationNum'] as const
).map((name) => disturbances[name]);

/** A variation goes on for so many commands after the step that it is about. */
const SEQUEL = 6;

/**
 * A swarm scenario for comparing builds. No property needs to know what it should lead to, so it may do anything.
 * @param turn counts these scenarios, from 0.
 */
export function exploringSwarm(options: WalkOptions, random: Random, turn: number): Scenario {
  const theme = themeOf(options, turn);
  if (theme === undefined) return walk(options, random);
  const stage = stageFor({ ...theme, buckets: [3, 4, 6] }, random);
  const rounds = Math.ceil(everyKind.length / GUESTS);
  const guests = everyKind.filter((_, nth) => nth % rounds === turn % rounds);
  const usual = theme.usual.filter(() => !oneIn(random, 4)).map((name) => disturbances[name]);
  const ending = endingOn(stage);
  const commands = disturbed(
    stage,
    [...usual, ...usual.map(() => oneOf(random, guests)), ...guests],
    options.length - ending.length,
    openingOn(stage),
  );
  return scenarioOn(stage, [...commands, ...ending].slice(0, options.length), options);
}

/** The first steps of a scenario with other disturbances around the last of them, so that its code meets other states. */
export function variation(scenario: Scenario, steps: number, options: WalkOptions, random: Random): Scenario {
  const stage = Stage.after(scenario, steps, random);
  if (stage === undefined) return exploringSwarm(options, random, random.below(everyKind.length));
  const kept = scenario.commands.slice(0, steps);
  const place = Math.max(kept.indexOf(stage.creation) + 1, steps - random.below(5));
  const kinds = [oneOf(random, damages), oneOf(random, damages), oneOf(random, everyKind)];
  const inserted = kinds.filter(() => oneIn(random, 2)).flatMap((kind) => kind(stage)[0]);
  const start = kept.toSpliced(place, 0, ...inserted);
  return scenarioOn(stage, [...disturbed(stage, kinds, start.length + SEQUEL, start), ...endingOn(stage)], options);
}

/** The first steps of a scenario, a few more, and an ending. */
export function excerpt(scenario: Scenario, steps: number, options: WalkOptions, random: Random): Scenario {
  const stage = Stage.after(scenario, steps + SEQUEL, random);
  return stage === undefined
    ? scenario
    : scenarioOn(stage, [...scenario.commands.slice(0, steps + SEQUEL), ...endingOn(stage)], options);
}

/** Brings out what no view shows yet: a repair that can no longer start, and a journal that disagrees with memory. */
function endingOn(stage: Stage): readonly Command[] {
  const recovery: readonly Command[] = [{ do: 'heal' }, stage.wait(12, 13, 24, 25)];
  return [...recovery, { do: 'query', table: stage.table }, { do: 'changeLeader' }, stage.wait(4)];
}
