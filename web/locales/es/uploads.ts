import type { Texts } from '../en/types.ts';
import { intlFor } from '../shared/intl.ts';

const { counted, number } = intlFor('es');

const songs = counted({ one: 'canción', other: 'canciones' });
const files = counted({ one: 'archivo', other: 'archivos' });
const verifiedSongs = counted({ one: 'verificada', other: 'verificadas' });

export const uploads: Texts['uploads'] = {
  title: 'Subir música',
  about: 'Añade canciones, carpetas o un ZIP desde este dispositivo. Quien use tu biblioteca podrá escucharlos.',
  drop: 'Suelta música aquí o en cualquier otra página',
  dropNow: 'Suelta para añadir a tu biblioteca',
  chooseFiles: 'Elegir archivos',
  chooseFolder: 'Elegir carpeta',
  chooseName: 'Elige tu nombre para subir',
  goesTo: (computer, free) => `Las subidas van a ${computer}, que tiene espacio para ${free}.`,
  noGuests: 'Los invitados no pueden subir música. Pide a un propietario que lo cambie.',
  noFiles: 'No hay archivos que subir.',
  setUpInbox: 'Elige una carpeta de música para las subidas en uno de tus ordenadores.',
  maybeOffline: (names) =>
    `Si las subidas van a un ordenador desconectado (${names}), enciéndelo. Si no, elige una carpeta de música para las subidas.`,
  missing: (computer) =>
    `La carpeta de música para las subidas de ${computer} no está disponible. Comprueba que el disco está conectado.`,
  andMore: (first, more) => `${first} y ${number(more)} más`,
  queued: 'Esperando para subir…',
  sending: (sent, total) => `Subiendo: ${sent} de ${total}.`,
  waiting: 'El ordenador de destino no responde. La subida continuará cuando vuelva la conexión.',
  checking: 'Comprobando los archivos subidos…',
  keepOpen: 'Puedes seguir explorando y escuchando, pero no cierres esta pestaña.',
  finished: 'Subida terminada.',
  failed: 'La subida ha fallado.',
  show: 'Ver detalles',
  dismiss: 'Ocultar',
  unfinished: 'Esta subida no ha terminado. Vuelve a elegir los mismos archivos para continuar donde se quedó.',
  expired: 'Los detalles de esta subida ya no están disponibles.',
  cannotCheck: 'No se puede comprobar esta subida. Quizá el ordenador de destino esté desconectado; conserva tu copia.',
  noMusic: 'No se ha encontrado música reproducible, así que no se ha añadido nada.',
  outcomes: { added: 'Añadido', known: 'Ya en tu biblioteca', skipped: 'Sin añadir' },
  counts(audio, others) {
    if (audio === 0) return files(others);
    return others === 0 ? songs(audio) : `${songs(audio)} y ${files(others)} más`;
  },
  reasons: {
    'not-music': 'No es una canción, portada, letra ni hoja cue compatible',
    'bad-audio': 'Está dañado o su formato no es compatible',
    'no-song': 'No pertenece a ninguna canción añadida',
  },
  storedAs: (path) => `Guardado como ${path}`,
  otherVersion: 'Tu biblioteca también tiene otra versión de esta canción',
  holders: 'Lugares que tienen estas canciones',
  secondDisk: (computer, backupDisk) =>
    backupDisk ? `El disco de respaldo ${backupDisk}` : `Un segundo disco de ${computer}`,
  holds: (held, all, verified) => `tiene ${number(held)} de ${songs(all)}, ${verifiedSongs(verified)}`,
  advice: {
    wait: ['Conserva tu copia por ahora.', 'Tus ordenadores aún están copiando y verificando las canciones.'],
    removed: ['Conserva tu copia.', 'Hay canciones de esta subida que ya no están en la biblioteca.'],
    keep: [
      'Conserva tu copia.',
      'Las canciones aún no tienen respaldo. Comprueba que hay otro ordenador o un disco de respaldo conectado y con espacio.',
    ],
    songs: [
      'Puedes borrar tu copia, salvo los archivos siguientes.',
      'El resto se ha verificado en dos lugares. Si estos archivos están en un ZIP, extráelos antes.',
    ],
    everything: ['Puedes borrar tu copia.', 'Todos los archivos se han verificado en dos lugares.'],
  },
  keep: 'Conservar',
  recent: 'Subidas recientes',
  addedBy: (person, count) => `${person} ha añadido ${songs(count)}`,
  undo: 'Deshacer',
  undoNamed: (albums) => `Deshacer la subida de ${albums}`,
  undoTitle: '¿Deshacer esta subida?',
  undoMore:
    'Los archivos que añadió pasan 30 días a la papelera. Se quedan los que han cambiado y los que necesitan otras canciones.',
  undoAction: 'Mover a la papelera',
  wasUndone: (count, left) =>
    `Has movido ${songs(count)} a la papelera.${left > 0 ? ` Sin mover, por haber cambiado o estar en uso: ${files(left)}.` : ''}`,
  nothingToUndo: 'No se ha quitado nada. Las canciones han cambiado o se han movido, o las necesita otra subida.',
  undone: 'Esta subida se ha deshecho.',
  uploadedBy: 'Subido por',
  errors: {
    NO_INBOX: 'Ningún ordenador acepta subidas ahora.',
    INBOX_MISSING:
      'La carpeta de música para las subidas no está disponible. Comprueba que el disco está conectado y permite escribir.',
    INBOX_FULL:
      'No hay espacio suficiente en la carpeta de música para las subidas. Aumenta su límite en la página de su ordenador, en Casa.',
    DISK_FULL: 'El disco de las subidas está lleno. Libera espacio y vuelve a intentarlo.',
    ZIP_TOO_LARGE: 'Este ZIP ocupa demasiado al descomprimirse. Extráelo y sube solo la música.',
    BAD_ZIP:
      'Este ZIP está dañado, tiene contraseña o usa una compresión no compatible, como Deflate64. Extráelo antes.',
    NOT_FOUND: 'Se ha cancelado o ha caducado.',
    UNREADABLE: 'No se ha podido leer un archivo. Quizá se haya movido o modificado; vuelve a elegir los archivos.',
  },
};

export const inbox: Texts['inbox'] = {
  offer: (computer, quota) => `${computer} puede guardar hasta ${quota} de subidas en:`,
  accepts: (computer) => `${computer} guarda las subidas en:`,
  forAnyone: 'Cualquier persona de tu red doméstica puede subir música.',
  forMembers: 'Todas las personas de tu casa pueden subir música, salvo los invitados.',
  start: 'Aceptar subidas',
  stop: 'Dejar de aceptar subidas',
  change: 'Cambiar carpeta',
  pick: (computer) => `Elige una carpeta de música para las subidas en ${computer}`,
  use: 'Usar para las subidas',
  quota: 'Tamaño máximo en GB',
  used: (used) => `${used} en uso. Cuenta todo lo que hay en la carpeta.`,
};
