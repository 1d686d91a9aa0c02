/** The five things that the kit is about. Properties of the reference and of real stores are both sorted by them. */
export const subjectNames = ['quorum', 'clones', 'slots', 'balancing', 'retention'] as const;

/** One of {@link subjectNames}. */
export type SubjectName = (typeof subjectNames)[number];
