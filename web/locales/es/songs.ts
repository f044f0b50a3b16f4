import type { Texts } from '../en/types.ts';
import { common } from './common.ts';
import { plural } from './intl.ts';

export const marks: Texts['marks'] = {
  unliked: 'Se ha quitado de tus «Me gusta»',
  hidden: (songs: number): string => plural(songs, { one: 'Canción oculta', other: `${common.songs(songs)} ocultas` }),
  hide: {
    album: 'Ocultar álbum',
    genre: 'Ocultar género',
    computer: 'Excluir del aleatorio y los mixes',
    playlist: 'Excluir del aleatorio y los mixes',
  },
  unhide: {
    album: 'Dejar de ocultar el álbum',
    genre: 'Dejar de ocultar el género',
    computer: 'Incluir en el aleatorio y los mixes',
    playlist: 'Incluir en el aleatorio y los mixes',
  },
  leftOut: 'No sonará en tu modo aleatorio, tu radio ni tus mixes',
  includedAgain: 'Ya no está oculto',
  explicitOff: 'Las canciones explícitas están desactivadas',
  heardAgain: (songs: number): string =>
    plural(songs, { one: 'La canción ya no está oculta', other: `${common.songs(songs)} ya no están ocultas` }),
};

export const songMenu: Texts['songMenu'] = {
  playNext: 'Reproducir a continuación',
  addToQueue: 'Añadir a la cola',
  playLast: 'Reproducir al final',
  addToPlaylist: 'Añadir a una lista',
  goToAlbum: 'Ir al álbum',
  goToArtist: 'Ir al artista',
  details: 'Detalles',
  deleteFile: 'Eliminar archivo',
  download: 'Guardar archivo',
  correct: 'Editar información',
  loveNoMore: 'Ya no me gusta',
  never: 'Ocultar canción',
  playAgain: 'Dejar de ocultar',
  isNext: (songs) =>
    plural(songs, { one: 'Sonará a continuación', other: `${common.songs(songs)} sonarán a continuación` }),
  isInQueue: (songs) => plural(songs, { one: 'Añadida a la cola', other: `${common.songs(songs)} añadidas a la cola` }),
  addTo: (playlist) => `Añadir a ${playlist}`,
  moreAbout: (name) => `Más opciones para ${name}`,
  playNow: (name) => `Reproducir ${name}`,
  copyLink: 'Copiar enlace',
  linkCopied: 'Enlace copiado',
  linkNotCopied: (url) => `No se ha podido copiar el enlace: ${url}`,
};

export const songs: Texts['songs'] = {
  playFor: (length) => `· ${length}`,
  shuffleAll: 'Aleatorio',
  filter: 'Filtrar canciones',
  unplayed: 'Sin escuchar',
  state: 'Estado',
  title: 'Título',
  artist: 'Artista',
  album: 'Álbum',
  added: 'Añadida',
  plays: 'Escuchas',
  time: 'Duración',
  dateAdded: 'Añadida',
  letters: 'Ir a una letra',
  none: 'No se han encontrado canciones',
  noneMore: 'Prueba con otra búsqueda u otro filtro.',
  noMusicMore: 'Ve a Inicio para añadir tu música.',
  fromList: 'Todas las canciones',
  queuedSome: (songs) => `Se han puesto en cola ${songs} canciones de esta lista`,
  gone: 'Canción no encontrada',
  goneMore: 'Puede que ya no esté en tu biblioteca.',
  show: 'Mostrar',
};

export const songList: Texts['songList'] = {
  move: (song) => `Mover ${song}`,
  explicit: 'Explícita',
  moveHow: 'Arrastra para reordenar o pulsa Alt con ↑ o ↓',
  select: 'Seleccionar',
  toTop: 'Mover al principio',
  withSelected: (songs) => `Acciones para ${songs}`,
  clear: 'Quitar la selección',
  selectedSome: (songs) => `Puedes seleccionar hasta ${songs} canciones a la vez`,
  like: (song) => `Me gusta ${song}`,
};
