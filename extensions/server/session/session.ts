import type { Choose, Draft } from '../../../model/replication/draft.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import { choiceTape } from '../../../model/util/choiceTape.ts';
import { byChance } from '../clusters/clock.ts';
import { type Cluster, change, run } from '../clusters/cluster.ts';
import type { Clusters } from '../clusters/clusters.ts';
import { type Accepted, accept, type Wording } from '../replies/index.ts';

/** The load that a transaction has begun. */
export interface OpenLoad {
  /** The name that the model knows the load by. */
  readonly key: string;
  readonly label: string;
  readonly transactionId: number;
}

/** One client's side of the server: what its statements are understood by. */
export interface Session {
  readonly connectionId: number;
  readonly user: string;
  readonly clusters: Clusters;
  /** Every session of the server, by connection id. */
  readonly sessions: Map<number, Session>;
  readonly variables: Map<string, string>;
  cluster: Cluster;
  database: string | undefined;
  /** Between BEGIN and COMMIT or ROLLBACK. */
  transaction: { load: OpenLoad | undefined } | undefined;
  /** How the next statement decides what the specification leaves open. */
  choices: readonly number[];
  /** Somebody has ended the connection with KILL. */
  killed: boolean;
}

/** What a connection begins with: the cluster that clients find, and nothing chosen. */
export function newSession(
  clusters: Clusters,
  sessions: Map<number, Session>,
  connectionId: number,
  user: string,
): Session {
  return {
    connectionId,
    user,
    clusters,
    sessions,
    variables: new Map(),
    cluster: clusters.main,
    database: undefined,
    transaction: undefined,
    choices: [],
    killed: false,
  };
}

/** The decisions of one statement; they are used up by it. */
export function takeChoices(session: Session): Choose {
  const { choices } = session;
  session.choices = [];
  return session.clusters.clock === undefined ? choiceTape(choices) : byChance;
}

/** Lets the cluster of a session take a command; throws when it refuses, in its own words or in those of `worded`. */
export function carryOut(session: Session, command: Command, worded?: Wording): Accepted {
  return accept(run(session.cluster, command, takeChoices(session)), worded);
}

/** The same for what the model offers beside its commands. */
export function carryOutChange(session: Session, edit: (draft: Draft) => Outcome, worded?: Wording): Accepted {
  return accept(change(session.cluster, takeChoices(session), edit), worded);
}
