import type { Answer, Refused, Shown } from '../../../model/operations/answer.ts';
import type { Cluster } from '../clusters/cluster.ts';
import { layoutOf } from '../data/createTableText.ts';
import type { Reply } from '../protocol/index.ts';
import { analyzing, type Refusal, type RefusalCode, textRows } from '../replies/index.ts';
import type { Span } from '../sql/index.ts';

/** What the answers of the model depend on in a cluster. */
export function shownIn({ state, rules, definitions, locations, release }: Cluster): Shown {
  return {
    state,
    rules,
    planted: rules,
    surroundings: {
      layoutOf: (table) => layoutOf(definitions.get(table.id)),
      locationOf: (backend) => locations.get(backend.id) ?? '',
      reportedMs: (backend) => release?.reports.lastMs.get(backend.id),
    },
  };
}

/**
 * The reply to a statement that only shows something; the model answers, and throws its refusal in the release's frame.
 * @param at the condition of the statement, for refusals that are about it
 */
export function reply(cluster: Cluster, answerOf: (shown: Shown) => Answer, at?: Span): Reply {
  const answer = answerOf(shownIn(cluster));
  cluster.state = cluster.rules.afterShow(cluster.state);
  if (answer.kind === 'refused') throw refusalOf(answer, at);
  // A planted fault may leave cells out, and a client must get to see it.
  return { ...textRows(answer.result.columns, answer.result.rows), isRagged: true };
}

/** The model's refusal as the release frames it (statements.md#errors). */
export function refusalOf({ reason, message }: Refused, at?: Span): Refusal {
  return analyzing(message, codeOf(reason), reason === 'where' ? at : undefined);
}

function codeOf(reason: Refused['reason']): RefusalCode | undefined {
  return reason === 'unknownDatabase' || reason === 'unknownTable' ? reason : undefined;
}
