/** How much a campaign does when nobody says otherwise; the fixed seed lets a pipeline see the same scenarios every time. */
export const campaignDefaults = { runs: 300, length: 150, seed: 1, shrinkExecutions: 5_000 } as const;
