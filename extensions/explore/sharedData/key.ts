import { isUnfinished } from '../../../model/snapshot/jobRules.ts';
import type { SharedDataState } from '../../../model/snapshot/state.ts';
import type { Capture, Story } from '../../../properties/questions/index.ts';
import { exact, normalized, record, relative } from '../keys/encoders.ts';
import type { Fingerprint } from '../keys/fingerprint.ts';
import type { SharedDataFrame } from './frame.ts';
import { age, anything, clock, compareDigests, digestOfObject, loadAge } from './values.ts';

// Every field of the state and of the story is part of the key. This file and values.ts declare the exceptions, each with its reason.

const relativeTimes = { omit: 'all other times are relative to it' };

const cluster = record<SharedDataState, SharedDataFrame>(
  {
    profile: { omit: 'constant; `config` has what can change' },
    nowMs: relativeTimes,
    clockOffsetMs: relativeTimes,
    nextSerial: { omit: 'it is larger than every serial in use, whatever its value' },
    leaderSinceMs: age,
    lastStartedHereMs: age,
    // Only continuous loads wait from it.
    upSinceMs: (ms, out, { meta }) => loadAge(meta.loadJobs.length > 0 ? ms : undefined, out),
    // It is shown only while the FE is down.
    lastSeenMs: (ms, out, { isUp }) => clock(isUp ? undefined : ms, out),
    // What is overdue happens at once, however late it is.
    nextTaskMs: normalized((ms, { work, nowMs }) => (work.length === 0 ? undefined : Math.max(0, ms - nowMs))),
    retryMs: normalized((ms, { nowMs }) => (ms === undefined ? undefined : Math.max(0, ms - nowMs))),
  },
  anything,
);

/** How long properties may remember OFF. */
const LONGEST_WAIT_MS = 120_000;
const sinceOff = relative<SharedDataFrame>((ms, { state }) => Math.min(state.nowMs - ms, LONGEST_WAIT_MS));
const forWatchers = { omit: 'only watchers of whole runs read it' };

const bookkeeping = record<Story, SharedDataFrame>(
  {
    troubleMs: { omit: 'it only excuses a deletion that is late' },
    onSinceMs: forWatchers,
    sleepMs: forWatchers,
    offSinceMs: (ms, out, story) => sinceOff(remembersOff(story) ? ms : -1, out),
    clock: anything,
    runningAtOn: anything,
    haveIdsFallen: anything,
    inherited: { omit: 'it only excuses a deletion beside which a load overwrites what a restore has found' },
    captures: { omit: '`stateKey` adds those that can still be restored' },
    // Nothing asks what a finished restore was about.
    restoration: (restoration, out) => anything(restoration?.isOver === true ? 'over' : restoration, out),
  },
  anything,
);

/** Whether snapshots from before OFF may be taken for others. */
function remembersOff({ olderJobs, automation, numbered }: Story): boolean {
  return olderJobs.size > 0 || (automation.state === 'off' && numbered.length > 0);
}

const capture = record<Capture, SharedDataFrame>({
  // A moment that is like the one before adds nothing to what may have been captured.
  moments: (moments, out) => {
    moments.map(digestOfObject).forEach((digest, nth, all) => {
      const before = nth === 0 ? undefined : all[nth - 1];
      if (before === undefined || compareDigests(before, digest) !== 0) out.append(digest);
    });
    exact(undefined, out);
  },
  later: { omit: 'the model has captured before them' },
});

/** Whether the snapshot has a folder, or may get one. */
function mayBeRestored({ meta, bucket }: SharedDataState, name: string): boolean {
  if (meta.manager.jobs.some((job) => job.name === name && isUnfinished(job))) return true;
  return [...bucket.keys()].some((folder) => folder.includes(name));
}

/** The key of a state and its story. The next call overwrites it. */
export function stateKey(frame: SharedDataFrame, state: SharedDataState, story: Story): Fingerprint {
  const out = frame.begin(state);
  cluster(state, out);
  bookkeeping(story, out);
  for (const [name, captured] of story.captures) {
    if (!mayBeRestored(state, name)) continue;
    anything(name, out);
    capture(captured, out);
  }
  return frame.finish();
}
