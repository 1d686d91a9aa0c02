import { counted } from '../../../../model/util/words.ts';
import { type Clone, isAt, placeName } from '../model/operations.ts';
import type { Answer, Request, Step } from '../model/steps.ts';
import type { Check } from './check.ts';
import type { TabletHistory } from './history.ts';

/** A clone that has no rival in its step, with its replicas as they were before. */
function loneClone({ operation, exchanges: [first] }: Step, history: TabletHistory) {
  if (operation.do === 'race' || first?.request.do !== 'clone') return undefined;
  const request: Clone & Request = first.request;
  const source = history.before({ ...request, on: request.from });
  return source && { request, answer: first.answer, source, local: history.before(request) };
}

/** Each load has at most one data file, so a clone needs no more files than it lacks versions. */
export const onlyMissing: Check = function* (step, history) {
  const clone = loneClone(step, history);
  if (clone?.local === undefined || clone.answer.files === undefined) return;
  const { local, source, answer } = clone;
  // Publications that have succeeded may have found nothing after a power loss.
  if (history.of(local).exposed.size > 0) return;
  const later = Array.from({ length: history.committed - local.version }, (_, nth) => local.version + nth + 1);
  const missing = later.filter((version) => !history.of(local).published.has(version));
  if (source.hasGap || !missing.every((version) => history.of(source).fresh.has(version))) return;
  yield (answer.files ?? 0) <= missing.length || {
    kind: 'more than the missing versions copied',
    message: `${placeName(local)} lacks the versions [${missing.join(', ')}], which ${placeName(source)} has singly, but it copies ${answer.files} data files`,
  };
};

/** A clone from a source with all versions succeeds, by a full copy if need be. */
export const soundSource: Check = function* (step, history) {
  const clone = loneClone(step, history);
  if (clone === undefined || clone.request.download || clone.source.version < history.committed) return;
  yield clone.answer.status !== 'failed' || {
    kind: 'clone from a sound source fails',
    mayBeTiming: true,
    message: `${placeName(clone.source)} has all versions, but its clone to b${clone.request.on} fails: ${clone.answer.message}`,
  };
};

/** A clone that succeeds has reached its version. */
export const reachedVersion: Check = function* ({ operation, exchanges, replicas }) {
  for (const { request, answer } of operation.do === 'race' ? [] : exchanges) {
    if ((request.do !== 'clone' && request.do !== 'resume') || answer.status !== 'ok') continue;
    const reached = replicas.find((each) => isAt(each, request))?.version ?? 0;
    yield reached >= (request.version ?? 1) || {
      kind: 'clone succeeds below its version',
      message: `the clone of version ${request.version} succeeds, but ${placeName(request)} has version ${reached}`,
    };
  }
};

/** The first failure may leave files, but not each further one. */
export const noLeak: Check = function* (step, history) {
  const { operation, exchanges } = step;
  const isFailed = ({ answer }: { readonly answer: Answer }): boolean => answer.status === 'failed';
  if (operation.do !== 'retry' || !exchanges.every(isFailed) || !exchanges[0]?.answer.files) return;
  const counts = exchanges.map(({ filesOnDisk = 0 }) => filesOnDisk);
  const cause = operation.clone.download
    ? 'failed download'
    : history.before(operation.clone)
      ? 'failed repair'
      : 'clone that is too old';
  yield counts.some((count, nth) => count <= (counts[nth - 1] ?? -1)) || {
    kind: `each ${cause} leaves files`,
    message: `the clone to ${placeName(operation.clone)} fails ${counts.length} times, and the disks have ${counts.join(', ')} data files of the tablet`,
  };
};

/** After a sweep only replicas have files. What a kill has left is collected once a day (`path_scan_interval_second`). */
export const noOrphans: Check = function* ({ files = [], replicas }, history) {
  for (const found of files.filter((each) => !history.killed.has(each.on) && !history.of(each).isBeingCloned))
    yield found.inData === 0 ||
      replicas.some((each) => isAt(each, found) && each.disk === found.disk) || {
        kind: 'files without a replica',
        mayBeTiming: true,
        message: `${placeName(found)} has no replica on its ${found.disk}, but a sweep leaves ${counted(found.inData, 'data file')} there`,
      };
};
