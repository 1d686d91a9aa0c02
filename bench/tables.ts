import { alignedTable, numeric } from '../cli/table.ts';
import type { BenchDocument, StepCostNumbers, Target, VariantNumbers } from './document.ts';
import type { ExploreSpeed } from './explore.ts';
import type { PasteCost } from './pasteCosts.ts';
import type { CommandTime } from './wholeCommands.ts';

/** The document as aligned tables for a terminal. */
export function tablesOf(document: BenchDocument): string {
  const { machine, profile, rounds } = document;
  const parts = [
    `Node ${machine.node}, ${machine.cores} x ${machine.cpu}, profile ${profile}, medians of ${rounds} rounds`,
    commandTable(document.commands),
    pasteTable(document.pastes),
    variantTable(document.variants),
    targetTable(document.targets),
    stepCostTable(document.stepCost),
    exploreTable(document.explore),
  ];
  return parts.join('\n\n');
}

function variantTable(variants: readonly VariantNumbers[]): string {
  return alignedTable(
    ['variant', ...numeric('commands', 'commands/s', 'failures')],
    variants.map(({ name, commands, commandsPerSecond, failures }) => [
      name,
      grouped(commands),
      grouped(commandsPerSecond),
      String(failures.length),
    ]),
  );
}

function targetTable(targets: readonly Target[]): string {
  return alignedTable(
    ['ratio', ...numeric('is', 'at least'), 'reached'],
    targets.map(({ name, ratio, atLeast, reached }) => [
      name,
      ratio.toFixed(2),
      atLeast.toFixed(2),
      reached ? 'yes' : 'no',
    ]),
  );
}

function commandTable(times: readonly CommandTime[]): string {
  return alignedTable(
    ['whole command', ...numeric('wall, s', 'processor, s', 'commands', 'commands/s')],
    times.map(({ name, wallS, processorS, commands, snapshots }) => [
      snapshots === undefined ? name : `${name}: ${grouped(snapshots.jobs)} jobs, ${snapshots.restores} restores`,
      wallS.toFixed(1),
      processorS.toFixed(1),
      grouped(commands),
      grouped(Math.round(commands / wallS)),
    ]),
  );
}

function pasteTable(pastes: readonly PasteCost[]): string {
  const heads = ['certify, s', 'certify, MB', 'explain, s', 'explain, MB'];
  return alignedTable(
    ['paste', ...numeric(...heads)],
    pastes.map(({ name, certify, explain }) => [
      name,
      ...[certify, explain].flatMap(({ processorS, peakMb }) => [processorS.toFixed(1), peakMb.toFixed(0)]),
    ]),
  );
}

function stepCostTable(costs: readonly StepCostNumbers[]): string {
  return alignedTable(
    numeric('tablets', 'step, us', 'x smallest', 'step + checks, us', 'x smallest'),
    costs.map(({ tablets, stepUs, stepRatio, judgedUs, judgedRatio }) => [
      grouped(tablets),
      stepUs.toFixed(1),
      stepRatio.toFixed(1),
      judgedUs.toFixed(1),
      judgedRatio.toFixed(1),
    ]),
  );
}

function exploreTable(speed: ExploreSpeed): string {
  const { scope, states, transitions, statesPerSecond, transitionsPerSecond } = speed;
  return alignedTable(
    ['search of', ...numeric('states', 'transitions', 'states/s', 'transitions/s')],
    [[scope, ...[states, transitions, statesPerSecond, transitionsPerSecond].map(grouped)]],
  );
}

function grouped(value: number): string {
  return String(value).replace(/\B(?=(\d{3})+$)/g, ' ');
}
