import { S3Error } from './errors.ts';
import { owner } from './lists.ts';
import { bucketOf, type Call, emptyReply, isoTime, newBucket, type S3Reply, xmlReply } from './state.ts';
import { element } from './xml.ts';
import { readXml } from './xmlReader.ts';

/** ListBuckets. */
export function listBuckets({ state }: Call): S3Reply {
  const names = [...state.buckets.keys()].sort();
  const lines = names.map((name) =>
    element('Bucket', [
      element('Name', name),
      element('CreationDate', isoTime(state.buckets.get(name)?.createdMs ?? 0)),
    ]),
  );
  return xmlReply(element('ListAllMyBucketsResult', [owner, element('Buckets', lines)]));
}

/** CreateBucket, in whatever region. */
export function createBucket({ state, request }: Call): S3Reply {
  const name = request.bucket ?? '';
  if (request.body.length > 0) readXml(request.body, 'CreateBucketConfiguration');
  if (state.buckets.has(name)) throw new S3Error('BucketAlreadyOwnedByYou', `The bucket ${name} exists already.`);
  state.buckets.set(name, newBucket(name));
  return emptyReply(200, { location: `/${name}` });
}

/** HeadBucket. */
export function headBucket(call: Call): S3Reply {
  bucketOf(call);
  return emptyReply(200);
}

/** DeleteBucket: only an empty one. */
export function deleteBucket(call: Call): S3Reply {
  const { name, shelf } = bucketOf(call);
  if (shelf.keys().length > 0)
    throw new S3Error('BucketNotEmpty', `The bucket ${name} is not empty; delete its objects.`);
  call.state.buckets.delete(name);
  return emptyReply(204);
}

/** GetBucketLocation: none, which means the first region. */
export function bucketLocation(call: Call): S3Reply {
  bucketOf(call);
  return xmlReply(element('LocationConstraint'));
}
