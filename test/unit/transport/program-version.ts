// The version in a hello comes from another computer, is shown to people, and decides whether that computer is refused.
import t from 'tap';
import { generateIdentity } from '../../../lib/crypto/identity.ts';
import { type BootId, randomId } from '../../../lib/ids.ts';
import { PROGRAM_VERSION_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { decodeHello, encodeHello, PROTOCOL_VERSION } from '../../../peer/transport/stream/hello.ts';
import { isOutdated } from '../../../peer/transport/stream/program-version.ts';

const identity = generateIdentity();
const END = { side: 'client', binding: new Uint8Array(32) } as const;
const HELLO = { peer: identity.peer, bootId: randomId<BootId>(), name: 'nas', port: 1, httpPort: 7700 };

function received(programVersion: unknown): string {
  const hello = { ...HELLO, version: PROTOCOL_VERSION, programVersion: programVersion as string };
  return decodeHello(encodeHello({ hello, purpose: 'control' }, identity, END), END).hello.programVersion;
}

t.test('a hello carries the version of the program', async (t) => {
  for (const version of ['0.4.0', '1.0.0-rc.1+arm64', '1'.repeat(PROGRAM_VERSION_CHARACTERS_MAX)])
    t.equal(received(version), version);
});

t.test('a missing or invalid version is never passed on, and counts as outdated', async (t) => {
  const tooLong = '1'.repeat(PROGRAM_VERSION_CHARACTERS_MAX + 1);
  for (const invalid of [undefined, tooLong, '1<img src=x>', '1\x1b[2J', '1.0\n', '1\u202e0', '1 call us', 4, {}])
    t.equal(received(invalid), '0', JSON.stringify(invalid));
  t.ok(isOutdated('0'));
});

t.test('releases before 0.10 are outdated', async (t) => {
  const older = ['0.1', '0.1/0.2', '0.3', '0.4.0', '0.9.12'];
  t.strictSame([...older, '0.10.0', '0.10.0-rc.1', '0.11.0', '0.30', '1.0.3'].filter(isOutdated), older);
});
