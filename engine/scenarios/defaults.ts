/** How much a campaign does when nobody says otherwise; the fixed seed lets a pipeline see the same scenarios every time. */
export const campaignDefaults = { runs: 300, length: 150, seed: 1, shrinkExecutions: 5_000 } as const;

/** The first runs of the default seed, which `certify` gives a stepped frontend unasked. `list.long.test.ts` ties them to the version. */
export const scenarioList = { version: 1, runs: { replicas: campaignDefaults.runs, sharedData: 40 } } as const;
