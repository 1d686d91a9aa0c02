import type { Property } from '../questions/index.ts';
import { agingProperties } from './aging.ts';
import { balanceStateProperties } from './balanceStates.ts';
import { cellProperties } from './cells.ts';
import { decommissionProperties } from './decommission.ts';
import { distributionProperties } from './distribution.ts';
import { endedHintProperties } from './endedHints.ts';
import { flagProperties } from './flags.ts';
import { formProperties } from './form.ts';
import { hintProperties } from './hints.ts';
import { leaderProperties } from './leader.ts';
import { listProperties } from './lists.ts';
import { permissionProperties } from './permitted.ts';
import { statisticProperties } from './statistic.ts';
import { statusProperties } from './status.ts';
import { summaryProperties } from './summaries.ts';
import { tabletProperties } from './tables.ts';
import { taskTimeProperties } from './taskTimes.ts';
import { unknownProperties } from './unknown.ts';
import { urgencyProperties } from './urgency.ts';

export { basisOfRefusals, judgePermitted, mustBeCarriedOut } from './permitted.ts';
export { type Shown, shownRows } from './results.ts';
export * from './sessions/index.ts';

/** The suite `operations`: what operators are shown, and what their hints do. */
export const operationsProperties: readonly Property[] = [
  ...urgencyProperties,
  ...hintProperties,
  ...endedHintProperties,
  ...agingProperties,
  ...leaderProperties,
  ...decommissionProperties,
  ...permissionProperties,
  ...formProperties,
  ...unknownProperties,
  ...listProperties,
  ...summaryProperties,
  ...statusProperties,
  ...flagProperties,
  ...distributionProperties,
  ...statisticProperties,
  ...tabletProperties,
  ...cellProperties,
  ...taskTimeProperties,
  ...balanceStateProperties,
];
export { overviewJudges } from './overview.ts';
