import type { VolumeProperty } from '../../../../model/restore/file/file.ts';
import type { SharedDataView, SnapshotFolderView } from '../../../../model/views/sharedData.ts';
import { TargetError } from '../../../adapter.ts';
import { mayWrite } from '../../../objects/bucketCheck.ts';
import { ObjectStoreError } from '../../../objects/store.ts';
import type { Wire } from '../../connection/wire.ts';
import type { TargetBucket } from '../../privateCluster/sharedDataSession.ts';
import { cell, rows } from '../../sharedData/catalog.ts';
import type { RestoreFacts } from '../../sharedData/restoreFile.ts';
import { quoted } from '../../statements/quoting.ts';

/**
 * What the file must say to restore a running cluster as it is from one of its snapshots.
 * @param folder the snapshot
 * @param prefix begins the names of all that the run makes
 * @throws TargetError when the cluster could not go on with what the kit knows of its volume
 */
export async function restoreFactsOf(
  wire: Wire,
  { frontends, catalog }: SharedDataView,
  folder: SnapshotFolderView,
  bucket: TargetBucket,
  prefix: string,
): Promise<RestoreFacts> {
  const volume = catalog.volumes.find(({ name }) => name === folder.volume);
  if (volume === undefined) throw new TargetError('unable', `${folder.name} lies on no volume that there is`);
  const ports = (await rows(wire, 'SHOW FRONTENDS')).map(
    (row) => [cell(row, 'IP'), Number(cell(row, 'EditLogPort'))] as const,
  );
  return {
    location: volume.location.replace(/\/+$/, ''),
    volume: volume.name,
    serviceId: folder.serviceId,
    snapshot: folder.name,
    leader: frontends.find(({ role }) => role === 'leader')?.host ?? '',
    volumes: [],
    properties: await propertiesOf(wire, volume.name, bucket, prefix),
    editLogPorts: new Map(ports),
  };
}

/** How the cluster reaches its volume. It shows no keys, so that those with which the kit comes there take their place. */
async function propertiesOf(
  wire: Wire,
  volume: string,
  { store, keys }: TargetBucket,
  prefix: string,
): Promise<readonly VolumeProperty[] | undefined> {
  const [row = {}] = await rows(wire, `DESC STORAGE VOLUME ${quoted(volume)}`);
  const known = new Map([
    ['aws.s3.access_key', keys?.accessKey],
    ['aws.s3.secret_key', keys?.secretKey],
  ]);
  let areOurs = false;
  const properties = paramsIn(cell(row, 'Params')).map(({ key, value }) => {
    if (!/^\*+$/.test(value)) return { key, value };
    areOurs = true;
    const ours = known.get(key) ?? '';
    if (ours !== '') return { key, value: ours };
    throw new TargetError('unable', `the cluster hides ${key} of ${volume}, without which nobody can restore it`);
  });
  if (areOurs && keys?.sessionToken !== undefined) {
    const why = 'the restored cluster would get the keys of the kit, and could not reach its data once they expire';
    throw new TargetError('unable', `a restore needs lasting keys for ${volume}, not temporary ones: ${why}`);
  }
  if (areOurs) await expectWritable(store, `${prefix}restore`);
  return properties.length === 0 ? undefined : properties;
}

function paramsIn(text: string): readonly VolumeProperty[] {
  try {
    const value: unknown = JSON.parse(text);
    const entries = typeof value === 'object' && value !== null ? Object.entries(value) : [];
    return entries.map(([key, each]) => ({ key, value: String(each) })).filter(({ value: each }) => each !== '');
  } catch {
    throw new TargetError('nonsense', 'DESC STORAGE VOLUME shows Params that are no JSON');
  }
}

/** The restored cluster goes on with these keys. */
async function expectWritable(store: TargetBucket['store'], key: string): Promise<void> {
  try {
    if (await mayWrite(store, key)) return void (await store.delete([key]));
  } catch (error) {
    if (error instanceof ObjectStoreError) throw new TargetError('unable', error.message, error);
    throw error;
  }
  throw new TargetError(
    'unable',
    'a restored cluster goes on with the keys that this kit has for the bucket (TABLETPROOF_S3_*), and these may not write there',
  );
}
