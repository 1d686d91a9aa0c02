/** Writes the switchover that a client proposes as a compose file with one procedure, for `init compose`. */

import { stringify } from 'yaml';
import type { Recognised, Switchover } from '../../clients/protocol.ts';
import { type AsWritten, withVariables } from './asWritten.ts';
import { containersOf } from './block.ts';
import { mapValues, type Project } from './project.ts';

/** The name of the proposed procedure. */
export const SWITCH_OVER = 'switch-over';

const OPERATOR = `${SWITCH_OVER}-operator`;

/** A service with a shell and the program of the steps, if the image in which they would run has no shell. */
function operatorFor({ services }: Project, { steps, withoutShell }: Switchover): object | undefined {
  const { image = '', networks = {} } = services[steps[0]?.service ?? ''] ?? {};
  if (!withoutShell?.images.test(image)) return undefined;
  return {
    build: { dockerfile_inline: `FROM debian:bookworm-slim\nCOPY --from=${image} ${withoutShell.program} /usr/bin/\n` },
    command: 'sleep infinity',
    networks: Object.keys(networks),
  };
}

/** A compose file with the procedure; undefined if the system has no command for a switchover. */
export function switchoverFor(project: Project, cluster: Recognised, written?: AsWritten): string | undefined {
  const { protocol, nodes } = cluster;
  const containers = nodes.flatMap(({ name }) => containersOf(project, name));
  const switchover = containers.length > 1 ? protocol.switchover?.(cluster) : undefined;
  if (switchover === undefined) return undefined;
  const operator = operatorFor(project, switchover);
  const steps = switchover.steps.map((step) => ({
    ...mapValues(step, (text) => withVariables(text, [step.service, ...nodes.map(({ name }) => name)], written)),
    service: operator ? OPERATOR : containersOf(project, step.service)[0],
  }));
  const file = {
    ...(operator && { services: { [OPERATOR]: operator } }),
    'x-tabletproof': { procedures: { [SWITCH_OVER]: { steps } } },
  };
  const why = operator ? ` The image of ${protocol.name} has no shell, so a further service runs the commands.` : '';
  return `# A guess at your switchover. Put the commands of your own runbook here.\n# ${switchover.remark}${why}\n${stringify(file, { lineWidth: 0 })}`;
}
