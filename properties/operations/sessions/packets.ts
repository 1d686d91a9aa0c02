import type { SessionCheck } from './answer.ts';

/** A mysql client prints no table of which a row has too few cells, but an error of its own (statements.md#missing-replicas). */
export const packetChecks: readonly SessionCheck[] = [
  {
    property: 'SQL-1',
    judge: (session, sayOf, { missingRowLacks }) => {
      for (const answer of session.filter(({ isMalformed }) => isMalformed)) {
        const say = sayOf(answer);
        say.exercised();
        const isAsInProfile = answer.subject === 'replicaStatus' && missingRowLacks.length > 0;
        if (isAsInProfile) say.skipped?.('this release may show a row with too few cells');
        else
          say.violated(
            'cells and columns differ',
            'the client says "Malformed packet", as it does of a row with too few cells',
          );
      }
    },
  },
];
