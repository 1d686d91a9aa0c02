import type { JSONSchemaType } from 'ajv/dist/2020.js';
import { TargetError } from '../../../adapter.ts';
import { mustDo } from '../../connection/ask.ts';
import type { Wire } from '../../connection/wire.ts';
import { cell, rows } from '../../sharedData/catalog.ts';
import { quotedText } from '../../statements/quoting.ts';
import { type Manifest, type ManifestPlace, manifestFor, otherOwnerOf } from '../manifest.ts';
import { faultyBackends } from './backends.ts';

/** An item of the configuration of one backend. */
export interface BackendItem {
  readonly backendId: string;
  readonly name: string;
}

interface Change extends BackendItem {
  readonly before: string;
  readonly set: string;
}

interface Changes {
  readonly process: number;
  readonly changes: Change[];
}

const text = { type: 'string', maxLength: 200 } as const;
const form: JSONSchemaType<Changes> = {
  type: 'object',
  properties: {
    process: { type: 'integer', minimum: 1 },
    changes: {
      type: 'array',
      items: {
        type: 'object',
        properties: { backendId: { type: 'string', pattern: '^\\d{1,20}$' }, name: text, before: text, set: text },
        required: ['backendId', 'name', 'before', 'set'],
        additionalProperties: false,
      },
    },
  },
  required: ['process', 'changes'],
  additionalProperties: false,
};

/** Changes the configuration of backends by SQL. The old value is on disk first, so that the next run can put it back after a kill. */
export class BackendSettings {
  readonly #manifest: Manifest<Changes>;

  constructor(place: ManifestPlace) {
    this.#manifest = manifestFor(place, 'backends', form);
  }

  /**
   * Sets an item, and reads it back.
   * @throws TargetError `unable` when that is refused or has no effect
   */
  async set(wire: Wire, item: BackendItem, value: string): Promise<void> {
    const before = this.#changes().find((each) => isSame(each, item))?.before ?? (await settingOf(wire, item));
    if (before === undefined) throw notShown(item);
    const present = this.#changes();
    this.#remember([...present.filter((each) => !isSame(each, item)), { ...item, before, set: value }]);
    await put(wire, item, value);
  }

  /** Puts an item back, unless it has another value by now: a backend forgets what was set when it is restarted. */
  async reset(wire: Wire, item: BackendItem): Promise<void> {
    const change = this.#changes().find((each) => isSame(each, item));
    if (change === undefined) return;
    const value = await settingOf(wire, item);
    // A backend that is only paused or cut off still has it.
    if (value === undefined && (await faultyBackends(wire)).some(({ id }) => id === item.backendId))
      throw notShown(item);
    if (value === change.set) await put(wire, item, change.before);
    this.#remember(this.#changes().filter((each) => !isSame(each, item)));
  }

  /** Puts back what this run has set, or one that was killed. Does nothing while another process has the target. */
  async restore(wire: Wire): Promise<void> {
    if (otherOwnerOf(this.#manifest.read()) !== undefined) return;
    const failures: TargetError[] = [];
    for (const change of this.#changes()) {
      await this.reset(wire, change).catch((error: unknown) => {
        if (!(error instanceof TargetError)) throw error;
        failures.push(error);
      });
    }
    if (failures[0] !== undefined) throw failures[0];
  }

  #changes(): readonly Change[] {
    const found = this.#manifest.read();
    const owner = otherOwnerOf(found);
    if (owner === undefined) return found?.changes ?? [];
    throw new TargetError('unable', `process ${owner} changes the backends of this target, too`);
  }

  #remember(changes: Change[]): void {
    if (changes.length === 0) this.#manifest.remove();
    else this.#manifest.write({ process: process.pid, changes });
  }
}

/** The value that an item has on a backend; undefined when the backend does not tell. */
export async function settingOf(wire: Wire, item: BackendItem): Promise<string | undefined> {
  const found = await rows(wire, `SELECT BE_ID, NAME, VALUE FROM information_schema.be_configs ${whereIs(item)}`);
  const row = found.find((each) => cell(each, 'BE_ID') === item.backendId && cell(each, 'NAME') === item.name);
  return row === undefined ? undefined : cell(row, 'VALUE');
}

async function put(wire: Wire, item: BackendItem, value: string): Promise<void> {
  await mustDo(wire, `UPDATE information_schema.be_configs SET VALUE = ${quotedText(value)} ${whereIs(item)}`);
  if ((await settingOf(wire, item)) === value) return;
  throw new TargetError('unable', `backend ${item.backendId} has not taken ${item.name} = ${value}`);
}

function whereIs({ backendId, name }: BackendItem): string {
  return `WHERE BE_ID = ${backendId} AND NAME = ${quotedText(name)}`;
}

function isSame(one: BackendItem, other: BackendItem): boolean {
  return one.backendId === other.backendId && one.name === other.name;
}

function notShown({ backendId, name }: BackendItem): TargetError {
  return new TargetError('unable', `information_schema.be_configs does not show ${name} of backend ${backendId}`);
}
