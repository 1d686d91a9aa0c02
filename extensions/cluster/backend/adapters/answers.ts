import { media, type TabletInfo, type TaskResult } from '../../../simulation/wire/messages/agent.ts';
import { type Status, statusCodes } from '../../../simulation/wire/messages/common.ts';
import type { Place } from '../model/operations.ts';
import type { Answer, Reported, Request } from '../model/steps.ts';

/** Longest message of a backend that is kept. */
const MESSAGE_LENGTH = 300;

/** The id of a session's tablet is even, and is also that of its partition. The next one is that of its shadow. */
export function tabletIdAt(baseId: number, { shadow }: Pick<Place, 'shadow'>): number {
  return shadow ? baseId + 1 : baseId;
}

/** The replica of a tablet on a backend. */
export function placeOf(on: number, tabletId: number): Place {
  return tabletId % 2 === 0 ? { on } : { on, shadow: true };
}

/** The answer that tells of a failure. */
export function failure(message: string): Answer {
  return { status: 'failed', message: message.slice(0, MESSAGE_LENGTH) };
}

/** What a backend has reported about a task. */
export function answerOf(on: number, finished: TaskResult & { readonly status: Status }): Answer {
  const { status, tablets, versions = tablets ?? [], failedTablets = [], reportVersion } = finished;
  if (status.code !== statusCodes.ok) return failure(status.messages?.join('; ') ?? '');
  const claims = versions
    .toSorted((one, other) => one.tabletId - other.tabletId)
    .map(({ tabletId, version }) => ({ ...placeOf(on, tabletId), version }));
  return failedTablets.length > 0
    ? { ...failure('a tablet has failed'), claims }
    : { status: 'ok', claims, reportVersion };
}

/** A tablet in a report. */
export function reportedOf(on: number, info: TabletInfo, reportVersion: number): Reported {
  return {
    ...placeOf(on, info.tabletId),
    reportVersion,
    version: info.version,
    oldest: info.minReadableVersion ?? 0,
    hasGap: info.hasGap === true,
    disk: media[info.medium ?? 0] ?? 'HDD',
    rowsets: info.rowsets ?? 0,
    rowCount: info.rows,
    isBroken: info.isUsable === false || info.hasError === true,
  };
}

/**
 * Writes a load to the tablet, and then to its shadow.
 * @param write gives the backends that have acknowledged the rows
 */
export async function writtenTo(
  { withShadow }: Request,
  write: (tablet: Pick<Place, 'shadow'>) => Promise<readonly number[]>,
): Promise<Answer> {
  const stored: Place[] = (await write({})).map((on) => ({ on }));
  if (withShadow) stored.push(...(await write({ shadow: true })).map((on): Place => ({ on, shadow: true })));
  return { status: stored.length > 0 ? 'ok' : 'failed', stored };
}
