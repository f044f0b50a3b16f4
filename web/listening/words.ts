// Text for Liked Songs and the listening history.
import { common } from '../i18n/common.ts';
import { inLanguage } from '../i18n/language.ts';

const likedEn = {
  none: 'Songs you like will appear here',
  noneMore: 'Select the heart next to a song to save it.',
  browse: 'Browse songs',
  missing: (count: number): string =>
    `${common.songs(count)} that you liked ${count === 1 ? 'is' : 'are'} no longer in your library.`,
};
export const liked = inLanguage({
  en: likedEn,
  es: {
    none: 'Las canciones que te gusten aparecerán aquí',
    noneMore: 'Pulsa el corazón de una canción para guardarla.',
    browse: 'Ver canciones',
    missing: (count) =>
      `${common.songs(count)} que te ${count === 1 ? 'gusta ya no está' : 'gustan ya no están'} en tu biblioteca.`,
  } satisfies typeof likedEn,
});

const historyEn = {
  recent: 'Recently played',
  top: 'Most played',
  topSongs: 'Top songs',
  topArtists: 'Top artists',
  topAlbums: 'Top albums',
  latest: (count: number): string => `Showing the last ${common.songs(count)} you played.`,
  none: 'Nothing played yet',
  noneMore: 'Songs you listen to will appear here.',
};
export const history = inLanguage({
  en: historyEn,
  es: {
    recent: 'Escuchado recientemente',
    top: 'Lo más escuchado',
    topSongs: 'Canciones más escuchadas',
    topArtists: 'Artistas más escuchados',
    topAlbums: 'Álbumes más escuchados',
    latest: (count) => `Se muestran las últimas ${common.songs(count)} que has escuchado.`,
    none: 'Aún no has escuchado nada',
    noneMore: 'Las canciones que escuches aparecerán aquí.',
  } satisfies typeof historyEn,
});
