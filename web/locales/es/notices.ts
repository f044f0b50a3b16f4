import type { Texts } from '../en/types.ts';
import { common } from './common.ts';
import { plural } from './intl.ts';

const listed = (names: readonly string[]): string =>
  names.length < 2 ? names.join() : `${names.slice(0, -1).join(', ')} y ${names.at(-1)}`;

export const notices: Texts['notices'] = {
  title: 'Notificaciones',
  about: 'Elige qué mensajes aparecen en este dispositivo.',
  kinds: {
    music: 'Se añade música nueva',
    mixes: 'Tus mixes diarios están listos',
    alone: 'Hay canciones que solo están en un ordenador',
    folder: 'Una carpeta de música no está disponible',
  },
  deletedPlaylists: (person, names) =>
    names.length === 1
      ? `${person} ha eliminado tu lista ${names[0]}. Puedes recuperarla de la papelera, en Listas.`
      : `${person} ha eliminado ${names.length} de tus listas. Puedes recuperarlas de la papelera, en Listas.`,
  added: (machines, albums) => {
    const [album = ''] = albums;
    const what = albums.length === 1 ? album : common.albums(albums.length);
    if (machines.length === 0) return `Nuevo en tu biblioteca: ${what}`;
    return `${listed(machines)} ${plural(machines.length, { one: 'ha', other: 'han' })} añadido ${what}`;
  },
  mixes: ([first = '', ...more]) =>
    more.length === 0 ? `Novedad de hoy: ${first}` : `Novedades de hoy: ${first} y ${more.length} más`,
  alone: (songs) =>
    plural(songs, {
      one: 'Hay 1 canción que solo está en un ordenador. Si se avería, se perderá.',
      other: `Hay ${common.songs(songs)} que solo están en un ordenador. Si se avería, se perderán.`,
    }),
  folder: (machines) =>
    `Una carpeta de música de ${listed(machines)} no está disponible. Comprueba que el disco está conectado.`,
};
