// Texts of notices, and of the choice between them.
import { common } from '../i18n/common.ts';
import { inLanguage } from '../i18n/language.ts';

const listed = (names: readonly string[], and: string): string =>
  names.length < 2 ? names.join() : `${names.slice(0, -1).join(', ')} ${and} ${names.at(-1)}`;

const en = {
  title: 'Notices',
  about: 'Short messages in the corner of this browser.',
  kinds: {
    music: 'Somebody added music',
    mixes: 'New mixes for you, each morning',
    alone: 'Songs are on one computer only',
    folder: 'A music folder is missing',
  },
  /** @param machines names; none if nobody knows where it came from
   *  @param albums their names */
  added: (machines: readonly string[], albums: readonly string[]): string => {
    const [album = ''] = albums;
    const what = albums.length === 1 ? album : common.albums(albums.length);
    return machines.length === 0 ? `New in the house: ${what}` : `${listed(machines, 'and')} added ${what}`;
  },
  mixes: ([first = '', ...more]: readonly string[]): string =>
    more.length === 0 ? `New for you today: ${first}` : `New for you today: ${first} and ${more.length} more mixes`,
  alone: (songs: number): string =>
    songs === 1
      ? 'One song is on one computer only. If that one breaks, the song is gone.'
      : `${common.songs(songs)} are on one computer only. If that one breaks, they are gone.`,
  folder: (machines: readonly string[]): string =>
    `A music folder of ${listed(machines, 'and')} is missing. Is its disk plugged in?`,
};

export const notices = inLanguage({
  en,
  es: {
    title: 'Avisos',
    about: 'Mensajes cortos en la esquina de este navegador.',
    kinds: {
      music: 'Alguien ha añadido música',
      mixes: 'Mezclas nuevas para ti, cada mañana',
      alone: 'Hay canciones en un solo ordenador',
      folder: 'Falta una carpeta de música',
    },
    added: (machines, albums) => {
      const [album = ''] = albums;
      const what = albums.length === 1 ? album : common.albums(albums.length);
      if (machines.length === 0) return `Nuevo en la casa: ${what}`;
      return `${listed(machines, 'y')} ${machines.length === 1 ? 'ha' : 'han'} añadido ${what}`;
    },
    mixes: ([first = '', ...more]) =>
      more.length === 0 ? `Nuevo para ti hoy: ${first}` : `Nuevo para ti hoy: ${first} y otras ${more.length} mezclas`,
    alone: (songs) =>
      songs === 1
        ? 'Una canción está en un solo ordenador. Si se estropea, la canción se pierde.'
        : `${common.songs(songs)} están en un solo ordenador. Si se estropea, se pierden.`,
    folder: (machines) => `Falta una carpeta de música de ${listed(machines, 'y')}. ¿Está conectado su disco?`,
  } satisfies typeof en,
});
