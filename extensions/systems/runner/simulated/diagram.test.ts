import { expect, test } from 'vitest';
import { secret } from '../../../../adapters/secrets/known.ts';
import type { TraceEvent } from '../../../../adapters/simulator/trace.ts';
import { diagramLines, diagramSection } from '../../../../reports/cases/diagram.ts';
import { blocksMarkup } from '../../../../reports/document/page.ts';
import { html } from '../../../../reports/html/markup.ts';
import type { HistoryEvent, Untimed } from '../../history/events.ts';
import { diagramOf, HISTORY_LINE } from './diagram.ts';

/** Makes a trace and its history, with one event in each millisecond. */
function recorder() {
  const [trace, history] = [[] as TraceEvent[], [] as HistoryEvent[]];
  const cited: { line: number; atMs: number; text: string; isCited: boolean }[] = [];
  const record = (event: Omit<TraceEvent, 'atMs'>): number => trace.push({ ...event, atMs: trace.length });
  const send = (node: string, peer: string, text: string): (() => unknown) => {
    const id = trace.length;
    record({ node, peer, kind: 'send', text, id, connection: [node, peer].sort().join() });
    return () => record({ node: peer, peer: node, kind: 'receive', text, id });
  };
  const note = (event: Untimed, text?: string): void => {
    const line = history.push({ ...event, atMs: trace.length });
    if (text !== undefined) cited.push({ line, atMs: trace.length, text, isCited: true });
    record({ node: '(client)', kind: HISTORY_LINE, text: event.type, id: line });
  };
  const beat = (): void => {
    for (let count = 0; count < 100; count += 1) send('a', 'b', `beat ${count}`)();
  };
  const diagram = () =>
    diagramOf({ trace, history, client: '(client)', message: '', proof: { events: cited, lost: ['w1'], beganMs: 0 } });
  const file = (node: string, text: string): unknown => record({ node, kind: 'file', text });
  const call = (method: string, args: string[], text?: string): void => note({ type: 'call', method, args }, text);
  /** The first screen of a run that ends here. */
  const screen = (): string => {
    note({ type: 'answer', call: 0 }, 'the end');
    return diagramLines(diagram()).join('\n').replace(/ +/g, ' ');
  };
  note({ type: 'scenario', steps: [] });
  return { record, send, note, beat, diagram, file, call, screen };
}

test('a diagram follows the lost write among heartbeats and other writes, and ends with the evidence', () => {
  const { record, send, note, beat, diagram } = recorder();
  beat();
  send('(client)', 'a', 'put w1')();
  const places = [{ file: '/app/log.ts', line: 7, functionName: '' }];
  record({ node: 'a', kind: 'file', text: 'write(log)', content: 'w1\n', places });
  record({ node: 'b', kind: 'file', text: 'write(log)', content: 'w12\n' });
  send('a', 'c', 'copy w1');
  const arrive = send('a', 'b', 'copy w1');
  send('a', '(client)', 'ok')();
  beat();
  arrive();
  for (const node of ['a', 'b']) {
    note({ type: 'fault', fault: 'power', edge: 'begins', nodes: [node], text: 'lost power' });
    beat();
  }
  note({ type: 'answer', call: 0 }, 'read() lacks w1');
  send('a', 'b', 'afterwards w1')();
  expect(diagramLines(diagram()).map((line) => line.replace(/ +/g, ' '))).toEqual([
    '0.201 s client -> a put w1',
    '0.203 s a (not synced) write(log): w1 /app/log.ts:7',
    '0.205 s a -x c copy w1',
    '0.207 s a -> client ok',
    '0.409 s a -> b (sent 203 ms earlier) copy w1',
    '0.410 s a lost power',
    '0.611 s b lost power',
    '0.812 s client read() lacks w1',
  ]);
});

test('a server that dies shows its last message, and its line', () => {
  const { record, send, beat, diagram } = recorder();
  beat();
  send('c', 'b', 'odd')();
  record({ node: 'b', kind: 'exit', text: 'exit code 1', places: [{ file: '/s.js', line: 3, functionName: '' }] });
  expect(diagramLines(diagram()).slice(-2).join('\n')).toMatch(/c -> b +odd\n.* b +ends with exit code 1 +\/s.js:3$/);
});

test('a message stays text, and has no part of a secret', () => {
  const { send, diagram } = recorder();
  send('a', 'b', `w1 <script>\u001b[2J ${'x'.repeat(135)} ${secret('hunter2-of-the-diagram')}`)();
  const shown = html`${blocksMarkup(diagramSection(diagram()))}`.markup + diagramLines(diagram());
  expect(shown).toContain('w1 &#60;script');
  for (const unwanted of ['hunter', '\u001b']) expect(shown).not.toContain(unwanted);
});

test('the lost value is followed, and not an earlier one of its key', () => {
  const { send, call, screen } = recorder();
  call('putKey', ['k3', 'v4']);
  send('(client)', 'a', 'put k3 v4')();
  call('putKey', ['k3', 'v8'], 'putKey(k3, v8) is called');
  send('(client)', 'a', 'put k3 v8')();
  const shown = screen();
  expect(shown).toContain('put k3 v8');
  expect(shown).not.toContain('v4');
});

test('a node that exits on a failed write shows it and the last change of its log, and does not also crash', () => {
  const { record, note, file, screen } = recorder();
  file('a', 'rename(log.tmp, log)');
  for (let count = 0; count < 9; count += 1) file('a', 'write(snapshot) failed with EIO');
  record({ node: 'a', kind: 'exit', text: 'exit code 1' });
  note({ type: 'fault', fault: 'crash', edge: 'begins', nodes: ['a', 'b'], text: 'crashed' });
  expect(screen()).toMatch(/a rename\(log.tmp, log\)\n.* a write\(snapshot\) failed with EIO\n(.*\n)*.* s b crashed/);
});

test('a power loss shows the write that was not synced, and its rename', () => {
  const { note, file, screen } = recorder();
  for (const text of ['write(s.tmp, 9 bytes at 0)', 'rename(s.tmp, s)', 'write(log, 1 byte at 0)', 'fsync(log)'])
    file('a', text);
  note({ type: 'fault', fault: 'power', edge: 'begins', nodes: ['a'], text: 'lost power' });
  expect(screen()).toMatch(/^.*\(not synced\) write\(s.tmp.*\n.*rename\(s.tmp, s\)\n.*lost power/);
});

test('the node whose copy is wrong shows what has reached it since its start', () => {
  const { record, beat, call, screen } = recorder();
  record({ node: 'b', kind: 'start', text: 'main.js' });
  beat();
  call('readNode', ['b'], 'readNode(b) is called');
  expect(screen()).toContain('a -> b beat 0');
});

test('a reset is shown with the message before it, whose lines lead out of the helper that sent it', () => {
  const { record, note, screen } = recorder();
  note({ type: 'fault', fault: 'reset', edge: 'begins', nodes: ['a'], text: 'losing connections' });
  const places = ['/net.js', '/net.js', '/raft.js'].map((file, nth) => ({ file, line: 9 * nth + 1, functionName: '' }));
  record({ node: 'a', peer: 'b', kind: 'send', text: 'vote', places });
  record({ node: 'a', peer: 'b', kind: 'reset', text: 'connection reset' });
  expect(screen()).toMatch(/a -x b vote \/net.js:1, \/raft.js:19\n.* a its connection to b is reset/);
});
