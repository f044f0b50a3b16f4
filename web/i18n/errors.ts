// Error messages by error code. The server only speaks English, so the web app picks its own text.
import type { RouteName } from '../../lib/api/request.ts';
import { inLanguage, language } from './language.ts';

const en = {
  BAD_CODE: 'That join code isn’t valid.',
  BAD_FILE: 'That file couldn’t be read.',
  BAD_ID: 'That link isn’t valid.',
  BAD_USAGE: 'Check what you entered and try again.',
  BUSY: 'Too many requests. Wait a few seconds and try again.',
  CHUNK_UNAVAILABLE: 'Part of this song is only on a computer that’s offline.',
  CLONE: 'This computer is reconnecting. Try again in a moment.',
  CLOSED: 'spotify-peer is starting or stopping. Try again in a moment.',
  CUT_OFF: 'This song’s file is incomplete.',
  DATA_FOLDER_UNUSABLE: 'This computer can’t write to its disk. Check the disk and try again.',
  DISK_FULL: 'This computer’s disk is full. Free up some space and try again.',
  EXISTS: 'That name is already taken. Choose another one.',
  FILE_CHANGED: 'This song’s file has just changed. Try again in a moment.',
  FORBIDDEN: 'You don’t have permission to do that.',
  FORMAT: 'This browser can’t play this song’s format.',
  INTERNAL: 'Something went wrong. Try again.',
  NEEDS_FFMPEG:
    'This song has to be converted for this browser. Install ffmpeg on one of your computers, and keep it online.',
  NO_PEER: 'The computer needed for this isn’t responding.',
  NO_RULES: 'This isn’t a smart playlist, so it has no rules.',
  NOT_FOUND: 'Couldn’t find that. It may have been removed.',
  ROLE_UNAVAILABLE: 'The computer that handles this isn’t available. Try again in a moment.',
  SLOW_CONNECTION: 'Couldn’t load this song because the connection is too slow. Check your network and try again.',
  SONG_UNAVAILABLE: 'This song is unavailable. The computers that have it may be offline.',
  SPEAKER_FAILED: 'Couldn’t control the speaker. Check that it’s switched on and connected.',
  TIMED_OUT: 'That took too long. Try again.',
  TOO_LARGE: 'That’s over the limit.',
  UNREACHABLE: 'Can’t reach any of your computers.',
  UNSUPPORTED: 'That format isn’t supported.',
};

const es: typeof en = {
  BAD_CODE: 'El código de acceso no es válido.',
  BAD_FILE: 'No se ha podido leer el archivo.',
  BAD_ID: 'El enlace no es válido.',
  BAD_USAGE: 'Revisa los datos y vuelve a intentarlo.',
  BUSY: 'Demasiadas solicitudes. Espera unos segundos y vuelve a intentarlo.',
  CHUNK_UNAVAILABLE: 'Parte de esta canción solo está en un ordenador sin conexión.',
  CLONE: 'Este ordenador se está reconectando. Vuelve a intentarlo en un momento.',
  CLOSED: 'spotify-peer se está iniciando o deteniendo. Vuelve a intentarlo en un momento.',
  CUT_OFF: 'El archivo de esta canción está incompleto.',
  DATA_FOLDER_UNUSABLE: 'Este ordenador no puede escribir en su disco. Revisa el disco y vuelve a intentarlo.',
  DISK_FULL: 'El disco de este ordenador está lleno. Libera espacio y vuelve a intentarlo.',
  EXISTS: 'Ese nombre ya está en uso. Elige otro.',
  FILE_CHANGED: 'El archivo de esta canción acaba de cambiar. Vuelve a intentarlo en un momento.',
  FORBIDDEN: 'No tienes permiso para hacer eso.',
  FORMAT: 'Este navegador no puede reproducir el formato de esta canción.',
  INTERNAL: 'Algo ha salido mal. Vuelve a intentarlo.',
  NEEDS_FFMPEG:
    'Hay que convertir esta canción para este navegador. Instala ffmpeg en uno de tus ordenadores y mantenlo conectado.',
  NO_PEER: 'El ordenador necesario para esto no responde.',
  NO_RULES: 'Esta lista no es inteligente, así que no tiene reglas.',
  NOT_FOUND: 'No se ha encontrado. Puede que se haya eliminado.',
  ROLE_UNAVAILABLE: 'El ordenador que se encarga de esto no está disponible. Vuelve a intentarlo en un momento.',
  SLOW_CONNECTION:
    'No se ha podido cargar la canción porque la conexión es demasiado lenta. Comprueba la red y vuelve a intentarlo.',
  SONG_UNAVAILABLE: 'Esta canción no está disponible. Puede que los ordenadores que la tienen estén sin conexión.',
  SPEAKER_FAILED: 'No se ha podido controlar el altavoz. Comprueba que esté encendido y conectado.',
  TIMED_OUT: 'La operación ha tardado demasiado. Vuelve a intentarlo.',
  TOO_LARGE: 'Se ha superado el límite.',
  UNREACHABLE: 'No se puede conectar con ningún ordenador.',
  UNSUPPORTED: 'Ese formato no es compatible.',
};

type Texts = Readonly<Partial<Record<string, string>>>;

const byCode: Texts = inLanguage({ en, es });

const badBackupEn = {
  BAD_FILE: 'That file is damaged, incomplete or not a backup that this version can read. Nothing was changed.',
};
const badBackupEs = {
  BAD_FILE:
    'El archivo está dañado o incompleto, o no es una copia de seguridad compatible con esta versión. No se ha cambiado nada.',
};

const routesEn = {
  'POST /api/login': { FORBIDDEN: 'Incorrect name or password.' },
  'POST /api/party/enter': {
    FORBIDDEN: 'This invite has expired. Ask someone at the party for a new one.',
    TOO_LARGE: 'This party is full.',
  },
  'POST /api/party/songs': { EXISTS: 'That song is playing right now.' },
  'POST /api/restore': {
    BUSY: 'Another restore is still running. Wait for it to finish, or cancel it.',
    NOT_FOUND: 'There’s nothing left to restore.',
  },
  'POST /api/backup/restore': badBackupEn,
  'POST /api/backup/upload': badBackupEn,
} satisfies Partial<Record<RouteName, Texts>>;

const routesEs = {
  'POST /api/login': { FORBIDDEN: 'El nombre o la contraseña son incorrectos.' },
  'POST /api/party/enter': {
    FORBIDDEN: 'Esta invitación ha caducado. Pide una nueva a alguien de la fiesta.',
    TOO_LARGE: 'La fiesta está completa.',
  },
  'POST /api/party/songs': {
    EXISTS: 'Esa canción está sonando ahora mismo.',
    FORBIDDEN: 'No se ha podido añadir. Has llegado a tu límite de canciones o alguien de la fiesta la ha ocultado.',
  },
  'POST /api/restore': {
    BUSY: 'Hay otra restauración en curso. Espera a que termine o cancélala.',
    NOT_FOUND: 'No queda nada por restaurar.',
  },
  'POST /api/backup/restore': badBackupEs,
  'POST /api/backup/upload': badBackupEs,
  'POST /api/playlists/import': {
    UNSUPPORTED: 'Ese archivo no es una lista. Elige un archivo M3U, PLS, XSPF, WPL o NSP.',
  },
} satisfies Record<keyof typeof routesEn, Texts> & Partial<Record<RouteName, Texts>>;

/** Codes that mean something more specific on one route. */
const byRoute = inLanguage<Partial<Record<RouteName, Texts>>>({ en: routesEn, es: routesEs });

/** For these codes, only the server's message says which value or limit is the problem. */
const NEED_DETAIL = new Set(['BAD_USAGE', 'TOO_LARGE']);

/** For these codes, the server's message is more helpful than the general text, to someone who reads English. */
const BETTER_IN_DETAIL = new Set([...NEED_DETAIL, 'FORBIDDEN', 'SPEAKER_FAILED', 'UNSUPPORTED']);

export interface CodedError {
  readonly code: string;
  readonly message: string;
  readonly route?: RouteName | undefined;
}

export function errorText({ code, message, route }: CodedError): string {
  const specific = route === undefined ? undefined : byRoute[route]?.[code];
  if (specific !== undefined) return specific;
  const general = byCode[code] ?? (byCode['INTERNAL'] as string);
  const detail = `${message.charAt(0).toUpperCase()}${message.slice(1)}.`;
  if (language === 'en') return BETTER_IN_DETAIL.has(code) ? detail : general;
  return NEED_DETAIL.has(code) ? `${general} (${detail})` : general;
}
