/** Openings that only a declared design needs. */

import { createTable, during, load, noBalance, wait } from '../../../../model/commands/script.ts';
import { designOf, mostLagging, offersQuorum } from '../../../../model/design.ts';
import { plainCluster } from '../../../../model/plainCluster.ts';
import { oneIn, type Random } from '../../random.ts';
import type { Start } from '../../walking/generators.ts';
import type { PlanOptions } from '../../walking/plan.ts';
import { fitted, generatorOf } from '../fitting.ts';

/** One in so many walks gets such an opening. */
const ONE_IN = 5;

/** Where slots are taken in turn, two tables lag on different backends, so that their repairs need the same paths in opposite directions. */
export function drawDesignOpening(options: PlanOptions, random: Random): Start | undefined {
  const { profile } = options;
  const { slots, groups } = designOf(profile);
  if (slots === 'together' || groups === 'one' || mostLagging(profile, 3) === 0 || !oneIn(random, ONE_IN))
    return undefined;
  const replicationNum = offersQuorum(profile, 'ONE') ? 2 : 3;
  const buckets = 2 * profile.slotsPerPath + random.below(4);
  const script = [
    noBalance,
    ...['t1', 't2'].map((table) => createTable({ table, replicationNum, buckets, writeQuorum: 'ONE' })),
    ...[1, 2].flatMap((nth) => during('failWrites', [`b${nth}`], load('', `t${nth}`))),
    ...[2, 3, 3].map((rounds) => wait(rounds * profile.checkerIntervalMs)),
  ];
  const { commands, lacking } = fitted(script, options, ['setConfig']);
  return lacking.length > 0
    ? undefined
    : { topology: plainCluster(replicationNum), opening: commands.map(generatorOf) };
}
