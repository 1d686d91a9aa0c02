/** What the backends of releases do differently (storage/tablet_manager.cpp, drop_tablet). */
export interface DropRules {
  /** A tablet cannot be dropped while it is being cloned. */
  readonly isRefusedDuringClone: boolean;
  /** A refused drop discards the tablet's unpublished loads all the same (agent/agent_task.cpp, run_drop_tablet_task). */
  readonly refusalDiscardsLoads: boolean;
  /** A clone that is too old stays, since its own drop is refused too. */
  readonly keepsStaleClone: boolean;
  /** A forced drop leaves the metadata until the next sweep. */
  readonly keepsMetadata: boolean;
}

/** The rules of a version such as `3.4.3-a01aa59`. What was recorded on 4.1 is not assumed of earlier or unnamed versions. */
export function dropRulesOf(version = ''): DropRules {
  const isFrom41 = /^(?:4\.[1-9]|[5-9]\.)/.test(version);
  return {
    isRefusedDuringClone: !/^3\.(?:[0-4]\.|5\.[0-2]\b)/.test(version),
    refusalDiscardsLoads: isFrom41,
    keepsStaleClone: isFrom41,
    keepsMetadata: isFrom41,
  };
}
