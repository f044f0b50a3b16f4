// What a command prints when it fails.
import t from 'tap';
import { fail, NOT_FOUND } from '../../../bin/exit.ts';
import { PeerError } from '../../../lib/errors.ts';
import { replace } from '../../fixtures/replace.ts';

t.test("an error doesn't pass a typed path's control codes to the terminal", async (t) => {
  let printed = '';
  replace(t, process.stderr, 'write', (text) => Boolean((printed += text)));
  fail(new PeerError('NOT_FOUND', 'there is no folder at /a\x1b[2J\rb'), { debug: false });
  const { exitCode } = process;
  process.exitCode = undefined;
  t.same([printed, exitCode], ['spotify-peer: there is no folder at /a [2J b\n', NOT_FOUND]);
});
