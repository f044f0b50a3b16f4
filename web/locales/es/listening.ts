import type { Texts } from '../en/types.ts';
import { common } from './common.ts';
import { number, plural } from './intl.ts';

export const liked: Texts['liked'] = {
  none: 'Las canciones que te gusten aparecerán aquí',
  noneMore: 'Pulsa el corazón de una canción para guardarla.',
  browse: 'Ver canciones',
  missing: (count) =>
    `${common.songs(count)} que te ${plural(count, { one: 'gusta ya no está', other: 'gustan ya no están' })} en tu biblioteca.`,
  filter: 'Buscar en tus «Me gusta»',
};

export const history: Texts['history'] = {
  recent: 'Escuchado recientemente',
  top: 'Lo más escuchado',
  allTime: 'Desde siempre',
  topSongs: 'Canciones más escuchadas',
  topArtists: 'Artistas más escuchados',
  topAlbums: 'Álbumes más escuchados',
  latest: (count) => `Se muestran las últimas ${common.songs(count)} que has escuchado.`,
  none: 'Aún no has escuchado nada',
  noneMore: 'Las canciones que escuches aparecerán aquí.',
};

export const historySettings: Texts['historySettings'] = {
  title: 'Historial de escucha',
  about: 'Tu historial se usa para los mixes, la radio y lo más escuchado. Se guarda en los ordenadores de tu casa.',
  counts: 'Usar mi historial para las recomendaciones',
  forget: 'Borrar historial de escucha',
  forgetMore: (plays) =>
    plural(plays, {
      one: 'Se borrará una escucha en todos los ordenadores.',
      other: `Se borrarán ${number(plays)} escuchas en todos los ordenadores.`,
    }),
  forgetNeedsLogin:
    'En una casa abierta cualquiera puede usar tu nombre, así que para borrar tu historial, primero [autoriza este dispositivo].',
  forgotten: 'Historial de escucha borrado',
};
