import type { Texts } from '../en/types.ts';
import { common } from './common.ts';
import { number, plural } from './intl.ts';

export const recovery: Texts['recovery'] = {
  title: 'Recuperación',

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

  files: (files) => plural(files, { one: '1 archivo', other: `${number(files)} archivos` }),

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
};
