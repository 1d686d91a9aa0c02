import { expect, test } from 'vitest';
import type { Method } from '../../../adapters/adapter.ts';
import { loopsAround, writersFor } from './neighbours.ts';

function methodOf(name: string, ...calls: string[]): Method {
  const lines = calls.map((call, probe) => ({ number: probe, digest: 0, targets: [], probe, branches: [], call }));
  return { file: name.replace(/\..*/, '.java'), name, digest: 0, lines };
}

const methods = [
  methodOf('Store.replayDropTable', 'Map.remove'),
  methodOf('Store.remove', 'Map.remove', 'EditLog.logDropTable'),
  methodOf('Store.create', 'EditLog.logCreateTable'),
  methodOf('Tablet.replicas', 'Tablet.sort'),
  methodOf('Tablet.sort', 'Iterator.next'),
  methodOf('Checker.check', 'Tablet.replicas', 'Iterator.next'),
  methodOf('Checker.count', 'Tablet.replicas'),
  methodOf('Bin.erase', 'Iterator.next'),
];

test.each([
  [writersFor, 'Store.replayDropTable', ['Store.remove at EditLog.logDropTable']],
  [writersFor, 'Store.create', []],
  [loopsAround, 'Tablet.replicas', ['Tablet.sort at Iterator.next', 'Checker.check at Iterator.next']],
])('%o %s', (find, name, expected) => {
  const changed = methods.flatMap((method) => (method.name === name ? { method, lines: method.lines } : []));
  const found = find(changed, { methods, others: {} });
  expect(found.flatMap(({ method, lines }) => lines.map(({ call }) => `${method.name} at ${call}`))).toEqual(expected);
});
