import type { Message, Row } from '../evidence/index.ts';

/** Why a backend that counts as dead does not accept the heartbeat, although it runs. */
interface Objection {
  readonly words: RegExp;
  readonly what: string;
  readonly advice: string;
}

const objections: readonly Objection[] = [
  {
    words: /(?:Unmatched|invalid) (?:cluster id|token)/i,
    what: 'belongs to another cluster',
    advice:
      'find out whether the storage of the backend comes from another cluster, or the frontend has started without its old metadata, and bring the matching one back; keep the files of the backend, which may be the only copy',
  },
  {
    words: /Out-dated epoch/i,
    what: 'has heard from a newer leader',
    advice: 'check that only one frontend leads, and that it has the newest metadata',
  },
  {
    words: /address not match|Unmatched backend ip|localhost ip|not equal to (?:to )?backend local/i,
    what: 'does not agree with the frontend on their addresses',
    advice: 'set priority_networks of both so that each has the address under which it was added',
  },
  {
    words: /Unmatched node type|not compiled with SHARED_DATA/i,
    what: 'is another kind of node than the cluster expects',
    advice: 'run the kind of node that was added, backend or compute node, in a build for the run mode of the cluster',
  },
];

/** By the error of the latest heartbeat; undefined when nothing shows that the backend has answered. */
export function objectionIn(error = ''): Objection | undefined {
  return objections.find(({ words }) => words.test(error));
}

/** A host whose backend has merely stopped refuses the connection. These errors leave open whether it runs. */
const cutOff = /timed? ?out|no route|unreachable|UnknownHost|resolve/i;

/** What to do for a backend that is not alive; undefined when nothing speaks against simply starting it. */
export function adviceForDead(row: Row | undefined, messages: readonly Message[]): string | undefined {
  const error = row?.text('ErrMsg') ?? '';
  const mayRun = cutOff.test(error) || row?.whole('BePort') === -1;
  const reach =
    'check that it runs, and that the leader reaches its HeartbeatPort at the address that is listed: a firewall or a name that does not resolve looks the same as a host that is down';
  return objectionIn(error)?.advice ?? (mayRun ? reach : obstacleToStart(row, messages));
}

/** A log seldom says whose it is. */
function obstacleToStart(row: Row | undefined, messages: readonly Message[]): string | undefined {
  if ((row?.share('MaxDiskUsedPct') ?? 0) >= 0.98 || messages.some(({ text }) => /no space left/i.test(text)))
    return 'make room first, as it cannot start on a full disk, and keep its data and metadata; then start it';
  const said = messages.find(({ text }) => /^\W*[WEF]\d{4,8} \d\d:|open engine|fail\w* to (?:start|init)/i.test(text));
  return said && `fix first what line ${said.line} complains of, if that is from its log; then start it`;
}
