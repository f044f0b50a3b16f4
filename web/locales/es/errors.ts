import type { DiskFailure } from '../../../lib/disk-failures.ts';
import type { Texts } from '../en/types.ts';

export const errors: Texts['errors'] = {
  BAD_CODE: 'El código de acceso no es válido.',
  BAD_FILE: 'No se ha podido leer el archivo.',
  BAD_ID: 'El enlace no es válido.',
  BAD_USAGE: 'Revisa los datos y vuelve a intentarlo.',
  BUSY: 'Demasiadas solicitudes. Espera unos segundos y vuelve a intentarlo.',
  CHUNK_UNAVAILABLE: 'Parte de esta canción solo está en un ordenador sin conexión.',
  CLONE: 'Uno de tus ordenadores se está reconectando. Vuelve a intentarlo en un momento.',
  CLOSED: 'spotify-peer se está iniciando o deteniendo. Vuelve a intentarlo en un momento.',
  CUT_OFF: 'El archivo de esta canción está incompleto.',
  DATA_FOLDER_UNUSABLE: 'Uno de tus ordenadores no puede escribir en su disco. Revisa el disco y vuelve a intentarlo.',
  DISK_FULL: 'El disco de uno de tus ordenadores está lleno. Libera espacio y vuelve a intentarlo.',
  EXISTS: 'Ese nombre ya está en uso. Elige otro.',
  FILE_CHANGED: 'El archivo de esta canción acaba de cambiar. Vuelve a intentarlo en un momento.',
  FORBIDDEN: 'No tienes permiso para hacer eso.',
  FORMAT: 'Este dispositivo no puede reproducir el formato de esta canción.',
  INTERNAL: 'Algo ha salido mal. Vuelve a intentarlo.',
  NEEDS_FFMPEG:
    'Hay que convertir esta canción para este dispositivo. Instala ffmpeg en uno de tus ordenadores y mantenlo conectado.',
  NO_PEER: 'El ordenador necesario para esto no responde.',
  NO_RULES: 'Esta lista no es inteligente, así que no tiene reglas.',
  NOT_FOUND: 'No se ha encontrado. Puede que se haya eliminado.',
  ROLE_UNAVAILABLE: 'El ordenador que se encarga de esto no está disponible. Vuelve a intentarlo en un momento.',
  SLOW_CONNECTION:
    'No se ha podido cargar la canción porque la conexión es demasiado lenta. Comprueba la red y vuelve a intentarlo.',
  SONG_UNAVAILABLE:
    'Esta canción no está disponible. Puede que los ordenadores o discos que la tienen estén sin conexión.',
  INTERNET_FAILED: 'No se ha podido acceder a esa dirección. Compruébala y revisa tu conexión a internet.',
  LOCAL_ADDRESS: 'Solo un propietario puede añadir una dirección local u oculta por un proxy.',
  SPEAKER_FAILED: 'No se ha podido controlar el altavoz. Comprueba que esté encendido y conectado.',
  TIMED_OUT: 'La operación ha tardado demasiado. Vuelve a intentarlo.',
  TOO_LARGE: 'Se ha superado el límite.',
  UNREACHABLE: 'No se puede conectar con ningún ordenador.',
  UNSUPPORTED: 'Ese formato no es compatible.',
};

const DISK_FAILURES: Record<DiskFailure, string> = {
  'permission denied': 'permiso denegado',
  "this user's disk quota is used up": 'se ha agotado la cuota de disco',
  'a file is too large for the disk; FAT32 takes at most 4 GB': 'un archivo es demasiado grande; FAT32 admite 4 GB',
  'the disk is failing or was disconnected': 'el disco está fallando o se ha desconectado',
  'a name is too long for the disk': 'un nombre es demasiado largo para el disco',
  'a file or folder is missing': 'falta un archivo o una carpeta',
  'the disk is full': 'el disco está lleno',
  'it is not a folder': 'no es una carpeta',
  'the disk is read-only': 'el disco es de solo lectura',
  'the disk is not responding': 'el disco no responde',
  'the disk was disconnected': 'el disco se ha desconectado',
  'the disk could not be written to': 'no se ha podido escribir en el disco',
};

export const diskFailure: Texts['diskFailure'] = (why) =>
  Object.entries(DISK_FAILURES).find(([english]) => why === english || why.endsWith(`(${english})`))?.[1] ?? why;

export const loginErrorReasons: Texts['loginErrorReasons'] = {
  wrongLogin: 'El nombre o la contraseña son incorrectos.',
  needsLogin: 'Inicia sesión y vuelve a intentarlo.',
  tooLong: ({ max }) => `Es demasiado largo. Usa ${max} caracteres como máximo.`,
  invalidName: 'Escribe un nombre con caracteres visibles.',
};
