import { backendNumbers, diskFaultOf, type Kill, type Operation, type Sequence } from '../model/operations.ts';
import type { Answer, Exchange, Reported, Request, Seen, Step } from '../model/steps.ts';
import { Catalog, type Single } from './catalog.ts';
import type { TabletSession } from './session.ts';

/** So often a `retry` sends its clone. */
const RETRIES = 4;
const silence: Answer = { status: 'silent' };

/**
 * Plays the frontend of one tablet: sends the operations, and after each asks for reports and rows. It ends early at a silent backend.
 * @param goesOn is shown the steps so far before each operation
 */
export async function play(
  session: TabletSession,
  sequence: Sequence,
  goesOn: (steps: readonly Step[]) => boolean = () => true,
): Promise<readonly Step[]> {
  const frontend = new PlayedFrontend(session, new Catalog(sequence));
  const steps: Step[] = [];
  for (const [index, operation] of sequence.operations.entries()) {
    if (!goesOn(steps)) break;
    const step = await frontend.carryOut(operation);
    if (step === undefined) continue;
    steps.push({ index, operation, ...step });
    const answers = [...step.exchanges.map(({ answer }) => answer), ...step.replicas.map(({ query }) => query)];
    if (answers.some((each) => each?.status === 'silent')) break;
  }
  await session.close();
  return steps;
}

class PlayedFrontend {
  readonly #session: TabletSession;
  readonly #catalog: Catalog;

  constructor(session: TabletSession, catalog: Catalog) {
    this.#session = session;
    this.#catalog = catalog;
  }

  async carryOut(operation: Operation): Promise<Pick<Step, 'exchanges' | 'replicas' | 'files'> | undefined> {
    const exchanges = await this.#exchange(operation);
    if (exchanges.length === 0 && operation.do !== 'kill' && operation.do !== 'sweep') return undefined;
    for (const exchange of exchanges) this.#catalog.note(exchange);
    await Promise.all([...new Set(changedBy(operation))].map((on) => this.#observe(on, operation)));
    const { replicas } = this.#catalog;
    return { exchanges, replicas, ...(operation.do === 'sweep' && { files: await this.#session.files() }) };
  }

  #exchange(operation: Operation): Promise<readonly Exchange[]> {
    if (operation.do === 'sweep') return this.#session.sweep().then(() => []);
    if (operation.do === 'kill') return this.#kill(operation);
    if (operation.do === 'retry') return this.#retry(operation.clone);
    const requests = this.#requestsFor(operation.do === 'race' ? operation.between : [operation]);
    return this.#session
      .send(requests, operation.do === 'race' ? operation.gapMs : 0)
      .then((answers) => requests.map((request, nth) => ({ request, answer: answers[nth] ?? silence })));
  }

  /** A backend ignores a task while it has one with the same signature. */
  #requestsFor(operations: readonly Single[]): readonly Request[] {
    const distinct = new Map(operations.map((each) => [signatureOf(each), each]));
    return [...distinct.values()].flatMap((each) => this.#catalog.requestFor(each) ?? []);
  }

  async #kill(kill: Kill): Promise<readonly Exchange[]> {
    const { during } = kill;
    const isThere = during?.do === 'write' ? during.to.includes(kill.on) : during?.on === kill.on;
    const requests = this.#requestsFor(during && isThere ? [during] : []);
    const answers = await this.#session.kill(kill, requests);
    this.#catalog.noteKill(kill.on);
    return requests.map((request, nth) => {
      const answer = answers[nth];
      return { request, answer: answer === undefined || answer.status === 'held' ? { status: 'killed' } : answer };
    });
  }

  async #retry(clone: Single): Promise<readonly Exchange[]> {
    const [request] = this.#requestsFor([clone]);
    const exchanges: Exchange[] = [];
    while (request && exchanges.length < RETRIES && exchanges.every(({ answer }) => answer.status === 'failed')) {
      const [answer = silence] = await this.#session.send([request]);
      const filesOnDisk = (await this.#session.files()).reduce((sum, { inData, aside }) => sum + inData + aside, 0);
      exchanges.push({ request, answer, filesOnDisk });
    }
    return exchanges;
  }

  async #observe(on: number, after: Operation): Promise<void> {
    const reported = await this.#session.report(on);
    if (diskFaultOf(after) === 'power') this.#catalog.notePowerLoss(reported);
    this.#catalog.noteReport(on, await Promise.all(reported.map((each) => this.#queried(each))));
  }

  async #queried(replica: Reported): Promise<Seen> {
    const { on, shadow, version } = replica;
    if (!this.#catalog.isReady(replica)) return replica;
    const [query = silence] = await this.#session.send([{ do: 'read', on, shadow, version }]);
    return { ...replica, query };
  }
}

/** A frontend also never creates a replica that it is cloning. */
function signatureOf(operation: Single): string {
  if (operation.do === 'write') return `write ${operation.load}`;
  const isClone = operation.do === 'create' || (operation.do === 'migrate' && operation.asClone);
  return `${isClone ? 'clone' : operation.do} ${operation.on} ${'load' in operation ? operation.load : ''}`;
}

/** The backends whose reports an operation can change. */
function changedBy(operation: Operation): readonly number[] {
  if (operation.do === 'sweep') return backendNumbers;
  if (operation.do === 'race') return operation.between.flatMap(changedBy);
  if (operation.do === 'retry') return [operation.clone.on];
  return operation.do === 'write' || ['open', 'close', 'read'].includes(operation.do) ? [] : [operation.on];
}
