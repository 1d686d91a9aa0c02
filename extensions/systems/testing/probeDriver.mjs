// A driver whose nodes write files and call each other on request, so that tests see what a fault does.
import { openSync, readlinkSync, writeFileSync } from 'node:fs';
import { Containers, Processes, ports, retry, secret } from 'tabletproof/systems';

const server = `
  const [port, heard] = [Number(process.argv[1]), []];
  const udp = dgram.createSocket('udp4', (text) => heard.push(String(text))).bind(port, '127.0.0.1');
  const actions = {
    heard: () => heard,
    send: (text, to) => udp.send(text, Number(to), '127.0.0.1'),
    dial: (ms, to) => fetch('http://127.0.0.1:' + to + '/heard', { signal: AbortSignal.timeout(Number(ms)) }).then(({ ok }) => ok, () => false),
    listen: (port) => void net.createServer((socket) => socket.on('data', (text) => heard.push(String(text))).on('error', () => {})).listen(Number(port), '127.0.0.1'),
    connect: (port) => new Promise((resolve) => { globalThis.link = net.connect(Number(port), '127.0.0.1', resolve); }),
    tell: (text) => new Promise((resolve) => link.write(text, () => resolve())),
    save: (name) => fs.writeFileSync(name, 'w10', { flush: name === 'synced' }),
    open: (path) => void fs.writeSync(fs.openSync(decodeURIComponent(path), 'w'), 'w10'),
    direct: (name) => void fs.openSync(name, fs.constants.O_CREAT | fs.constants.O_WRONLY | fs.constants.O_DIRECT),
    load: (name) => fs.readFileSync(name, 'utf8'),
    exit: () => process.exit(3),
    regroup: () => process.setgid(60200),
  };
  process.on('SIGTERM', () => setTimeout(() => process.exit(console.log('goodbye')), 100));
  http.createServer(async ({ url }, reply) => {
    const [, name, ...args] = url.split('/');
    reply.setHeader('connection', 'close').end(String(await Promise.resolve().then(() => actions[name](...args)).catch(({ code }) => code)));
  }).listen(port, '127.0.0.1');`;

async function cluster(size = 2, options = {}, further = []) {
  const [processes, nodes] = [new Processes(options), ['a', 'b', 'c'].slice(0, size)];
  const port = options.nemesis ? { a: 7001, b: 7002, c: 7003 } : await ports([...nodes, ...further]);
  const ask = async (node, action, to) => (await fetch(`http://127.0.0.1:${port[node]}/${action}/${port[to]}`)).text();
  const start = (node) => {
    processes.start(node, 'sh', ['-c', '"$@"; exit', 'sh', process.execPath, '-e', server, `${port[node]}`]);
    return retry(() => ask(node, 'heard')).then(() => processes);
  };
  for (const node of nodes) writeFileSync(`${processes.folder(node)}/settings`, 'of the driver');
  await Promise.all([...nodes, ...further].map(start));
  return {
    ...{ nodes, settleMs: 60_000, ask, start, stop: processes.stop, wipe: processes.wipe, close: processes.close },
    ...{ network: readlinkSync('/proc/self/ns/net'), root: processes.root },
    write: (_id, action) => ask('a', action).then(() => 'ok'),
    hold: (node) => openSync(`${processes.folder(node)}/settings`),
    fail: () => Promise.reject(new Error('denied', { cause: secret('made-inside') })),
    die: () => process.exit(7),
  };
}

export const plain = (size) => cluster(size);
export const asking = (size) => cluster(size, { nemesis: 'all' });
export const misspelt = () => cluster(1, { nemesis: 'partitions' });
export const withHelper = () => cluster(2, {}, ['a-helper']);
export const withStranger = () => cluster(1, {}, ['monitor']);
export const withOwnFault = async () => ({ ...(await cluster(1)), cutPower: () => 'its own' });
export const withContainers = async () => ({ ...(await cluster(1)), containers: new Containers() });
