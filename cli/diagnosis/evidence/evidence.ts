import { profileOfRelease } from '../../../adapters/starrocks/live/profileInForce.ts';
import type { SessionAnswer } from '../../../fixtures/runs/session.ts';
import { copyWith } from '../../../model/copyWith.ts';
import { type Profile, profiles } from '../../../model/profile.ts';
import { configOf } from '../../../model/replication/config.ts';
import { configItems, parsed } from '../../../model/replication/configItems.ts';
import type { Config } from '../../../model/replication/state.ts';
import { backendsIn, backendsSheet, disksIn, listsNoBackend, type SeenBackend, type SeenDisk } from './backends.ts';
import type { LooseLine } from './errorLines.ts';
import { type Catalog, catalogIn } from './homes.ts';
import { type Message, messagesIn, replicasInMessages } from './messages.ts';
import { outdatedIn } from './moments.ts';
import { has, type Row, rowsWith, type Sheet, sheetsIn } from './sheets.ts';
import { type Statistic, statisticIn } from './statistic.ts';
import { type SeenTablet, tabletsIn } from './tablets.ts';
import { type Scheduler, schedulerIn } from './tasks.ts';

/** What somebody has been told by a cluster. */
export interface Told {
  readonly answers: readonly SessionAnswer[];
  readonly loose?: readonly LooseLine[];
  /** All lines of a text that was copied. */
  readonly texts?: readonly string[];
  /** A person has copied the answers, and may have left rows out without a word. */
  readonly isCopied?: boolean;
  /** Whose rules hold; those of the release that the answers name when absent. */
  readonly profile?: Profile | undefined;
  /** The one tablet that is of interest. */
  readonly tabletId?: number | undefined;
}

/** Everything that the answers say, by subject. Nothing in it is concluded. */
export interface Evidence extends Scheduler {
  readonly sheets: readonly Sheet[];
  /** The release that the answers name. */
  readonly version: string | undefined;
  /** The profile, with the settings that were shown. */
  readonly config: Config;
  /** The rows of those settings, by their present names. */
  readonly settings: ReadonlyMap<string, Row>;
  readonly backends: readonly SeenBackend[];
  /** Whether those are all backends of the cluster. */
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

export function evidenceOf({ answers, loose = [], isCopied = false, profile }: Told): Evidence {
  const shown = sheetsIn(answers, isCopied);
  const messages = messagesIn(answers, shown, loose, isCopied);
  const sheets = [...shown, ...replicasInMessages(messages)].sort((one, other) => one.line - other.line);
  const version = rowsWith(sheets, 'Alive', 'Version')
    .find((row) => row.word('Version') !== undefined)
    ?.word('Version');
  const settings = settingsIn(sheets);
  const config = configWith(profile ?? profileFor(version ?? ''), settings);
  const [list, disks, catalog] = [backendsSheet(sheets), disksIn(sheets), catalogIn(sheets)];
  const backends = backendsIn(list, disks);
  const tablets = tabletsIn(sheets, catalog, config.defaultReplicationNum);
  const statistic = statisticIn(sheets);
  const isLegible = list?.isWhole === true && has(list, 'Alive') && list.rows.length === backends.length;
  const hasAllBackends = isLegible && !liesElsewhere({ tablets, backends, statistic }, !list.isComplete);
  const known = { sheets, version, config, settings, backends, hasAllBackends, disks, catalog, tablets, messages };
  const outdated = outdatedIn({ ...known, statistic }, answers, loose);
  const hasNoBackend = list === undefined && sheets.some(listsNoBackend);
  return { ...known, ...schedulerIn(sheets, list, config), statistic, outdated, hasNoBackend, isCopied };
}

/** No profile describes a release before 3.4, and that of 3.4 is nearest. */
function profileFor(version: string): Profile {
  return /^(?:[12]\.\d|3\.[0-3]\.)/.test(version) ? profiles['starrocks-3.4'] : profileOfRelease(version);
}

/**
 * A replica on a living backend that is not listed proves that the list was cut.
 *
 * @param mayBeCut nothing shows that the list is whole. Then a backend that it lacks is not taken to be dropped.
 */
function liesElsewhere(
  { tablets, backends, statistic }: Pick<Evidence, 'tablets' | 'backends' | 'statistic'>,
  mayBeCut: boolean,
): boolean {
  const listed = new Set(backends.map(({ id }) => id));
  const held = backends.reduce((sum, { replicas = 0 }) => sum + replicas, 0);
  // People filter the list for the backends that are dead.
  if (mayBeCut && !backends.some(({ alive }) => alive)) return true;
  if (mayBeCut && held < statistic.replicas) return true;
  return [...tablets.values()].some(({ replicas }) =>
    replicas.some(({ backendId, liveness }) => (mayBeCut || liveness === 'alive') && !listed.has(backendId)),
  );
}

function settingsIn(sheets: readonly Sheet[]): ReadonlyMap<string, Row> {
  const rows = new Map(rowsWith(sheets, 'Key', 'Value').map((row) => [row.text('Key'), row]));
  return new Map(
    configItems.flatMap(({ name, alias = name }) => {
      const row = rows.get(name) ?? rows.get(alias);
      return row === undefined ? [] : [[name, row] as const];
    }),
  );
}

function configWith(profile: Profile, settings: ReadonlyMap<string, Row>): Config {
  return configItems.reduce((config, { name, type, least, isOurs, change }) => {
    const text = settings.get(name)?.word('Value');
    const value = text === undefined || isOurs ? undefined : parsed(type, text);
    return value === undefined || Number(value) < Math.max(0, least) ? config : copyWith(config, change(config, value));
  }, configOf(profile));
}

/** The value of a setting, as it was shown or by default. */
export function settingOf(config: Config, name: string): string {
  return configItems.find((item) => item.name === name)?.value(config) ?? '';
}

/** Whether the answers name a release that lacks the statements which came with version 4. */
export function isBefore4({ version = '' }: Evidence): boolean {
  return /^[1-3]\./.test(version);
}
