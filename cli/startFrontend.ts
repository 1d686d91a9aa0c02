/** The entry point `tabletproof/frontend`. */
import { startAuditedFrontend } from '../extensions/simulation/frontend.ts';
import type { FrontendAdapter, FrontendOptions, FrontendSource } from '../extensions/simulation/launching/options.ts';
import { startAudit } from '../properties/core/index.ts';

export type { FrontendAdapter, FrontendOptions, FrontendSource };

/**
 * Starts a StarRocks frontend, or attaches to one that runs, and plays its backends. Closing the adapter removes all that was started,
 * and so does the end of this process.
 *
 * @param source where it comes from; a text is a folder.
 * @throws TargetError with the cause when it cannot be started or judged.
 */
export function startFrontend(
  source: FrontendSource | string,
  options: FrontendOptions = {},
): Promise<FrontendAdapter> {
  return startAuditedFrontend(source, options, startAudit);
}
