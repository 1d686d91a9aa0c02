import type { Restore } from '../../model/snapshot/commands.ts';
import {
  convention,
  excuses,
  Folders,
  implied,
  Jobs,
  type Moment,
  Restores,
  type Say,
  type SharedDataProperty,
  type SharedDataStep,
  stated,
  type Watcher,
} from '../questions/index.ts';
import { differencesOf } from '../snapshots/differences.ts';
import { knownRestore, restoredDifferences, UNKNOWN_SOURCE } from '../snapshots/endedRestore.ts';
import { unsettled } from '../snapshots/excuses.ts';
import { brokenSource, mustSucceed } from './premises.ts';

const described = { of: 'sharedData', level: 'must', suite: 'restore', needs: [], form: 'step' } as const;

/** What is restored, and what a refused restore leaves (S12, S13; restore.md#steps-of-the-leader). */
export const restoreSourceProperties: readonly SharedDataProperty[] = [
  {
    ...described,
    id: 'RS-4',
    title: 'a single snapshot is restored from the meta folder as by its own path, with or without slashes at the end',
    clauses: ['S13'],
    basis: stated('Appendix', 'the path is that of a snapshot, or that of the folder meta', 'S13'),
    judge: (step, say) => {
      const isAlone = foldersOf(step).length === 1;
      judgeMeta(step, say, (command) =>
        command.source.from === 'meta' ? isAlone : (command.source.trailingSlashes ?? 0) > 0,
      );
    },
  },
  {
    ...described,
    id: 'RS-5',
    title: 'of several snapshots in the meta folder the newest complete one is restored',
    clauses: ['S13'],
    basis: implied('Appendix', 'the folder meta stands for the snapshot that is available, which is the latest'),
    level: 'should',
    judge: (step, say) => {
      if (foldersOf(step).length < 2) return;
      if (step.profile.restoredFromMeta !== 'newestComplete')
        return void say.skipped?.('this release takes the first that is listed');
      judgeMeta(step, say, (command) => command.source.from === 'meta');
      say.endCase?.();
      judgeChoice(step, say);
    },
  },
  {
    ...described,
    id: 'RS-6',
    title: 'an incomplete, damaged or absent snapshot is never restored, and no empty cluster comes up instead',
    clauses: ['S12'],
    basis: implied(
      'Cluster Snapshot',
      'a restore brings back the state of a moment, which a broken snapshot does not hold',
    ),
    needs: ['damageSnapshot'],
    judge: judgeBroken,
  },
  {
    ...described,
    id: 'RS-7',
    title: 'a restore that is refused for what can be known in advance leaves the FE as it was',
    clauses: ['S12'],
    basis: implied('Restore the cluster', 'a restore that is refused has not happened'),
    basisOfKinds: {
      'harmless flaw accepted': convention(
        'RestoreClusterSnapshotMgr',
        'a node cannot be added twice, and a path must end in meta or in a snapshot',
      ),
    },
    level: 'should',
    form: 'eventually',
    start: watchRefused,
  },
];

function foldersOf(step: SharedDataStep): readonly { readonly name: string }[] {
  return step.command.do === 'restore' ? (Restores.sourceOf(step, step.command)?.folders ?? []) : [];
}

function judgeMeta(step: SharedDataStep, say: Say, concerns: (command: Restore) => boolean): void {
  const { command, outcome } = step;
  if (command.do !== 'restore' || !concerns(command)) return;
  if (mustSucceed(step, say, command)) {
    say.exercised();
    if (outcome.kind === 'refused')
      say.violated('restore refused', `this path can be restored, but: ${outcome.message}`);
  }
  const ended = knownRestore(step);
  const [difference] = ended === undefined ? [] : restoredDifferences(step, ended);
  if (difference !== undefined)
    say.violated('another cluster', `the restored cluster is another one: ${difference.message}`);
}

/** The job of the snapshot that was restored is the only one that a restore ends as FINISHED. */
function judgeChoice(step: SharedDataStep, say: Say): void {
  const { command, after } = step;
  const ended = command.do === 'restore' && command.source.from === 'meta' ? knownRestore(step) : undefined;
  if (ended === undefined) return;
  say.exercised();
  if ((Jobs.named(after, ended.source) ?? Jobs.listed(after, ended.source)) === undefined)
    say.violated('older snapshot restored', `${ended.source} is the newest complete one, but another was restored`);
}

function judgeBroken(step: SharedDataStep, say: Say): void {
  const { command, outcome, after } = step;
  const isPlainRestore = command.do === 'restore' && command.killedAfter === undefined && command.flaw === undefined;
  if (!isPlainRestore) return;
  const source = Restores.sourceOf(step, command);
  if (source === undefined) return void say.skipped?.(UNKNOWN_SOURCE);
  const reason = brokenSource(source, command);
  if (reason === undefined) return;
  if (!isNoticed(step, command, source)) return void say.skipped?.(CHECKS_LATE);
  say.exercised();
  if (outcome.kind === 'refused') return;
  const { databases, tables, users, catalogs } = after.catalog;
  const isEmpty = [databases, tables, users, catalogs].every((list) => list.length === 0);
  const kind = isEmpty && after.isUp ? 'empty cluster came up' : 'broken snapshot restored';
  say.violated(kind, `the restore was accepted, although ${reason}`);
}

const CHECKS_LATE = 'this release checks late';

/** A restore that validates late starts with whatever it finds (restore.md#steps-of-the-leader). */
function isNoticed(step: SharedDataStep, command: Restore, { folders }: Restores.Source): boolean {
  if (step.profile.restoreValidates === 'first' || folders.length === 0) return true;
  if (command.source.from === 'meta') return false;
  const missing = folders.flatMap(Folders.missingParts);
  return missing.includes('VERSION') !== missing.includes('ROLE');
}

/** The cluster as it was before a restore that was refused. */
function watchRefused(): Watcher<SharedDataStep> {
  let kept: Moment | undefined;
  return (step, say) => {
    if (step.command.do === 'restore') {
      judgeFlaw(step, say, step.command);
      kept = keptAfter(step, say, step.command, kept);
    }
    if (kept !== undefined && judgeSurvival(step, say, kept)) kept = undefined;
  };
}

const mayHaveTouched = excuses<[SharedDataStep, Restore]>({
  ...unsettled,
  'the restore was broken off': (_, { killedAfter }) => killedAfter !== undefined,
  [CHECKS_LATE]: ({ profile }, { flaw }) => profile.restoreValidates === 'late' && flaw !== 'unknownVolume',
});

/** What the cluster must still be after this restore; undefined when it may be another one. */
function keptAfter(step: SharedDataStep, say: Say, command: Restore, kept: Moment | undefined): Moment | undefined {
  const { outcome, before, story, profile } = step;
  if (outcome.kind !== 'refused') return undefined;
  if (!mayHaveTouched(say, step, command)) return kept ?? Restores.momentOf(before, story);
  return profile.restoreValidates === 'late' ? undefined : kept;
}

/** A refused restore has changed nothing, so the FE comes up again as it was. Tells whether there is no more to see. */
function judgeSurvival(step: SharedDataStep, say: Say, kept: Moment): boolean {
  const { command, outcome, before, after } = step;
  if (after.isUp) {
    if (command.do === 'restore' || !before.isUp) judgeKept(step, say, kept);
    return true;
  }
  if (command.do === 'restore' && before.isUp) {
    say.exercised();
    say.violated('FE down after a refused restore', 'a restore was refused, and now the FE does not come up again');
  }
  const cannotStart = command.do === 'restartFrontend' && outcome.kind === 'refused';
  if (cannotStart) {
    say.exercised();
    say.violated('metadata destroyed', `a refused restore has left nothing to start from: ${outcome.message}`);
  }
  return cannotStart;
}

/** The documentation does not say that these must be refused: a system may as well do what was plainly meant. */
const harmlessFlaws = new Set<Restore['flaw']>(['leaderListed', 'duplicateHost', 'wrongSuffix']);

function judgeFlaw({ outcome, after, profile }: SharedDataStep, say: Say, { flaw, killedAfter }: Restore): void {
  if (flaw === undefined || killedAfter !== undefined) return;
  if (profile.restoreValidates === 'late') return void say.skipped?.(CHECKS_LATE);
  say.exercised();
  if (outcome.kind === 'refused') return;
  const isHarmless = harmlessFlaws.has(flaw) && !hasNodeTwice(after);
  const kind = isHarmless ? 'harmless flaw accepted' : 'flawed file accepted';
  say.violated(kind, `a file with this flaw was accepted: ${flaw}`);
}

function hasNodeTwice({ frontends, computeNodes }: SharedDataStep['after']): boolean {
  return [frontends.map(({ host }) => host), computeNodes].some((hosts) => new Set(hosts).size < hosts.length);
}

function judgeKept({ after, story }: SharedDataStep, say: Say, kept: Moment): void {
  say.exercised();
  const { written, hadLoadJobs: hasLoadJobs } = story;
  const comparing = { volumes: [], written, hasLoadJobs, isReadable: () => true };
  const [lost] = differencesOf(after.catalog, [kept], comparing).filter(({ about }) => about !== 'readability');
  if (lost !== undefined)
    say.violated('state changed by a refused restore', `a restore was refused, but afterwards ${lost.message}`);
}
