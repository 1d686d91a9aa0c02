// A server for ../library.ts that replaces one file with all ids at each write.
const { existsSync, readFileSync } = require('node:fs');
const { createServer } = require('node:http');
const writeFileAtomic = require('write-file-atomic');

let ids = existsSync('ids') ? readFileSync('ids', 'utf8') : '';

createServer((request, response) => {
  if (request.method === 'PUT') {
    const next = `${ids}${request.url.slice(1)}\n`;
    writeFileAtomic.sync('ids', next);
    ids = next;
  }
  response.end(request.method === 'PUT' ? '' : ids);
}).listen(Number(process.argv[2]), '127.0.0.1');
