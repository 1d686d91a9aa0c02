import { isAt, type Place, placeName } from '../model/operations.ts';
import type { Answer } from '../model/steps.ts';
import { type Check, type Flaw, hasSent } from './check.ts';
import type { TabletHistory } from './history.ts';

/** Each replica answers with the rows of the version that it reports. */
export const reportedRows: Check = function* ({ replicas }, history) {
  for (const replica of replicas.filter((each) => each !== history.before(each))) {
    const { version, query, isBroken } = replica;
    const reports = `${placeName(replica)} reports version ${version}`;
    // The error may come between the report and the query.
    if (isBroken || query?.message?.includes('is in error state'))
      yield { kind: 'replica broken', message: `${reports}, but cannot be used. ${query?.message ?? ''}`.trim() };
    else if (version > history.committed) yield { kind: 'version invented', message: `${reports}, which no load has` };
    else if (query?.status === 'failed')
      yield { kind: 'reported version unreadable', message: `${reports}, but a query of it fails: ${query.message}` };
    else if (query?.status === 'ok') yield rightRows(replica, version, query, history);
  }
};

/** An older version, or a dropped replica, may be refused. If it is answered, then with its rows. */
export const queriedRows: Check = function* ({ exchanges }, history) {
  for (const { request, answer } of exchanges) {
    if (request.do !== 'read' || answer.status !== 'ok') continue;
    const flaw = rightRows(request, request.version ?? 1, answer, history);
    yield flaw === true || history.before(request) ? flaw : { ...flaw, kind: 'dropped replica gives wrong rows' };
  }
};

/** A replica has the version that the answer to a task claims for it. */
export const claimedVersions: Check = function* (step) {
  for (const { request, answer } of step.exchanges)
    for (const claim of answer.claims?.filter((each) => !hasSent(step, each, 'drop')) ?? []) {
      const version = step.replicas.find((each) => isAt(each, claim))?.version;
      const reported = version === undefined ? 'it is not reported' : `it reports version ${version}`;
      yield (version ?? 0) >= claim.version || {
        kind: 'answer claims too much',
        message: `the answer to ${request.do} gives ${placeName(claim)} version ${claim.version}, but ${reported}`,
      };
    }
};

/** A publication that succeeds tells the frontend of each replica that has not reached its version. */
export const namedVersions: Check = function* ({ operation, exchanges, replicas }) {
  for (const { request, answer } of operation.do === 'race' ? [] : exchanges) {
    if (request.do !== 'publish' || answer.status !== 'ok') continue;
    for (const replica of replicas.filter(({ on, version }) => on === request.on && version < (request.version ?? 0)))
      yield answer.claims?.some((each) => isAt(each, replica)) || {
        kind: 'publication hides a lagging replica',
        message: `the publication of version ${request.version} succeeds without naming ${placeName(replica)}, which has version ${replica.version}`,
      };
  }
};

function rightRows(place: Place, version: number, { rows = [] }: Answer, history: TabletHistory): true | Flaw {
  const [seen, expected] = [rows, history.rowsAt(version)].map((each) => each.join(', ') || 'no rows');
  const message = `${placeName(place)} answers version ${version} with ${seen}; that version has ${expected}`;
  return seen === expected || { kind: 'wrong rows', message };
}
