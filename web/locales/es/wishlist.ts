import type { Texts } from '../en/types.ts';
import { counted, number, plural } from './intl.ts';

export const wishlist: Texts['wishlist'] = {
  title: 'Lista de deseos',
  about:
    'Música de tus importaciones que no está en tu biblioteca. Al añadirla, recuperas sus reproducciones y me gusta.',
  owned: (share) => `Tienes el ${share} de lo que escuchaste.`,
  withTop: (albums, share) =>
    plural(albums, {
      one: `Con el primer álbum llegarías al ${share}.`,
      other: `Con los ${number(albums)} primeros álbumes llegarías al ${share}.`,
    }),
  unknownAlbums: (share) =>
    `El ${share} de tus reproducciones no indica el álbum. El historial ampliado de Spotify sí lo incluye.`,
  albumUnknown: 'Álbum desconocido',
  wholeArtist: 'Toda la música de este artista',
  partlyOwned: 'Ya tienes una parte',
  goToAlbum: 'Ir al álbum',
  artistNotWanted: 'Quitar este artista',
  open: 'Ver lista de deseos',
  save: 'Guardar como CSV',
  notWanted: 'No me interesa',
  putBack: 'Volver a añadir',
  removed: (name) => `Se ha quitado ${name} de tu lista de deseos`,
  restored: (name) => `${name} vuelve a estar en tu lista de deseos`,
  plays: counted({ one: 'reproducción', other: 'reproducciones' }),
  likes: counted({ one: 'canción que te gusta', other: 'canciones que te gustan' }),
  playlistEntries: (entries) => plural(entries, { one: 'en 1 lista', other: `${number(entries)} veces en listas` }),
  likedAlbum: 'Te gusta el álbum',
  likedArtist: 'Te gusta el artista',
  searchShops: 'Buscar en',
  previous: 'Anterior',
  next: 'Siguiente',
  none: 'Tu lista de deseos está vacía',
  noneMore: 'Aquí aparece la música que escuchaste o te gustó en otra aplicación y que falta en tu biblioteca.',
  filter: 'Buscar en la lista de deseos',
  onList: 'En tu lista de deseos',
  onlyTop: (rows) => `Sin conexión solo están disponibles los ${number(rows)} primeros.`,
  waitingLikes: counted({ one: 'favorita está en tu lista de deseos', other: 'favoritas están en tu lista de deseos' }),
  waitingLikesMore: 'Las canciones favoritas que importaste aparecerán aquí cuando añadas su música.',
};
