import type { ResultSet } from '../../../../model/scenario.ts';

/** A statement with its answer. */
export interface Exchange extends ResultSet {
  readonly sql: string;
}

type Lines = readonly string[];

const cellsOf = ({ rows }: ResultSet): string[][] => rows.map((row) => row.map((cell) => cell ?? 'NULL'));

function footer({ rows }: ResultSet): string {
  return rows.length === 0
    ? 'Empty set (0.00 sec)'
    : `${rows.length} row${rows.length === 1 ? '' : 's'} in set (0.01 sec)`;
}

function boxed(result: ResultSet): Lines {
  const all = [result.columns, ...cellsOf(result)];
  const widths = result.columns.map((_name, nth) => Math.max(...all.map((row) => row[nth]?.length ?? 0)));
  const border = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+`;
  const [head = '', ...rows] = all.map(
    (row) => `| ${row.map((cell, nth) => cell.padEnd(widths[nth] ?? 0)).join(' | ')} |`,
  );
  return [border, head, border, ...rows, border];
}

function vertical(result: ResultSet, mark: (number: number) => string, between: string): Lines {
  const width = Math.max(...result.columns.map((name) => name.length));
  const padded = (name = ''): string => (between === ': ' ? name.padStart(width) : name.padEnd(width));
  return cellsOf(result).flatMap((row, nth) => [
    mark(nth + 1),
    ...row.map((cell, at) => `${padded(result.columns[at])}${between}${cell}`),
  ]);
}

function joined(result: ResultSet, between: string, edge = ''): string[] {
  return [result.columns, ...cellsOf(result)].map((row) => `${edge}${row.join(between)}${edge}`);
}

const stars = '*'.repeat(27);

/** How clients print the rows of an answer. */
export const layouts = {
  table: boxed,
  'table with box drawing': (result) =>
    boxed(result).map((line) =>
      line.startsWith('+') ? line.replaceAll('+', '┼').replaceAll('-', '─') : line.replaceAll('|', '│'),
    ),
  'table with lines between rows': (result) => {
    const [border = '', ...lines] = boxed(result);
    return [border, ...lines.filter((line) => line !== border).flatMap((line) => [line, border])];
  },
  'table wrapped at 80 columns': (result) => boxed(result).flatMap((line) => line.match(/.{1,80}/g) ?? []),
  'table in one line': (result) => [boxed(result).join(' ')],
  vertical: (result) => vertical(result, (number) => `${stars} ${number}. row ${stars}`, ': '),
  'vertical of mycli': (result) => vertical(result, (number) => `${stars}[ ${number}. row ]${stars}`, ' | '),
  Markdown: (result) => joined(result, '|', '|').toSpliced(1, 0, `|${result.columns.map(() => ':--').join('|')}|`),
  wiki: (result) => joined(result, '|', '|').with(0, `||${result.columns.join('||')}||`),
  batch: (result) => joined(result, '\t'),
  CSV: (result) => joined(result, '","', '"'),
} satisfies Record<string, (result: ResultSet) => Lines>;

/** How statements stand above their answers. */
export const typings = {
  mysql: (sql) => [`mysql> ${sql};`],
  MariaDB: (sql) => [`MySQL [(none)]> ${sql}\\G`],
  StarRocks: (sql) => [`StarRocks > ${sql}\\g`],
  'with user and time': (sql) => [`(root@10.0.0.1:9030) [shop] 12:00:01> ${sql} ;`],
  'over several lines': (sql) => `mysql> ${sql.replace(/ (?=FROM|WHERE|LIMIT|')/g, '\n    -> ')}\n    -> ;`.split('\n'),
  'without a prompt': (sql) => `${sql.replace(/ (?=FROM|WHERE)/g, '\n')};`.split('\n'),
  'without an ending': (sql) => [`mysql> ${sql}`],
  'behind another': (sql) => [`mysql> use shop; ${sql}; -- again`, 'Database changed'],
  echoed: (sql) => ['--------------', sql, '--------------', ''],
  'in the shell': (sql) => [
    `[ops@fe1 ~]$ mysql -P9030 -uroot -e "${sql}"`,
    'mysql: [Warning] Using a password is insecure.',
  ],
  'in a sentence': (sql) => [`I ran \`${sql}\``, '', 'Result:'],
  'after a lost connection': (sql) => [
    `mysql> ${sql};`,
    'ERROR 2006 (HY000): MySQL server has gone away',
    'No connection. Trying to reconnect...',
    'Connection id:    7',
    'Current database: shop',
  ],
} satisfies Record<string, (sql: string) => Lines>;

const each = (change: (line: string) => string) => (lines: Lines) => lines.map(change);

/** What happens to a text on its way. */
export const transports = {
  none: (lines) => lines,
  indented: each((line) => `    ${line}`),
  'indented by a tab': each((line) => `\t${line}`),
  'quoted twice': each((line) => `> > ${line}`),
  'commented out': each((line) => `# ${line}`),
  'in a log': each((line) => `2026-01-02T03:04:05.678Z ${line}`),
  fenced: (lines) => ['Hello all,', '', '```sql', ...lines, '```', 'Thanks!'],
  'double spaced': (lines) => lines.flatMap((line) => [line, '']),
  'with odd spaces': each((line) => `\u200B${line.replaceAll(' ', '\u00A0')} `),
  'with typographic quotes': each((line) => line.replace(/'([^']*)'/g, '‘$1’')),
  'from a web page': each((line) => line.replaceAll('>', '&gt;').replaceAll('"', '&quot;')),
  coloured: each((line) => `\u001B[1;32m${line}\u001B[0m`),
  'with errors between': (lines) => ['mysql> SELEKT 1;', 'ERROR 1064 (HY000): Getting syntax error.', ...lines],
} satisfies Record<string, (lines: Lines) => Lines>;

/** How a text is saved. */
export const encodings = {
  'UTF-8': (text) => Buffer.from(text),
  Windows: (text) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`),
  'old Mac': (text) => Buffer.from(text.replaceAll('\n', '\r')),
  'UTF-16': (text) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  'UTF-16 without a mark': (text) => Buffer.from(text, 'utf16le').swap16(),
  'with a line in a code page': (text) => Buffer.concat([Buffer.from('Grüße\n', 'latin1'), Buffer.from(text)]),
} satisfies Record<string, (text: string) => Buffer>;

/** One statement and its answer, as a client prints them. */
export function printed(exchange: Exchange, typing: keyof typeof typings, layout: keyof typeof layouts): Lines {
  const rows = exchange.rows.length === 0 ? [] : layouts[layout](exchange);
  return [...typings[typing](exchange.sql), ...rows, footer(exchange), ''];
}
