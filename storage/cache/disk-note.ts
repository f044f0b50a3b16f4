// The note in a folder that was chosen for copies. It tells a person what the folder is, and tells an installation
// whether the folder is its own.
import { join } from 'node:path';
import { codeOf } from '../../lib/errors.ts';
import type { PeerId } from '../../lib/ids.ts';
import { saveFile } from '../files/durable.ts';
import { readdir, readFile, rm } from '../gate/fs.ts';
import { isDiskFault } from '../gate/presence.ts';

const NOTE = 'README.txt';
export const COPIES_FOLDER = /^spotify-peer copies \((.*)\)$/;

const noteFor = (computer: PeerId): string => `This folder holds copies of music, made by spotify-peer.
It is not encrypted. Don't rename or edit the files in it.

To get the music back, install spotify-peer on any computer, and open House > Restore
in the web app. Or run:

    spotify-peer restore --from THIS-FOLDER --to YOUR-MUSIC-FOLDER

Without spotify-peer: each song is a pair of files, ID.chunks and ID.*.edges, and ID.label
has its name. The .edges file has an 80-byte header, then the start of the song's file, then
its end. Bytes 8 to 11 are the length of the start (big-endian). The audio goes in between.
It is the last N bytes of the .chunks file, whose bytes 8 to 15 are N.

Written by computer ${computer}
`;

const noteIn = (folder: string): Promise<string> =>
  readFile(join(folder, NOTE), 'utf8').catch((error: unknown) =>
    isDiskFault(error) && codeOf(error) !== 'EIO' ? Promise.reject(error) : '',
  );

/** The computer that wrote a folder's note. Undefined without a note, as release 0.4 wrote none. */
export const writerOfNote = async (folder: string): Promise<PeerId | undefined> =>
  /^Written by computer (\w{32})/m.exec(await noteIn(folder))?.[1] as PeerId | undefined;

export async function writeNote(folder: string, computer: PeerId): Promise<void> {
  const note = noteFor(computer);
  if ((await noteIn(folder)) !== note) await saveFile(join(folder, NOTE), note, { mode: 0o666 });
}

/** Call this when the copies have moved elsewhere. The note stays with anything that is left. */
export async function removeNoteIfAlone(folder: string): Promise<void> {
  const names = await readdir(folder).catch(() => []);
  if (names.length === 1) await rm(join(folder, NOTE), { force: true });
}

/** Chooses a computer's folder on a disk: the one whose note names it, or else an unused one. The folder of an earlier
 *  installation is not reused, because it may be all that is left of that installation's music. */
export async function copiesFolderIn(disk: string, { name, id }: { name: string; id: PeerId }): Promise<string> {
  const existing = (await readdir(disk)).filter((each) => COPIES_FOLDER.test(each)).sort();
  for (const each of existing) if ((await noteIn(join(disk, each))).includes(id)) return join(disk, each);
  for (let number = 1; ; number++) {
    const folder = join(disk, `spotify-peer copies (${name}${number === 1 ? '' : ` ${number}`})`);
    const isUnused = await readdir(folder).then(
      (names) => names.length === 0,
      (error: unknown) => codeOf(error) === 'ENOENT' || number > existing.length + 1,
    );
    if (isUnused) return folder;
  }
}
