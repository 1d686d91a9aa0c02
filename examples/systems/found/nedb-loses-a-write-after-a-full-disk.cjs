// Shows without the kit that NeDB loses the first write after a full disk. Needs @seald-io/nedb and prlimit.
const { execFileSync } = require('node:child_process');
const { mkdtempSync, rmSync, statSync } = require('node:fs');
const { tmpdir } = require('node:os');
const Datastore = require('@seald-io/nedb');

const limit = (bytes) => execFileSync('prlimit', [`--pid=${process.pid}`, `--fsize=${bytes}:`]);

async function main(filename) {
  const db = new Datastore({ filename, autoload: true });
  const insert = (_id) => db.insertAsync({ _id, value: 'x'.repeat(1000) });
  for (let nth = 0; nth < 20; nth += 1) await insert(`before${nth}`);

  // The file can grow by only a part of the next document, as on a disk that is nearly full.
  limit(statSync(filename).size + 500);
  await insert('refused').catch((error) => console.log('one write fails:', error.message));
  limit('unlimited');

  await insert('after');
  const restarted = new Datastore({ filename, autoload: true });
  console.log(
    'the next write is acknowledged, and after a restart it is',
    (await restarted.findOneAsync({ _id: 'after' })) ? 'there' : 'gone',
  );
}

const folder = mkdtempSync(`${tmpdir()}/nedb-`);
main(`${folder}/db`).finally(() => rmSync(folder, { recursive: true }));
