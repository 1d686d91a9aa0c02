import type { SnapshotCommand } from '../../../../model/snapshot/commands.ts';
import type { SharedCluster } from '../../clusters/sharedData.ts';
import { isLikeName } from '../../data/like.ts';
import { isPlainName } from '../../data/literals.ts';
import type { Reply } from '../../protocol/index.ts';
import { analyzing, nameList, ok, refusal, textRows } from '../../replies/index.ts';
import { carryOut, type Session } from '../../session/session.ts';
import type { StatementOf } from '../../sql/index.ts';

/** ADMIN SET AUTOMATED CLUSTER SNAPSHOT ON and OFF. */
export function switchSnapshots(session: Session, statement: StatementOf<'snapshotsOn' | 'snapshotsOff'>): Reply {
  const volume = statement.kind === 'snapshotsOff' || statement.volume === null ? {} : { volume: statement.volume };
  const interval = 'interval' in statement ? { interval: statement.interval } : {};
  const command: SnapshotCommand =
    statement.kind === 'snapshotsOff' ? { do: 'disableSnapshots' } : { do: 'enableSnapshots', ...volume, ...interval };
  carryOut(session, command, (message) => analyzing(message));
  return ok;
}

/** CREATE, ALTER and DROP STORAGE VOLUME, and SET ... AS DEFAULT STORAGE VOLUME. */
export function changeVolume(
  session: Session,
  statement: StatementOf<'createVolume' | 'alterVolume' | 'dropVolume' | 'setDefaultVolume'>,
  shared: SharedCluster,
): Reply {
  for (const command of commandsOf(shared, statement)) carryOut(session, command);
  return ok;
}

/** DESC STORAGE VOLUME. */
export function describeVolume(session: Session, { volume }: StatementOf<'describeVolume'>): Reply {
  const outcome = carryOut(session, { do: 'describeVolume', volume });
  const [result] = outcome.kind === 'listed' ? outcome.results : [];
  return textRows(result?.columns ?? [], result?.rows ?? []);
}

/** SHOW STORAGE VOLUMES. */
export function showVolumes(
  _session: Session,
  { pattern }: StatementOf<'showVolumes'>,
  { state }: SharedCluster,
): Reply {
  const names = state.meta.volumes.map(({ name }) => name);
  return nameList(
    'Storage Volume',
    names.filter((name) => pattern === null || isLikeName(name, pattern)),
  );
}

/** What is to be done; nothing when it is done already and that is no error. */
function commandsOf(
  { state: { meta } }: SharedCluster,
  statement: StatementOf<'createVolume' | 'alterVolume' | 'dropVolume' | 'setDefaultVolume'>,
): readonly SnapshotCommand[] {
  const { volume } = statement;
  const known = meta.volumes.find(({ name }) => name === volume);
  switch (statement.kind) {
    case 'createVolume':
      return known !== undefined && statement.ifNotExists ? [] : creationOf(statement);
    case 'alterVolume':
      if (known === undefined && statement.comment === null) throw refusal(`Unknown storage volume: ${volume}`);
      return [{ do: 'alterVolume', volume, comment: statement.comment ?? known?.comment ?? '' }];
    case 'dropVolume':
      return known === undefined && statement.ifExists ? [] : [{ do: 'dropVolume', volume }];
    case 'setDefaultVolume':
      return [{ do: 'setDefaultVolume', volume }];
  }
}

function creationOf(statement: StatementOf<'createVolume'>): readonly SnapshotCommand[] {
  const { volume, locations, type, comment } = statement;
  const [location] = locations;
  if (!isPlainName(volume)) throw analyzing(`Incorrect storage volume name '${volume}'`);
  if (location === undefined || locations.length !== 1) throw analyzing('A storage volume has one location');
  if (type.toUpperCase() !== 'S3')
    throw analyzing(`Storage volumes of type ${type} are not kept by this server; use S3`);
  if (!/^s3:\/\/[^/]+/.test(location)) throw analyzing(`Invalid location: ${location}`);
  const creation: SnapshotCommand = { do: 'createVolume', volume, location };
  return comment === '' ? [creation] : [creation, { do: 'alterVolume', volume, comment }];
}
