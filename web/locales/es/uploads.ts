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
  noGuests: 'Los invitados no pueden subir música. Pide a un propietario que te haga miembro.',
  noFiles: 'No hay archivos que subir.',
  setUpInbox: 'Configura una carpeta de entrada en uno de tus ordenadores.',
  maybeOffline: (names) =>
    `Si la carpeta de entrada está en un ordenador desconectado (${names}), enciéndelo. Si no, configura una.`,
  missing: (computer) =>
    `La carpeta de entrada de ${computer} no está disponible. Comprueba que el disco está conectado.`,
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
  holders: 'Ordenadores que tienen estas canciones',
  holds: (held, all, verified) => `tiene ${number(held)} de ${songs(all)}, ${verifiedSongs(verified)}`,
  advice: {
    wait: ['Conserva tu copia por ahora.', 'Tus ordenadores aún están copiando y verificando las canciones.'],
    keep: [
      'Conserva tu copia.',
      'Las canciones necesitan una copia en otro disco. Comprueba que hay otro ordenador o un disco de respaldo conectado y con espacio.',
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
  uploadedBy: 'Subido por',
  errors: {
    NO_INBOX: 'Ningún ordenador acepta subidas ahora.',
    INBOX_MISSING:
      'La carpeta de entrada no está disponible. Comprueba que el disco está conectado y permite escribir.',
    INBOX_FULL:
      'No hay espacio suficiente en la carpeta de entrada. Aumenta su tamaño en los ajustes de ese ordenador.',
    DISK_FULL: 'El disco de la carpeta de entrada está lleno. Libera espacio y vuelve a intentarlo.',
    ZIP_TOO_LARGE: 'Este ZIP ocupa demasiado al descomprimirse. Extráelo y sube solo la música.',
    BAD_ZIP: 'Este ZIP está dañado o necesita contraseña. Vuelve a descargarlo o extráelo antes.',
    NOT_FOUND: 'Se ha cancelado o ha caducado.',
    UNREADABLE: 'No se ha podido leer un archivo. Quizá se haya movido o modificado; vuelve a elegir los archivos.',
  },
};

export const inbox: Texts['inbox'] = {
  title: 'Subidas',
  step: 'Sube desde cualquier dispositivo (opcional)',
  about: 'Con una carpeta de entrada, se puede añadir música desde móviles y portátiles.',
  offer: (computer, quota) => `${computer} puede guardar hasta ${quota} de subidas en:`,
  accepts: (computer) => `${computer} guarda las subidas en:`,
  forAnyone: 'Cualquier persona de tu red doméstica puede usar la carpeta de entrada.',
  forMembers: 'Los propietarios y los miembros pueden usar la carpeta de entrada; los invitados, no.',
  start: 'Aceptar subidas',
  stop: 'Dejar de aceptar subidas',
  change: 'Cambiar carpeta de entrada',
  pick: (computer) => `Elige una carpeta de entrada en ${computer}`,
  use: 'Usar como entrada',
  quota: 'Tamaño máximo en GB',
  used: (used) => `${used} en uso. Cuenta todo lo que hay en la carpeta.`,
};
