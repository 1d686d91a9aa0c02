/**
 * A process between the kit and a program. It keeps the program busy with a series of requests, one at a time, while the kit checks the
 * answers. It reads one series per line, and passes on all that the program writes. It ends with the program's output.
 */
import { Socket } from 'node:net';
import { createLineReader } from './lines.ts';
import { type Series, seriesGate, WITHHELD } from './series.ts';

/** Once the kit has gone, a program that hangs keeps the relay for no longer than this. */
const LAST_OUTPUT_MS = 2_000;

const toProgram = new Socket({ fd: 3, readable: false });
const fromProgram = new Socket({ fd: 4, writable: false });
const [orders, answers] = [createLineReader(), createLineReader()];
let unsent: string[] = [];
let mayGoOn = seriesGate(0);

function sendNext(): void {
  toProgram.write(`${unsent.shift()}\n`);
}

process.stdin.setEncoding('utf8').on('data', (chunk: string) => {
  for (const order of orders.take(chunk)) {
    const { lines, changesLeft }: Series = JSON.parse(order);
    [unsent, mayGoOn] = [[...lines], seriesGate(changesLeft)];
    sendNext();
  }
});

fromProgram.setEncoding('utf8').on('data', (chunk: string) => {
  const [answer, stray] = answers.take(chunk);
  const isDue = answer !== undefined && unsent.length > 0;
  const isWithheld = isDue && (stray !== undefined || !mayGoOn(answer));
  if (isWithheld) unsent = [];
  else if (isDue) sendNext();
  process.stdout.write(isWithheld ? chunk.replace('\n', `\n${WITHHELD}\n`) : chunk);
});

// The kit learns of the program's end by itself.
toProgram.on('error', () => undefined);
fromProgram.on('close', () => process.stdin.destroy());
process.stdin.on('close', () => {
  toProgram.end();
  setTimeout(() => process.exit(), LAST_OUTPUT_MS).unref();
});
