import { expect, test } from 'vitest';
import { createPool } from '../../connection/pool.ts';
import type { Answer, Wire } from '../../connection/wire.ts';
import { unblock } from '../blocklist.ts';
import { MAX_VERSIONS } from '../safeSettings.ts';
import { Journal } from '../undo/journal.ts';
import { SqlFaults } from './sqlFaults.ts';

const backend = { name: 'b5', id: '11314', host: '10.77.0.15', heartbeatPort: 9050 };
/** What 3.4.3 answered for as long as a restarted backend was being decommissioned. */
const NOT_FOUND =
  'Backend node not found. Check if any backend node is down.backend: [10.77.0.15 alive: true inBlacklist: true] ';

function frontendThatBlocks(by: 'AUTO' | 'MANUAL') {
  const state = { blocked: [[backend.id, by]], versions: '1000' };
  const answer = (sql: string): Answer => {
    if (sql === 'SHOW BACKEND BLACKLIST')
      return { kind: 'rows', columns: ['BackendId', 'AddBlackListType'], rows: state.blocked };
    if (sql === `DELETE BACKEND BLACKLIST ${backend.id}`) state.blocked = [];
    if (!sql.includes('be_configs')) return { kind: 'ok', info: '' };
    if (state.blocked.length > 0) return { kind: 'error', errno: 1064, message: NOT_FOUND };
    state.versions = /^UPDATE .* VALUE = '(\d+)'/.exec(sql)?.[1] ?? state.versions;
    return { kind: 'rows', columns: ['BE_ID', 'NAME', 'VALUE'], rows: [[backend.id, MAX_VERSIONS, state.versions]] };
  };
  const wire: Wire = { ask: async (sql) => answer(sql), isOpen: () => true, close: () => {} };
  return { state, wire };
}

test('a fault reaches a backend that the frontend has left on its blocklist', async () => {
  const { state, wire } = frontendThatBlocks('AUTO');
  const faults = new SqlFaults(
    ['failWrites'],
    undefined,
    createPool(async () => wire),
    new Journal('tqx4c9ff0001'),
  );
  await faults.inject({ do: 'failWrites', backend: 'b5', on: true }, backend);
  expect(state).toEqual({ blocked: [], versions: '0' });
});

test('a backend that an operator has blocked stays blocked', async () => {
  const { state, wire } = frontendThatBlocks('MANUAL');
  await unblock(wire, backend.id);
  expect(state.blocked).toHaveLength(1);
});
