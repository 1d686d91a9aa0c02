import { allCapabilities, lawNames } from '../../../adapters/adapter.ts';
import { answer, readerOf } from '../../../adapters/memory.ts';
import { jsonIn } from '../../../model/util/json.ts';
import { argumentTexts, choicesOf, secondsOf } from '../chaos/chaosArguments.ts';
import { command, done, type Procedure } from '../chaos/chaosProcedure.ts';
import { faults } from '../chaos/faults.ts';
import { nowIn } from '../clusters/cluster.ts';
import { dropCluster, privateCluster } from '../clusters/clusters.ts';
import { parseTopology } from '../clusters/topology.ts';
import type { Cell, Reply } from '../protocol/index.ts';
import { ok, refusal, textRows } from '../replies/index.ts';
import type { Session } from '../session/session.ts';
import type { SessionStatement } from '../sql/index.ts';
import { enterCluster } from './enterCluster.ts';
import { prepareTransaction } from './loads.ts';

type Call = Extract<SessionStatement, { kind: 'call' }>;

/** Without FORCE, the server's statements follow recordings of a release, and not the model. */
const capabilities = allCapabilities.filter((name) => !['recycle', 'dropBackendWithoutForce'].includes(name));

/** The stored procedures of the schema `chaos`: faults, virtual time and private clusters. */
const procedures: ReadonlyMap<string, Procedure> = new Map<string, Procedure>([
  [
    'capabilities',
    {
      parameters: [],
      run: () =>
        textRows(
          ['Capability'],
          [...capabilities, 'takesSkew'].map((name) => [name]),
        ),
    },
  ],
  ['use_cluster', { parameters: ['name', 'topology'], optional: 1, run: useCluster }],
  [
    'drop_cluster',
    { parameters: ['name'], run: ({ clusters }, [name = '']) => done(() => dropCluster(clusters, name)) },
  ],
  ['clusters', { parameters: [], run: listClusters }],
  ['now', { parameters: [], run: ({ cluster }) => textRows(['NowMs'], [[String(nowIn(cluster))]]) }],
  ['advance', command(['seconds'], (_session, [seconds = '']) => ({ do: 'advance', seconds: secondsOf(seconds) }))],
  ...faults,
  ['prepare_load', { parameters: [], run: prepareTransaction }],
  ['choices', { parameters: ['decisions'], run: setChoices }],
  ['law', { parameters: ['name', 'args_json'], run: (session, [name = '', args = '']) => askLaw(session, name, args) }],
]);

/** CALL chaos.<procedure>(...); any other schema has no procedures, and in real time there is not even the statement. */
export function executeCall(session: Session, { schema, procedure, args }: Call): Reply {
  if (session.clusters.clock !== undefined) {
    throw refusal("Getting syntax error at line 1, column 0. Detail message: Unexpected input 'CALL'.");
  }
  const name = procedure.toLowerCase();
  const known = schema.toLowerCase() === 'chaos' ? procedures.get(name) : undefined;
  if (known === undefined) {
    const names = [...procedures.keys()].join(', ');
    throw refusal(`Unknown procedure '${schema}.${procedure}'; the schema chaos has ${names}.`);
  }
  return known.run(session, argumentTexts(name, known.parameters, known.optional ?? 0, args));
}

function useCluster(session: Session, [name = '', topology]: readonly string[]): Reply {
  if (!/^[\w.-]{1,64}$/.test(name)) {
    throw refusal(`'${name}' is no name of a cluster; use 1 to 64 letters, digits, '_', '-' or '.'.`);
  }
  const wanted = topology === undefined ? undefined : parseTopology(topology);
  enterCluster(session, privateCluster(session.clusters, name, wanted));
  return ok;
}

function listClusters({ clusters }: Session): Reply {
  const rows = [clusters.main, ...clusters.privates.values()].map((cluster): Cell[] => {
    const { backends } = cluster.state;
    const { tables } = cluster.shared?.state.meta ?? cluster.state;
    return [cluster.name, ...[backends.length, tables.length, cluster.connections, nowIn(cluster)].map(String)];
  });
  return textRows(['Cluster', 'Backends', 'Tables', 'Connections', 'NowMs'], rows);
}

function setChoices(session: Session, [decisions = '']: readonly string[]): Reply {
  session.choices = choicesOf(decisions);
  return ok;
}

/** The answer as JSON; what has no value is null. */
function askLaw({ cluster }: Session, name: string, text: string): Reply {
  const law = lawNames.find((known) => known === name);
  if (law === undefined) throw refusal(`Unknown law '${name}'; known are ${lawNames.join(', ')}.`);
  const args = lawArguments(name, text);
  try {
    const readRestoreFile = readerOf(cluster.restoreFileRules, cluster.state.profile);
    return textRows(
      ['Answer'],
      [[JSON.stringify(answer({ ...cluster.rules, readRestoreFile }, { law, args })) ?? 'null']],
    );
  } catch {
    throw refusal(`The arguments of '${name}' do not have the types that it needs: ${text.slice(0, 200)}`);
  }
}

function lawArguments(name: string, text: string): unknown[] {
  const args = jsonIn(text);
  if (Array.isArray(args)) return args;
  throw refusal(`The arguments of '${name}' must be a JSON list such as [3, "ALL"].`);
}
