import { isAt, placeName } from '../model/operations.ts';
import type { Exchange, Step } from '../model/steps.ts';
import type { Check } from './check.ts';
import { bothOn, type TabletHistory } from './history.ts';

/** Every request is answered. */
export const answered: Check = function* ({ exchanges, replicas }) {
  for (const { request, answer } of exchanges)
    yield answer.status !== 'silent' || {
      kind: `${request.do} hangs`,
      mayBeTiming: true,
      message: `${request.do} is not answered`,
    };
  for (const replica of replicas.filter(({ query }) => query?.status === 'silent'))
    yield { kind: 'read hangs', mayBeTiming: true, message: `a query of ${placeName(replica)} is not answered` };
};

/** A task that nothing hinders succeeds, and has its effect. */
export const unhindered: Check = function* (step, history) {
  const [exchange] = step.exchanges;
  if (exchange === undefined || step.operation.do === 'race' || !isUnhindered(exchange, history)) return;
  const { request, answer } = exchange;
  if (answer.status === 'failed')
    yield {
      kind: `${request.do} fails`,
      mayBeTiming: true,
      message: `nothing hinders ${request.do}, but it fails. ${answer.message ?? ''}`.trim(),
    };
  if (answer.status === 'ok')
    yield hasEffect(exchange, step) || {
      kind: `${request.do} has no effect`,
      message: `${request.do} succeeds, but the next report does not show it`,
    };
};

function isUnhindered({ request }: Exchange, history: TabletHistory): boolean {
  if (request.do === 'write') return request.to.every((on) => history.before({ on }));
  const [replica, { open, stored, isBeingCloned }] = [history.before(request), history.of(request)];
  if (replica === undefined || isBeingCloned) return false;
  switch (request.do) {
    case 'publish':
      return stored.has(request.load) && !replica.hasGap && replica.version < (request.version ?? 0);
    case 'migrate':
      // A migration that meets such a folder fails, and the next takes another (storage/data_dir.cpp, get_shard).
      return replica.query !== undefined && !replica.hasGap && open.size === 0 && !history.littered.has(request.on);
    case 'alter': {
      const [, shadow] = bothOn(request).map((place) => history.before(place));
      return replica.version === history.committed && shadow !== undefined && shadow.query === undefined;
    }
    default:
      return request.do === 'drop';
  }
}

function hasEffect({ request }: Exchange, { replicas }: Step): boolean {
  if (request.do === 'write') return true;
  const replica = replicas.find((each) => isAt(each, request));
  if (request.do === 'drop') return replica === undefined;
  return request.do !== 'migrate' || replica?.disk === request.disk;
}
