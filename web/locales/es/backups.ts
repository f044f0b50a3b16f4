import type { Texts } from '../en/types.ts';
import { diskFailure } from './errors.ts';
import { common } from './common.ts';
import { counted, number, plural } from './intl.ts';

const files = counted({ one: 'archivo', other: 'archivos' });

export const backups: Texts['backups'] = {
  restore: 'Restaurar',
  cancel: 'Cancelar',
  files,

  copyOnly: 'Canciones que solo existen como copias',
  copyOnlyMore: 'Solo spotify-peer puede leerlas. Restáuralas para obtener archivos normales.',
  withoutOriginal: (songs) =>
    `Con archivos dañados, ilegibles o de un ordenador que se retira o ya no está: ${common.songs(songs)}. Un archivo dañado también se puede reparar en su ordenador.`,
  leftBehind: (songs) => `De una casa anterior, sin compartir aquí: ${common.songs(songs)}.`,
  restoreAsFiles: 'Restaurar como archivos',

  computers: 'Ordenadores perdidos',
  computersMore: 'Recupera la música de un ordenador o un disco perdido desde tus otros ordenadores.',
  noComputers: 'No hay ningún ordenador con música sin conexión.',
  failedDisk: '¿Ha fallado un disco de música?',

  backups: 'Respaldos',
  backupsMore:
    'Las listas, los me gusta, el historial y las ediciones de todos, incluidos los datos privados. Sin música ni contraseñas.',
  download: 'Exportar respaldo',
  upload: 'Restaurar desde un archivo',
  automatic: 'Respaldos diarios',
  noAutomatic: 'Todavía no hay ninguno.',
  mergeTitle: '¿Restaurar este respaldo?',
  mergeMore:
    'Se añadirá todo lo que esté en el respaldo y falte en tu biblioteca, incluidas las listas y los me gusta que se hayan quitado después. No se elimina nada.',
  tooLarge: 'El archivo es demasiado grande para ser un respaldo.',
  merged: 'Se ha restaurado del respaldo:',
  nothingNew: 'Tu biblioteca ya tiene todo lo que hay en ese respaldo.',
  added: {
    playlists: 'Listas',
    playlistSongs: 'Canciones en listas',
    likes: 'Me gusta',
    ratings: 'Valoraciones',
    hidden: 'Música oculta',
    plays: 'Reproducciones',
    skips: 'Canciones saltadas',
    stations: 'Emisoras de radio',
    alarms: 'Alarmas',
    bookmarks: 'Marcadores',
    finished: 'Grabaciones terminadas',
    edits: 'Ediciones',
    settings: 'Ajustes de privacidad',
  },
  unknown: (songs) =>
    `Fuera de tu biblioteca: ${common.songs(songs)}. Cuando añadas la música, vuelve a restaurar el respaldo.`,
  exposed: 'Las listas y escuchas privadas serán visibles para todos hasta que hagas privada tu casa.',

  downloadOwn: 'Exportar tus datos',
  downloadOwnMore:
    'Tus listas, tus me gusta y tu historial, incluidos los privados, en un archivo sin cifrar que puedes restaurar en otra casa.',
  noOwnData: 'Todavía no hay nada guardado con este nombre, o hay que actualizar tus ordenadores.',

  whatToRestore: 'Qué restaurar',
  wholeBackup: 'Todo',
  personCounts: ({ likes, plays, alarms }) =>
    `Me gusta: ${number(likes)} · Reproducciones: ${number(plays)} · Alarmas: ${number(alarms)}`,

  dataOnDisk: {
    label: 'Guardar listas, me gusta e historial en este disco',
    unencrypted:
      'Los respaldos no están cifrados: quien tenga el disco podrá leer los datos de todos, incluidos los privados. No contienen contraseñas y permanecen en el disco si desactivas esta opción.',
    outranked: 'Al restaurar se usarían las listas anteriores de este disco. Puedes combinarlas con las tuyas:',
    saved: (date) => `Último respaldo: ${date}.`,
    failed: (why) => `No se ha podido guardar el respaldo (${diskFailure(why)}).`,
  },

  whoseTitle: '¿De quién son estos datos?',
  whoseMore: (name) =>
    `Este respaldo contiene los datos de ${name}, que podrían mezclarse con los de alguien de aquí. Escribe su nombre si es la misma persona o, si no, uno nuevo.`,
  whoseLabel: 'Restaurar con el nombre',
  accountsTitle: '¿Son las mismas personas?',
  accountsMore: (names) =>
    `Estas personas recibirán las listas o escuchas privadas de quienes se llaman igual en el respaldo: ${names}. No se puede deshacer.`,
  samePeople: 'Son las mismas personas',
  restoreAnyway: 'Restaurar los datos privados de todos modos',
  privateAccounts: (names) => `Personas que han recibido datos privados por coincidir el nombre: ${names}.`,
  restoredTo: (name, profile) => `Los datos de ${name} están con el nombre ${profile}.`,

  incompleteStations: (names) =>
    `Tendrás que volver a introducir las direcciones de estas emisoras, porque se omitieron posibles tokens y contraseñas: ${names}.`,
  nothingAdded: 'No se ha añadido nada de ese respaldo.',
  addedOther: (count) => `Nombres, portadas y otros detalles: ${number(count)}`,
  skipped: 'No se ha restaurado:',
  skipReasons: {
    clearedPlays: 'Reproducciones y saltos anteriores al borrado del historial',
    undoneImports: 'Reproducciones de una importación deshecha o sustituida',
    changedSince: 'Valoraciones, marcadores, ediciones y otros detalles que ahora son distintos',
    lessPrivate: 'Ajustes que harían menos privadas una lista o las escuchas',
    playlistFull: 'Canciones que no caben en una lista llena',
    names: 'Nombres que son de otra persona o que chocan con un cambio de nombre',
    unsupported: 'Elementos que necesitan una versión más reciente de spotify-peer en este u otro ordenador',
  },
};

export const damage: Texts['damage'] = {
  title: 'Archivos dañados',
  notChecked: (computer) => `Todavía no se han comprobado todos los archivos de ${computer}.`,
  checked: (computer, date) => `Los archivos de ${computer} se comprobaron por última vez el ${date}.`,
  damaged: (count) => `Hay ${files(count)} ${plural(count, { one: 'dañado', other: 'dañados' })}:`,
  more: (count) => `Y ${number(count)} más.`,
  accept: 'Conservar cambios',
  acceptMore: 'Hazlo solo si cambiaste el audio a propósito. Las copias del audio anterior pasan a la papelera.',
  accepted: (count) => `Se han conservado los cambios de ${files(count)}.`,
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
  replaced: (count) => `Copias dañadas sustituidas: ${number(count)}.`,
  unreadable: (count) => `Archivos que no se han podido leer: ${number(count)}.`,
  cancelled: 'Se ha cancelado la comprobación.',
  failed: (why) => `La comprobación se ha detenido (${why}).`,
  damagedCopy: 'La copia está dañada. Se sustituirá cuando haya en línea un ordenador con la canción.',
  failures: {
    'no-copy': 'No se ha encontrado ninguna copia correcta. Recupera el archivo de un respaldo.',
    offline: 'La copia correcta está en un ordenador sin conexión. Enciéndelo y vuelve a intentarlo.',
    'disk-full': 'El disco de música está lleno.',
    unwritable: 'No se puede escribir en la carpeta de música.',
  },
};
