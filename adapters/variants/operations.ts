import { clampSlotsPerPath } from '../../model/replication/decisions/slots.ts';
import type { Rules } from '../../model/replication/rules.ts';
import { isAvailable } from '../../model/replication/state.ts';
import type { SoundVariant } from './variant.ts';

const renewing: Rules['addHints'] = (hints, given) => [
  ...hints.filter((hint) => !given.some(({ partitionId }) => partitionId === hint.partitionId)),
  ...given,
];

/** Other ways to serve operators and to even out load. */
export const operationVariants: readonly SoundVariant[] = [
  {
    name: 'reasons-in-other-words',
    clauses: ['R28'],
    story: 'the history gives the reasons of ended tasks in words of its own',
    rules: { reasonFor: (_ended, message) => (message === '' ? '' : `given up: ${message}`) },
  },
  {
    name: 'long-history',
    clauses: ['R28'],
    story: 'the history keeps 3,000 tasks',
    profile: { historyLimit: 3_000 },
    differs: ['SC-7'],
  },
  {
    name: 'clones-given-5-minutes',
    clauses: ['R28'],
    story: 'the shortest time that a clone is given is 5 minutes',
    stated: { cloneTimeoutMinMs: 300_000 },
  },
  {
    name: 'hint-holds-to-the-end',
    clauses: ['R21'],
    story: 'a repair hint holds in the very moment in which its time ends, and one that is given then takes its place',
    rules: { isHintOver: (nowMs, untilMs) => nowMs > untilMs, addHints: renewing },
  },
  {
    name: 'second-hint-renews-the-first',
    clauses: ['R21'],
    story: 'a second hint for a partition takes the place of the first one, with its whole time',
    rules: { addHints: renewing },
  },
  {
    name: 'eight-slots',
    clauses: ['R29', 'R30'],
    story: 'a path has 8 slots when nothing is configured',
    profile: { slotsPerPath: 8 },
  },
  {
    name: 'slots-changed-in-the-next-round',
    clauses: ['R29', 'R30'],
    story: 'another number of slots comes into force with the next round of the scheduler',
    profile: { slotsChange: 'nextRound' },
  },
  {
    name: 'bad-replicas-are-urgent',
    clauses: ['R17', 'R21'],
    story: 'setting a replica bad gives a repair hint for its partition',
    profile: { statusGivesHint: true },
  },
  {
    name: 'statistics-every-20-seconds',
    clauses: ['R25'],
    story: 'load statistics are made anew every 20 seconds',
    profile: { statisticsIntervalMs: 20_000 },
  },
  {
    name: 'statistics-a-round-later',
    clauses: ['R25'],
    story: 'load statistics are made anew in the round after their time',
    rules: { areStale: (ageMs, intervalMs) => ageMs > intervalMs },
  },
  {
    name: 'copies-repaired-for-an-hour',
    clauses: ['R23'],
    story: 'a copy that a move has made is repaired before all else for an hour',
    profile: { furtherRepairMs: 3_600_000 },
  },
  {
    name: 'sixteen-slots',
    clauses: ['R29', 'R30'],
    story: 'a path has 16 slots when nothing is configured',
    profile: { slotsPerPath: 16 },
  },
  {
    name: 'one-move-at-a-time',
    clauses: ['R23', 'R27'],
    story: 'only one tablet is moved at a time',
    rules: { mostMoves: (limit) => Math.min(limit, 1) },
  },
  {
    name: 'ten-moves-at-a-time',
    clauses: ['R27'],
    story: 'at most 10 tablets are moved at a time when nothing is configured',
    profile: { maxBalancingTablets: 10 },
  },
  {
    name: 'copies-repaired-for-a-minute',
    clauses: ['R23'],
    story: 'a copy that a move has made is repaired before all else for a minute only',
    profile: { furtherRepairMs: 60_000 },
  },
  {
    name: 'replicas-counted-where-they-lie',
    clauses: ['R24', 'R25'],
    story: 'a replica is counted and moved under the medium of its disk, not under the one that its table asks for',
    rules: { countsUnder: () => 'disk' },
  },
  {
    name: 'high-water-at-55-percent',
    clauses: ['R26'],
    story: 'capacity_used_percent_high_water is 0.55 until it is changed',
    stated: { capacityHighWater: 0.55 },
  },
  {
    name: 'statistics-of-available-backends',
    clauses: ['R25'],
    story: 'load statistics leave out backends that are dead or leaving',
    rules: { backendsCounted: (backends) => backends.filter(isAvailable) },
  },
  {
    name: 'moves-to-average-backends',
    clauses: ['R23', 'R25'],
    story: 'replicas also move from HIGH to MID and from MID to LOW backends',
    rules: {
      balancesBetween: (source, destination) => source !== destination && source !== 'LOW' && destination !== 'HIGH',
    },
  },
  {
    name: 'moves-outlive-the-leader',
    clauses: ['R22', 'R23'],
    story: 'a new leader knows which replicas finished moves have left over',
    rules: { changesWithLeader: (_state, { moved }) => ({ moved }) },
  },
  {
    name: 'odd-slot-numbers-refused',
    clauses: ['R30'],
    story: 'a number of slots outside 2 to 64 is refused',
    rules: {
      turnsAway: (command) =>
        command.do === 'setConfig' &&
        command.name.endsWith('slot_num_per_path') &&
        clampSlotsPerPath(Number(command.value)) !== Number(command.value)
          ? 'expected 2 to 64 slots'
          : undefined,
    },
  },
  {
    name: 'slots-changed-after-the-next-round',
    clauses: ['R29', 'R30'],
    story: 'one more round of the scheduler goes by the old number of slots',
    profile: { slotsChange: 'nextRound' },
    rules: { updatesSlotsFirst: () => false },
  },
];
