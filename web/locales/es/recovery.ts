import type { Texts } from '../en/types.ts';
import { backupTexts } from './backups.ts';
import { common } from './common.ts';
import { counted, number, plural } from './intl.ts';

const files = counted({ one: 'archivo', other: 'archivos' });

export const recovery: Texts['recovery'] = {
  ...backupTexts,
  title: 'Recuperación',
  about:
    'Restaura canciones eliminadas o un ordenador perdido, y guarda una copia de tus listas, me gusta e historial.',
  open: 'Abrir Recuperación',

  copyOnly: 'Canciones que solo existen como copias',
  copyOnlyMore:
    'Estas canciones se conservan, pero solo spotify-peer puede leerlas. Restáuralas para obtener archivos normales.',
  withoutOriginal: (songs) =>
    `Con archivos dañados, ilegibles o en un ordenador que ya no está: ${common.songs(songs)}. Para reparar un archivo dañado, abre esta página en su ordenador.`,
  leftBehind: (songs) => `De una red anterior, sin compartir aquí: ${common.songs(songs)}.`,
  restoreAsFiles: 'Restaurar como archivos',

  deleted: 'Canciones eliminadas recientemente',
  deletedMore:
    'Las copias de las canciones eliminadas se guardan hasta 30 días. Si falta espacio, se borran a los 7 días, salvo que la canción tenga un me gusta o esté en una lista.',
  noneDeleted: 'No hay canciones eliminadas recientemente.',
  deletedOn: (date) => `Fecha de eliminación: ${date}`,
  withoutCopy: (songs) => `${number(songs)} sin copia`,
  noCopy: 'Sin copia',
  offline: 'La copia está en un ordenador sin conexión',
  replaced: 'Sigue en tu biblioteca en otro formato',
  tagsOnly: 'Sigue en tu biblioteca, pero se borraron las etiquetas',
  more: (songs) => `Y ${common.songs(songs)} más.`,
  restore: 'Restaurar',
  restoreAll: 'Restaurar todo',
  empty: 'Vaciar papelera',
  search: 'Buscar canciones eliminadas',
  noMatches: 'Ninguna canción eliminada coincide con tu búsqueda.',
  delete: 'Eliminar',
  deleteNamed: (name) => `Eliminar ${name} definitivamente`,
  deleteMatches: 'Eliminar los resultados',
  deleteTitle: '¿Eliminar definitivamente?',
  emptyTitle: '¿Vaciar la papelera?',
  emptyMore: (songs) =>
    `Las copias de ${common.songs(songs)} se eliminarán definitivamente de todos tus ordenadores. No se puede deshacer.`,
  playlists: 'Las listas eliminadas están al final de la página Listas.',

  computers: 'Restaurar un ordenador',
  computersMore: 'Si pierdes un ordenador o su disco, puedes recuperar su música a partir de las copias de los demás.',
  noComputers: 'No hay ningún ordenador con música sin conexión.',
  files: (files) => plural(files, { one: '1 archivo', other: `${number(files)} archivos` }),
  failedDisk: '¿Ha fallado un disco de música?',

  restoreTitle: (what) => `Restaurar ${what}`,
  folder: (computer) => `Carpeta en ${computer}`,
  folderMore: 'Las canciones se guardan como Artista/Álbum/Título. Nunca se sobrescribe ningún archivo.',
  running: 'Restaurando…',
  progress: (done, songs) => `${number(done)} de ${common.songs(songs)}`,
  canClose: 'Puedes cerrar esta página; la restauración continuará.',
  cancel: 'Cancelar',
  done: (done, songs, folder) => `Restauración en ${folder}: ${number(done)} de ${common.songs(songs)}.`,
  cancelled: 'Se ha cancelado la restauración. Iníciala de nuevo para continuar.',
  failed: (why) => `La restauración se ha detenido (${why}). Iníciala de nuevo para continuar.`,
  notShared: 'Esta no es una de tus carpetas de música. Para compartir los archivos, muévelos a una.',
  problems: {
    'no-copy': () => 'Sin restaurar, porque no se ha encontrado ninguna copia',
    offline: (computers) => `Pendientes. Enciende ${computers} y vuelve a restaurar`,
    damaged: () => 'Sin restaurar, porque la copia del disco falta o está dañada',
    elsewhere: () => 'Sin restaurar, porque su carpeta de música no está en este ordenador',
    'other-tags': () => 'Restauradas con las etiquetas del archivo de otro ordenador',
  },
  others: (files) => `Y ${number(files)} más.`,

  backups: 'Copias de seguridad',
  backupsMore:
    'Una copia de seguridad contiene las listas, los me gusta, las valoraciones, el historial y las ediciones de todos, incluidos los datos privados. No contiene música, cuentas ni contraseñas.',
  download: 'Descargar copia de seguridad',
  upload: 'Restaurar desde un archivo',
  automatic: 'Copias de seguridad automáticas',
  noAutomatic: 'Todavía no hay ninguna. Este ordenador guarda una cada día.',
  mergeTitle: '¿Restaurar esta copia de seguridad?',
  mergeMore:
    'Se añadirá todo lo que esté en la copia y falte en tu biblioteca, incluidas las listas y los me gusta que se hayan quitado después. No se elimina nada.',
  tooLarge: 'El archivo es demasiado grande para ser una copia de seguridad.',
  merged: 'Se ha restaurado de la copia:',
  nothingNew: 'Tu biblioteca ya tiene todo lo que hay en esa copia.',
  added: {
    playlists: 'Listas',
    playlistSongs: 'Canciones en listas',
    likes: 'Me gusta',
    ratings: 'Valoraciones',
    hidden: 'Canciones y artistas ocultos',
    plays: 'Reproducciones',
    skips: 'Canciones saltadas',
    stations: 'Emisoras de radio',
    alarms: 'Alarmas',
    bookmarks: 'Marcadores',
    edits: 'Ediciones',
    settings: 'Ajustes de privacidad',
  },
  unknown: (songs) =>
    `Fuera de tu biblioteca: ${common.songs(songs)}. Cuando añadas la música, vuelve a restaurar la copia.`,
  exposed: 'Las listas y escuchas privadas serán visibles para todos hasta que hagas privada tu red.',
};

export const damage: Texts['damage'] = {
  title: 'Archivos dañados',
  notChecked: (computer) => `Todavía no se han comprobado todos los archivos de ${computer}.`,
  checked: (computer, date) => `Los archivos de ${computer} se comprobaron por última vez el ${date}.`,
  damaged: (count) => `Hay ${files(count)} ${plural(count, { one: 'dañado', other: 'dañados' })}:`,
  more: (count) => `Y ${number(count)} más.`,
  deliberate: 'Si cambiaste el audio a propósito, por ejemplo con mp3gain, conserva los cambios con:',
  check: 'Comprobar ahora',
  running: 'Comprobando archivos',
  progress: (done, total) => `Comprobados: ${number(done)} de ${files(total)}`,
  cancel: 'Cancelar',
  repair: 'Reparar',
  repairTitle: (count) => `¿Reparar ${files(count)}?`,
  repairMore:
    'Cada archivo se sustituye por una copia correcta. El dañado se conserva al lado, terminado en «.damaged».',
  intact: (count) => `No se han encontrado daños en ${files(count)}.`,
  repaired: (count) => `Archivos reparados: ${number(count)}.`,
  replaced: (count) => `Copias dañadas descargadas de nuevo: ${number(count)}.`,
  unreadable: (count) => `Archivos que no se han podido leer: ${number(count)}.`,
  cancelled: 'Se ha cancelado la comprobación.',
  failed: (why) => `La comprobación se ha detenido (${why}).`,
  damagedCopy: 'La copia está dañada. Se sustituirá cuando haya en línea un ordenador con la canción.',
  failures: {
    'no-copy': 'No se ha encontrado ninguna copia correcta. Recupera el archivo de una copia de seguridad.',
    offline: 'La copia correcta está en un ordenador sin conexión. Enciéndelo y vuelve a intentarlo.',
    'disk-full': 'El disco de música está lleno.',
    unwritable: 'No se puede escribir en la carpeta de música.',
  },
};
