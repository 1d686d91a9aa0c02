// A store with one file for each id. Put your own library in its place.
import { fsyncSync, openSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';

process.chdir(process.env.DATA);
const folder = openSync('.');
if (process.argv[2] === 'read') {
  for (const id of readdirSync('.')) if (id.startsWith('w')) console.log(id, readFileSync(id, 'utf8'));
} else {
  for await (const line of createInterface({ input: process.stdin })) {
    const [id, value] = line.split(' ');
    try {
      writeFileSync(`new-${id}`, value, { flush: true });
      renameSync(`new-${id}`, id);
      // To see the test fail, delete the next line: a rename is safe only after a sync of its folder.
      fsyncSync(folder);
      console.log(id);
    } catch (error) {
      console.log(id, 'failed', error.message);
    }
  }
}
