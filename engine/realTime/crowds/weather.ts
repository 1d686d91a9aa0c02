import type { Capability } from '../../../adapters/adapter.ts';
import type { BackendSpec, Command, FillDisk, Topology } from '../../../model/scenario.ts';
import { oneIn, oneOf, type Random } from '../../scenarios/random.ts';
import { freeName } from '../../scenarios/walking/freeName.ts';

/** What befalls a cluster: the commands at the start of each phase. The last phase ends every fault. */
export type Weather = readonly (readonly Command[])[];

/** Something that begins in one phase, and ends in a later one. */
interface Spell {
  readonly begin: readonly Command[];
  readonly end?: readonly Command[];
  /** It begins before all others. */
  readonly isEarly?: boolean;
  /** It gives the balancer work, so balancing stays on. */
  readonly isForMoves?: boolean;
}

type DrawSpell = (backend: BackendSpec, topology: Topology, random: Random) => Spell;

/** A phase lasts a few seconds, so a backend can stay dead until its replicas are replaced. */
const PHASES = 5;
/** A stalled clone times out within a weather. */
const CLONE_TIMEOUT_SECONDS = 6;
/** A disk that is so full is relieved, and still takes loads and clones. */
const HEAVY_SHARE = 0.7;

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

function filled({ name: backend, disks }: BackendSpec, share: number, how: Pick<FillDisk, 'isData'> = {}): Spell {
  const fill = (disk: number, usedBytes: number): FillDisk => ({ do: 'fillDisk', backend, disk, usedBytes });
  return {
    begin: disks.map(({ totalBytes }, disk) => ({ ...fill(disk, Math.round(share * totalBytes)), ...how })),
    end: disks.map(({ usedBytes = 0 }, disk) => fill(disk, usedBytes)),
  };
}

const fullDisks: DrawSpell = (backend, _, random) => filled(backend, oneOf(random, [0.93, 0.99]));

/** Replicas are moved to other backends. */
const heavyBackend: DrawSpell = (backend) => ({
  ...filled(backend, HEAVY_SHARE, { isData: true }),
  isEarly: true,
  isForMoves: true,
});

/** Replicas are moved to the other disks of their backend. */
const heavyDisk: DrawSpell = (backend, ...rest) =>
  heavyBackend({ ...backend, disks: backend.disks.slice(0, 1) }, ...rest);

/** Once a backend is dead or gone, a decommission would mostly be refused. */
const decommission: DrawSpell = ({ name: backend }, _, random) => ({
  isEarly: true,
  begin: [{ do: 'decommissionBackend', backend }],
  end: oneIn(random, 4) ? [{ do: 'cancelDecommission', backend }] : [],
});

const droppedBackend: DrawSpell = ({ name: backend }) => ({ begin: [{ do: 'dropBackend', backend }] });

const newBackend: DrawSpell = (_, { backends }) => {
  const names = backends.map(({ name }) => name);
  return { begin: [{ do: 'addBackend', backend: freeName('b', names) }] };
};

/** A run has only a few weathers, so these are dealt out like cards. Crashes come on top. */
const deck: readonly DrawSpell[] = [stalledClones, brokenDisk, fullDisks, decommission, droppedBackend, newBackend];

/** Each hand has at most one of these, since a balancer attends to disks only when backends need nothing. */
const forMoves: readonly (readonly DrawSpell[])[] = [[heavyBackend], [heavyDisk], []];

/** So many weathers in a row have every spell. */
export const WEATHERS_A_DECK = 3;

/** The spells that one weather must have. */
export type Hand = readonly DrawSpell[];

/**
 * Deals the nth hand.
 * @param random shuffles the deck, and so must be the same for all of its hands
 */
export function deal(nth: number, random: Random): Hand {
  const isDealt = (_: unknown, place: number): boolean => place % WEATHERS_A_DECK === nth % WEATHERS_A_DECK;
  return [...shuffled(deck, random).filter(isDealt), ...shuffled(forMoves, random).filter(isDealt).flat()];
}

function shuffled<T>(cards: readonly T[], random: Random): readonly T[] {
  const left = [...cards];
  return cards.flatMap(() => left.splice(random.below(left.length), 1));
}

/** Draws faults that overlap, of those that the target can make. Tables are made in the first phase, in which nothing is broken. The leader changes if it can. */
export function drawWeather(
  topology: Topology,
  capabilities: ReadonlySet<Capability>,
  random: Random,
  hand = deal(0, random),
): Weather {
  const isPossible = (command: Command): boolean => capabilities.has(command.do);
  const crashes = Array.from({ length: oneOf(random, [0, 1, 1, 1, 2]) }, () => crash);
  const spells = [...new Set([...hand, ...(oneIn(random, 2) ? [oneOf(random, deck)] : [])]), ...crashes]
    .map((draw) => draw(oneOf(random, topology.backends), topology, random))
    .filter(({ begin, end = [] }) => [...begin, ...end].every(isPossible));
  const phases: Command[][] = Array.from({ length: PHASES + 1 }, () => []);
  // Moves could hide that a repair went wrong, so one weather of a deck has none.
  if (!spells.some(({ isForMoves }) => isForMoves))
    phases[0]?.push({ do: 'setConfig', name: 'tablet_sched_disable_balance', value: 'true' });
  phases[0]?.push({
    do: 'setConfig',
    name: 'tablet_sched_min_clone_task_timeout_sec',
    value: String(CLONE_TIMEOUT_SECONDS),
  });
  phases[PHASES]?.push({ do: 'heal' });
  for (const { begin, end = [], isEarly = false } of spells) {
    const first = isEarly ? 1 : 1 + random.below(PHASES - 2);
    const last = first + 1 + random.below(PHASES - first);
    phases[first]?.[isEarly ? 'unshift' : 'push'](...begin);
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
