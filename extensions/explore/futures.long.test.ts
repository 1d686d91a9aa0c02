import { describe, expect, it } from 'vitest';
import { sampled } from '../../adapters/testing/effort.ts';
import { type Profile, profiles } from '../../model/profile.ts';
import type { Command } from '../../model/scenario.ts';
import { properties } from '../../properties/catalog.ts';
import { newOdometer } from './breadthFirst/odometer.ts';
import { movesAfter, type Scope } from './breadthFirst/scope.ts';
import type { World } from './breadthFirst/world.ts';
import { worldOf } from './search.ts';
import { sharedDataScopes } from './sharedData/scopes.ts';
import { scopes } from './tablets/scopes.ts';

const maxStates = 10 * Number(process.env.TABLETPROOF_EXPLORE_STATES ?? 60);
const profile = profiles['documented-3.4'];

type AnyWorld = World<unknown, unknown>;

interface Reached {
  readonly node: unknown;
  readonly spent: number;
  readonly key: string;
  /** The commands that have led here, with their choices. */
  readonly run: readonly string[];
}

/** Takes a command in every way. `label` tells the transition, up to the names that the key ignores. */
function* transitions(world: AnyWorld, from: Reached, command: Command, spent: number) {
  const odometer = newOdometer();
  do {
    const taken = world.take(from.node, command, odometer.choose);
    const wrong = new Set(world.judge(taken).map(({ property, kind }) => `${property} ${kind}`));
    const node = world.reached(taken);
    const print = node === undefined ? undefined : world.key(node);
    const key = print === undefined ? 'idle' : `${print.left}/${print.right}/${spent}`;
    const run = [...from.run, `${Object.values(command).join(' ')} [${odometer.taken()}]`];
    yield { node, spent, key, run, label: `${command.do} ${[...wrong].sort()} ${key}` };
  } while (odometer.turn());
}

/**
 * Checks that equal keys are a bisimulation: whenever a key comes again, both states must have the same transitions, with the
 * same objections, to the same keys. It goes depth first, so that a short search reaches long runs.
 */
function compareFutures(world: AnyWorld, { commandGroups, prologue = [], depth }: Scope) {
  const moves = movesAfter(commandGroups);
  let start: Reached = { node: world.first, spent: 0, key: '', run: [] };
  for (const command of prologue) start = transitions(world, start, command, 0).next().value ?? start;
  const stack: Reached[] = [{ ...start, run: [] }];
  const known = new Map<string, { future: string; run: readonly string[] }>();
  let merged = 0;
  for (let from = stack.pop(); from !== undefined && known.size < maxStates; from = stack.pop()) {
    const here = from;
    const next = moves(from.spent).flatMap(({ command, spent }) => [...transitions(world, here, command, spent)]);
    const own = { future: [...new Set(next.map(({ label }) => label))].sort().join('\n'), run: from.run };
    const other = known.get(from.key);
    if (other === undefined) {
      known.set(from.key, own);
      if (from.run.length !== depth) stack.push(...next.filter(({ node }) => node !== undefined).reverse());
    } else if (other.future === own.future) merged += 1;
    else return { merged, different: [own, other] };
  }
  return { merged, different: [] };
}

function worldFor(scope: Scope, behaviour: Profile): AnyWorld {
  return worldOf({ scope, profile, behaviour, properties, maxStates });
}

describe.each([profile, profiles['starrocks-main']])('states with one key under $name', (behaviour) => {
  it.each([...sampled(scopes, 2), ...sampled(sharedDataScopes, 1)])('have the same future in $name', (scope) => {
    const { merged, different } = compareFutures(worldFor(scope, behaviour), scope);
    expect(different).toEqual([]);
    expect(merged).toBeGreaterThan(10);
  });
});

it('notices backends that are taken for interchangeable and are not', () => {
  const { isOrdered: _, ...balance } = scopes.find(({ name }) => name === 'balance') ?? expect.fail('no scope');
  const kinds = ['createTable', 'addBackend', 'crashBackend', 'advance'];
  const scope = {
    ...balance,
    commandGroups: balance.commandGroups.filter(({ commands }) => commands.every((each) => kinds.includes(each.do))),
  };
  expect(compareFutures(worldFor(scope, profile), scope).different).toHaveLength(2);
});

it('notices a key that merges too much', () => {
  const scope = scopes[0] ?? expect.fail('no scope');
  const world = worldFor(scope, profile);
  world.key = () => ({ left: 0, right: 0 });
  expect(compareFutures(world, scope).different).toHaveLength(2);
});
