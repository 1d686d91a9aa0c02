/** Drills, most for a stepped frontend alone: in them the size of tablets decides, or a lag that no late publication makes up. */

import {
  crash,
  createTable,
  decommission,
  during,
  load,
  markBad,
  noBalance,
  query,
  replicate,
  resumeBalance,
  times,
  wait,
} from '../../../model/commands/script.ts';
import { plainCluster, plainDisk } from '../../../model/plainCluster.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { inTurn, oneOf, type Random } from '../random.ts';
import { fitted } from '../tablets/fitting.ts';
import { addSpare, SPARE } from '../tablets/openings/steps.ts';
import type { WalkOptions } from '../walking/plan.ts';

const backends = ['b1', 'b2', 'b3'];
/** By then a frontend has heard of sizes and disks, and has made load statistics of them. */
const untilKnown = [wait(25_000), wait(55_000)];
const watching = times(8, [wait(2_000)]);

const scripts = [spareTooSmall, surplusAmongUneven, nowhereToGo, oneFullerDisk, lagBesideLoss, loadDuringCopy];

/** How many there are. */
export const steppedDrillCount = scripts.length;

/** The nth of them, from 0. Undefined after the last, and where the target cannot run it. */
export function steppedDrill(nth: number, options: WalkOptions, random: Random): Scenario | undefined {
  const script = scripts[nth];
  return script && scenarioOf(script(random), options);
}

/** A backend joins a cluster of unequal tablets, the largest of which takes up to a fifth of a disk. Some then have to move. */
export function unequalDrill(nth: number, options: WalkOptions, random: Random): Scenario | undefined {
  const rowBytes = bytesOf(inTurn([0.2, 0.02], nth));
  const table = createTable({ buckets: oneOf(random, [8, 12]), replicationNum: 2, rowBytes, isSkewed: true });
  const need = inTurn([[], [decommission('b1')], [replicate('t1', 3)]], nth);
  const moving = [...need, ...watching, resumeBalance, ...times(12, [wait(20_000)])];
  return scenarioOf([table, load('l1'), addSpare, ...untilKnown, ...moving], options);
}

function scenarioOf(script: readonly Command[], options: WalkOptions): Scenario | undefined {
  const { commands, lacking } = fitted([noBalance, ...script, query], options);
  if (lacking.length > 0 || commands.length > options.length) return undefined;
  const { profile, suite } = options;
  return {
    profile: profile.name,
    suite,
    topology: plainCluster(backends.length),
    commands,
    choices: commands.map(() => []),
  };
}

function bytesOf(share: number): number {
  return Math.round(share * plainDisk.totalBytes);
}

function fill(backend: string, share: number): Command {
  return { do: 'fillDisk', backend, disk: 0, usedBytes: bytesOf(share), isData: true };
}

/** A table, each of whose tablets takes this share of a disk. */
function loaded(buckets: number, share: number): readonly Command[] {
  return [createTable({ buckets, rowBytes: bytesOf(share) }), load('l1')];
}

/** The only free backend is below every limit, but the tablet does not fit. Later it does. */
function spareTooSmall(random: Random): readonly Command[] {
  const need = oneOf(random, [markBad('b1'), replicate('t1', 4)]);
  return [
    ...loaded(1, 0.3),
    addSpare,
    fill(SPARE, 0.75),
    ...untilKnown,
    need,
    ...watching,
    fill(SPARE, 0),
    ...untilKnown,
  ];
}

/** The fullest backend is neither the first nor the last. */
function surplusAmongUneven(): readonly Command[] {
  return [...loaded(2, 0.001), fill('b2', 0.4), ...untilKnown, replicate('t1', 2), ...watching];
}

/** Enough backends would be left, but only the one that is to go has room. */
function nowhereToGo(): readonly Command[] {
  const full = [fill('b2', 0.55), fill('b3', 0.55), addSpare, fill(SPARE, 0.95)];
  return [...loaded(4, 0.1), ...full, ...untilKnown, decommission('b1')];
}

/** All backends have equally many replicas, so only the use of disks asks for moves. */
function oneFullerDisk(random: Random): readonly Command[] {
  const uneven = [
    addSpare,
    wait(25_000),
    ...loaded(8, 0.01),
    fill(oneOf(random, backends), oneOf(random, [0.55, 0.75])),
  ];
  return [
    ...uneven,
    ...untilKnown,
    resumeBalance,
    ...times(8, [wait(10_000)]),
    { do: 'showBalance', table: 't1', partition: 'p1' },
  ];
}

/** A replica has missed a load while its backend was down, and no backend can replace another one that is lost. */
function lagBesideLoss(random: Random): readonly Command[] {
  const loss = oneOf<Command>(random, [crash('b3'), { do: 'dropBackend', backend: 'b3' }]);
  const outage: readonly Command[] = [
    crash('b1'),
    wait(7_000),
    load('l1'),
    wait(6_000),
    { do: 'restartBackend', backend: 'b1' },
  ];
  return [createTable({ writeQuorum: 'ONE' }), loss, wait(20_000), ...outage, ...watching, ...untilKnown];
}

/** A new replica is behind as soon as it is complete. */
function loadDuringCopy(): readonly Command[] {
  const copying = during('stallClones', [SPARE], markBad('b1'), wait(7_000), load('l2'));
  return [createTable(), load('l1'), addSpare, wait(25_000), ...copying, ...watching];
}
