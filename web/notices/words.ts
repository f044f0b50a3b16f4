// Texts of notices, and of the choice between them.
import { common } from '../i18n/common.ts';
import { inLanguage } from '../i18n/language.ts';

const listed = (names: readonly string[], and: string): string =>
  names.length < 2 ? names.join() : `${names.slice(0, -1).join(', ')} ${and} ${names.at(-1)}`;

const en = {
  title: 'Notifications',
  about: 'Choose which messages pop up in this browser.',
  kinds: {
    music: 'New music is added',
    mixes: 'Your daily mixes are ready',
    alone: 'Some songs are on one computer only',
    folder: 'A music folder is unavailable',
  },
  /** @param machines names; none if nobody knows where it came from
   *  @param albums their names */
  added: (machines: readonly string[], albums: readonly string[]): string => {
    const [album = ''] = albums;
    const what = albums.length === 1 ? album : common.albums(albums.length);
    return machines.length === 0 ? `New in your library: ${what}` : `${listed(machines, 'and')} added ${what}`;
  },
  mixes: ([first = '', ...more]: readonly string[]): string =>
    more.length === 0 ? `New for you today: ${first}` : `New for you today: ${first} and ${more.length} more`,
  alone: (songs: number): string =>
    songs === 1
      ? '1 song is on one computer only. If that computer fails, the song will be lost.'
      : `${common.songs(songs)} are on one computer only. If that computer fails, they will be lost.`,
  folder: (machines: readonly string[]): string =>
    `A music folder on ${listed(machines, 'and')} is unavailable. Check that its drive is connected.`,
};

export const notices = inLanguage({
  en,
  es: {
    title: 'Notificaciones',
    about: 'Elige qué mensajes aparecen en este navegador.',
    kinds: {
      music: 'Se añade música nueva',
      mixes: 'Tus mixes diarios están listos',
      alone: 'Hay canciones que solo están en un ordenador',
      folder: 'Una carpeta de música no está disponible',
    },
    added: (machines, albums) => {
      const [album = ''] = albums;
      const what = albums.length === 1 ? album : common.albums(albums.length);
      if (machines.length === 0) return `Nuevo en tu biblioteca: ${what}`;
      return `${listed(machines, 'y')} ${machines.length === 1 ? 'ha' : 'han'} añadido ${what}`;
    },
    mixes: ([first = '', ...more]) =>
      more.length === 0 ? `Novedad de hoy: ${first}` : `Novedades de hoy: ${first} y ${more.length} más`,
    alone: (songs) =>
      songs === 1
        ? 'Hay 1 canción que solo está en un ordenador. Si se avería, se perderá.'
        : `Hay ${common.songs(songs)} que solo están en un ordenador. Si se avería, se perderán.`,
    folder: (machines) =>
      `Una carpeta de música de ${listed(machines, 'y')} no está disponible. Comprueba que el disco está conectado.`,
  } satisfies typeof en,
});
