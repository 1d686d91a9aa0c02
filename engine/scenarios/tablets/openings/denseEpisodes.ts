import {
  crash,
  createTable,
  fault,
  heal,
  load,
  markBad,
  query,
  replicaOn,
  setting,
  wait,
} from '../../../../model/commands/script.ts';
import type { Profile } from '../../../../model/profile.ts';
import type { Command } from '../../../../model/scenario.ts';
import { oneOf, type Random } from '../../random.ts';
import { addSpare, SPARE, untilRepair, untilSettled } from './steps.ts';

/** Openings of dense scenarios. What is promised about their faults shows only in sequences that chance rarely draws. */
export const denseEpisodes = [
  cloneUnderLateReports,
  tableUnderLateReports,
  unansweredPublication,
  lostVersion,
  dropUnderLoad,
  toleratedOutage,
];

/** Within this time a stepped frontend has had a tablet report of each backend. */
const REPORTED_MS = 8_000;

/** A report that lacks a replica arrives after its clone. */
function cloneUnderLateReports(random: Random, profile: Profile): readonly Command[] {
  return [
    createTable(),
    load(),
    addSpare,
    fault('delayReports', SPARE),
    wait(profile.statisticsIntervalMs + 1 + random.below(REPORTED_MS)),
    markBad('b1'),
    untilRepair(profile),
    wait(profile.cloneDurationMs),
    wait(REPORTED_MS),
    heal,
  ];
}

/** A report that lacks a tablet, or its newest version, arrives after both were made. */
function tableUnderLateReports(random: Random): readonly Command[] {
  const pause = (): Command => wait(1 + random.below(REPORTED_MS));
  return [
    ...['b1', 'b2', 'b3'].map((backend) => fault('delayReports', backend)),
    pause(),
    createTable({ replicationNum: oneOf(random, [1, 1, 3]), buckets: 3 }),
    pause(),
    load(),
    pause(),
    query,
    heal,
  ];
}

/** A load needs a backend whose answer is lost. */
function unansweredPublication(): readonly Command[] {
  return [createTable({ writeQuorum: 'ALL' }), fault('loseAnswers', 'b1'), load(), wait(2 * REPORTED_MS), query, heal];
}

/** A backend comes back without a version that it has reported. */
function lostVersion(_: Random, profile: Profile): readonly Command[] {
  return [
    createTable(),
    load(),
    wait(REPORTED_MS),
    crash('b1'),
    { do: 'loseVersion', ...replicaOn('b1') },
    heal,
    untilSettled(profile),
    query,
  ];
}

/** A drop without FORCE meets a load that is committed and not visible. */
function dropUnderLoad(random: Random): readonly Command[] {
  const recycle: Command = { do: 'recycle', table: 't1', ...oneOf(random, [{}, { partition: 'p1' }]), seconds: 0 };
  return [createTable({ writeQuorum: 'ALL' }), fault('stallPublish', 'b1'), load(), recycle, heal];
}

/** The usual tolerance of a stepped frontend is hardly longer than it takes to notice a crash. */
function toleratedOutage(_: Random, { heartbeatIntervalMs, backendDownToleranceMs }: Profile): readonly Command[] {
  const tolerate = (ms: number): Command => setting('tablet_sched_be_down_tolerate_time_s', ms / 1000);
  const outage = [crash('b1'), wait(6 * heartbeatIntervalMs), heal];
  return [tolerate(10 * heartbeatIntervalMs), createTable(), addSpare, ...outage, tolerate(backendDownToleranceMs)];
}
