// Tests which address the page for an unknown host name reveals.
import type { FastifyRequest } from 'fastify';
import t from 'tap';
import { directUrlOf } from '../../../peer/http/server/unknown-host-page.ts';

function urlFor(socket: { remoteAddress: string; localAddress: string }, host = 'nas.example.com'): string | undefined {
  return directUrlOf({ headers: { host }, socket: { ...socket, localPort: 7701 } } as unknown as FastifyRequest);
}

t.test('a browser that connected directly gets a link to that address', async (t) => {
  t.equal(urlFor({ remoteAddress: '::ffff:10.0.0.5', localAddress: '::ffff:10.0.0.7' }), 'http://10.0.0.7:7701/');
  t.equal(urlFor({ remoteAddress: '2001:db8::5', localAddress: '2001:db8::7' }), 'http://[2001:db8::7]:7701/');
});

t.test('there is no link to an address that the browser never saw or cannot open', async (t) => {
  t.equal(urlFor({ remoteAddress: '203.0.113.9', localAddress: '10.0.0.7' }), undefined, 'a forwarded port');
  t.equal(urlFor({ remoteAddress: '127.0.0.1', localAddress: '127.0.0.1' }, 'nas.tail1.ts.net'), undefined, 'a relay');
  t.equal(urlFor({ remoteAddress: 'fe80::5%eth0', localAddress: 'fe80::7%eth0' }), undefined, 'a zone');
});
