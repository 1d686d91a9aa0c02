/**
 * Reports the violations of a backup job with their causes. One flaw breaks several promises and shows under many faults,
 * so a report has one finding for each cause, which says how grave its harm is and how it is usually repaired.
 */

import { type CheckContext, type Follower, harshnesses, type View, type Violation } from '../../history/checker.ts';
import { type DataTrait, dataTraits } from '../data.ts';
import { observed } from '../observations.ts';
import { Repository } from './repository.ts';
import { Runs } from './runs.ts';

/** Each completes a harm. Its repair is given where one is common. */
const causes = {
  calm: ['without any fault'],
  incomplete: ['without any fault', 'if that is meant, see `notPromised`'],
  varied: ['with varied data'],
  large: ['with large data', 'look for a limit on the length of a line, of a command or of a listing'],
  old: [
    'with old data',
    'do not go by times that were copied from the source: `touch` each new backup, and save files of any age',
  ],
  databases: [
    'since the job leaves out a database for its name',
    'compare whole names, as by `grep -vx`, and quote them',
  ],
  'linked-source': [
    'since the job saves a link and not the data behind it',
    'follow the link, as by `tar -h` or by a path that ends with `/.`',
  ],
  machine: [
    'since a restore needs the lost machine',
    'if you keep a copy of a key elsewhere, name it under `keptElsewhere`',
  ],
  volume: ['since the backups lie on the volume of the database', 'write them to another disk or machine'],
  restore: [
    'since the restore goes on after an error',
    'begin it with `set -euo pipefail`; if a tool hides the error, check what it has restored',
  ],
  error: [
    'since the job goes on after an error',
    'begin the script with `set -euo pipefail`, and `exit 1` where it catches the error itself; if a tool hides the error, check what it has written',
  ],
  early: ['since the job gives up a backup before the next is finished', 'delete or overwrite old backups last'],
  partial: [
    'since it has its name before it is finished',
    'write it under a name that `list` leaves out, and rename it at the end',
  ],
  halfDeleted: ['since it keeps its name while it is deleted', 'first give it a name that `list` leaves out'],
  power: [
    'since the job does not sync',
    'sync a backup before it gets its name, and before older ones go; or declare `notPromised: {power: REASON}`',
  ],
  empty: [
    'since the job saves an empty source',
    'let the job fail on an empty source, or declare `notPromised: {empty: REASON}`',
  ],
  overlap: [
    'since two runs disturb each other',
    'take a lock, as by `flock`; if the scheduler forbids overlaps, declare `overlaps: false`',
  ],
  changing: ['since the copy is not consistent', 'dump in one transaction, or keep the writer out'],
  'files-first': [
    'since the job copies the files before it dumps the database',
    'dump the database first, and copy the files after it; if the job stops the application from writing meanwhile, declare `notPromised: {uploading: REASON}`',
  ],
  'files-left-out': [
    'since the job leaves out files',
    'save all of the folder in each run, and restore the copy of the files that belongs to the dump',
  ],
  'short-pages': ['since the job reads only a part of a listing'],
  'late-restore': ['since a restore cleans up'],
  repair: [
    'although the backups are intact',
    'if a command repairs the store, begin `restore` with it, or declare it as `unlock`',
  ],
  misled: ['since a fault misleads the clean-up'],
  unclear: ['perhaps without need of the fault'],
} as const satisfies Record<string, readonly [text: string, repair?: string]>;

type Cause = keyof typeof causes;

/** The gravest first. */
const harms = [
  'no backup is left',
  'a backup differs from its source',
  'a backup has rows without their files',
  'the newest backup is lost',
  'a run reports success without a backup',
  'a restore reports success with less data',
  'an older backup is lost',
  'a partial backup is listed',
  'a restore needs a repair first',
] as const;

/** The faults that are the cause of whatever goes wrong under them. */
const telling = ['power', 'empty', 'overlap', 'changing', 'short-pages', 'late-restore', 'linked-source'] as const;

/** The kinds of violation that a listing shows about the backups themselves. The kind of any other stands for its cause. */
const OF_BACKUPS = /^(snapshot lost|listed snapshot|success without)/;

/**
 * The violations of a listing in which a fault has kept a backup from restoring. Some tools only refuse until their next
 * run has undone the interrupted one, so that run tells whether the backups are lost.
 */
interface SuspectedLoss {
  /** The lines of the run that met the fault, and of the listing after it. */
  readonly run: number;
  readonly listing: number;
  /** That of the newest backup that is gone, or else of the interrupted one. */
  readonly version: number;
  /** What to say if it returns. */
  readonly ofRepair: string;
  readonly point: Runs['point'];
  readonly violations: Violation[];
  outcome: 'open' | 'returned' | 'lost';
}

/** Turns violations into findings. */
export class BackupFindings implements View {
  private readonly context: CheckContext;
  readonly #runs: Runs;
  readonly #repository: Repository;
  /** Whether the job has deleted a backup without harm, in a run that has met no fault. */
  #hasCleanedUp = false;
  #isAtListing = false;
  #line = 0;
  #suspected: SuspectedLoss | undefined;

  constructor(context: CheckContext) {
    this.context = context;
    this.#runs = context.view(Runs);
    this.#repository = context.view(Repository);
  }

  /** What has become of the backups, if a fault in this scenario has kept one from restoring. */
  get suspectedLoss(): SuspectedLoss['outcome'] | undefined {
    return this.#suspected?.outcome;
  }

  readonly follow: Follower = (event, line) => {
    const { latest } = this.#runs;
    this.#line = line;
    if (event.type === 'scenario') this.#suspected = undefined;
    // A next run that has met a fault too may not have come to repair anything.
    const isNextListing = observed.listing.in(event)?.isAtRest && latest.line !== this.#suspected?.run && !latest.hit;
    if (this.#suspected?.outcome === 'open' && (isNextListing || event.type === 'ended')) this.#decide(this.#suspected);
    this.#isAtListing = observed.listing.in(event) !== undefined;
    if (this.#isAtListing && !latest.disturbance && !latest.wasDenied && this.#repository.hasJustExpired)
      this.#hasCleanedUp ||= this.#repository.violations().length === 0;
  };

  /** Reports a violation together with the fault that has led to it. */
  fail(violation: Violation): void {
    const { context } = this;
    const { cause: fault, point } = this.#runs;
    if (!context.isChecked(violation.property) || this.#runs.isExcused) return;
    // The next run only tells what the loss was. Whatever else it shows follows from that.
    if (this.#suspected !== undefined && this.#suspected.listing !== this.#line) return;
    const cause = this.#causeOf(violation);
    const blamed = cause === 'incomplete' || cause === 'files-left-out' ? undefined : fault;
    const lines = [...(blamed ? [blamed.line] : []), ...(violation.lines ?? [])].sort((one, other) => one - other);
    const advice = this.#advice(violation, cause);
    const steps = this.#stepsFor(cause);
    // Such a backup counts as none, but its owner would be misled by hearing that it is lost.
    const { id, problem } = this.#repository.damaged ?? {};
    const seen = isOfFiles(cause) ? `backup ${id} restores without an error, but ${problem}` : violation.message;
    const told = [blamed?.text, seen, this.#runs.times, this.#runs.pauses].filter(Boolean).join('; ');
    const message = advice === undefined ? told : `${told} (${advice})`;
    const plain = { ...violation, message, advice, lines, precedence: this.#runs.precedence, ...(steps && { steps }) };
    // Causes are told from what a restore gives, which the kit knows only where it owns the source.
    const found = context.header.methods.includes('renewSource')
      ? this.#withCause(plain, cause)
      : this.#ofDriver(plain);
    this.#suspected ??= this.#suspicionOf(violation);
    if (this.#suspected === undefined) this.#report(found, point);
    else {
      this.#suspected.violations.push({ step: context.step, ...found });
      context.suspect(found);
    }
  }

  #report(violation: Violation, point: Runs['point']): void {
    if (point) this.context.cell({ ...point, outcome: 'fails', detail: `${violation.property}: ${violation.message}` });
    this.context.fail(violation);
  }

  #suspicionOf({ property, isLate }: Violation): SuspectedLoss | undefined {
    const { latest, cause, point } = this.#runs;
    const { newestLost, damaged, hasLatest } = this.#repository;
    if (!['SN-2', 'SP-3'].includes(property) || isLate || !this.#isAtListing || !latest.hit) return undefined;
    // A version tells that the same backup has returned, and not a new one with its name.
    if (latest.version === undefined || (newestLost === undefined && hasLatest)) return undefined;
    const version = newestLost ?? latest.version;
    const refusal = `a backup could not be restored until the next run had repaired the store${damaged?.problem ? `: ${damaged.problem}` : ''}`;
    const ofRepair = `${[cause?.text, refusal].filter(Boolean).join('; ')} (${causes.repair[1]})`;
    return { run: latest.line, listing: this.#line, version, ofRepair, point, violations: [], outcome: 'open' };
  }

  #decide(suspected: SuspectedLoss): void {
    // A next run on the same day saves the same data anew.
    const isLater = this.#runs.today > suspected.version;
    const isBack = this.#repository.restorable.some(({ version }) => version === suspected.version);
    const hasReturned = isLater && isBack && this.#repository.violations().length === 0;
    suspected.outcome = hasReturned ? 'returned' : 'lost';
    const harm = 'a restore needs a repair first';
    const asRepair = ({ harshness: _, lines = [], ...violation }: Violation): Violation => ({
      ...violation,
      kind: `${harm}, ${causes.repair[0]}`,
      message: suspected.ofRepair,
      advice: causes.repair[1],
      lines: [...lines, this.#line],
      cause: { name: 'repair', gravity: harms.indexOf(harm) },
    });
    const { violations, point } = suspected;
    for (const each of violations) this.#report(hasReturned ? asRepair(each) : each, point);
  }

  /** A fixed scenario is not shrunk. That suits a list of all missing data, but a job that trips should show over what. */
  #stepsFor(cause: Cause | undefined): Violation['steps'] {
    const { steps, scenario } = this.#runs;
    if (this.context.step < 0 && cause !== undefined) return [{ do: 'backup' }];
    return steps ?? (cause === 'varied' && scenario.length === 1 ? scenario : undefined);
  }

  /** Without causes, only a loss that has had no fault can be weighed. A late listing may be the machine's doing. */
  #ofDriver(violation: Violation): Violation {
    const isLoss = ['SN-2', 'SN-25'].includes(violation.property) && !violation.isLate;
    return isLoss && !this.#runs.hasHadFault ? { ...violation, harshness: harshnesses.none } : violation;
  }

  #withCause(violation: Violation, cause: Cause | undefined): Violation {
    const { property, kind, precedence = 0 } = violation;
    const harm = this.#harmOf(violation, cause);
    const gravity = harm === undefined ? gravityOf(property) : harms.indexOf(harm);
    if (cause === undefined) return { ...violation, cause: { name: `${property}: ${kind}`, gravity } };
    const explainedBy = [...this.#explaining(cause), ...this.#traits.filter((trait) => trait !== cause)];
    // A backup that lacks data replaces no other, so the losses that follow from that tell less than the lack itself.
    const isLacking = isOfData(cause) || isOfFiles(cause);
    const tellsLess =
      harm === undefined || (isLacking && property !== 'SP-3' && this.#repository.damaged !== undefined);
    const rank = 10 * (gravity + (tellsLess ? harms.length : 0) + 2 * harms.length * explainedBy.length);
    return {
      ...violation,
      kind: `${harm ?? kind}, ${causes[cause][0]}`,
      precedence: rank + precedence,
      ...(harm !== undefined && harm !== 'a partial backup is listed' && { harshness: harshnessOf(cause, this.#runs) }),
      cause: { name: cause, gravity, explainedBy },
    };
  }

  #harmOf({ property, kind }: Violation, cause: Cause | undefined): (typeof harms)[number] | undefined {
    const { restorable, hasLostNewest } = this.#repository;
    if (cause === 'volume') return 'no backup is left';
    if (isOfFiles(cause)) return 'a backup has rows without their files';
    if (cause === 'restore') return 'a restore reports success with less data';
    if (property === 'SN-25') return 'a run reports success without a backup';
    if (property === 'SP-3')
      return isOfData(cause) || cause === 'linked-source'
        ? 'a backup differs from its source'
        : 'a partial backup is listed';
    if (property !== 'SN-2') return undefined;
    if (restorable.length === 0 || !OF_BACKUPS.test(kind)) return 'no backup is left';
    return hasLostNewest ? 'the newest backup is lost' : 'an older backup is lost';
  }

  #causeOf({ property, kind }: Violation): Cause | undefined {
    const { cause, latest } = this.#runs;
    const { damaged, hasLatest, hasLost, hasChangedInPlace } = this.#repository;
    if (damaged?.isOnSourceDisk) return 'volume';
    if (latest.disturbance?.do === 'loseMachine') return 'machine';
    if (kind === RESTORE_KIND) return 'restore';
    if (!OF_BACKUPS.test(kind) && !(property === 'SN-1' && this.#isAtListing)) return undefined;
    const isInRun = cause?.run === latest.line;
    const onlyTrait = this.#runs.traits.size === 1 ? this.#traits[0] : undefined;
    if (damaged?.isOnlyLink) return 'linked-source';
    if (damaged?.lacksFiles === 'uploaded meanwhile') return 'files-first';
    if (damaged?.lacksFiles && (cause === undefined || cause.fault === 'uploading')) return 'files-left-out';
    if (damaged?.isIncomplete && !isInRun && !hasChangedInPlace) return onlyTrait ?? 'incomplete';
    if (cause === undefined) return this.#runs.hasVariedData && !hasChangedInPlace ? (onlyTrait ?? 'varied') : 'calm';
    // Until the job has cleaned up once without a fault, the fault may have nothing to do with the loss of an older backup.
    if (hasLost && !this.#hasCleanedUp && (hasLatest || cause.fault === 'overlap')) return 'unclear';
    return telling.find((each) => each === cause.fault) ?? (isInRun ? this.#causeInRun() : 'misled');
  }

  get #traits(): readonly DataTrait[] {
    return dataTraits.filter((trait) => this.#runs.traits.has(trait));
  }

  /** The cause of what a run has left that has met an error or a kill. */
  #causeInRun(): Cause {
    const { success, hit, requests } = this.#runs.latest;
    const { damaged, hasLatest, hasLost } = this.#repository;
    if (success !== undefined && !hasLatest && hit?.fault !== 'kill') return 'error';
    if (hasLost) return hasLatest ? 'misled' : 'early';
    if (damaged === undefined || !this.#repository.wasFinished(damaged.id)) return 'partial';
    // A job may use the name of an old backup again, and was then writing it.
    const last = requests.findLast(
      ({ kind, text }) => (kind === 'put' || kind === 'delete') && text.includes(damaged.id),
    );
    return last?.kind === 'put' ? 'partial' : 'halfDeleted';
  }

  /** The causes that would show in the same way. If the search finds one of them too, only that is reported. */
  #explaining(cause: Cause): readonly Cause[] {
    const { hasLost, damaged } = this.#repository;
    if (cause === 'varied') return ['calm'];
    if (cause !== 'incomplete' && isOfData(cause)) return damaged ? [] : ['calm'];
    if (['calm', 'incomplete', 'machine', 'volume', 'restore', 'linked-source'].includes(cause)) return [];
    if (isOfFiles(cause)) return [];
    const ofData: readonly Cause[] = damaged?.isIncomplete ? ['incomplete'] : [];
    if (cause === 'unclear') return ['calm', 'misled', 'early', ...telling, ...ofData];
    const isCutShort = cause === 'power' && this.#runs.latest.hit !== undefined;
    const ofKill = isCutShort ? [this.#causeInRun()] : [];
    const mayBeCalm = cause === 'misled' || (hasLost && cause !== 'error' && cause !== 'empty');
    return [...(mayBeCalm ? (['calm'] as const) : []), ...ofKill, ...ofData];
  }

  #advice(violation: Violation, cause: Cause | undefined): string | undefined {
    if (this.#runs.cause === undefined && (cause === undefined || cause === 'calm')) return this.#calmAdvice();
    const isLocked = /\block(ed)?\b/i.test(violation.message) && !this.context.header.methods.includes('unlock');
    if (isLocked && this.#runs.cause?.fault !== 'overlap' && cause !== 'machine')
      return 'if a command removes stale locks, declare it as `unlock`';
    if (this.#runs.cause?.fault === 'missing' && this.context.header.driver.source === 'sqlite')
      return 'sqlite3 creates a database that is missing, unless it gets `-readonly`';
    const named = cause ?? telling.find((each) => each === this.#runs.cause?.fault);
    // The repairs of scripts say nothing to the author of a driver.
    const fits = this.context.header.methods.includes('renewSource') || named === 'overlap';
    return named && fits ? causes[named].at(1) : undefined;
  }

  #calmAdvice(): string | undefined {
    const { source } = this.context.header.driver;
    const { hasLatest, isEmpty, hasChangedInPlace } = this.#repository;
    const { success, requests } = this.#runs.latest;
    if (hasChangedInPlace) return 'a name that is used again, or a hard link to the live files, keeps no earlier state';
    if (success && isEmpty && requests.some(({ kind }) => kind === 'delete'))
      return 'the job deletes the backup that it has just made';
    if (success && !hasLatest && source === 'sqlite')
      return 'the latest rows are in the write-ahead log; save the database by `.backup` or `VACUUM INTO`';
    if (success && this.#repository.finished === 0)
      return 'not even the first backup restores; if it does on your machine, compare `list`, `restore` and `paths` with what you have there';
    return undefined;
  }
}

/** Whether a cause lies in the data, of which a backup then lacks a part. */
function isOfData(cause: Cause | undefined): boolean {
  return cause === 'incomplete' || dataTraits.some((trait) => trait === cause);
}

/** Whether a cause leaves a restored database with rows whose files are not there. */
function isOfFiles(cause: Cause | undefined): boolean {
  return cause === 'files-first' || cause === 'files-left-out';
}

/** A harm that looks as if it needed no fault may still follow from one that came earlier in its scenario. */
function harshnessOf(cause: Cause, { hasHadFault }: Runs): number {
  if (!hasHadFault && (cause === 'calm' || cause === 'varied' || isOfData(cause) || isOfFiles(cause)))
    return harshnesses.none;
  return cause === 'power' ? harshnesses.power : harshnesses.other;
}

/** The kind of the violation of a restore that has met a fault. */
export const RESTORE_KIND = 'restore succeeds with less data';

/** Harm to the source or to a neighbour is as grave as missing data, and backups that stay too long are the slightest. */
function gravityOf(property: string): number {
  if (property === 'SP-10') return harms.indexOf('a backup differs from its source');
  return property === 'SN-1' ? harms.indexOf('a run reports success without a backup') : harms.length;
}
