// The baseline for requests: a process that sends prepared responses with node:http and does nothing else.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

const [responses] = (await once(process, 'message')) as [ReadonlyMap<string, Buffer>];
const server = createServer((request, response) => {
  response.setHeader('content-type', 'application/json; charset=utf-8');
  response.end(responses.get(request.url ?? ''));
});
server.listen(0, '127.0.0.1', () => process.send?.((server.address() as AddressInfo).port));
process.on('disconnect', () => process.exit());
