import * as Lake from '../../extensions/simulation/wire/messages/lake.ts';
import { type Operation, tabletIds } from './operations.ts';

/** A real or a simulated compute node with one partition. */
export interface ComputeNode {
  /** Where it is reached, for a publication that it passes on to itself. */
  readonly address: { readonly host: string; readonly port: number };
  /** Empties the folder, and creates the tablets. */
  create(isShared: boolean): Promise<void>;
  /** Writes a log for each tablet, and one row for some. */
  write(id: number, withRows: readonly number[]): Promise<void>;
  ask(method: string, body: Buffer): Promise<Buffer>;
  /** The names of all files, in the order of their listing. */
  files(): Promise<readonly string[]>;
  /** The versions up to one whose metadata and data files are all there. */
  readable(tabletId: number, newest: number): Promise<readonly number[]>;
}

interface Answer {
  readonly code?: number;
  readonly version?: number;
  readonly tablets?: Lake.VacuumRequest['tablets'];
}

/** An operation, its answer, and what is left after it. */
export interface Step {
  readonly operation: Operation;
  readonly answer: Answer;
  /** The name of a data file is cut after its transaction, since the rest is random. */
  readonly files: readonly string[];
  /** For each tablet. */
  readonly readable: readonly (readonly number[])[];
}

/** Sends the operations of one partition. */
export async function* play(node: ComputeNode, operations: readonly Operation[]): AsyncGenerator<Step> {
  let oldest: Answer['tablets'];
  let newest = 1;
  for (const operation of operations) {
    const answer = await send(node, operation, oldest);
    oldest = answer.tablets ?? oldest;
    if (operation.do === 'publish') newest = operation.request.newVersion;
    const files = (await node.files()).map((name) => name.toLowerCase().replace(/_.*\.dat$/, ''));
    yield { operation, answer, files, readable: await Promise.all(tabletIds.map((id) => node.readable(id, newest))) };
  }
}

async function send(node: ComputeNode, operation: Operation, oldest: Answer['tablets']): Promise<Answer> {
  switch (operation.do) {
    case 'create':
      return node.create(operation.isShared).then(() => ({}));
    case 'write':
      return node.write(operation.id, operation.withRows).then(() => ({}));
    case 'compact': {
      const request = { tabletIds, transactionId: operation.id, version: operation.version, isBase: true };
      const { status } = Lake.compactResponse.decode(await node.ask('compact', Lake.compactRequest.encode(request)));
      return { code: status.code };
    }
    case 'abort': {
      const request = { tabletIds, transactions: [{ id: operation.id }], skipsCleanUp: false };
      return node.ask('abort_txn', Lake.abortRequest.encode(request)).then(() => ({}));
    }
    case 'publish':
      return { code: Lake.publishResponse.decode(await publish(node, operation.request)).status.code };
    case 'vacuum': {
      const asked = (operation.remembersOldest && oldest) || tabletIds.map((tabletId) => ({ tabletId, minVersion: 0 }));
      const body = await node.ask('vacuum', Lake.vacuumRequest.encode({ ...operation.request, tablets: asked }));
      const { status, version, tablets } = Lake.vacuumResponse.decode(body);
      return { code: status.code, version, tablets };
    }
    case 'vacuumFully': {
      const body = await node.ask('vacuum_full', Lake.fullVacuumRequest.encode(operation.request));
      return { code: Lake.fullVacuumResponse.decode(body).status.code };
    }
  }
}

function publish(node: ComputeNode, request: Lake.LakePublishRequest): Promise<Buffer> {
  if (request.isAggregated !== true) return node.ask('publish_version', Lake.publishRequest.encode(request));
  return node.ask(
    'aggregate_publish_version',
    Lake.aggregateRequest.encode({ nodes: [node.address], requests: [request] }),
  );
}
