/** What tests outside this folder may use of the helpers of its tests. */
export { audited, dropAll, findings, type Plant, readEmpty } from '../core/testing/plantedAudits.ts';
