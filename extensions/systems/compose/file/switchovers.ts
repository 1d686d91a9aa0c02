/** Proposes a planned switchover for the systems that have a command for one. `init compose` writes it to a file. */

import { stringify } from 'yaml';
import type { Protocol } from '../../clients/protocol.ts';
import { containersOf } from './block.ts';
import type { WrittenStep } from './procedures.ts';
import type { Project } from './project.ts';
import type { View } from './view.ts';

/** The name of the proposed procedure. */
export const SWITCH_OVER = 'switch-over';

const OPERATOR = `${SWITCH_OVER}-operator`;
/** The images of etcd's makers. They have had no shell since 3.5.7, and a tag may not tell the release. */
const ETCD_WITHOUT_SHELL = /^(quay\.io\/coreos|gcr\.io\/etcd-development|registry\.k8s\.io)\/etcd[\w.:@-]*$/;

/** The services of a cluster, as the proposal has found them. */
export interface Recognised {
  readonly protocol: Protocol;
  readonly nodes: readonly View[];
  readonly voters: readonly View[];
  /** The node that looks like the primary, if one does. */
  readonly leader: View | undefined;
}

interface Draft {
  /** What the user should check. */
  readonly remark: string;
  readonly steps: readonly WrittenStep[];
  /** Those that the steps need beside the user's. */
  readonly services?: Readonly<Record<string, object>>;
}

const portOption = (port: string | undefined, option: string): string =>
  port === undefined ? '' : ` ${option} ${port}`;

/** The block must have no password, so one that no variable of the container holds is left to the user. */
function redisCli(view: View, { recognition }: Protocol, port: string | undefined): string {
  const source = view.setting(recognition.logins?.[0]?.password)?.source;
  const variable = source !== undefined && source in view.variables ? source : 'REDIS_PASSWORD';
  const login = source === undefined ? '' : `REDISCLI_AUTH="$$${variable}" `;
  return `${login}${/valkey/.test(view.image) ? 'valkey' : 'redis'}-cli${portOption(port, '-p')}`;
}

function ofRedis({ protocol, leader, voters: [sentinel] }: Recognised): Draft | undefined {
  if (leader === undefined) return undefined;
  const cli = redisCli(leader, protocol, leader.setting(protocol.recognition.portFrom)?.value);
  const hasSteppedDown = { service: leader.name, until: `${cli} role | grep -q slave` };
  const login = cli.includes('AUTH') ? ' The variable must hold the password.' : '';
  if (sentinel === undefined) {
    const steps = [{ service: leader.name, run: `${cli} failover timeout 5000 | grep OK` }, hasSteppedDown];
    return { remark: `The primary pauses its writes, and hands over to a replica.${login}`, steps };
  }
  const port = sentinel.setting(protocol.locators?.portFrom)?.value ?? `${protocol.locators?.port}`;
  const name = sentinel.setting(['REDIS_MASTER_SET', /sentinel[ \t]+monitor[ \t]+(\S+)/i])?.value ?? 'mymaster';
  const run = `${redisCli(sentinel, protocol, port)} sentinel failover ${name} | grep OK`;
  const remark = `From Valkey 9 on, the word coordinated after ${name} makes the primary hand over.${login}`;
  return { remark, steps: [{ service: sentinel.name, run }, hasSteppedDown] };
}

function ofPatroni({ nodes: [first] }: Recognised): Draft | undefined {
  if (first === undefined || !(first.mentions(/patroni|spilo/i) || first.isLabelled(/patroni/))) return undefined;
  const settings = first.words.find((word) => /\.ya?ml$/.test(word));
  const run = `patronictl${portOption(settings, '-c')} switchover --force | grep Successfully`;
  return { remark: 'patronictl must find the settings of the cluster.', steps: [{ service: first.name, run }] };
}

function ofMongodb({ protocol, nodes }: Recognised): Draft | undefined {
  const [first] = nodes;
  if (first === undefined) return undefined;
  const seeds = nodes.map(
    (node) => `${node.name}:${node.setting(protocol.recognition.portFrom)?.value ?? protocol.port}`,
  );
  const login = first.variables.MONGO_INITDB_ROOT_USERNAME
    ? ' -u "$$MONGO_INITDB_ROOT_USERNAME" -p "$$MONGO_INITDB_ROOT_PASSWORD"'
    : '';
  const run = `mongosh 'mongodb://${seeds.join(',')}/'${login} --quiet --eval 'rs.stepDown()'`;
  return { remark: 'The primary steps down once a secondary has caught up.', steps: [{ service: first.name, run }] };
}

function ofEtcd({ protocol, nodes: [first] }: Recognised, project: Project): Draft | undefined {
  if (first === undefined) return undefined;
  const run = [
    `members=$$(etcdctl --endpoints ${first.name}:${protocol.port} endpoint status --cluster)`,
    `leader=$$(echo "$$members" | grep ', true, false,' | cut -d, -f1)`,
    `other=$$(echo "$$members" | grep -m1 ', false, false,' | cut -d, -f2)`,
    'etcdctl --endpoints $$leader move-leader $$other',
  ].join('\n');
  const remark = 'The leader hands over to another member.';
  const { image = '', networks = {} } = project.services[first.name] ?? {};
  if (!ETCD_WITHOUT_SHELL.test(image)) return { remark, steps: [{ service: first.name, run }] };
  const operator = {
    build: { dockerfile_inline: `FROM debian:bookworm-slim\nCOPY --from=${image} /usr/local/bin/etcdctl /usr/bin/\n` },
    command: 'sleep infinity',
    networks: Object.keys(networks),
  };
  return {
    remark: `${remark} The image of etcd has no shell, so a further service runs the commands.`,
    steps: [{ service: OPERATOR, run }],
    services: { [OPERATOR]: operator },
  };
}

const drafts: Readonly<Record<string, (cluster: Recognised, project: Project) => Draft | undefined>> = {
  redis: ofRedis,
  postgres: ofPatroni,
  mongodb: ofMongodb,
  etcd: ofEtcd,
};

/** A compose file with the procedure; undefined if the system has no command for a switchover. */
export function switchoverFor(project: Project, cluster: Recognised): string | undefined {
  const containers = cluster.nodes.flatMap(({ name }) => containersOf(project, name));
  const draft = containers.length > 1 ? drafts[cluster.protocol.name]?.(cluster, project) : undefined;
  if (draft === undefined) return undefined;
  const { services } = draft;
  const steps = draft.steps.map((step) => ({
    ...step,
    service: containersOf(project, step.service ?? '')[0],
  }));
  const block = { ...(services && { services }), 'x-tabletproof': { procedures: { [SWITCH_OVER]: { steps } } } };
  return `# A guess at your switchover. Put the commands of your own runbook here.\n# ${draft.remark}\n${stringify(block, { lineWidth: 0 })}`;
}
