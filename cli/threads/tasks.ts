/** What a thread can be asked to do. Each function takes plain data and gives plain data. */

export { searchAndTell } from '../searching/order.ts';
export { closeBuild, codeOfBuild, executeOnBuild, openBuild, replayOnBuild } from './buildOrders.ts';
export { closeTarget, workAsOrdered } from './campaignOrders.ts';
export { expectAsOrdered } from './caseOrders.ts';
export { judgeAsOrdered, plantAsOrdered } from './mutantOrders.ts';
