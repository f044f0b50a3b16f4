// A pulled disk fails the work on a file and then its closing. `await using` throws both as one SuppressedError.
import { join } from 'node:path';
import t from 'tap';
import { codeOf, messageOf, PeerError, sentenceOf, syscallOf } from '../../../lib/errors.ts';
import { diskProblem, reasonOf } from '../../../storage/disks/disk-error.ts';
import { isDiskToBlame } from '../../../storage/files/read-failure.ts';
import { isFileError } from '../../../storage/files/read-hashes.ts';
import { writeFile } from '../../../storage/gate/fs.ts';
import { NotResponding } from '../../../storage/gate/gate.ts';
import { holdGate } from '../../../storage/gate/gates.ts';
import { failWith } from '../../fixtures/faults/faulty-disk.ts';

t.test('a full disk is still recognised when both writing and closing fail', async (t) => {
  const folder = t.testdir();
  const path = join(folder, 'song');
  t.teardown(holdGate(folder).release);
  t.teardown(failWith('ENOSPC', folder, ['write', 'close']).resume);

  const error = await writeFile(path, 'audio').catch((error: unknown) => error);

  t.type(error, SuppressedError);
  t.equal(codeOf(error), 'ENOSPC');
  t.equal(syscallOf(error), 'close');
  t.equal(messageOf(error), `ENOSPC: close '${path}'`);
  t.equal(sentenceOf(error), messageOf(error));
  t.match(reasonOf(error), /full/);
  t.ok(isFileError(error));
});

t.test('a disk that stops responding while a file is closed gets the blame', async (t) => {
  const error = new SuppressedError(new NotResponding('/backup'), new PeerError('CANCELLED', 'stopped'));

  t.ok(await isDiskToBlame('/backup/song', error));
  t.match(diskProblem('read', '/music', error), /^cannot use \/backup /);
});

t.test('of several failures, the last one is reported', async (t) => {
  const first = new SuppressedError(new PeerError('BUSY', 'second'), new PeerError('CANCELLED', 'first'));
  const error = new SuppressedError(new SuppressedError(new PeerError('DISK_FULL', 'last'), new Error()), first);

  t.strictSame([codeOf(error), messageOf(error)], ['DISK_FULL', 'last']);
});
