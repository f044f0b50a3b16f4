// Texts of the library.
import { common } from '../i18n/common.ts';
import { inLanguage } from '../i18n/language.ts';

export const marks = inLanguage({
  en: {
    hidden: (songs: number): string => (songs === 1 ? 'Song hidden' : `${common.songs(songs)} hidden`),
    heardAgain: (songs: number): string =>
      songs === 1 ? 'Song no longer hidden' : `${common.songs(songs)} no longer hidden`,
  },
  es: {
    hidden: (songs: number): string => (songs === 1 ? 'Canción oculta' : `${common.songs(songs)} ocultas`),
    heardAgain: (songs: number): string =>
      songs === 1 ? 'La canción ya no está oculta' : `${common.songs(songs)} ya no están ocultas`,
  },
});

const songMenuEn = {
  playNext: 'Play next',
  addToQueue: 'Add to queue',
  addToPlaylist: 'Add to playlist',
  goToAlbum: 'Go to album',
  goToArtist: 'Go to artist',
  details: 'Details',
  detailsAndRating: 'Details and rating',
  download: 'Download',
  correct: 'Edit info',
  loveNoMore: 'Remove from Liked Songs',
  never: 'Hide song',
  playAgain: 'Unhide song',
  isNext: (songs: number): string => (songs === 1 ? 'Playing next' : `Playing ${common.songs(songs)} next`),
  isInQueue: (songs: number): string => (songs === 1 ? 'Added to queue' : `${common.songs(songs)} added to queue`),
  moreAbout: (name: string): string => `More options for ${name}`,
  playNow: (name: string): string => `Play ${name}`,
};
export const songMenu = inLanguage({
  en: songMenuEn,
  es: {
    playNext: 'Reproducir a continuación',
    addToQueue: 'Añadir a la cola',
    addToPlaylist: 'Añadir a una lista',
    goToAlbum: 'Ir al álbum',
    goToArtist: 'Ir al artista',
    details: 'Detalles',
    detailsAndRating: 'Detalles y valoración',
    download: 'Descargar',
    correct: 'Editar información',
    loveNoMore: 'Ya no me gusta',
    never: 'Ocultar canción',
    playAgain: 'Dejar de ocultar',
    isNext: (songs) => (songs === 1 ? 'Sonará a continuación' : `${common.songs(songs)} sonarán a continuación`),
    isInQueue: (songs) => (songs === 1 ? 'Añadida a la cola' : `${common.songs(songs)} añadidas a la cola`),
    moreAbout: (name) => `Más opciones para ${name}`,
    playNow: (name) => `Reproducir ${name}`,
  } satisfies typeof songMenuEn,
});

const listsEn = {
  order: 'Sort by',
  albumOrders: {
    newest: 'Recently added',
    artist: 'By artist',
    name: 'By name',
    year: 'By year',
    played: 'Most played',
  },
  all: 'All',
  filterAlbums: 'Filter albums',
  filterArtists: 'Filter artists',
  noneWith: (words: string): string => `No results for “${words}”`,
  noneWithMore: 'Try fewer words, or search your whole library.',
  searchAll: (words: string): string => `Search library for “${words}”`,
  noLovedAlbums: 'No liked albums yet',
  noLovedArtists: 'No liked artists yet',
  noLovedMore: 'Press the heart on an album or artist page to save it here.',
  nonePlayed: 'No albums played yet',
  nonePlayedMore: 'The most played albums will appear here.',
  noAlbums: 'No albums yet',
  noAlbumsMore: 'Albums from all your computers will appear here. Go to Home to add your music.',
  noArtists: 'No artists yet',
  noArtistsMore: 'Artists from all your computers will appear here. Go to Home to add your music.',
};
export const lists = inLanguage({
  en: listsEn,
  es: {
    order: 'Ordenar por',
    albumOrders: {
      newest: 'Añadidos recientemente',
      artist: 'Por artista',
      name: 'Por nombre',
      year: 'Por año',
      played: 'Más escuchados',
    },
    all: 'Todos',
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
  } satisfies typeof listsEn,
});

const albumEn = {
  waiting: 'Loading album',
  love: 'Like this album',
  disc: (disc: number): string => `Disc ${disc}`,
  minutesLeft: (minutes: number): string => `${minutes} min left`,
  moreBy: (name: string): string => `More by ${name}`,
  everything: 'See all',
  gone: 'Album not found',
  goneMore: 'It may have been removed from your library.',
  allAlbums: 'All albums',
  kept: 'Stored on',
  keptOn: ([first, second, ...more]: readonly string[], copies: number): string =>
    second === undefined
      ? copies > 1
        ? `${first}, with copies on other computers`
        : `${first} only`
      : more.length === 0
        ? `${first} and ${second}`
        : `${common.computers(more.length + 2)}, including ${first} and ${second}`,
  keptInParts: (copies: number): string =>
    copies === 0 ? 'Some songs are only on offline computers' : 'Spread across several computers',
  added: 'Added',
  addedFrom: (day: string, computer: string): string => `${day}, from ${computer}`,
  sound: 'Format',
};
export const albumPage = inLanguage({
  en: albumEn,
  es: {
    waiting: 'Cargando álbum',
    love: 'Me gusta este álbum',
    disc: (disc) => `Disco ${disc}`,
    minutesLeft: (minutes) => `${minutes === 1 ? 'Queda' : 'Quedan'} ${minutes} min`,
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
  } satisfies typeof albumEn,
});

const artistEn = {
  waiting: 'Loading artist',
  love: 'Like this artist',
  has: (albums: number, songs: number): string =>
    albums === 0 ? common.songs(songs) : `${common.albums(albums)}, ${common.songs(songs)}`,
  with: (others: string): string => `with ${others}`,
  noYear: 'Unknown year',
  loved: (songs: number): string => `Liked (${songs})`,
  allSongs: (songs: number): string => `Show all ${common.songs(songs)}`,
  appearsOn: 'Appears on',
  gone: 'Artist not found',
  goneMore: 'Their songs may have been removed from your library.',
  allArtists: 'All artists',
};
export const artistPage = inLanguage({
  en: artistEn,
  es: {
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
  } satisfies typeof artistEn,
});

const genresEn = {
  wide: 'Wider shelves hold more songs.',
  small: (genres: number): string => (genres === 1 ? '1 more genre' : `${genres} more genres`),
  smallMore: (most: number): string => `Up to ${common.songs(most)} each.`,
  all: (genres: number): string => `Show all ${genres}`,
  none: 'No genres yet',
  noneMore: 'Genres are read from the tags in your music files.',
  has: (songs: number, albums: number): string =>
    albums === 0 ? common.songs(songs) : `${common.albums(albums)}, ${common.songs(songs)}`,
  years: 'By decade',
  yearsMore: 'Select a decade to filter the albums',
  decade: (year: number): string => (year >= 1930 ? `${String(year % 100).padStart(2, '0')}s` : `${year}s`),
  next: 'Related genres',
  gone: 'Genre not found',
  goneMore: 'Its songs may have been removed from your library.',
  allGenres: 'All genres',
};
export const genrePages = inLanguage({
  en: genresEn,
  es: {
    wide: 'Cuanto más ancho es el estante, más canciones tiene.',
    small: (genres) => (genres === 1 ? '1 género más' : `${genres} géneros más`),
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
  } satisfies typeof genresEn,
});

type Field = 'album' | 'artist' | 'cover' | 'title' | 'track' | 'year';

const correctEn = {
  title: 'Edit info',
  about: 'Everyone will see your changes, on every computer and app. Your music files aren’t modified.',
  what: 'Apply changes to',
  wholeAlbum: (songs: number): string => `Whole album (${common.songs(songs)})`,
  onlySong: (title: string): string => `Only “${title}”`,
  fields: {
    album: 'Album',
    artist: 'Artist',
    cover: 'Cover',
    title: 'Title',
    track: 'Track',
    year: 'Year',
  } as Readonly<Record<Field, string>>,
  fieldOf: (field: 'title' | 'track', song: string): string =>
    field === 'title' ? `Title of “${song}”` : `Track number of “${song}”`,
  different: 'Multiple values',
  numberOnly: 'Enter a number with up to four digits',
  was: 'Previously:',
  otherCover: 'Change cover',
  newCover: 'New cover',
  noPicture: 'This image can’t be used. Choose a JPEG, PNG or WebP file.',
  titles: (songs: number): string => `Titles and track numbers (${songs})`,
  save: (songs: number): string => (songs === 1 ? 'Save' : `Save ${common.songs(songs)}`),
  saved: (songs: number): string => (songs === 1 ? 'Song updated' : `${common.songs(songs)} updated`),
  takenBack: 'Your edits were removed',
  cancel: 'Cancel',
  before: 'Previous edits',
  /** 'Album, Year, 11 songs' */
  corrected: (fields: string, songs: number): string => (songs === 1 ? fields : `${fields}, ${common.songs(songs)}`),
};
export const correctPage = inLanguage({
  en: correctEn,
  es: {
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
    save: (songs) => (songs === 1 ? 'Guardar' : `Guardar ${common.songs(songs)}`),
    saved: (songs) => (songs === 1 ? 'Canción actualizada' : `${common.songs(songs)} actualizadas`),
    takenBack: 'Se han descartado tus cambios',
    cancel: 'Cancelar',
    before: 'Cambios anteriores',
    corrected: (fields, songs) => (songs === 1 ? fields : `${fields}, ${common.songs(songs)}`),
  } satisfies typeof correctEn,
});
