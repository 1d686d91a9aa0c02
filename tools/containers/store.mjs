import { connect, createServer } from 'node:net';
import { startObjectEndpoint } from './dist/extensions/server/s3/endpoint.js';

// The embedded S3 endpoint as a server of its own. It listens on the loopback only, which in a container is nowhere.
const { S3_ACCESS_KEY: accessKey, S3_SECRET_KEY: secretKey } = process.env;
const { port } = await startObjectEndpoint({ accessKey, secretKey });
createServer((client) => {
  const endpoint = connect(port, '127.0.0.1');
  for (const [one, other] of [
    [client, endpoint],
    [endpoint, client],
  ]) {
    one.pipe(other);
    one.on('error', () => other.destroy());
  }
}).listen(Number(process.argv[2]));
