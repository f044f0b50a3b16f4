// Music for tests of the web app.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Test } from 'tap';
import type { PeerOptions } from '../../../peer/core/options.ts';
import type { Peer } from '../../../peer/peer.ts';
import { id3v2, mp3 } from '../../fixtures/audio.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, type Home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

export const COVER = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
);

export interface MadeAlbum {
  readonly name: string;
  readonly artist: string;
  /** Titles with lengths in seconds. */
  readonly songs: Readonly<Record<string, number>>;
  readonly genre?: string;
  /** Words of the first song, as an LRC file has them. */
  readonly words?: string;
}

export const WINDOW: MadeAlbum = {
  name: 'Kitchen Window',
  artist: 'The Paper Lanterns',
  genre: 'Folk',
  songs: { Kettle: 120, 'Blue Plates': 121, 'Seven Spoons': 122 },
  words: '[00:00.00]The kettle sings\n[00:30.00]and then it stops\n',
};
export const SALT: MadeAlbum = {
  name: 'Salt Hours',
  artist: 'Marta Quill',
  genre: 'Ambient',
  songs: { 'Low Tide': 123, 'Harbour Light': 124, Driftwood: 125 },
};

/** Text of a tag or a person that would be markup, if a page took it for that. */
export const MARKUP = '<img src=x onerror="document.title=1">';
export const ODD: MadeAlbum = { name: `<b>Album</b> ${MARKUP}`, artist: `Artist ${MARKUP}`, songs: { [MARKUP]: 20 } };

/** Puts albums with covers into a music folder. Each song has a tone of its own. */
export async function addAlbums({ music }: Home, albums: readonly MadeAlbum[]): Promise<void> {
  for (const [i, { name, artist, genre, songs, words }] of albums.entries()) {
    const folder = join(music, `album ${i}`);
    await mkdir(folder);
    await writeFile(join(folder, 'cover.png'), COVER);
    if (words !== undefined) await writeFile(join(folder, '1.lrc'), words);
    for (const [at, [title, seconds]] of Object.entries(songs).entries()) {
      const tags = { title, artist, album: name, albumArtist: artist, track: at + 1, year: 1990 + 10 * i };
      const tag = id3v2({ ...tags, ...(genre && { genre }) });
      const second = await mp3({ frequency: 300 + 100 * i + 10 * at });
      // One second again and again, since it takes long to encode many.
      const sound = Array.from({ length: seconds }, () => second);
      await writeFile(join(folder, `${at + 1}.mp3`), Buffer.concat([tag, ...sound]));
    }
  }
}

/** A machine that has read its music. Others of the house get none of it before somebody plays it. */
export async function machineWith(
  t: Test,
  albums: readonly MadeAlbum[],
  options: Partial<PeerOptions> = {},
): Promise<Peer> {
  const where = await home(t);
  await addAlbums(where, albums);
  const peer = await settledPeer(t, where, { roles: ['users', 'recommendations'], ...options });
  await knowsSongs(
    peer,
    albums.reduce((sum, { songs }) => sum + Object.keys(songs).length, 0),
  );
  return peer;
}

export const knowsSongs = (peer: Peer, count: number): Promise<unknown> =>
  until(
    `${peer.core.name} knows all songs`,
    () => songsOf(peer),
    ({ length }) => length === count,
  );
