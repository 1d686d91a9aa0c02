import {
  addBackend,
  changeLeader,
  crash,
  decommission,
  during,
  markBad,
  query,
  replicaOn,
  switched,
} from '../../../../model/commands/script.ts';
import type { Command } from '../../../../model/scenario.ts';
import type { Random } from '../../random.ts';
import {
  aLongTime,
  aWhile,
  backendsOf,
  create,
  type Exercise,
  load,
  missedBy,
  namesOf,
  queries,
  recovery,
} from './exercise.ts';

/** Who has which part in an exercise. */
interface Roles {
  readonly victim: string;
  /** A backend that has a sound replica. */
  readonly helper: string;
  readonly all: readonly string[];
}

const spare = 'b9';
const addSpare = addBackend(spare);

/** What happens to a replica, with the clause by which it is repaired. A backend that is gone for good gets a successor. */
const damages: Readonly<Record<string, readonly [clause: string, commands: (roles: Roles) => readonly Command[]]>> = {
  lags: ['R07', ({ victim }) => missedBy(victim, 2)],
  'lags-beside-a-free-backend': ['R07', ({ victim }) => [...missedBy(victim, 2), addSpare]],
  'lags-behind-compaction': [
    'R08',
    ({ victim, all }) => [
      ...missedBy(victim, 2),
      load(3),
      ...all.filter((each) => each !== victim).map((each): Command => ({ do: 'compact', ...replicaOn(each, 'p2') })),
    ],
  ],
  'is-not-published': ['R05', ({ victim }) => [...switched('stallPublish', [victim]), load(2)]],
  'is-lost': ['R08', ({ victim }) => [{ do: 'loseReplica', ...replicaOn(victim, 'p2') }]],
  'is-marked-bad': ['R08', ({ victim }) => [markBad(victim, { partition: 'p2' }), addSpare]],
  crashes: ['R08', ({ victim }) => [crash(victim), addSpare]],
  'is-dropped': ['R08', ({ victim }) => [addSpare, { do: 'dropBackend', backend: victim }]],
  'is-decommissioned': ['R11', ({ victim }) => [addSpare, decommission(victim)]],
};

/** What goes wrong while the repair is held up. */
const troubles: Readonly<Record<string, (roles: Roles & { readonly heir: string }) => readonly Command[]>> = {
  'loads-go-on': ({ all }) => [load(4), ...queries(all.length + 1)],
  'the-clone-times-out': () => [aLongTime, query],
  'clones-fail': ({ all }) => [
    ...switched('failClones', all),
    ...switched('stallClones', [...all, spare], false),
    aWhile,
    query,
  ],
  'the-source-crashes': ({ helper }) => [crash(helper), aWhile, query],
  'the-destination-crashes': ({ heir }) => [crash(heir), aWhile, query],
  'the-leader-changes': () => [changeLeader, aWhile, load(4), query],
  'another-replica-lags': ({ helper }) => [...missedBy(helper, 4), query, aWhile, query],
};

/** Every damage with every trouble. The seed decides the size of the cluster and who is hit. */
export function repairExercises(random: Random): readonly Exercise[] {
  return Object.entries(damages).flatMap(([damage, [clause, damaging]]) => {
    const first = random.below(4);
    return Object.entries(troubles).map(([trouble, troubling], nth): Exercise => {
      // With two replicas the source of a clone is forced, with three a majority is left.
      const count = trouble === 'loads-go-on' ? 3 : 2 + ((first + nth) % 2);
      const backends = backendsOf(count, (first + nth) % 4 < 2 ? ['HDD'] : ['HDD', 'HDD']);
      const roles = castOf(namesOf(backends), random);
      const damaged = damaging(roles);
      const present = damaged.includes(addSpare) ? [...roles.all, spare] : roles.all;
      const commands = [
        ...[create(count, { writeQuorum: count === 2 ? 'ONE' : 'MAJORITY' }), load(1)],
        ...[
          ...switched('stallClones', roles.all),
          ...damaged,
          ...switched('stallClones', [spare]),
          ...queries(count),
          aWhile,
        ],
        ...[
          ...troubling({ ...roles, heir: present.includes(spare) && clause !== 'R07' ? spare : roles.victim }),
          ...recovery(present),
        ],
      ].filter((command) => !('backend' in command) || present.includes(command.backend));
      const title = `a replica ${damage}, and during its repair ${trouble}`.replaceAll('-', ' ');
      return {
        id: `replica-${damage}-and-${trouble}`,
        title,
        suite: 'replication',
        clauses: [clause, 'R10', 'R12', 'R14'],
        backends,
        commands,
      };
    });
  });
}

function castOf(all: readonly string[], random: Random): Roles {
  const hit = random.below(all.length);
  return { all, victim: all[hit] ?? '', helper: all[(hit + 1) % all.length] ?? '' };
}

/** A repair of many tablets, and one beside a repair that is held up. */
export function checkerExercises(random: Random): readonly Exercise[] {
  const backends = backendsOf(3);
  const { victim, helper, all } = castOf(namesOf(backends), random);
  const described = { suite: 'replication', clauses: ['R06', 'R14'], backends } as const;
  const other = { table: 't2', partitions: ['p1'] };
  return [
    {
      ...described,
      id: 'many-tablets-lag',
      title: 'every tablet of a large table is repaired',
      commands: [create(3, { buckets: 16 + random.below(16) }), ...missedBy(victim, 1), aLongTime, ...recovery(all)],
    },
    {
      ...described,
      id: 'one-repair-is-held-up',
      title: 'a repair that is held up does not keep another table from being repaired',
      commands: [
        create(3, { partitions: ['p1'] }),
        create(3, other),
        ...switched('stallClones', [victim]),
        ...during('failWrites', [victim], { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] }),
        aWhile,
        ...during('failWrites', [helper], { do: 'load', load: 'l2', ...other }),
        { do: 'advance', seconds: 170 },
      ],
    },
  ];
}
