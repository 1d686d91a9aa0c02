/** Checks that a node which was killed during its first start serves once it is started again (WQ-12). */

import type { Checker } from '../../history/checker.ts';
import type { StoreCheck } from '../goals/shorthands.ts';
import { firstStartFailed } from '../state/firstStart.ts';

const ADVICE =
  'after an interrupted first start, remove the volume before you start again; or let the entry point mark a finished initialisation, and begin anew without that mark';

const checker: Checker = (context) => (event, line, call) => {
  if (event.type === 'answer' && call?.method === 'interruptFirstStart') context.checked('WQ-12');
  const failed = firstStartFailed.in(event);
  if (failed === undefined) return;
  context.fail({
    property: 'WQ-12',
    kind: 'first start never ends',
    message: `the node does not serve after a crash during its first start, ${failed.moment}: ${failed.problem}`,
    advice: ADVICE,
    isOutage: true,
    lines: [line],
  });
};

/** Its scenario is that of the fault `first-start`. */
export const firstStart: StoreCheck = { properties: [], checker: () => checker };
