/** Proposes the switchover of PostgreSQL. */

import type { Recognised, Switchover } from './protocol.ts';
import { optionWith } from './recognition.ts';

/** Only Patroni has one command for it. */
export function postgresSwitchover({ nodes: [first] }: Recognised): Switchover | undefined {
  if (first === undefined || !(first.mentions(/patroni|spilo/i) || first.isLabelled(/patroni/))) return undefined;
  const settings = first.words.find((word) => /\.ya?ml$/.test(word));
  const run = `patronictl${optionWith(settings, '-c')} switchover --force | grep Successfully`;
  return { remark: 'patronictl must find the settings of the cluster.', steps: [{ service: first.name, run }] };
}
