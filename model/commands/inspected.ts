/** The groups of read-only calls that monitoring tools make. */
export const monitorGroups = ['services', 'proc', 'metrics', 'cluster', 'databases', 'tables'] as const;
export type MonitorGroup = (typeof monitorGroups)[number];

/** Makes every call of a group on a stepped frontend, so that their code runs and takes its locks. The answers are not checked. */
export interface Monitor {
  readonly do: 'monitor';
  readonly group: MonitorGroup;
}

/** SQL for a stepped frontend, which runs it only if the grammar derives it. The reference does not model it. */
export interface Statement {
  readonly do: 'statement';
  readonly sql: string;
}

/** Has a stepped frontend make the checks that are otherwise due only after the last command. A target that takes it is watched from inside. */
export interface FullInspection {
  readonly do: 'inspection';
}
