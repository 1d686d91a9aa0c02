/** How much a campaign does when nobody says otherwise; the fixed seed lets a pipeline see the same scenarios every time. */
export const campaignDefaults = { runs: 300, length: 150, seed: 1, shrinkExecutions: 5_000 } as const;

/** So many runs of the fixed list keep tablets of equal sizes, with which they are known to pass on many builds. */
export const EQUAL_RUNS = 300;

/** So many scripts with unequal tablets follow them. They also end the default campaign on other targets. */
export const UNEQUAL_RUNS = 6;

/** The first runs of the default seed, which `certify` gives a stepped frontend unasked. `list.long.test.ts` ties them to the version. */
export const scenarioList = { version: 4, runs: { replicas: EQUAL_RUNS + UNEQUAL_RUNS, sharedData: 40 } } as const;
