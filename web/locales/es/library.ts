import type { Texts } from '../en/types.ts';
import { common } from './common.ts';
import { plural } from './intl.ts';

export const lists: Texts['lists'] = {
  order: 'Ordenar por',
  albumOrders: {
    newest: 'Añadidos recientemente',
    artist: 'Por artista',
    name: 'Por nombre',
    year: 'Por año',
    played: 'Más escuchados',
  },
  likedOnly: 'Mostrar solo lo que te gusta',
  filterAlbums: 'Filtrar álbumes',
  filterArtists: 'Filtrar artistas',
  noneWith: (words) => `No hay resultados para «${words}»`,
  noneWithMore: 'Prueba con menos palabras o busca en toda tu biblioteca.',
  searchAll: (words) => `Buscar «${words}» en la biblioteca`,
  noLovedAlbums: 'Aún no has marcado ningún álbum',
  noLovedArtists: 'Aún no has marcado ningún artista',
  noLovedMore: 'Pulsa el corazón en la página de un álbum o artista para guardarlo aquí.',
  nonePlayed: 'Aún no se ha escuchado ningún álbum',
  nonePlayedMore: 'Aquí aparecerán los álbumes más escuchados.',
  noAlbums: 'Aún no hay álbumes',
  noAlbumsMore: 'Aquí aparecerán los álbumes de todos tus ordenadores. Ve a Inicio para añadir tu música.',
  noArtists: 'Aún no hay artistas',
  noArtistsMore: 'Aquí aparecerán los artistas de todos tus ordenadores. Ve a Inicio para añadir tu música.',
};

export const albumPage: Texts['albumPage'] = {
  waiting: 'Cargando álbum',
  love: 'Me gusta este álbum',
  disc: (disc) => `Disco ${disc}`,
  minutesLeft: (minutes) => `${plural(minutes, { one: 'Queda', other: 'Quedan' })} ${minutes} min`,
  moreBy: (name) => `Más de ${name}`,
  everything: 'Ver todo',
  gone: 'Álbum no encontrado',
  goneMore: 'Puede que ya no esté en tu biblioteca.',
  allAlbums: 'Todos los álbumes',
  kept: 'Guardado en',
  keptOn: ([first, second, ...more], copies) =>
    second === undefined
      ? copies > 1
        ? `${first}, con copias en otros`
        : `solo ${first}`
      : more.length === 0
        ? `${first} y ${second}`
        : `${common.computers(more.length + 2)}, entre ellos ${first} y ${second}`,
  keptInParts: (copies) =>
    copies === 0 ? 'Algunas canciones solo están en ordenadores desconectados' : 'Repartido entre varios ordenadores',
  added: 'Añadido',
  addedFrom: (day, computer) => `${day}, desde ${computer}`,
  sound: 'Formato',
  otherVersions: 'Otras versiones',
  splitOrMerge: 'Separar o unir',
  splitOrMergeMore: 'Esto cambia la biblioteca para todos, pero ningún archivo. Puedes deshacerlo aquí.',
  splitOff: 'Separar una versión',
  versionName: 'Nombre de la versión, como Mono',
  split: 'Separar',
  mergeWith: 'Unir con',
  merge: 'Unir',
  undoGrouping: 'Deshacer la separación o unión',
  regrouped: 'Biblioteca actualizada',
};

export const artistPage: Texts['artistPage'] = {
  waiting: 'Cargando artista',
  love: 'Me gusta este artista',
  has: (albums, songs) => (albums === 0 ? common.songs(songs) : `${common.albums(albums)}, ${common.songs(songs)}`),
  with: (others) => `con ${others}`,
  noYear: 'Año desconocido',
  loved: (songs) => `Te gustan (${songs})`,
  allSongs: (songs) => `Ver las ${common.songs(songs)}`,
  appearsOn: 'Aparece en',
  gone: 'Artista no encontrado',
  goneMore: 'Puede que sus canciones ya no estén en tu biblioteca.',
  allArtists: 'Todos los artistas',
  topSongs: 'Canciones más escuchadas',
};

export const genrePages: Texts['genrePages'] = {
  wide: 'Cuanto más ancho es el estante, más canciones tiene.',
  small: (genres) => plural(genres, { one: '1 género más', other: `${genres} géneros más` }),
  smallMore: (most) => `Hasta ${common.songs(most)} cada uno.`,
  all: (genres) => `Ver los ${genres}`,
  none: 'Aún no hay géneros',
  noneMore: 'Los géneros se leen de las etiquetas de tus archivos de música.',
  has: (songs, albums) => (albums === 0 ? common.songs(songs) : `${common.albums(albums)}, ${common.songs(songs)}`),
  years: 'Por década',
  yearsMore: 'Elige una década para filtrar los álbumes',
  decade: (year) => (year >= 1930 ? `Años ${String(year % 100).padStart(2, '0')}` : `Años ${year}`),
  next: 'Géneros relacionados',
  gone: 'Género no encontrado',
  goneMore: 'Puede que sus canciones ya no estén en tu biblioteca.',
  allGenres: 'Todos los géneros',
};

export const correctPage: Texts['correctPage'] = {
  title: 'Editar información',
  about: 'Todos verán tus cambios, en cualquier ordenador o aplicación. Tus archivos de música no se modifican.',
  what: 'Aplicar los cambios a',
  wholeAlbum: (songs) => `Todo el álbum (${common.songs(songs)})`,
  onlySong: (title) => `Solo «${title}»`,
  fields: { album: 'Álbum', artist: 'Artista', cover: 'Portada', title: 'Título', track: 'Pista', year: 'Año' },
  fieldOf: (field, song) => (field === 'title' ? `Título de «${song}»` : `Número de pista de «${song}»`),
  different: 'Varios valores',
  numberOnly: 'Escribe un número de hasta cuatro cifras',
  was: 'Antes:',
  otherCover: 'Cambiar portada',
  newCover: 'Nueva portada',
  noPicture: 'No se puede usar esta imagen. Elige un archivo JPEG, PNG o WebP.',
  titles: (songs) => `Títulos y números de pista (${songs})`,
  save: (songs) => plural(songs, { one: 'Guardar', other: `Guardar ${common.songs(songs)}` }),
  saved: (songs) => plural(songs, { one: 'Canción actualizada', other: `${common.songs(songs)} actualizadas` }),
  takenBack: 'Se han descartado tus cambios',
  cancel: 'Cancelar',
  before: 'Cambios anteriores',
  corrected: (fields, songs) => (songs === 1 ? fields : `${fields}, ${common.songs(songs)}`),
};

export const pins: Texts['pins'] = {
  pin: (computer) => `Guardar una copia en ${computer}`,
  unpin: (computer) => `Dejar de guardar una copia en ${computer}`,
  pinned: (computer) => `Copiando en ${computer}`,
  unpinned: (computer) => `${computer} ya no tiene que guardar una copia`,
};

export const songDetails: Texts['songDetails'] = {
  title: 'Detalles de la canción',
  rating: 'Tu valoración',
  stars: (count) => plural(count, { one: '1 estrella', other: `${count} estrellas` }),
  credits: 'Créditos',
  artist: 'Artista',
  albumArtist: 'Artista del álbum',
  composer: 'Composición',
  roles: {
    conductor: 'Dirección',
    lyricist: 'Letra',
    performer: 'Interpretación',
    producer: 'Producción',
    arranger: 'Arreglos',
    remixer: 'Remezcla',
    engineer: 'Ingeniería de sonido',
    mixer: 'Mezcla',
    djmixer: 'Mezcla de DJ',
  },
  about: 'Información',
  album: 'Álbum',
  work: 'Obra',
  disc: 'Disco',
  track: 'Pista',
  year: 'Año',
  genre: 'Género',
  duration: 'Duración',
  comment: 'Comentario',
  formats: 'Formatos',
  bits: (bits) => `${bits} bits`,
  channels: (count) => ['Mono', 'Estéreo'][count - 1] ?? `${count} canales`,
  storedOn: (computers) => `Guardada en ${computers}`,
  offline: (computer) => `${computer} (sin conexión)`,
  downloading: (song) => `Guardando ${song} como archivo`,
};
