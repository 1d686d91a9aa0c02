import { isAt, placeName } from '../model/operations.ts';
import { type Check, hasSent } from './check.ts';

/** A replica keeps its version until it is dropped, and gains each next one that it has stored and published. */
export const keptVersions: Check = function* (step, history) {
  for (const before of history.last?.replicas ?? []) {
    const after = step.replicas.find((each) => isAt(each, before));
    if (after === before || hasSent(step, before, 'drop')) continue;
    const name = placeName(before);
    if (after === undefined) yield { kind: 'replica lost', message: `${name} is gone, although it was not dropped` };
    // A schema change empties its shadow, which is not queried yet, before it fills it.
    else if (after.version < before.version && before.query !== undefined)
      yield { kind: 'version lost', message: `${name} falls from version ${before.version} to ${after.version}` };
    else
      yield !history.of(after).published.has(after.version + 1) || {
        kind: 'acknowledged load lost',
        message: `${name} has stored and published version ${after.version + 1}, but reports ${after.version}`,
      };
  }
};

/** A replica is there only if it was created or cloned after its last drop. */
export const noRevival: Check = function* (step, history) {
  for (const replica of step.replicas.filter((each) => history.before(each) === undefined))
    yield hasSent(step, replica, 'create', 'clone', 'resume') || {
      kind: 'dropped replica is back',
      message: `${placeName(replica)} is reported with version ${replica.version}, although nothing has made it`,
    };
};

/** A report is not older than an answer before it, or the frontend would ignore it. */
export const newerReports: Check = function* ({ exchanges, replicas }) {
  for (const { request, answer } of exchanges) {
    const reported = replicas.find(({ on }) => request.do !== 'write' && on === request.on);
    if (reported === undefined || answer.reportVersion === undefined) continue;
    yield reported.reportVersion >= answer.reportVersion || {
      kind: 'report older than an answer',
      message: `b${reported.on} answers ${request.do} with the report version ${answer.reportVersion}, and then reports with ${reported.reportVersion}`,
    };
  }
};
