import { complaintsIn, type Meaning, type Message, meanings, type Row } from '../evidence/index.ts';

/** Why a backend that runs has refused its latest heartbeat; undefined when nothing shows that it has answered. */
export function objectionIn(row: Row | undefined): Meaning | undefined {
  const said = complaintsIn(row?.text('ErrMsg') ?? '').map((complaint) => meanings[complaint]);
  return said.find(({ cause }) => cause === 'heartbeat-refused');
}

/** A host whose backend has merely stopped refuses the connection. These errors leave open whether it runs. */
const cutOff = /timed? ?out|no route|unreachable|UnknownHost|resolve/i;

/** What to do for a backend that is not alive; undefined when nothing speaks against simply starting it. */
export function adviceForDead(row: Row | undefined, messages: readonly Message[]): string | undefined {
  const mayRun = cutOff.test(row?.text('ErrMsg') ?? '') || row?.whole('BePort') === -1;
  const reach =
    'check that it runs, and that the leader reaches its HeartbeatPort at the address that is listed: a firewall or a name that does not resolve looks the same as a host that is down';
  return objectionIn(row)?.advice ?? (mayRun ? reach : obstacleToStart(row, messages));
}

/** A log seldom says whose it is. */
function obstacleToStart(row: Row | undefined, messages: readonly Message[]): string | undefined {
  if ((row?.share('MaxDiskUsedPct') ?? 0) >= 0.98 || messages.some(({ text }) => /no space left/i.test(text)))
    return 'make room first, as it cannot start on a full disk, and keep its data and metadata; then start it';
  const said = messages.find(({ text }) => /^\W*[WEF]\d{4,8} \d\d:|open engine|fail\w* to (?:start|init)/i.test(text));
  return said && `fix first what line ${said.line} complains of, if that is from its log; then start it`;
}
