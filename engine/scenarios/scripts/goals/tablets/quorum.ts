import type { Observation } from '../../../../../adapters/adapter.ts';
import { load, markBad, replicate, switched, times } from '../../../../../model/commands/script.ts';
import { Tablets } from '../../../../../properties/questions/index.ts';
import { type Roles, someTablet, table } from '../script.ts';
import { about, expecting, type Script } from '../situation.ts';

const quorum = about('write quorum');

/**
 * A load into a table that has fewer replicas than it is told to have. No backend fails then, so that the frontend alone decides, and no fault
 * is needed. The table is dropped before its repair begins.
 */
function loadInto(writeQuorum: string, has: number, of: number, side: 'enough' | 'too few'): Script {
  const name = `t${has}_${of}`;
  const isSo = (seen: Observation): boolean =>
    someTablet(seen, (tablet) => tablet.replicationNum === of && Tablets.completeRows(tablet).length === has);
  const situation =
    side === 'enough'
      ? quorum(`${writeQuorum}: ${has} of ${of} replicas are just enough`, 'WQ-12', isSo)
      : quorum(`${writeQuorum}: ${has} of ${of} replicas are one too few`, 'WQ-13', isSo);
  return [
    table(name, has, 1, writeQuorum),
    ...(has === of ? [] : [replicate(name, of)]),
    expecting(situation, load(`l${has}_${of}`, name)),
    { do: 'dropTable', table: name },
  ];
}

/** An even number of replicas tells more than half from half. */
export function majority(): Script {
  return [
    ...loadInto('MAJORITY', 1, 3, 'too few'),
    ...loadInto('MAJORITY', 2, 3, 'enough'),
    ...loadInto('MAJORITY', 1, 2, 'too few'),
  ];
}

/** Both sides of the quorum ALL. */
export function everyReplica(): Script {
  return [...loadInto('ALL', 2, 3, 'too few'), ...loadInto('ALL', 3, 3, 'enough')];
}

/** Both sides of the quorum ONE. */
export function oneReplica({ all }: Roles): Script {
  return [
    ...loadInto('ONE', 1, 3, 'enough'),
    table('t1', 1, 1, 'ONE'),
    ...all.map((backend) => markBad(backend)),
    expecting(quorum('ONE: the only replica is bad', 'WQ-13'), load('l1', 't1')),
  ];
}

/** A backend cannot write. Tables of a single tablet make it the primary of some loads and a secondary of others. */
export function failingWrites({ all, misses }: Roles): Script {
  // A target may leave its last backend empty.
  const one = all[misses % all.length] ?? '';
  const count = 2 * all.length;
  return [
    ...times(count, (nth) => [table(`t${nth}`, 3, 1, 'MAJORITY')]),
    // With primary keys, writes to an empty replica cannot be made to fail.
    ...times(misses > 0 ? count : 0, (nth) => [load(`l${count + nth}`, `t${nth}`)]),
    ...switched('failWrites', [one]),
    expecting(
      quorum('MAJORITY: one of three replicas fails while it is written', ['WQ-7', 'WQ-20']),
      ...times(count, (nth) => [load(`l${nth}`, `t${nth}`)]),
    ),
  ];
}
