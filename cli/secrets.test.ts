import { describe, expect, test } from 'vitest';
import type { CampaignResult } from '../engine/index.ts';
import { redactor, withoutSecrets } from './secrets.ts';

describe('secrets', () => {
  const secret = 'p@ss word/ü';
  const redact = redactor([secret, '']);

  test('are hidden as they are and as they stand in a URL', () => {
    const said = `no ${secret} in mysql://root:${encodeURIComponent(secret)}@h/ or ${encodeURI(secret)}`;
    expect(redact(said)).toBe('no *** in mysql://root:***@h/ or ***');
    expect(redactor([''])('nothing to hide')).toBe('nothing to hide');
  });

  test('leave no trace in a result', () => {
    const result: CampaignResult = {
      verdict: 'violates',
      target: `mysql://${secret}`,
      profile: 'documented-3.4',
      seed: 1,
      runs: 1,
      commands: 1,
      properties: [
        {
          id: 'A',
          title: 't',
          clauses: [],
          level: 'must',
          suite: 'replication',
          verdict: 'fail',
          exercised: 1,
          reason: secret,
        },
      ],
      counterexamples: [
        {
          ...found,
          evidence: { form: 'law', calls: [{ law: 'x', args: [], answer: { [secret]: [secret, 1, null] } }] },
        },
        {
          ...found,
          evidence: {
            form: 'scenario',
            scenario: { profile: 'p', suite: 's', topology: { backends: [] }, commands: [], choices: [] },
            timeline: { moments: [], aliases: [], isFine: false, isRealTime: true },
            trace: [
              {
                command: { do: 'heal' },
                outcome: { kind: 'indefinite', message: secret },
                nowMs: 0,
                changes: [secret],
              },
            ],
          },
        },
      ],
      interrupted: { fault: 'timeout', message: secret },
    };
    const hidden = withoutSecrets(result, redact);
    expect(JSON.stringify(hidden)).not.toContain(JSON.stringify(secret).slice(1, -1));
    expect(hidden.counterexamples[1]?.evidence).toMatchObject({ timeline: { isRealTime: true } });
    expect(hidden.counterexamples[0]?.evidence).toEqual({
      form: 'law',
      calls: [{ law: 'x', args: [], answer: { '***': ['***', 1, null] } }],
    });
  });

  const found = {
    property: 'A',
    clauses: [],
    kind: 'k',
    message: secret,
    foundCommands: 1,
    foundRun: 1,
    shrinkExecutions: 0,
  };
});
