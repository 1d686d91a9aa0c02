import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type ESTree, parseSync, Visitor } from 'rolldown/utils';
import type * as probe from './probe.ts';

export const root = fileURLToPath(new URL('../..', import.meta.url));

/** The files of the five subjects: write quorum, repair, balancing, clone slots, and the retention of snapshots. */
const subjects = [
  /^(writeQuorum|clones|slots|balancing|retention|replication\/(choices|decisions))\/\w+\.ts$/,
  /^replication\/(checker|hints|redundancy|tasks|scheduler|queries|leader|copies)\.ts$/,
  /^snapshot\/(jobs|jobRules)\.ts$/,
];

/** One small change that can be made to the model. */
export interface Site {
  /** Below `model/`. */
  readonly file: string;
  readonly line: number;
  /** File, function, code and change, between tabs. It has no line, so it survives edits elsewhere. */
  readonly key: string;
  /** The function of the probe that decides there. */
  readonly probe: keyof typeof probe;
  readonly start: number;
  readonly end: number;
  /** The text between the operands, if the probe takes the place of an operator. */
  readonly operator?: readonly [start: number, end: number];
}

/** All sites of the five subjects. */
export function allSites(): readonly Site[] {
  return readdirSync(join(root, 'model'), { recursive: true, encoding: 'utf8' })
    .map((name) => name.replaceAll(sep, '/'))
    .filter((file) => subjects.some((subject) => subject.test(file)))
    .sort()
    .flatMap((file) => sitesIn(file, readFileSync(join(root, 'model', file), 'utf8')));
}

const operators: Readonly<Record<string, readonly [keyof typeof probe, change: string]>> = {
  '<': ['less', '<='],
  '<=': ['atMost', '<'],
  '>': ['more', '>='],
  '>=': ['atLeast', '>'],
  '+': ['plus', '-'],
  '-': ['minus', '+'],
};

/** Mutants of checks for the compiler only crash, fault points have mutants of their own, and a choice by profile is the other profile. */
const uninteresting = /[!=]== undefined|typeof|planted|config\.\w+ [!=]== '/;

/** The sites in the functions of one file. */
export function sitesIn(file: string, source: string): readonly Site[] {
  const sites: Site[] = [];
  const seen = new Map<string, number>();
  const names: string[] = [];
  let depth = 0;
  const add = ({ start, end }: ESTree.Span, change: string, how: Pick<Site, 'probe' | 'operator'>): void => {
    const code = source.slice(start, end).replace(/\s+/g, ' ');
    if (depth === 0 || uninteresting.test(code)) return;
    const key = [file, names[0] ?? '', code, change].join('\t');
    const nth = (seen.get(key) ?? 0) + 1;
    seen.set(key, nth);
    const line = source.slice(0, start).split('\n').length;
    sites.push({ file, line, key: nth === 1 ? key : `${key} (${nth})`, start, end, ...how });
  };
  const enter = (name: ESTree.Span | null, by: number): void => {
    if (name !== null && depth === 0) names[0] = source.slice(name.start, name.end);
    depth += by;
  };
  new Visitor({
    FunctionDeclaration: ({ id }) => enter(id, 1),
    'FunctionDeclaration:exit': () => enter(null, -1),
    ArrowFunctionExpression: () => enter(null, 1),
    'ArrowFunctionExpression:exit': () => enter(null, -1),
    VariableDeclarator: ({ id }) => enter(id, 0),
    Property: ({ key }) => enter(key, 0),
    IfStatement: ({ test }) => add(test, 'false', { probe: 'alwaysFalse' }),
    LogicalExpression: ({ operator, left, right }) => {
      for (const operand of operator === '??' ? [] : [left, right])
        add(operand, String(operator === '&&'), { probe: operator === '&&' ? 'alwaysTrue' : 'alwaysFalse' });
    },
    BinaryExpression: (node) => {
      const swap = operators[node.operator];
      if (swap !== undefined) add(node, swap[1], { probe: swap[0], operator: [node.left.end, node.right.start] });
      else if (node.operator === '===' || node.operator === '!==') add(node, 'negated', { probe: 'negated' });
    },
    ExpressionStatement: (node) => add(node, 'left out', { probe: 'departs' }),
  }).visit(parseSync(file, source, { preserveParens: true }).program);
  return sites;
}
