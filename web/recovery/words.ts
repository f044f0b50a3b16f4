// Text for the Recovery page.
import type { AddedJson } from '../../lib/api/recovery.ts';
import { common } from '../i18n/common.ts';
import { inLanguage, number } from '../i18n/language.ts';

const en = {
  title: 'Recovery',
  about: 'Restore deleted songs or a lost computer, and back up your playlists, likes and listening history.',
  open: 'Open Recovery',
  needsLogin: (computer: string): string =>
    `To restore files or use backups, log in on the computer that you want to restore to. On ${computer}, run:`,

  copyOnly: 'Songs that exist only as copies',
  copyOnlyMore: 'These songs are kept, but only spotify-peer can read them. Restore them to get ordinary files.',
  fromDeparted: (songs: number): string => `From computers that have left: ${common.songs(songs)}.`,
  leftBehind: (songs: number): string => `From a previous network, and not shared here: ${common.songs(songs)}.`,
  restoreAsFiles: 'Restore as files',

  deleted: 'Recently deleted songs',
  deletedMore:
    'Copies of deleted songs are kept for up to 30 days. If space runs out, they’re removed after 7 days, unless the song is liked or in a playlist.',
  noneDeleted: 'There are no recently deleted songs.',
  deletedOn: (date: string): string => `Deleted ${date}`,
  withoutCopy: (songs: number): string => `${number(songs)} without a copy`,
  noCopy: 'No copy',
  offline: 'The copy is on an offline computer',
  replaced: 'Still in your library in another format',
  tagsOnly: 'Still in your library, but the tags were wiped',
  more: (songs: number): string => `And ${common.songs(songs)} more.`,
  restore: 'Restore',
  restoreAll: 'Restore all',
  empty: 'Empty trash',
  emptyTitle: 'Empty the trash?',
  emptyMore: (songs: number): string =>
    `The copies of ${common.songs(songs)} will be permanently deleted from all your computers. This can’t be undone.`,
  playlists: 'Deleted playlists are at the bottom of Playlists.',

  computers: 'Restore a computer',
  computersMore: 'If a computer or its disk is lost, you can rebuild its music from the copies on the others.',
  noComputers: 'No computer with music is offline.',
  files: (files: number): string => (files === 1 ? '1 file' : `${number(files)} files`),
  failedDisk: 'The computer is online, but its music disk has failed',

  restoreTitle: (what: string): string => `Restore ${what}`,
  folder: (computer: string): string => `Folder on ${computer}`,
  folderMore: 'Songs are saved as Artist/Album/Title. Existing files are never overwritten.',
  running: 'Restoring…',
  progress: (done: number, songs: number): string => `${number(done)} of ${common.songs(songs)}`,
  canClose: 'You can close this page; the restore will continue.',
  cancel: 'Cancel',
  done: (done: number, songs: number, folder: string): string =>
    `Restored ${number(done)} of ${common.songs(songs)} to ${folder}.`,
  cancelled: 'The restore was cancelled. Start it again to continue.',
  failed: (why: string): string => `The restore stopped: ${why}. Start it again to continue.`,
  notShared: 'This isn’t one of your music folders. To share the files, move them into one.',
  problems: {
    'no-copy': (): string => 'Not restored, because no copy was found',
    offline: (computers: string): string => `Not restored yet. Turn on ${computers}, then restore again`,
    'other-tags': (): string => 'Restored with the tags of another computer’s file',
  },
  others: (files: number): string => `And ${number(files)} more.`,

  backups: 'Backups',
  backupsMore:
    'A backup holds everyone’s playlists, likes, ratings, listening history and edits, including private ones. It contains no music, accounts or passwords.',
  download: 'Download backup',
  upload: 'Restore from file',
  automatic: 'Automatic backups',
  noAutomatic: 'There are none yet. This computer saves one every day.',
  mergeTitle: 'Restore this backup?',
  mergeMore:
    'Anything in the backup that your library doesn’t have will be added, including playlists and likes that were removed since. Nothing is deleted.',
  tooLarge: 'That file is too large to be a backup.',
  merged: 'Restored from the backup:',
  nothingNew: 'Your library already has everything in that backup.',
  added: {
    playlists: 'Playlists',
    playlistSongs: 'Songs in playlists',
    likes: 'Likes',
    ratings: 'Ratings',
    hidden: 'Hidden songs and artists',
    plays: 'Plays',
    skips: 'Skips',
    bookmarks: 'Bookmarks',
    edits: 'Edits',
    settings: 'Privacy settings',
  } satisfies Record<keyof AddedJson, string>,
  unknown: (songs: number): string =>
    `Not in your library: ${common.songs(songs)}. After you add the music, restore the backup again.`,
  exposed: 'Private playlists and listening are visible to everyone until you make your network private.',
};

const es: typeof en = {
  title: 'Recuperación',
  about:
    'Restaura canciones eliminadas o un ordenador perdido, y guarda una copia de tus listas, me gusta e historial.',
  open: 'Abrir Recuperación',
  needsLogin: (computer) =>
    `Para restaurar archivos o usar copias de seguridad, inicia sesión en el ordenador en el que quieras restaurar. En ${computer}, ejecuta:`,

  copyOnly: 'Canciones que solo existen como copias',
  copyOnlyMore:
    'Estas canciones se conservan, pero solo spotify-peer puede leerlas. Restáuralas para obtener archivos normales.',
  fromDeparted: (songs) => `De ordenadores que ya no están: ${common.songs(songs)}.`,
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
  emptyTitle: '¿Vaciar la papelera?',
  emptyMore: (songs) =>
    `Las copias de ${common.songs(songs)} se eliminarán definitivamente de todos tus ordenadores. No se puede deshacer.`,
  playlists: 'Las listas eliminadas están al final de la página Listas.',

  computers: 'Restaurar un ordenador',
  computersMore: 'Si pierdes un ordenador o su disco, puedes recuperar su música a partir de las copias de los demás.',
  noComputers: 'No hay ningún ordenador con música sin conexión.',
  files: (files) => (files === 1 ? '1 archivo' : `${number(files)} archivos`),
  failedDisk: 'El ordenador está en línea, pero ha fallado su disco de música',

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
    bookmarks: 'Marcadores',
    edits: 'Ediciones',
    settings: 'Ajustes de privacidad',
  },
  unknown: (songs) =>
    `Fuera de tu biblioteca: ${common.songs(songs)}. Cuando añadas la música, vuelve a restaurar la copia.`,
  exposed: 'Las listas y escuchas privadas serán visibles para todos hasta que hagas privada tu red.',
};

export const words = inLanguage({ en, es });
