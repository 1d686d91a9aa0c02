import type { DiskFault } from '../../../../model/commands/unmodelled.ts';
import { backendNumbers, type Kill, type TableKind } from '../model/operations.ts';
import type { Answer, Reported, Request } from '../model/steps.ts';
import { failure } from './answers.ts';
import { BackendCrash } from './session.ts';
import { SimulatedSession } from './simulated.ts';

/** Simulated backends that behave otherwise. */
export interface BackendEdit {
  readonly name: string;
  readonly story: string;
  /** The property and the kind of failure that must catch it; absent if it conforms. */
  readonly expected?: readonly [property: string, kind: string];
  /** Only a search with this fault tells it from the simulator. */
  readonly fault?: DiskFault;
  /** Comes before a request, and may answer in its place. */
  readonly before?: (backends: SimulatedSession, request: Request) => Answer | undefined;
  readonly after?: (backends: SimulatedSession, request: Request, answer: Answer) => void;
  /** Changes an answer. */
  readonly answered?: (backends: SimulatedSession, request: Request, answer: Answer) => Answer;
  readonly afterKill?: (backends: SimulatedSession, kill: Kill) => void;
  readonly reported?: (replica: Reported) => Reported;
  readonly skipsSweeps?: true;
  /** Every task ends before its backend is killed. */
  readonly isQuick?: true;
}

const hasCloned = (request: Request, { status, files }: Answer): request is Request & { readonly do: 'clone' } =>
  request.do === 'clone' && status === 'ok' && files !== undefined;

/** Backends with a bug, and backends that use a freedom of the documentation. */
export const backendEdits: readonly BackendEdit[] = [
  {
    name: 'clone-forgets-deletes',
    story: 'a clone leaves out the deletes of a table with primary keys',
    expected: ['BE-1', 'wrong rows'],
    after: (backends, request, answer) => {
      const tablet = hasCloned(request, answer) ? backends.tablet(request) : undefined;
      if (tablet === undefined) return;
      const rowsets = tablet.copy.rowsets.map((each) => ({
        ...each,
        loads: each.loads.filter((row) => !row.includes('null')),
      }));
      tablet.copy = { ...tablet.copy, rowsets };
    },
  },
  {
    name: 'report-skips-a-gap',
    story: 'a replica with a gap reports the version that it lacks',
    expected: ['BE-1', 'reported version unreadable'],
    reported: (replica) => (replica.hasGap ? { ...replica, version: replica.version + 1 } : replica),
  },
  {
    name: 'report-counts-ahead',
    story: 'a replica reports the version that it expects next',
    expected: ['BE-1', 'version invented'],
    reported: (replica) => ({ ...replica, version: replica.version + 1 }),
  },
  {
    name: 'ssd-breaks-replicas',
    story: 'a replica on an SSD is reported as unusable',
    expected: ['BE-1', 'replica broken'],
    reported: (replica) => ({ ...replica, isBroken: replica.disk === 'SSD' }),
  },
  {
    name: 'old-versions-are-empty',
    story: 'the query of an older version gets no rows',
    expected: ['BE-1', 'wrong rows'],
    before: (backends, request) =>
      request.do === 'read' && (request.version ?? 1) < (backends.tablet(request)?.copy.version ?? 0)
        ? { status: 'ok', rows: [] }
        : undefined,
  },
  {
    name: 'dropped-replica-is-empty',
    story: 'the query of a dropped replica gets no rows and no error',
    expected: ['BE-1', 'dropped replica gives wrong rows'],
    before: (backends, request) =>
      request.do === 'read' && !backends.tablet(request) ? { status: 'ok', rows: [] } : undefined,
  },
  {
    name: 'restart-forgets-versions',
    story: 'publications are not saved',
    expected: ['BE-2', 'version lost'],
    afterKill: (backends, kill) => {
      const tablet = backends.tablet(kill);
      if (tablet) tablet.copy = { ...tablet.copy, version: 1, rowsets: [{ first: 1, last: 1, loads: [] }] };
      tablet?.reload();
    },
  },
  {
    name: 'migration-deletes-first',
    story: 'a migration deletes the old copy before it has saved the new one',
    expected: ['BE-2', 'replica lost'],
    afterKill: (backends, { on, during }) => during?.do === 'migrate' && backends.machine(on).storage.tablets.clear(),
  },
  {
    name: 'restart-forgets-loads',
    story: 'rows that are acknowledged but not published are only in memory',
    expected: ['BE-2', 'publish fails'],
    afterKill: (backends, kill) => backends.tablet(kill)?.pending.clear(),
  },
  {
    name: 'secondary-acknowledges-early',
    story: 'a secondary replica counts toward the quorum, but publishes nothing',
    expected: ['BE-3', 'acknowledged load lost'],
    before: (_, request) => (request.do === 'publish' && request.on === 3 ? { status: 'ok' } : undefined),
  },
  {
    name: 'open-writer-is-overlooked',
    story: 'a publication succeeds while a replica is still being written',
    expected: ['BE-3', 'publication hides a lagging replica'],
    before: (backends, request) =>
      request.do === 'publish' && backends.tablet(request)?.writers.has(request.load) ? { status: 'ok' } : undefined,
  },
  {
    name: 'drop-is-not-saved',
    story: 'a dropped replica is back after a restart',
    expected: ['BE-2', 'dropped replica is back'],
    afterKill: (backends, { on }) => {
      const { dropped, tablets } = backends.machine(on).storage;
      for (const [id, { tablet }] of dropped) tablets.set(id, tablets.get(id) ?? tablet);
    },
  },
  {
    name: 'reports-count-apart',
    story: 'reports do not have the report version of the answers',
    expected: ['BE-3', 'report older than an answer'],
    reported: (replica) => ({ ...replica, reportVersion: 0 }),
  },
  {
    name: 'answer-ignores-a-gap',
    story: 'the answer to a publication gives its version to a replica with a gap',
    expected: ['BE-3', 'answer claims too much'],
    answered: (_, { do: kind, version = 1 }, answer) =>
      kind === 'publish' ? { ...answer, claims: answer.claims?.map((each) => ({ ...each, version })) } : answer,
  },
  {
    name: 'every-clone-is-full',
    story: 'a source never gives single versions',
    expected: ['BE-4', 'more than the missing versions copied'],
    after: (backends, request) => request.do === 'publish' && backends.tablet(request)?.expire(),
  },
  {
    name: 'no-full-clone-after-compaction',
    story: 'a repair gives up when its source lacks the single versions',
    expected: ['BE-5', 'clone from a sound source fails'],
    before: (backends, request) => {
      if (request.do !== 'clone') return undefined;
      const source = backends.tablet({ ...request, on: request.from });
      const missing = backends.tablet(request)?.missing(request.version ?? 1, source);
      return missing && source?.snapshot(missing)?.isFull ? failure('version has been merged') : undefined;
    },
  },
  {
    name: 'repair-does-nothing',
    story: 'a clone succeeds at once if the replica is there',
    expected: ['BE-5', 'clone succeeds below its version'],
    before: (backends, request) => (request.do === 'clone' && backends.tablet(request) ? { status: 'ok' } : undefined),
  },
  {
    name: 'failed-download-stays',
    story: 'the files of a download that fails are not deleted',
    expected: ['BE-6', 'each failed download leaves files'],
    after: (backends, request) => {
      if (request.do !== 'clone' || request.download !== 'fails') return;
      const source = backends.tablet({ ...request, on: request.from });
      if (source) backends.machine(request.on).storage.trash.push(source);
    },
  },
  {
    name: 'sweep-does-nothing',
    story: 'the files of dropped replicas stay',
    expected: ['BE-6', 'files without a replica'],
    skipsSweeps: true,
  },
  {
    name: 'compaction-hangs-at-a-gap',
    story: 'the compaction of a replica with a gap never ends',
    expected: ['BE-7', 'compact hangs'],
    before: (backends, request) =>
      request.do === 'compact' && backends.tablet(request)?.info().hasGap ? { status: 'silent' } : undefined,
  },
  {
    name: 'migration-stays-in-place',
    story: 'a migration succeeds without moving the replica',
    expected: ['BE-7', 'migrate has no effect'],
    before: (_, request) => (request.do === 'migrate' ? { status: 'ok' } : undefined),
  },
  {
    name: 'drop-of-nothing-crashes',
    story: 'the drop of a replica that is not there ends the process',
    expected: ['BE-7', 'crash'],
    before: (backends, request) => {
      if (request.do === 'drop' && !backends.tablet(request))
        throw new BackendCrash(`b${request.on} has ended with SIGSEGV`);
      return undefined;
    },
  },
  {
    name: 'publications-are-not-synced',
    story: 'a power loss takes back the newest version',
    expected: ['BE-8', 'load taken back'],
    fault: 'power',
    afterKill: (backends, kill) => {
      const tablet = kill.by === 'power' ? backends.tablet(kill) : undefined;
      if (tablet?.copy.rowsets.some(({ first, last }) => first > 1 && last === tablet.copy.version))
        tablet.loseVersion();
    },
  },
  {
    name: 'full-disk-is-overlooked',
    story: 'a clone that finds no room answers with the version that it was asked for',
    expected: ['BE-9', 'clone taken back'],
    fault: 'disk-full',
    answered: (_, request, answer) =>
      request.do === 'clone' && answer.message?.includes('capacity limit')
        ? { status: 'ok', claims: [{ on: request.on, shadow: request.shadow, version: request.version ?? 1 }] }
        : answer,
  },
  {
    name: 'every-task-is-synced',
    story: 'conforms: as with sync_tablet_meta, a power loss takes nothing back',
    fault: 'power',
    after: (backends) => {
      for (const { storage } of backendNumbers.map((on) => backends.machine(on)))
        for (const disk of storage.disks) storage.log.sync(disk);
    },
  },
  { name: 'quick-tasks', story: 'conforms: a task that is killed has always taken effect', isQuick: true },
  {
    name: 'no-trash',
    story: 'conforms: dropped replicas are deleted at once',
    after: (backends, request) => {
      const storage = request.do === 'write' ? undefined : backends.machine(request.on).storage;
      storage?.dropped.clear();
      storage?.trash.splice(0);
    },
  },
  {
    name: 'eager-compaction',
    story: 'conforms: every clone is followed by a compaction',
    after: (backends, request, answer) => hasCloned(request, answer) && backends.tablet(request)?.merge(),
  },
];

/** Simulated backends with an edit. */
export class EditedSession extends SimulatedSession {
  readonly #edit: BackendEdit;

  constructor(table: TableKind, edit: BackendEdit) {
    super(table);
    this.#edit = edit;
  }

  override async report(on: number): Promise<readonly Reported[]> {
    return (await super.report(on)).map((each) => this.#edit.reported?.(each) ?? each);
  }

  override async kill(kill: Kill, during: readonly Request[]): Promise<readonly Answer[]> {
    if (this.#edit.isQuick) await this.send(during);
    const answers = await super.kill(kill, during);
    this.#edit.afterKill?.(this, kill);
    return answers;
  }

  override async sweep(): Promise<void> {
    if (!this.#edit.skipsSweeps) await super.sweep();
  }

  protected override async answer(request: Request): Promise<Answer> {
    const answer = this.#edit.before?.(this, request) ?? (await super.answer(request));
    this.#edit.after?.(this, request, answer);
    return this.#edit.answered?.(this, request, answer) ?? answer;
  }
}
