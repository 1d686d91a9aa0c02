import { readFileSync } from 'node:fs';
import { isIP, connect as openSocket, Socket } from 'node:net';
import mysql, { type Connection, type ConnectionOptions, type QueryError } from 'mysql2';
import { TargetError } from '../../adapter.ts';
import { isLoopback } from '../../loopback.ts';
import { connectFailure, lostWire, slowAnswer, unreadable } from './failures.ts';
import { createRowGauge, type OddRow, type RowGauge } from './rowWidths.ts';
import type { Target } from './target.ts';

/** A cell as it came: text or NULL. */
export type WireCell = string | null;

/** What a target answered to one statement. */
export type Answer =
  | { readonly kind: 'rows'; readonly columns: readonly string[]; readonly rows: readonly (readonly WireCell[])[] }
  | { readonly kind: 'ok'; readonly info: string }
  | { readonly kind: 'error'; readonly errno: number; readonly message: string };

/** An answer that is a result set. */
export type RowsAnswer = Extract<Answer, { kind: 'rows' }>;

/** Whether all rows of an answer must have a cell for each column. */
export type RowWidths = 'even' | 'any';

/** One connection to a target; statements go one after the other. */
export interface Wire {
  /**
   * Sends a statement. Rejects with a TargetError when the conversation breaks; the wire is closed then.
   * @param widths whether a row may have more or fewer cells than there are columns, so that whoever asks can judge it; by
   *   default such an answer cannot be read
   */
  ask(sql: string, widths?: RowWidths): Promise<Answer>;
  isOpen(): boolean;
  close(): void;
  /** It has several connections, so that several statements can be answered at once. */
  readonly isWide?: true;
}

/** Told of every statement that was answered, and how long that took. */
export type OnAnswer = (sql: string, answer: Answer, elapsedMs: number) => void;

/** The same connection; whatever is answered on it is told. */
export function overheard(wire: Wire, onAnswer: OnAnswer): Wire {
  return {
    ...wire,
    ask: async (sql, widths) => {
      const startedMs = performance.now();
      const answer = await wire.ask(sql, widths);
      onAnswer(sql, answer, performance.now() - startedMs);
      return answer;
    },
  };
}

/** A connection as the client library has it, and what is known beside. */
interface Line {
  readonly target: Target;
  readonly socket: Socket;
  readonly connection: Connection;
  isOpen: boolean;
}

/** Logs in. Rejects with a TargetError whose message says what to do, and holds no password. */
export async function openWire(target: Target): Promise<Wire> {
  const security = securityOf(target);
  const { host, port, dial } = target;
  const socket = dial?.(host, port) ?? openSocket({ host, port, noDelay: true });
  const line = createLine(target, security, socket instanceof Promise ? await socket : socket);
  try {
    await login(line.connection, target);
  } catch (error) {
    closeLine(line);
    throw error;
  }
  const gauge = gaugeOn(plainSide(line));
  return {
    ask: (sql, widths = 'even') => askOn(line, gauge, sql, widths),
    isOpen: () => line.isOpen,
    close: () => closeLine(line),
  };
}

function createLine(target: Target, security: ConnectionOptions, socket: Socket): Line {
  const connection = mysql.createConnection({
    stream: socket,
    ...security,
    user: target.user,
    password: target.password,
    connectTimeout: target.loginMs ?? target.timeoutMs,
    supportBigNumbers: true,
    bigNumberStrings: true,
    dateStrings: true,
  });
  const line = { target, socket, connection, isOpen: true };
  // A connection that ends between two statements is noticed by the next one.
  const ended = (): void => {
    line.isOpen = false;
  };
  connection.on('error', ended);
  socket.on('close', ended);
  return line;
}

function securityOf({ host, tls, sendsCleartext }: Target): ConnectionOptions {
  const mayShowPassword = sendsCleartext === true;
  // Without TLS, whoever is on the way could send a key of their own, and read the password that it seals.
  const login = {
    enableCleartextPlugin: mayShowPassword,
    allowPublicKeyRetrieval: mayShowPassword || isLoopback(host),
  };
  if (tls === undefined) return login;
  const { mode, caFile, namedHost } = tls;
  const trusted = caFile === undefined ? {} : { ca: certificatesIn(caFile) };
  const ssl = { ...trusted, rejectUnauthorized: mode !== 'REQUIRED', verifyIdentity: mode === 'VERIFY_IDENTITY' };
  // The socket is there already, so the host only says whose certificate is expected.
  return { ...login, ssl, host: isIP(host) === 0 ? host : namedHost };
}

function certificatesIn(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    throw new TargetError('unable', `the file of ssl-ca cannot be read: ${file}`, error);
  }
}

/** Where answers come in unencrypted: with TLS the client library has put another socket around the first. */
function plainSide({ connection, socket }: Line): Socket {
  return 'stream' in connection && connection.stream instanceof Socket ? connection.stream : socket;
}

function closeLine(line: Line): void {
  line.isOpen = false;
  line.connection.destroy();
  // The client only says goodbye, and a target that hangs would keep the process waiting for its answer.
  line.socket.destroy();
}

async function askOn(line: Line, gauge: RowGauge, sql: string, widths: RowWidths): Promise<Answer> {
  if (!line.isOpen) throw lostWire(line.target, sql);
  try {
    const answer = await answerTo(line.connection, line.target, sql);
    // A result set without columns reads as OK, and its rows would answer the next statement (statements.md#a-path-that-appears).
    if (answer.kind === 'ok' && /^SHOW PROC\b/i.test(sql)) closeLine(line);
    return withOddRows(sql, answer, gauge.takeOddRows(), widths);
  } catch (error) {
    closeLine(line);
    throw error;
  }
}

function login(connection: Connection, target: Target): Promise<void> {
  return new Promise((resolve, reject) => {
    // What goes wrong with TLS is only told as an event.
    connection.once('error', (error: unknown) => reject(connectFailure(target, error)));
    connection.connect((error) => {
      if (error === null) resolve();
      else reject(connectFailure(target, error));
    });
  });
}

/** Measures the rows beside the client library, which does not. */
function gaugeOn(socket: Socket): RowGauge {
  const gauge = createRowGauge();
  socket.on('data', (chunk: Buffer) => gauge.feed(chunk));
  return gauge;
}

/** The client library reads as many cells as there are columns, whatever a row holds: odd rows get their own back. */
function withOddRows(sql: string, answer: Answer, oddRows: readonly OddRow[], widths: RowWidths): Answer {
  if (answer.kind !== 'rows' || oddRows.length === 0) return answer;
  const rows = [...answer.rows];
  for (const { nth, cells, columns } of oddRows) {
    if (cells === undefined || widths === 'even') {
      const what = cells === undefined ? 'is cut off in the middle of a cell' : `has ${cells.length} cells`;
      throw unreadable(sql, `a row ${what}, expected one cell for each of the ${columns} columns`);
    }
    rows[nth] = cells;
  }
  return { ...answer, rows };
}

function answerTo(connection: Connection, target: Target, sql: string): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const limitMs = target.timeoutMs + (sql.startsWith('INSERT') ? (target.loadExtraMs ?? 0) : 0);
    const timer = setTimeout(() => reject(slowAnswer(target, sql, limitMs)), limitMs);
    const options = { sql, rowsAsArray: true, typeCast };
    connection.query(options, (error: QueryError | null, rows: unknown, fields: unknown) => {
      clearTimeout(timer);
      try {
        resolve(error === null ? readAnswer(sql, rows, fields) : readError(target, sql, error));
      } catch (problem) {
        reject(problem);
      }
    });
  });
}

/** Everything stays the text that it came as. StarRocks labels its UTF-8 as utf8mb3, for which the library has a slow decoder. */
export function typeCast(field: { string(encoding?: string): string | null }): string | null {
  try {
    return field.string('utf8');
  } catch (error) {
    // The gauge knows what such a row really holds, and `withOddRows` judges it.
    if (error instanceof Error && 'code' in error && error.code === 'PROTOCOL_PACKET_OVERRUN') return null;
    throw error;
  }
}

function readAnswer(sql: string, rows: unknown, fields: unknown): Answer {
  if (!Array.isArray(rows) || !Array.isArray(fields)) return { kind: 'ok', info: infoIn(rows) };
  return { kind: 'rows', columns: fields.map(nameIn), rows: rows.map((row: unknown) => cellsIn(sql, row)) };
}

function readError(target: Target, sql: string, error: QueryError): Answer {
  // Only what the server sent has a message of its own; errors of the connection have none.
  const message = 'sqlMessage' in error ? error.sqlMessage : undefined;
  if (error.errno !== undefined && typeof message === 'string') return { kind: 'error', errno: error.errno, message };
  throw isLoss(error) ? lostWire(target, sql, error) : unreadable(sql, error.message, error);
}

const lossCodes = [
  'PROTOCOL_CONNECTION_LOST',
  'ECONNRESET',
  'ECONNABORTED',
  'EPIPE',
  'ERR_STREAM_DESTROYED',
  'ETIMEDOUT',
];

function isLoss(error: QueryError): boolean {
  return lossCodes.includes(error.code) || /closed state/.test(error.message);
}

function infoIn(header: unknown): string {
  const info = typeof header === 'object' && header !== null && 'info' in header ? header.info : undefined;
  return typeof info === 'string' ? info : '';
}

function nameIn(field: unknown): string {
  const name = typeof field === 'object' && field !== null && 'name' in field ? field.name : undefined;
  return typeof name === 'string' ? name : '';
}

function cellsIn(sql: string, row: unknown): WireCell[] {
  if (!Array.isArray(row)) throw unreadable(sql, 'a row could not be read');
  return row.map((cell: unknown) => {
    if (cell === null || typeof cell === 'string') return cell;
    throw unreadable(sql, `a cell is no text but ${typeof cell}`);
  });
}
