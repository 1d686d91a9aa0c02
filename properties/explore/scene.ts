import { newRows } from '../../adapters/views.ts';
import { done } from '../../model/replication/outcomes.ts';
import type { State } from '../../model/replication/state.ts';
import type { StepResult } from '../../model/replication/step.ts';
import type { Outcome } from '../../model/scenario.ts';
import { ledgerFields, viewParts } from './asking.ts';
import { copyPrint, type Fingerprint, mix, mixText, newFingerprint, restart } from './fingerprint.ts';
import type { Entry } from './historyPool.ts';
import type { Answers } from './recall.ts';
import { mixPart, mixTask, sharedParts, turnTo, type ViewPrints, viewPrintsOf } from './viewPrints.ts';

/** Where steps are taken from, and all that can be asked about the latest one, as prints. */
export interface Scene extends Answers {
  /** What no judgement of the latest step goes without: how it ended, how long it took, what it touched. */
  readonly about: Fingerprint;
  /** The same, with all that the ledger held before. */
  readonly aboutLedger: Fingerprint;
  /** Moves on to another state. */
  enter(state: State, entry: Entry): void;
  /** Takes in a step of which a client sees nothing but how it ended. */
  takeUnseen(outcome: Outcome): void;
  /** Takes in a step that has changed what a client sees. */
  takeSeen(result: StepResult): void;
}

const hintField = ledgerFields.indexOf('hints');

/** A scene at the first state. */
export function newScene(first: State, opened: Entry): Scene {
  const from = viewPrintsOf(first);
  const to = viewPrintsOf(first);
  const about = newFingerprint();
  const aboutLedger = newFingerprint();
  let latest: Outcome = done;
  let entry = opened;
  // What the step has left as it was.
  let shared = 0;
  const takeUnseen = (outcome: Outcome): void => {
    latest = outcome;
    restart(about, 0);
    mixOutcome(about, outcome);
    copyPrint(aboutLedger, about);
    mix(aboutLedger, entry.number);
  };
  return {
    about,
    aboutLedger,
    enter: (state, next) => {
      turnTo(from, state);
      entry = next;
    },
    takeUnseen,
    takeSeen: ({ state, outcome, touched }) => {
      takeUnseen(outcome);
      turnTo(to, state);
      shared = sharedParts(state, from.state);
      mix(about, shared);
      mix(about, state.nowMs - from.state.nowMs);
      for (const ordinal of touched) mix(about, ordinal);
    },
    mixAnswers: (print, asked) => {
      for (let rest = asked.viewParts; rest !== 0; rest &= rest - 1) {
        const question = 31 - Math.clz32(rest & -rest);
        if (question < viewParts.after) mixPart(print, from, question);
        else if (question < viewParts.ended) mixAfter(print, from, to, shared, question - viewParts.after);
        else if (question === viewParts.ended) mixEnded(print, from.state, to.state);
        else mixText(print, latest.kind === 'refused' ? latest.message : '');
      }
      for (let rest = asked.ledger; rest !== 0; rest &= rest - 1) {
        const field = 31 - Math.clz32(rest & -rest);
        mix(print, entry.fields[field] ?? -1);
        // The ledger says when hints were given.
        if (field === hintField && entry.history.ledger.hints.size > 0) mix(print, from.state.nowMs);
      }
    },
  };
}

/** Parts that the step has left as they were are the same as before. */
function mixAfter(print: Fingerprint, from: ViewPrints, to: ViewPrints, shared: number, part: number): void {
  mixPart(print, (shared & (1 << part)) !== 0 ? from : to, part);
}

function mixEnded(print: Fingerprint, before: State, { history, nowMs }: State): void {
  if (history === before.history) return;
  for (const task of newRows(history, before.history)) mixTask(print, task, nowMs);
}

/** Why a command was refused is a question of its own. */
function mixOutcome(print: Fingerprint, outcome: Outcome): void {
  switch (outcome.kind) {
    case 'done':
      mix(print, 1);
      return;
    case 'loaded':
      mix(print, outcome.status === 'VISIBLE' ? 2 : 3);
      return;
    case 'refused':
      mix(print, 4);
      return;
    case 'answered':
      mix(print, 5);
      for (const { table, partition, bucket, loads } of outcome.contents) {
        mixText(print, table);
        mixText(print, partition);
        mix(print, bucket);
        mix(print, loads.length);
        for (const label of loads) mixText(print, label);
      }
      return;
    default:
      mix(print, 6);
      mixText(print, JSON.stringify(outcome));
  }
}
