// Tells files that return from a music folder inside their backup from files that a person has moved.
import t from 'tap';
import { hasReturned } from '../../../peer/backup-disks/returning-files.ts';
import type { FileName } from '../../../storage/cache/file-name.ts';

const ROOT = 'spotify-peer backup';

for (const [title, placed, folder, path, expected] of [
  ["the backup's root is the only music folder", 'Music/Music/a.mp3', '', 'Music/Music/Music/a.mp3', true],
  ['its Music is one of several folders', 'USB/USB/a.mp3', 'USB', 'USB/USB/a.mp3', true],
  ['the whole disk is shared', `${`${ROOT}/Music/`.repeat(2)}a.mp3`, '', `${`${ROOT}/Music/`.repeat(3)}a.mp3`, true],
  ['a second music folder is added', 'a.mp3', 'Music', 'a.mp3', false],
  ["a second folder is added beside Apple's", 'Music/Media/a.mp3', 'Music', 'Music/Media/a.mp3', false],
  ['a self-titled album is moved down', 'Reeds/Reeds/a.mp3', '', 'Reeds/Reeds/Reeds/a.mp3', false],
  ['nothing has changed', 'Music/Music/Music/a.mp3', '', 'Music/Music/Music/a.mp3', false],
] as const)
  t.equal(hasReturned({ name: placed, path: `Music/${placed}` }, { folder, path } as FileName), expected, title);
