/** The bugs that `server.ts` can have. */
export const flaws = [
  'votes twice',
  'forgets its vote',
  'forgets its term',
  'votes for a stale log',
  'counts late votes',
  'obeys an old leader',
  'truncates for a late message',
  'takes a reset for an answer',
  'counts what it has not sent',
  'calls a timeout a failure',
  'calls a reset a failure',
  'reads without a quorum',
  'trusts its clock',
  'answers before it saves',
  'followers do not sync',
  'does not sync the folder',
  'renames before it syncs',
  'overwrites its term in place',
  'keeps a torn tail',
  'ignores a failed sync',
] as const;

/** One of {@link flaws}. */
export type RaftFlaw = (typeof flaws)[number];
