import type { Capability } from '../../../adapters/adapter.ts';
import type { BackendSpec, Command, Topology } from '../../../model/scenario.ts';
import { freeName } from '../generator/freeName.ts';
import { oneIn, oneOf, type Random } from '../generator/random.ts';

/** What befalls a cluster: the commands at the start of each phase. The last phase ends every fault. */
export type Weather = readonly (readonly Command[])[];

/** Something that begins in one phase, and ends in a later one. */
interface Spell {
  readonly begin: readonly Command[];
  readonly end?: readonly Command[];
}

type DrawSpell = (backend: BackendSpec, topology: Topology, random: Random) => Spell;

/** A phase lasts a few seconds, so a backend can stay dead until its replicas are replaced. */
const PHASES = 5;
/** A stalled clone times out within a weather. */
const CLONE_TIMEOUT_SECONDS = 6;
const SPELLS = { fewest: 2, most: 4 };

const crash: DrawSpell = ({ name: backend }) => ({
  begin: [{ do: 'crashBackend', backend }],
  end: [{ do: 'restartBackend', backend }],
});

/** On one backend, and now and then on a second one. */
const stalledClones: DrawSpell = ({ name }, { backends }, random) => {
  const names = [...new Set([name, ...(oneIn(random, 2) ? [oneOf(random, backends).name] : [])])];
  const turned = (on: boolean): Command[] => names.map((backend) => ({ do: 'stallClones', backend, on }));
  return { begin: turned(true), end: turned(false) };
};

const brokenDisk: DrawSpell = ({ name: backend, disks }, _, random) => {
  const disk = random.below(Math.max(1, disks.length));
  return { begin: [{ do: 'failDisk', backend, disk }], end: [{ do: 'replaceDisk', backend, disk }] };
};

const fullDisks: DrawSpell = ({ name: backend, disks }, _, random) => {
  const share = oneOf(random, [0.93, 0.99]);
  const filled = (bytesOf: (disk: BackendSpec['disks'][number]) => number): Command[] =>
    disks.map((each, disk) => ({ do: 'fillDisk', backend, disk, usedBytes: bytesOf(each) }));
  return {
    begin: filled(({ totalBytes }) => Math.round(share * totalBytes)),
    end: filled(({ usedBytes = 0 }) => usedBytes),
  };
};

const decommission: DrawSpell = ({ name: backend }, _, random) => ({
  begin: [{ do: 'decommissionBackend', backend }],
  end: oneIn(random, 2) ? [{ do: 'cancelDecommission', backend }] : [],
});

/** Each is drawn at most once for a weather. */
const spells: readonly DrawSpell[] = [
  crash,
  crash,
  stalledClones,
  brokenDisk,
  fullDisks,
  (backend, topology, random) =>
    oneIn(random, 3)
      ? { begin: [{ do: 'dropBackend', backend: backend.name }] }
      : decommission(backend, topology, random),
  (_, { backends }) => ({
    begin: [
      {
        do: 'addBackend',
        backend: freeName(
          'b',
          backends.map(({ name }) => name),
        ),
      },
    ],
  }),
];

/** Draws faults that overlap, of those that the target can make. Tables are made in the first phase, which has none. The leader changes if it can. */
export function drawWeather(topology: Topology, capabilities: ReadonlySet<Capability>, random: Random): Weather {
  const isPossible = (command: Command): boolean => capabilities.has(command.do);
  const left = spells
    .map((draw) => draw(oneOf(random, topology.backends), topology, random))
    .filter(({ begin, end = [] }) => [...begin, ...end].every(isPossible));
  const phases: Command[][] = Array.from({ length: PHASES + 1 }, () => []);
  // Moves could hide that a repair went wrong.
  if (oneIn(random, 2)) phases[0]?.push({ do: 'setConfig', name: 'tablet_sched_disable_balance', value: 'true' });
  phases[0]?.push({
    do: 'setConfig',
    name: 'tablet_sched_min_clone_task_timeout_sec',
    value: String(CLONE_TIMEOUT_SECONDS),
  });
  phases[PHASES]?.push({ do: 'heal' });
  const count = SPELLS.fewest + random.below(SPELLS.most - SPELLS.fewest + 1);
  for (let nth = 0; nth < count && left.length > 0; nth += 1) {
    const [{ begin, end = [] } = { begin: [] }] = left.splice(random.below(left.length), 1);
    const first = 1 + random.below(PHASES - 2);
    const last = first + 1 + random.below(PHASES - first);
    phases[first]?.push(...begin);
    // A disk is put right only on a backend that runs, so that waits until all do.
    for (const command of end) {
      if ('disk' in command) phases[PHASES]?.push(command);
      else if (last < PHASES || command.do === 'cancelDecommission') phases[last]?.push(command);
    }
  }
  // So late that the journal holds repairs and removals, which the next leader must find.
  phases[PHASES - random.below(2)]?.unshift({ do: 'changeLeader' });
  return phases.map((commands) => commands.filter(isPossible));
}
