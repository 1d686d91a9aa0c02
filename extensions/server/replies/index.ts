export type { Accepted, RefusalCode, Wording } from './refusal.ts';
export { accept, analyzing, Refusal, refusal, syntaxRefusal } from './refusal.ts';
export { nameList, ok, textRows, viewRows } from './rows.ts';
