import type { Texts } from '../en/types.ts';
import { common } from './common.ts';
import { number, plural } from './intl.ts';

const files = (count: number): string => plural(count, { one: '1 archivo', other: `${number(count)} archivos` });

export const recovery: Texts['recovery'] = {
  title: 'Papelera',

  deletedMore: 'Las canciones eliminadas que tienen respaldo se guardan aquí 30 días, o al menos 7 si falta espacio.',
  noneDeleted: 'No hay canciones en la papelera.',
  deletedOn: (date) => `Fecha de eliminación: ${date}`,
  leftOutOn: (date) => `Ya no se comparte desde el ${date}`,
  shareAgain: 'Para recuperar esta música, vuelve a compartir su carpeta en el ordenador que la tiene',
  undoneOn: (date) => `Subida deshecha el ${date}`,
  filesFrom: (count, computer) => `${count === 1 ? 'Archivo' : 'Archivos'} de ${computer}`,
  withoutCopy: (songs) => `${number(songs)} sin respaldo`,
  noCopy: 'Sin respaldo',
  offline: 'La copia está en un ordenador sin conexión',
  replaced: 'Sigue en tu biblioteca en otro formato',
  tagsOnly: 'Sigue en tu biblioteca, pero se borraron las etiquetas',
  more: (songs) => `Y ${common.songs(songs)} más.`,
  restore: 'Restaurar',
  restoreElsewhere: 'Restaurar en una carpeta',
  putBack: 'Recuperar',
  putBackAll: 'Recuperar todo',
  putBackNamed: (name) => `Recuperar ${name}`,
  puttingBack: 'Recuperando…',
  wasPutBack: (songs, missing) =>
    `Has recuperado ${common.songs(songs)}.${missing > 0 ? ` No hay respaldo de ${common.songs(missing)}.` : ''}`,
  notInTrash: 'Estas canciones ya no están en la papelera.',
  ownersOnly: 'Pide a un propietario que recupere las canciones.',
  noOwnerYet: 'Cualquiera puede usar una casa abierta, así que recuperar canciones requiere autorización.',
  allowDevice: 'Autorizar este dispositivo',
  obstacles: {
    offline: (computer) => `${computer} está sin conexión. Enciéndelo y vuelve a intentarlo.`,
    'old-release': (computer) =>
      `Esta subida es demasiado antigua para deshacerla. Elimina sus archivos en ${computer}.`,
    'folder-missing': (computer) =>
      `La carpeta de música de ${computer} ya no existe o está desconectada. Conéctala y vuelve a intentarlo.`,
    'read-only': (computer) =>
      `La carpeta de música de ${computer} es de solo lectura. Permite escribir en ella y vuelve a intentarlo.`,
    'disk-full': (computer) => `El disco de ${computer} está lleno. Libera espacio y vuelve a intentarlo.`,
    'cannot-keep': (computer) =>
      `No se ha quitado nada, porque ${computer} no puede guardar los archivos en la papelera. Libera espacio y vuelve a intentarlo.`,
    damaged: (computer) =>
      `Algunos archivos de la papelera de ${computer} están dañados y no se han recuperado. Revisa su disco.`,
    changed: () =>
      'No se ha eliminado nada, porque un archivo ha cambiado o se ha movido. Cierra y vuelve a intentarlo.',
    'cue-track': () => 'Este archivo contiene todas las pistas de una hoja CUE, así que no se puede eliminar aquí.',
    link: () => 'No se ha eliminado nada, porque un archivo es solo un enlace. Elimina el archivo al que apunta.',
    'in-backup': () => 'No se ha eliminado nada, porque un archivo forma parte de una copia de seguridad.',
    busy: (computer) => `${computer} está restaurando otras canciones. Vuelve a intentarlo cuando termine.`,
    failed: (computer) => `${computer} no ha podido terminar. Revisa su disco y vuelve a intentarlo.`,
  },
  empty: 'Vaciar papelera',
  search: 'Buscar en la papelera',
  noMatches: 'Ninguna canción eliminada coincide con tu búsqueda.',
  delete: 'Eliminar',
  deleteNamed: (name) => `Eliminar ${name} definitivamente`,
  deleteMatches: 'Eliminar los resultados',
  deleteTitle: '¿Eliminar definitivamente?',
  emptyTitle: '¿Vaciar la papelera?',
  emptyMore: (songs) =>
    `Vas a eliminar definitivamente ${common.songs(songs)} de todos tus ordenadores. No se puede deshacer.`,
  emptyHere: (songs) => `Vas a eliminar definitivamente ${common.songs(songs)} de este ordenador y de sus discos.`,
  leftElsewhere: (songs, computers) =>
    `En una casa abierta, los demás ordenadores y sus discos conservan lo que se eliminó en ${computers} (${common.songs(songs)}). Para eliminar también esas copias, vacía la papelera en ${computers}.`,

  files,
  songsInFiles: (songs, count) => `${common.songs(songs)} en ${files(count)}`,

  restoreTitle: (what) => `Restaurar ${what}`,
  folder: (computer) => `Carpeta en ${computer}`,
  namesWithheld:
    'Los archivos se han nombrado según sus etiquetas, porque el ordenador con los originales está conectado.',
  folderMore: 'Los archivos conservan su nombre y sus subcarpetas. Nunca se sobrescribe ningún archivo.',
  running: 'Restaurando…',
  progress: (done, total) => `${number(done)} de ${total}`,
  timeLeft: (seconds) => `Tiempo restante: ${common.length(seconds * 1_000)}.`,
  canClose: 'Puedes cerrar esta página; la restauración continuará.',
  cancel: 'Cancelar',
  done: (done, total, folder) => `Restauración en ${folder}: ${number(done)} de ${total}.`,
  cancelled: 'Se ha cancelado la restauración. Iníciala de nuevo para continuar.',
  failed: (why) => `La restauración se ha detenido (${why}). Iníciala de nuevo para continuar.`,
  notShared: 'Esta no es una de tus carpetas de música. Para compartir los archivos, muévelos a una.',
  problems: {
    'no-copy': () => 'Sin restaurar, porque no se ha encontrado ningún respaldo',
    offline: (computers) => `Pendientes. Enciende ${computers} y vuelve a restaurar`,
    damaged: () => 'Sin restaurar, porque el archivo del disco falta o está dañado',
    elsewhere: () => 'Sin restaurar, porque su carpeta está desconectada o en otro ordenador',
    unwritable: () => 'Sin restaurar, porque no se han podido escribir',
    changed: () => 'Copiados, pero no coinciden con lo que se guardó y pueden estar dañados',
    unlisted: () => 'Copiados sin comprobar, porque no figuran en el índice del disco',
    earlier: () => 'Versiones anteriores de canciones que después se sustituyeron',
    edited: () => 'Restauradas con los cambios hechos en el disco',
    'other-tags': () => 'Restauradas con las etiquetas del archivo de otro ordenador',
  },
  unverified: (files) => `Archivos que no se han podido verificar: ${number(files)}.`,
  others: (files) => `Y ${number(files)} más.`,
};

export const deleteFiles: Texts['deleteFiles'] = {
  more: 'Los archivos eliminados se guardan 30 días en la papelera, donde puedes recuperarlos. El espacio se libera al vaciarla.',
  all: 'Seleccionar todo',
  action: (count) => (count === 0 ? 'Eliminar' : `Eliminar ${files(count)}`),
  deleting: 'Eliminando…',
  noneHere: 'No hay archivos que eliminar en este ordenador.',
  elsewhere: (count, computer) =>
    `${files(count)} en ${computer}. Para eliminar archivos allí, abre la app en ese ordenador.`,
  offline: (count, computer) =>
    `${files(count)} en ${computer}, que está sin conexión. Enciéndelo para eliminar archivos allí.`,
  done: (count, left) =>
    `Has movido ${files(count)} a la papelera.${left > 0 ? ` Se ha omitido lo que ha cambiado: ${files(left)}.` : ''}`,
};

export const replacement: Texts['replacement'] = {
  question: (old) => `¿Quieres sustituir a ${old}?`,
  lastSeen: (day) => `Última conexión: ${day}.`,
  about: (old, own) => `Si ${old} no va a volver, ${own} puede restaurar su música y encargarse de sus alarmas.`,
  no: 'No',
  yes: 'Sí, no va a volver',
  folderMore: 'Los archivos conservan su nombre y no se sobrescribe nada. La carpeta se comparte con tu casa.',
  ownAlarms: 'Solo se trasladan tus alarmas. Los demás tienen que elegir otro altavoz para las suyas.',
  title: (old) => `Sustituyendo a ${old}`,
  stopped: 'La sustitución se ha interrumpido.',
  verifying: (songs) => `Verificando… ${common.songs(songs)} hasta ahora.`,
  verified: (songs) => `Canciones verificadas: ${number(songs)}.`,
  pending: (songs) => `Aún puedes restaurar ${common.songs(songs)}. Enciende tus otros ordenadores y continúa.`,
  needsSpeaker: (own) => `Activa el altavoz de ${own} para que suenen las alarmas`,
  again: 'Continuar',
  keep: (old) => `Conservar ${old}`,
  forget: (old) => `Olvidar ${old}`,
  nothingMissing: 'Al olvidarlo, ese ordenador desaparece de Casa. No falta ninguna de sus canciones.',
  acceptMissing: (songs) =>
    `Tu biblioteca perderá ${common.songs(songs)} sin copia en ningún ordenador. Si tienes un disco de respaldo, restáuralo antes.`,
  resets: (own, old) =>
    `${own} se encargará de restablecer contraseñas olvidadas en lugar de ${old}. Podrá hacerlo quien ejecute comandos en ${own}.`,
  done: (own, old) => `${own} ha sustituido a ${old}.`,
};
