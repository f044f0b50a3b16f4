// Texts of notifications and their settings.
import { common } from './common.ts';
import { plural } from './intl.ts';

const listed = (names: readonly string[]): string =>
  names.length < 2 ? names.join() : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;

export const notices = {
  title: 'Notifications',
  about: 'Choose which messages pop up on this device.',
  kinds: {
    music: 'New music is added',
    mixes: 'Your daily mixes are ready',
    alone: 'Some songs are on one computer only',
    folder: 'A music folder is unavailable',
  },
  /** @param machines names; none if nobody knows where it came from
   *  @param albums their names */
  deletedPlaylists: (person: string, names: readonly string[]): string =>
    names.length === 1
      ? `${person} deleted your playlist ${names[0]}. You can put it back from the trash in Playlists.`
      : `${person} deleted ${names.length} of your playlists. You can put them back from the trash in Playlists.`,
  added: (machines: readonly string[], albums: readonly string[]): string => {
    const [album = ''] = albums;
    const what = albums.length === 1 ? album : common.albums(albums.length);
    return machines.length === 0 ? `New in your library: ${what}` : `${listed(machines)} added ${what}`;
  },
  mixes: ([first = '', ...more]: readonly string[]): string =>
    more.length === 0 ? `New for you today: ${first}` : `New for you today: ${first} and ${more.length} more`,
  alone: (songs: number): string =>
    plural(songs, {
      one: '1 song is on one computer only. If that computer fails, the song will be lost.',
      other: `${common.songs(songs)} are on one computer only. If that computer fails, they will be lost.`,
    }),
  folder: (machines: readonly string[]): string =>
    `A music folder on ${listed(machines)} is unavailable. Check that its disk is connected.`,
};
