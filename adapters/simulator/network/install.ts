import { interceptDns } from './dns.ts';
import { interceptFetch } from './fetch.ts';
import { interceptHttp } from './http.ts';
import { interceptOrigins } from './origins.ts';
import { interceptParserPool } from './parsers.ts';
import { interceptSockets } from './sockets.ts';
import { interceptUdp } from './udp.ts';

export function interceptNetwork(): void {
  interceptSockets();
  interceptHttp();
  interceptParserPool();
  interceptFetch();
  interceptOrigins();
  interceptDns();
  interceptUdp();
}
