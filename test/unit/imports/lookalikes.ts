// A table that only resembles a known format is refused or reported.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { readExport } from '../../../peer/features/imports/read-export.ts';

const path = join(t.testdir(), 'upload');
const EXPORTIFY = 'Track URI,Track Name,Album Name,Artist Name(s)';
const LIBRARY = 'Track name,Artist name,Album,Playlist name,Type';

async function formatOf(text: string): Promise<string> {
  writeFileSync(path, `${text}\n`);
  const formats = new Set<string>();
  for await (const { format, guessedFile } of readExport({ path, name: 'mine.csv' }))
    formats.add(guessedFile ? `like ${format}` : format);
  return [...formats].join();
}

await t.test('only tables that differ from the original are reported as guesses', async (t) => {
  for (const [format, text] of [
    ['Exportify', `${EXPORTIFY}\nspotify:track:1,Oak,Wood,Tess`],
    ['like Exportify', 'track_id,track_name,artist_name\n1,Oak,Tess'],
    ['like Exportify', `${EXPORTIFY},Type\n1,Wood,Wood,Tess,Album`],
    ['TuneMyMusic', `${LIBRARY},ISRC,Deezer - id\nOak,Tess,Wood,Mix,Playlist,,1`],
    ['like TuneMyMusic', `${LIBRARY}\nOak,Tess,Wood,Mix,Playlist`],
    ['Last.fm', 'Tess,Wood,Elm,\nTess,Wood,Oak,01 Mar 2024 18:05'],
    ['Last.fm', 'Artist,Track,Time\nTess,Oak,1709316300'],
    ['like Table', 'Title,Artist,Album,Bought\nOak,Tess,Wood,01 Mar 2024 18:05'],
    ['like Table', 'Artist,Album,Title,Date added\nTess,Wood,Oak,13/03/2024 18:05'],
    ['like Last.fm', 'Artist,Album,Title,When\nTess,Wood,Oak,01 Mar 2024 18:05'],
    ['like Last.fm', 'Oak,Tess,Wood,2024-03-01 18:05'],
    ['iTunes playlist', 'Name\tArtist\tTime\tTrack Number\tLocation\nOak\tTess\t200\t1\t/Oak.mp3'],
    ['like Table', 'track_id,track_name,artist_name,played_at\n1,Oak,Tess,2024-03-01 18:05'],
    ['like Table', 'Artist,Track,Time\nTess,Oak,215'],
    ['like iTunes playlist', 'Name,Artist,Location\nSpring tour,Tess,Leeds'],
  ] as const)
    t.equal(await formatOf(text), format, text);
});

await t.test('a table that would be misread is refused with the reason', async (t) => {
  for (const [message, text] of [
    [/mine.csv.*several playlists/, `${EXPORTIFY},Playlist\n1,Oak,Wood,Tess,A\n2,Elm,Wood,Tess,B`],
    [/unknown type "Blocked"/, `${LIBRARY},ISRC\nOak,Tess,Wood,Mix,Blocked,`],
  ] as const)
    await t.rejects(formatOf(text), { code: 'BAD_FILE', message });
});

await t.test('a table without titles or artists is refused with the headings that it needs', async (t) => {
  for (const text of ['Track URI,Track Name\n1,Oak', 'Track,Artist\n1,Tess', 'Name,Price\nOak,3', 'Tess,Oak'])
    await t.rejects(formatOf(text), { code: 'UNSUPPORTED', message: /mine.csv.*headings Title and Artist/ });
});
