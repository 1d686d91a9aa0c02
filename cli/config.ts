import type { ProfileName } from '../model/profile.ts';
import type { CommandKind } from '../model/scenario.ts';
import type { Suite } from '../properties/questions/index.ts';
import type { ReporterName } from '../reports/reporters.ts';

/** What `tabletproof.config.ts` exports: the options of `certify` of the same names. Paths start at the working directory. */
export interface Config {
  readonly target?: string;
  readonly suites?: readonly Suite[];
  readonly properties?: readonly string[];
  /** The module whose default export has your own properties. */
  readonly customProperties?: string;
  readonly clauses?: readonly string[];
  readonly deviations?: string;
  /** An earlier build, named like `target`. Only the failures count that it lacks. */
  readonly baseline?: string;
  /** The folder that keeps the failures which the baseline has too. */
  readonly oldBugs?: string;
  readonly conventions?: boolean;
  readonly reporters?: readonly ReporterName[];
  readonly profile?: ProfileName;
  readonly allowDestructive?: boolean;
  readonly faults?: string;
  /** Names of further faults, `all` or `none`. */
  readonly nemesis?: string | readonly string[];
  readonly simulate?: boolean;
  readonly tune?: boolean;
  readonly without?: readonly CommandKind[];
  readonly runs?: number;
  readonly length?: number;
  readonly seed?: number;
  readonly shrink?: number;
  readonly jobs?: number;
  /** Seconds, or a text such as `5m`. */
  readonly time?: number | string;
  readonly bail?: boolean;
  readonly out?: string;
  readonly history?: boolean;
  readonly quiet?: boolean;
  readonly verbose?: boolean;
}
