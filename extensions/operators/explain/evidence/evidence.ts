import { profileOfRelease } from '../../../../adapters/starrocks/live/profileInForce.ts';
import type { SessionAnswer } from '../../../../fixtures/runs/session.ts';
import { type Profile, profiles } from '../../../../model/profile.ts';
import { configOf } from '../../../../model/replication/config.ts';
import { configItems, parsed } from '../../../../model/replication/configItems.ts';
import type { Config } from '../../../../model/replication/state.ts';
import { idsOf } from '../words.ts';
import { backendsIn, backendsSheet, disksIn, heardAtMs, heldBy, type SeenBackend, type SeenDisk } from './backends.ts';
import { type Catalog, catalogIn } from './homes.ts';
import { type LooseLine, type Message, messagesIn, refusalsIn, replicasInMessages } from './messages.ts';
import { has, latestIn, type Row, rowsWith, type Sheet, sheetsIn } from './sheets.ts';
import { type SeenReplica, type SeenTablet, type Statistic, statisticIn, tabletsIn } from './tablets.ts';
import { type Scheduler, schedulerIn } from './tasks.ts';

/** The answers and error messages of a cluster that are to be explained. */
export interface ExplainInput {
  readonly answers: readonly SessionAnswer[];
  readonly loose?: readonly LooseLine[];
  readonly texts?: readonly string[];
  /** A person has copied the answers, and may have left rows out without a word. */
  readonly isCopied?: boolean;
  /** Whose rules hold; those of the release that the answers name when absent. */
  readonly profile?: Profile | undefined;
  readonly tabletId?: number | undefined;
}

/** Everything that the answers say, by subject. Nothing in it is concluded. */
export interface Evidence extends Scheduler, ExplainInput {
  readonly sheets: readonly Sheet[];
  /** The release that the answers name, or empty. */
  readonly version: string;
  /** The profile, with the settings that were shown. */
  readonly config: Config;
  /** The rows of those settings, by their present names. */
  readonly settings: ReadonlyMap<string, Row>;
  readonly backends: readonly SeenBackend[];
  readonly hasAllBackends: boolean;
  /** Their list was shown, and is empty. */
  readonly hasNoBackend: boolean;
  readonly disks: readonly SeenDisk[];
  readonly catalog: Catalog;
  readonly tablets: ReadonlyMap<number, SeenTablet>;
  readonly statistic: Statistic;
  readonly messages: readonly Message[];
  /** The answers since which the cluster has changed. */
  readonly outdated: ReadonlySet<Sheet>;
  readonly isCopied: boolean;
}

export function evidenceOf(input: ExplainInput): Evidence {
  const { answers, loose = [], isCopied = false, profile } = input;
  const shown = sheetsIn(answers, isCopied);
  const messages = messagesIn(refusalsIn(answers, isCopied), shown, loose);
  const done = [...answers.flatMap(({ line, sql: text = '', error }) => (error ? [] : { line, text })), ...loose];
  const written = [...replicasInMessages(messages), ...sheetsIn(done.flatMap(assignmentIn))];
  const sheets = [...shown, ...written].sort((one, other) => one.line - other.line);
  const [version = ''] = rowsWith(sheets, 'Alive', 'Version').flatMap((row) => row.word('Version') ?? []);
  const settings = settingsIn(sheets);
  const ofRelease = tooOld.test(version) ? profiles['starrocks-3.4'] : profileOfRelease(version);
  const config = configWith(profile ?? ofRelease, settings);
  const [list, disks, catalog] = [backendsSheet(sheets), disksIn(sheets), catalogIn(sheets)];
  const backends = backendsIn(list, disks);
  const tablets = tabletsIn(sheets, catalog, config.defaultReplicationNum);
  const statistic = statisticIn(sheets);
  const isLegible = list?.isWhole === true && has(list, 'Alive') && list.rows.length === backends.length;
  const hasAllBackends = isLegible && !liesElsewhere({ sheets, tablets, backends, statistic }, !list.isComplete);
  const known = { sheets, version, config, settings, backends, hasAllBackends, disks, catalog, tablets, messages };
  const outdated = outdatedIn({ ...known, statistic }, done);
  // A client prints no columns for an empty list.
  const hasNoBackend =
    !list &&
    sheets.some(({ rows, sql = '' }) => rows.length === 0 && /^SHOW\s+(?:BACKENDS|PROC\W+backends\W+)$/i.test(sql));
  return { ...input, ...known, ...schedulerIn(sheets, list, config), statistic, outdated, hasNoBackend, isCopied };
}

/** No profile describes a release before 3.4, and that of 3.4 is nearest. */
export const tooOld = /^(?:[12]\.\d|3\.[0-3]\.)/;

/**
 * A replica on a living backend that is not listed proves that the list was cut.
 *
 * @param mayBeCut nothing shows that the list is whole. Then a backend that it lacks is not taken to be dropped.
 */
function liesElsewhere({ tablets, backends, statistic }: Shown, mayBeCut: boolean): boolean {
  const listed = new Set(idsOf(backends));
  // People filter the list for the backends that are dead.
  if (mayBeCut && !backends.some(({ alive }) => alive)) return true;
  if (mayBeCut && heldBy(backends) < statistic.replicas) return true;
  return [...tablets.values()].some(({ replicas }) =>
    replicas.some(({ backendId, liveness }) => (mayBeCut || liveness === 'alive') && !listed.has(backendId)),
  );
}

const assignment =
  /^\s*(?:ADMIN\s+SET\s+FRONTEND\s+CONFIG\W+|\S+:)?([a-z]+_\w+)["'\s]*=["'\s]*(-?[\d.]+|true|false)\b/i;

/** A setting in a statement or in a line of `fe.conf` or `be.conf`, also from `grep`, as if a view had shown it. */
function assignmentIn({ line, text }: LooseLine): readonly SessionAnswer[] {
  const [, name, value = ''] = assignment.exec(text.slice(0, 300)) ?? [];
  return name === undefined ? [] : [{ line, columns: ['Key', 'Value'], rows: [[name, value]] }];
}

function settingsIn(sheets: readonly Sheet[]): ReadonlyMap<string, Row> {
  const present = (key = '') => configItems.find(({ alias }) => alias === key)?.name ?? key;
  return new Map(rowsWith(sheets, 'Key', 'Value').map((row) => [present(row.text('Key')), row]));
}

function configWith(profile: Profile, settings: ReadonlyMap<string, Row>): Config {
  let config = configOf(profile);
  for (const { name, type, least, isOurs, change } of configItems) {
    const text = settings.get(name)?.word('Value');
    const value = text === undefined || isOurs ? undefined : parsed(type, text);
    if (value === undefined || Number(value) < Math.max(0, least)) continue;
    config = { ...config, ...change(config, value) };
  }
  return config;
}

/** The value of a setting, as it was shown or by default. */
export function settingOf(config: Config, name: string): string {
  return configItems.find((item) => item.name === name)?.value(config) ?? '';
}

/** Whether the answers name a release that lacks the statements which came with version 4. */
export function isBefore4({ version }: Evidence): boolean {
  return /^[1-3]\./.test(version);
}

type Shown = Pick<Evidence, 'sheets' | 'backends' | 'tablets' | 'statistic'>;

/** The answers in a text are of different moments. They are taken to stand in the order in which they were given. */
function outdatedIn(shown: Shown, done: readonly LooseLine[]): ReadonlySet<Sheet> {
  const lastLine = (pattern: RegExp) =>
    done.reduce((last, { line, text }) => (pattern.test(text.slice(0, 300)) ? Math.max(last, line) : last), 0);
  const [changed, configured] = [Math.max(lastLine(change), changeOfBackends(shown)), lastLine(configuration)];
  return new Set([
    ...shown.sheets.filter((sheet) => sheet.line < (has(sheet, 'Key', 'Value') ? configured : changed)),
    ...contradicted(shown),
    ...oldBackends(shown),
  ]);
}

const change =
  /(?:^|[>;"`])\s*(?:ALTER\s+(?:SYSTEM|TABLE)|CANCEL\s+(?:DECOMMISSION|ALTER)|ADMIN\s+(?:SET\s+REPLICA|REPAIR)|(?:DROP|TRUNCATE|RECOVER)\s+(?:TABLE|DATABASE|PARTITION)|RESTORE\s+SNAPSHOT)\b|\b(?:start|stop)_be\.sh|\b(?:systemctl|docker) (?:start|stop|restart)|\bkubectl (?:delete|scale|rollout)/i;
const configuration = /(?:^|[>;"`])\s*ADMIN\s+SET\s+FRONTEND\b/i;

function changeOfBackends({ sheets }: Shown): number {
  const lists = sheets.filter((sheet) => has(sheet, 'BackendId', 'Alive'));
  return lists.findLast((list, nth) => differ(lists[nth - 1] ?? list, list))?.line ?? 0;
}

function differ(before: Sheet, after: Sheet): boolean {
  const statesIn = ({ rows }: Sheet) =>
    new Map(
      rows.map((row) => [row.id('BackendId'), `${row.flag('Alive')} ${row.flag('SystemDecommissioned') === true}`]),
    );
  const [old, present] = [statesIn(before), statesIn(after)];
  if (before.isComplete && after.isComplete && old.size !== present.size) return true;
  return [...present].some(([id, state]) => (old.get(id) ?? state) !== state);
}

/** Of two answers that cannot both be true, the upper one. */
function contradicted({ backends, tablets, statistic }: Shown): readonly Sheet[] {
  const list = backends[0]?.row.sheet;
  const wellAt =
    statistic.tablets !== undefined && statistic.unhealthy === 0 ? (statistic.rows[0]?.sheet.line ?? 0) : 0;
  const isDenied = ({ backendId, liveness, row }: SeenReplica) => {
    const backend = backends.find(({ id }) => id === backendId);
    if (backend === undefined) return liveness === 'alive' && list?.isComplete === true;
    if (liveness === 'unavailable') return backend.alive && !backend.decommissioned && row.flag('IsBad') === false;
    return liveness === (backend.alive ? 'dead' : 'alive');
  };
  return [...tablets.values()].flatMap(({ sheet, replicas }) => [
    ...(list && has(list, 'Alive') && replicas.some(isDenied) ? [list.line < sheet.line ? list : sheet] : []),
    ...(sheet.line < wellAt && replicas.some(({ bad, lastFailedVersion }) => bad || lastFailedVersion > 0)
      ? [sheet]
      : []),
  ]);
}

/** Longer than it takes to run the statements of one text. */
const SITTING_MS = 1_800_000;

/** The list of backends, if another answer has a much later time. Logs and SELECT may have another time zone than SHOW. */
function oldBackends({ sheets, backends }: Shown): readonly Sheet[] {
  const list = backends.find(({ alive }) => alive)?.row.sheet;
  const times = ['LastHeartbeat', 'LstFailedTime', 'LstVisit'];
  const latestMs = latestIn(rowsWith(sheets, times.join('|')), ...times) ?? 0;
  return list && latestMs - Number(heardAtMs(backends)) > SITTING_MS ? [list] : [];
}
