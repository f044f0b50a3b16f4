import type { Texts } from '../en/types.ts';
import type { TableHeadings } from '../../../lib/api/imports.ts';
import { number, plural } from './intl.ts';

export const imports: Texts['imports'] = {
  title: 'Importar',
  about:
    'Trae tus listas, me gusta, valoraciones e historial de otra aplicación. Tus archivos de música no se modifican.',
  open: 'Importar desde otra aplicación',
  drop: 'Suelta aquí tus archivos exportados',
  formats: 'Spotify, Exportify, TuneMyMusic, Apple Music e iTunes, Last.fm, ListenBrainz, tablas CSV o listas como M3U',
  choose: 'Elegir archivos',
  fromFolders: 'Buscar en las carpetas de música',
  makePlaylist: 'Crear lista',
  mixes: 'Carpetas que parecen recopilaciones',
  noScannedSongs: 'Esa carpeta no tiene canciones analizadas. Elige una dentro de tus carpetas de música.',
  folderTooLarge: 'Esa carpeta tiene demasiadas canciones para una lista. Elige una más pequeña.',
  folderIncomplete: 'Esa carpeta aún se está analizando o no se puede leer entera. Inténtalo más tarde.',
  follow: 'Seguir los archivos de listas',
  followMore:
    'Las listas se mantienen iguales a sus archivos en tus carpetas de música. Para editar una aquí, desvincúlala.',
  albumPlaylists: (files) => `Archivos de listas omitidos porque solo repiten un álbum: ${number(files)}.`,
  followed: (followed, files) =>
    `Archivos de listas que se siguen: ${number(followed)} de ${number(files)}.` +
    (followed < files ? ' El resto no se pudo seguir en una carpeta de música y se ha copiado.' : ''),
  musicFolders: 'Carpetas de música',
  chooseName: 'Elige primero tu nombre',
  noGuests: 'Los invitados no pueden importar.',
  reading: (name) => `Leyendo ${name}…`,
  matching: 'Buscando las canciones en tu biblioteca…',
  writing: 'Importando…',
  preview: (name) => `Todo listo para importar para ${name}`,
  nothingNew: 'No hay nada nuevo que importar',
  nothingInFile: 'nada que importar',
  done: (name) => `Importado para ${name}`,
  apply: 'Importar',
  cancel: 'Cancelar',
  close: 'Listo',
  canUndo: 'Puedes deshacer una importación más tarde, en esta página.',
  past: 'Importaciones anteriores',
  nothingAdded: 'Nada nuevo para la música que tenías entonces',
  undo: 'Deshacer',
  undoLabel: (files) => `Deshacer la importación de ${files}`,
  undoTitle: '¿Deshacer esta importación?',
  undoMore: (files) =>
    `Se eliminarán las reproducciones, los me gusta, las valoraciones y las listas procedentes de ${files}. Se conserva lo que hayas cambiado después y lo que también esté en otra importación.`,
  undoAction: 'Deshacer importación',
  undone: 'Importación eliminada',
  nothingRemoved:
    'Todo ya estaba aquí, seguía en tu lista de deseos, ha cambiado después o también está en otra importación.',
  handedOver: 'Esto se conserva porque también está en otra importación. Deshazla para eliminarlo.',
  keptPlaylists: (names) => `Listas conservadas porque se editaron: ${names}`,
  stillBusy: 'No se ha añadido nada porque la importación sigue en curso. Vuelve a intentarlo cuando termine.',
  toPlaylists: 'Ver listas',
  toAdd: 'Se añadirán',
  added: 'Añadidos',
  known: 'Ya estaban',
  missing: 'Faltan',
  kinds: {
    playlists: 'Listas',
    playlistSongs: 'Canciones en listas',
    likes: 'Me gusta',
    ratings: 'Valoraciones',
    hidden: 'Canciones ocultas',
    plays: 'Reproducciones',
    dates: 'Fechas de incorporación',
  },
  sharedDates: 'Las fechas de incorporación se aplican a todos los que usan esta biblioteca.',
  droppedDates: (dates: number): string =>
    `Fechas dudosas omitidas: ${number(dates)}. Esto no afecta a sus canciones. Para conservar las fechas, escríbelas como 2025-06-13.`,
  unsureFile: (name: string): string =>
    `Puede que las letras de «${name}» se hayan leído mal. Si las canciones que faltan se ven ilegibles, guarda el archivo como UTF-8 e impórtalo de nuevo.`,
  guessed: (name: string, format: string): string =>
    `${name} se ha leído con el formato al que más se parece (${format}). Comprueba el resultado.`,
  table: (name: string, { title, artist, album, time }: TableHeadings): string =>
    `${name} se ha leído como ${time ? 'un historial' : 'una lista'}: títulos de «${title}», ` +
    `artistas de «${artist}»${album ? `, álbumes de «${album}»` : ''}${time ? `, fechas de «${time}»` : ''}.`,
  leftOut: 'Omitidas',
  reasons: {
    short: 'Saltadas o escuchadas menos de 30 segundos',
    private: 'Escuchadas en una sesión privada',
    repeated: 'Reproducciones duplicadas',
    notMusic: 'Pódcasts, audiolibros, vídeos y radio',
    incomplete: 'Sin título, artista o fecha',
    future: 'Con fecha futura',
  },
  privatePlaylists: 'Las listas importadas son privadas hasta que las compartas.',
  sharedPlaylists: 'Tu casa es abierta, así que cualquiera puede ver y editar las listas importadas.',
  missingSongs: (songs) =>
    plural(songs, {
      one: '1 canción no está en tu biblioteca',
      other: `${number(songs)} canciones no están en tu biblioteca`,
    }),
  scanning: 'Aún se estaban analizando las carpetas de música, así que puede que falten algunas de tus canciones.',
  missingMore:
    'Conservan su sitio en las listas, y sus reproducciones, me gusta, valoraciones, marcas de ocultación y fechas se aplicarán cuando añadas la música.',
  andMore: (songs) => `y ${songs} más`,
  tooLarge: (name, most) => `${name} ocupa más de ${most}`,
  expired: 'Esta importación ha caducado. Vuelve a elegir los archivos.',
  failed: (reason) => `La importación se ha detenido: ${reason} Puedes repetirla sin riesgo; nada se añade dos veces.`,
  how: 'Cómo obtener tus archivos',
  steps: [
    'Spotify: solicita tus datos en Privacidad de la cuenta, en spotify.com, y suelta aquí el ZIP cuando llegue. Para tener las listas al momento, usa Exportify.',
    'Apple Music o iTunes: elige Archivo > Biblioteca > Exportar biblioteca.',
    'Last.fm: usa una herramienta que exporte tus scrobbles en CSV o JSON.',
    'ListenBrainz: exporta tus datos desde sus ajustes.',
    'Navidrome u otro servidor Subsonic: usa el comando import en un terminal.',
  ],
};
