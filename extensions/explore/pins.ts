/** How large a scope is. */
export interface Extent {
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
}

/**
 * How large the scopes are under the reference and the profile `documented-3.4`. Other numbers mean that the reference,
 * the scope or the key of states has changed: when that was meant, these are the place to say so.
 */
export const pins: ReadonlyMap<string, Extent> = new Map([
  ['two-loads', { states: 5_820, transitions: 18_685, depth: 10 }],
  ['write-quorum', { states: 14_126, transitions: 94_016, depth: 11 }],
  ['loads', { states: 17_845, transitions: 121_882, depth: 10 }],
  ['repair', { states: 33_427, transitions: 278_745, depth: 9 }],
  ['slots', { states: 15_306, transitions: 36_831, depth: 7 }],
  ['hints', { states: 25_050, transitions: 99_693, depth: 10 }],
  ['redundancy', { states: 40_620, transitions: 226_088, depth: 13 }],
  ['balance', { states: 100_092, transitions: 938_873, depth: 10 }],
  ['retention', { states: 9_105, transitions: 14_041, depth: 18 }],
  ['off-race', { states: 12_049, transitions: 23_812, depth: 14 }],
  ['restore', { states: 10_501, transitions: 50_720, depth: 15 }],
]);

/** The profile for which the pins hold. */
export const pinnedProfile = 'documented-3.4';
