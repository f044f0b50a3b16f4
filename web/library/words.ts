// Texts of the library.
import { common } from '../i18n/common.ts';
import { inLanguage } from '../i18n/language.ts';

export const marks = inLanguage({
  en: {
    hidden: (songs: number): string =>
      `You will not hear ${songs === 1 ? 'this song' : `these ${common.songs(songs)}`} again.`,
    heardAgain: (songs: number): string =>
      `You will hear ${songs === 1 ? 'this song' : `these ${common.songs(songs)}`} again.`,
  },
  es: {
    hidden: (songs: number): string =>
      `No volverás a oír ${songs === 1 ? 'esta canción' : `estas ${common.songs(songs)}`}.`,
    heardAgain: (songs: number): string =>
      `Volverás a oír ${songs === 1 ? 'esta canción' : `estas ${common.songs(songs)}`}.`,
  },
});

const songMenuEn = {
  playNext: 'Play next',
  addToQueue: 'Add to the queue',
  addToPlaylist: 'Add to a playlist',
  goToAlbum: 'Go to the album',
  goToArtist: 'Go to the artist',
  correct: 'Correct for the house',
  loveNoMore: 'Love no more',
  never: 'Never play this to me',
  playAgain: 'Play this to me again',
  isNext: (songs: number): string => (songs === 1 ? 'The song comes next.' : `${common.songs(songs)} come next.`),
  isInQueue: (songs: number): string =>
    songs === 1 ? 'The song is in the queue.' : `${common.songs(songs)} are in the queue.`,
  moreAbout: (name: string): string => `More about ${name}`,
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
    correct: 'Corregir para la casa',
    loveNoMore: 'Ya no me encanta',
    never: 'No me lo pongas nunca',
    playAgain: 'Que vuelva a sonar',
    isNext: (songs) =>
      songs === 1 ? 'La canción suena a continuación.' : `${common.songs(songs)} suenan a continuación.`,
    isInQueue: (songs) => (songs === 1 ? 'La canción está en la cola.' : `${common.songs(songs)} están en la cola.`),
    moreAbout: (name) => `Más sobre ${name}`,
    playNow: (name) => `Reproducir ${name}`,
  } satisfies typeof songMenuEn,
});

const listsEn = {
  order: 'Order',
  albumOrders: {
    newest: 'Newest in the house',
    artist: 'By artist',
    name: 'By name',
    year: 'By year',
    played: 'Most played',
  },
  all: 'All',
  filterAlbums: 'Filter albums',
  filterArtists: 'Filter artists',
  noneWith: (words: string): string => `Nothing here has “${words}” in its name`,
  noneWithMore: 'Fewer letters find more. The search looks through songs and their words too.',
  searchAll: (words: string): string => `Search “${words}” everywhere`,
  noLovedAlbums: 'You love no album yet',
  noLovedArtists: 'You love no artist yet',
  noLovedMore: 'Press the heart on a page, and it comes here.',
  nonePlayed: 'Nobody has played an album yet',
  nonePlayedMore: 'Play some music, and this list begins.',
  noAlbums: 'No albums yet',
  noAlbumsMore:
    'Albums come from the music folders of all computers in the house. The first page says how to add one.',
  noArtists: 'No artists yet',
  noArtistsMore:
    'Artists come from the music folders of all computers in the house. The first page says how to add one.',
};
export const lists = inLanguage({
  en: listsEn,
  es: {
    order: 'Orden',
    albumOrders: {
      newest: 'Lo más nuevo en la casa',
      artist: 'Por artista',
      name: 'Por nombre',
      year: 'Por año',
      played: 'Lo más escuchado',
    },
    all: 'Todos',
    filterAlbums: 'Filtrar álbumes',
    filterArtists: 'Filtrar artistas',
    noneWith: (words) => `Aquí nada lleva «${words}» en el nombre`,
    noneWithMore: 'Con menos letras se encuentra más. El buscador también mira las canciones y sus letras.',
    searchAll: (words) => `Buscar «${words}» en todo`,
    noLovedAlbums: 'Todavía no te encanta ningún álbum',
    noLovedArtists: 'Todavía no te encanta ningún artista',
    noLovedMore: 'Pulsa el corazón en una página y aparecerá aquí.',
    nonePlayed: 'Nadie ha escuchado todavía un álbum',
    nonePlayedMore: 'Pon algo de música y esta lista empezará.',
    noAlbums: 'Todavía no hay álbumes',
    noAlbumsMore:
      'Los álbumes vienen de las carpetas de música de todos los ordenadores de la casa. La primera página dice cómo añadir una.',
    noArtists: 'Todavía no hay artistas',
    noArtistsMore:
      'Los artistas vienen de las carpetas de música de todos los ordenadores de la casa. La primera página dice cómo añadir una.',
  } satisfies typeof listsEn,
});

const albumEn = {
  waiting: 'The album is on its way',
  love: 'Love this album',
  disc: (disc: number): string => `Disc ${disc}`,
  moreBy: (name: string): string => `More by ${name}`,
  everything: 'Everything',
  gone: 'This album is not here',
  goneMore: 'No computer of the house has songs of it any more.',
  allAlbums: 'All albums',
  kept: 'Kept on',
  keptOn: ([first, second, ...more]: readonly string[], copies: number): string =>
    second === undefined
      ? copies > 1
        ? `${first}, with copies on others`
        : `${first} only`
      : more.length === 0
        ? `${first} and ${second}`
        : `${common.computers(more.length + 2)}, ${first} and ${second} among them`,
  keptInParts: (copies: number): string =>
    copies === 0 ? 'computers that are off, in part' : 'several computers, each with a part',
  added: 'Added',
  addedFrom: (day: string, computer: string): string => `${day}, from ${computer}`,
  sound: 'Sound',
};
export const albumPage = inLanguage({
  en: albumEn,
  es: {
    waiting: 'El álbum está en camino',
    love: 'Me encanta este álbum',
    disc: (disc) => `Disco ${disc}`,
    moreBy: (name) => `Más de ${name}`,
    everything: 'Todo',
    gone: 'Este álbum no está aquí',
    goneMore: 'Ningún ordenador de la casa tiene ya canciones suyas.',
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
      copies === 0 ? 'ordenadores apagados, en parte' : 'varios ordenadores, cada uno con una parte',
    added: 'Añadido',
    addedFrom: (day, computer) => `${day}, desde ${computer}`,
    sound: 'Sonido',
  } satisfies typeof albumEn,
});

const artistEn = {
  waiting: 'The artist is on the way',
  love: 'Love this artist',
  has: (albums: number, songs: number): string =>
    albums === 0
      ? `${common.songs(songs)} in this house.`
      : `${common.albums(albums)} and ${common.songs(songs)} in this house.`,
  with: (others: string): string => `with ${others}`,
  noYear: 'no year',
  loved: (songs: number): string => `${common.loved}: ${songs}`,
  allSongs: (songs: number): string => `All ${common.songs(songs)}`,
  appearsOn: 'Appears on',
  gone: 'This artist is not here',
  goneMore: 'No computer of the house has songs of them any more.',
  allArtists: 'All artists',
};
export const artistPage = inLanguage({
  en: artistEn,
  es: {
    waiting: 'El artista está en camino',
    love: 'Me encanta este artista',
    has: (albums, songs) =>
      albums === 0
        ? `${common.songs(songs)} en esta casa.`
        : `${common.albums(albums)} y ${common.songs(songs)} en esta casa.`,
    with: (others) => `con ${others}`,
    noYear: 'sin año',
    loved: (songs) => `${common.loved}: ${songs}`,
    allSongs: (songs) => `Las ${common.songs(songs)}`,
    appearsOn: 'Aparece en',
    gone: 'Este artista no está aquí',
    goneMore: 'Ningún ordenador de la casa tiene ya canciones suyas.',
    allArtists: 'Todos los artistas',
  } satisfies typeof artistEn,
});

const genresEn = {
  wide: 'The wider the shelf, the more songs stand on it.',
  small: (genres: number): string => (genres === 1 ? 'A small one' : `${genres} small ones`),
  smallMore: (most: number): string => `At most ${common.songs(most)} each.`,
  all: (genres: number): string => `all ${genres}`,
  none: 'No genres yet',
  noneMore: 'Genres come from the tags of the songs.',
  has: (songs: number, albums: number): string =>
    albums === 0 ? common.songs(songs) : `${common.songs(songs)}, on ${common.albums(albums)}.`,
  years: 'By the years',
  yearsMore: 'choose one to see only its albums',
  decade: (year: number): string => (year >= 1930 ? `${String(year % 100).padStart(2, '0')}s` : `${year}s`),
  next: 'Next to it',
  gone: 'This genre is not here',
  goneMore: 'No computer of the house has songs of it any more.',
  allGenres: 'All genres',
};
export const genrePages = inLanguage({
  en: genresEn,
  es: {
    wide: 'Cuanto más ancho el estante, más canciones hay en él.',
    small: (genres) => (genres === 1 ? 'Uno pequeño' : `${genres} pequeños`),
    smallMore: (most) => `Como mucho ${common.songs(most)} cada uno.`,
    all: (genres) => `los ${genres}`,
    none: 'Todavía no hay géneros',
    noneMore: 'Los géneros vienen de las etiquetas de las canciones.',
    has: (songs, albums) =>
      albums === 0 ? common.songs(songs) : `${common.songs(songs)}, en ${common.albums(albums)}.`,
    years: 'Por años',
    yearsMore: 'elige una década para ver solo sus álbumes',
    decade: (year) => (year >= 1930 ? `Años ${String(year % 100).padStart(2, '0')}` : `Años ${year}`),
    next: 'Al lado',
    gone: 'Este género no está aquí',
    goneMore: 'Ningún ordenador de la casa tiene ya canciones suyas.',
    allGenres: 'Todos los géneros',
  } satisfies typeof genresEn,
});

type Field = 'album' | 'artist' | 'cover' | 'title' | 'track' | 'year';

const correctEn = {
  title: 'Correct it for the whole house',
  about: 'Every computer and app will show it so. The files stay as they are.',
  what: 'What to correct',
  wholeAlbum: (songs: number): string => `The album, ${common.songs(songs)}`,
  onlySong: (title: string): string => `Only “${title}”`,
  fields: {
    album: 'Album',
    artist: 'Artist',
    cover: 'Cover',
    title: 'Title',
    track: 'Number',
    year: 'Year',
  } as Readonly<Record<Field, string>>,
  fieldOf: (field: 'title' | 'track', song: string): string =>
    field === 'title' ? `Title of “${song}”` : `Number of “${song}”`,
  different: 'different ones',
  numberOnly: 'A number of at most four digits',
  was: 'was',
  otherCover: 'Other cover',
  newCover: 'The new cover',
  noPicture: 'This file is not a picture that the house can show. Choose a JPEG, PNG or WebP file.',
  titles: (songs: number): string => `${songs} titles and their order`,
  save: (songs: number): string => (songs === 1 ? 'Correct this song' : `Correct ${common.songs(songs)}`),
  saved: (songs: number): string =>
    songs === 1
      ? 'The song is corrected in the whole house.'
      : `${common.songs(songs)} are corrected in the whole house.`,
  takenBack: 'The house shows the tags of the files again.',
  cancel: 'Cancel',
  before: 'Corrected before',
  /** 'Album, Year, 11 songs' */
  corrected: (fields: string, songs: number): string => (songs === 1 ? fields : `${fields}, ${common.songs(songs)}`),
};
export const correctPage = inLanguage({
  en: correctEn,
  es: {
    title: 'Corregir para toda la casa',
    about: 'Todos los ordenadores y aplicaciones lo mostrarán así. Los archivos no cambian.',
    what: 'Qué corregir',
    wholeAlbum: (songs) => `El álbum, ${common.songs(songs)}`,
    onlySong: (title) => `Solo «${title}»`,
    fields: { album: 'Álbum', artist: 'Artista', cover: 'Portada', title: 'Título', track: 'Número', year: 'Año' },
    fieldOf: (field, song) => (field === 'title' ? `Título de «${song}»` : `Número de «${song}»`),
    different: 'distintos',
    numberOnly: 'Un número de cuatro cifras como mucho',
    was: 'era',
    otherCover: 'Otra portada',
    newCover: 'La portada nueva',
    noPicture: 'Este archivo no es una imagen que la casa pueda mostrar. Elige un archivo JPEG, PNG o WebP.',
    titles: (songs) => `${songs} títulos y su orden`,
    save: (songs) => (songs === 1 ? 'Corregir esta canción' : `Corregir ${common.songs(songs)}`),
    saved: (songs) =>
      songs === 1
        ? 'La canción está corregida en toda la casa.'
        : `${common.songs(songs)} están corregidas en toda la casa.`,
    takenBack: 'La casa vuelve a mostrar las etiquetas de los archivos.',
    cancel: 'Cancelar',
    before: 'Corregido antes',
    corrected: (fields, songs) => (songs === 1 ? fields : `${fields}, ${common.songs(songs)}`),
  } satisfies typeof correctEn,
});
