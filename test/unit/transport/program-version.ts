// The version in a hello comes from another computer, and is shown to people.
import t from 'tap';
import { generateIdentity } from '../../../lib/crypto/identity.ts';
import { type BootId, randomId } from '../../../lib/ids.ts';
import { PROGRAM_VERSION_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { lacks } from '../../../lib/protocol/features.ts';
import { decodeHello, encodeHello, type Hello, PROTOCOL_VERSION } from '../../../peer/transport/stream/hello.ts';

const identity = generateIdentity();
const END = { side: 'client', binding: new Uint8Array(32) } as const;
const HELLO = { peer: identity.peer, bootId: randomId<BootId>(), name: 'nas', port: 1, httpPort: 7700 };

function received(fields: Partial<Hello>): string | undefined {
  const hello = { ...HELLO, version: PROTOCOL_VERSION, ...fields };
  return decodeHello(encodeHello({ hello, purpose: 'control' }, identity, END), END).hello.programVersion;
}

t.test('a hello carries the version of the program', async (t) => {
  for (const programVersion of ['0.4.0', '1.0.0-rc.1+arm64', '1'.repeat(PROGRAM_VERSION_CHARACTERS_MAX)])
    t.equal(received({ programVersion, route: 'lan', hosts: [] }), programVersion);
});

t.test('an invalid version counts as unknown, and the hello is still accepted', async (t) => {
  const tooLong = '1'.repeat(PROGRAM_VERSION_CHARACTERS_MAX + 1);
  for (const invalid of [tooLong, '1<img src=x>', '1\x1b[2J', '1.0\n', '1\u202e0', '1 call us', 4, ['0.4.0'], {}])
    t.equal(received({ programVersion: invalid as string, route: 'lan' }), undefined, JSON.stringify(invalid));
});

t.test('releases that announce no version are recognised by the rest of their hello', async (t) => {
  t.equal(received({ route: 'lan', hosts: [] }), '0.3');
  t.equal(received({ route: 'tunnel', httpPort: 0 }), '0.3');
  t.equal(received({ hosts: [] }), '0.2');
  t.equal(received({}), '0.1');
  t.equal(received({ httpPort: 0 }), '0.1/0.2', 'without a web app on the network, these two look the same');
});

t.test('only those releases count as older', async (t) => {
  const older = ['0.1', '0.1/0.2', '0.2', '0.3'];
  const isOlderRelease = (programVersion: string): boolean => lacks({ programVersion }, 'verification');
  t.strictSame([...older, '0.4.0', '0.10.0', '0.30', '1.0.3'].filter(isOlderRelease), older);
});
