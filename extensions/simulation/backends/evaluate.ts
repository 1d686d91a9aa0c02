import type { Obeys } from '../../../model/commands/switches.ts';
import {
  EQUALS,
  type Expression,
  type FragmentInstance,
  nodeTypes,
  type PlanNode,
  type Slot,
  type Term,
  termTypes,
} from '../wire/messages/plans.ts';
import type { Life } from './machine.ts';
import type { Row, Value } from './partitioning.ts';
import { given, NotOffered, Refusal } from './refusal.ts';
import { viewRows } from './views.ts';

/** No switch does anything to reads. */
export type ObeyedByReads = Obeys<'read', object>;

/** A row on its way through a plan: values by the ids of their slots. */
export type Tuple = ReadonlyMap<number, Value>;

/** What an instance of a fragment runs with. */
export interface Running {
  readonly life: Life;
  readonly instance: FragmentInstance;
  readonly slots: readonly Slot[];
  /** What other instances send to this node. */
  receive(nodeId: number): Promise<readonly Tuple[]>;
}

interface Tree<Node> {
  readonly node: Node;
  readonly children: readonly Tree<Node>[];
}

/** No plan or expression of the kit's statements is nearly as deep. */
const DEEPEST = 64;

/** The rows that a plan gives. */
export function tuplesOf(nodes: readonly PlanNode[], running: Running): Promise<readonly Tuple[]> {
  return tuplesBelow(treeOf(nodes.values()), running);
}

/** The value of an expression for a row. */
export function evaluate({ terms }: Expression, tuple: Tuple): Value {
  return valueOfTerm(treeOf(terms.values()), tuple);
}

/** Plans and expressions arrive as lists, each node before its children. */
function treeOf<Node extends { readonly children: number }>(nodes: Iterator<Node, undefined>, depth = 0): Tree<Node> {
  const node = given(depth < DEEPEST ? nodes.next().value : undefined, 'a whole tree');
  const children: Tree<Node>[] = [];
  while (children.length < node.children) children.push(treeOf(nodes, depth + 1));
  return { node, children };
}

function valueOfTerm({ node, children }: Tree<Term>, tuple: Tuple): Value {
  const operands = children.map((child) => valueOfTerm(child, tuple));
  const [left = null, right = null] = operands;
  switch (node.type) {
    case termTypes.integer:
      return given(node.integer, 'a number').value;
    case termTypes.string:
      return given(node.string, 'a text').value;
    case termTypes.null:
      return null;
    case termTypes.slot:
      return tuple.get(given(node.slot, 'a slot').id) ?? null;
    case termTypes.cast:
      return left;
    case termTypes.comparison:
      if (node.opcode !== EQUALS) throw new NotOffered(`a comparison of type ${node.opcode}`);
      return left === null || right === null ? null : Number(left === right);
    default:
      throw new NotOffered(`an expression of type ${node.type}`);
  }
}

async function tuplesBelow(tree: Tree<PlanNode>, running: Running): Promise<readonly Tuple[]> {
  const { conditions = [], limit } = tree.node;
  const tuples = (await produce(tree, running)).filter((tuple) =>
    conditions.every((each) => evaluate(each, tuple) === 1),
  );
  return limit < 0 ? tuples : tuples.slice(0, limit);
}

async function produce({ node, children: [child] }: Tree<PlanNode>, running: Running): Promise<readonly Tuple[]> {
  const slots = running.slots.filter(({ tuple }) => tuple === node.tuples[0]);
  const tupleOf = (row: Row): Tuple =>
    new Map(slots.map(({ id, column = '' }) => [id, row[column.toLowerCase()] ?? null]));
  switch (node.type) {
    case nodeTypes.emptySet:
      return [];
    case nodeTypes.olapScan:
    case nodeTypes.lakeScan:
      return (await storedRows(node.id, running)).map(tupleOf);
    case nodeTypes.schemaScan:
      return (await viewRows(given(node.view, 'a view'), running.life)).map(tupleOf);
    case nodeTypes.exchange:
      return running.receive(node.id);
    case nodeTypes.union:
      if (child !== undefined) throw new NotOffered('a union of queries');
      return given(node.union, 'constants').constants.map((values) => constantTuple(slots, values));
    case nodeTypes.project: {
      const made = [...given(node.project, 'a projection').slots];
      const tuples = await tuplesBelow(given(child, 'rows to project'), running);
      return tuples.map((tuple) => new Map(made.map(([id, expression]) => [id, evaluate(expression, tuple)])));
    }
    default:
      throw new NotOffered(`a plan with a node of type ${node.type}`);
  }
}

function constantTuple(slots: readonly Slot[], values: readonly Expression[]): Tuple {
  return new Map(slots.map(({ id }, nth) => [id, evaluate(given(values[nth], 'a value for each slot'), new Map())]));
}

/** exec/olap_scan_node.cpp, get_tablet and capture_tablet_rowsets; connector/lake_connector.cpp */
async function storedRows(nodeId: number, { life, instance }: Running): Promise<readonly Row[]> {
  const ranges = [instance.ranges.get(nodeId) ?? [], ...(instance.rangesOfDrivers?.get(nodeId)?.values() ?? [])];
  const wanted = ranges.flat().flatMap(({ range: { tablet } }) => tablet ?? []);
  const rows = await Promise.all(wanted.map(({ tabletId, version }) => rowsOf(life, tabletId, Number(version))));
  return rows.flat().map((row): Row => JSON.parse(row));
}

async function rowsOf({ machine, context }: Life, tabletId: number, version: number): Promise<readonly string[]> {
  if (machine.worker !== undefined) return (await machine.worker.tablet(tabletId)).rowsAt(version);
  context.witness.note(machine, tabletId, { saw: 'read', version });
  const tablet = machine.storage.readable(tabletId);
  if (tablet === undefined) throw new Refusal(`failed to get tablet. tablet_id=${tabletId}`);
  return tablet.rowsAt(version);
}
