// A writer for libraries.ts that replaces one file with all lines at each write.
const { existsSync, readFileSync } = require('node:fs');
const { createInterface } = require('node:readline');
const writeFileAtomic = require('write-file-atomic');

const file = `${process.env.DATA}/ids`;
let lines = existsSync(file) ? readFileSync(file, 'utf8') : '';
createInterface({ input: process.stdin }).on('line', (line) => {
  lines += `${line}\n`;
  writeFileAtomic.sync(file, lines);
  console.log(line.split(' ')[0]);
});
