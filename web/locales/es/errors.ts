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

const badBackup = {
  BAD_FILE:
    'El archivo está dañado o incompleto, o no es una copia de seguridad compatible con esta versión. No se ha cambiado nada.',
};

export const routeErrors: Texts['routeErrors'] = {
  'POST /api/demo/power': { BUSY: 'Algunas canciones aún no tienen copia. Inténtalo de nuevo en un momento.' },
  'POST /api/replacement/finish': { FORBIDDEN: 'Inicia sesión como propietario y vuelve a intentarlo.' },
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
    BUSY: 'Aún se están recuperando otras canciones. Espera a que termine o cancélalo.',
    NOT_FOUND: 'No queda nada por recuperar.',
  },
  'POST /api/storage/disks': {
    DATA_FOLDER_UNUSABLE: 'No se puede escribir en ese disco. Comprueba que no está lleno ni es de solo lectura.',
  },
  'POST /api/backup/restore': badBackup,
  'POST /api/backup/upload': badBackup,
  'POST /api/backup/upload/preview': badBackup,
  'POST /api/backup/upload/part': badBackup,
  'POST /api/backups/preview': badBackup,
  'POST /api/backups/part': badBackup,
  'POST /api/playlists/import': {
    UNSUPPORTED: 'Ese archivo no es una lista. Elige un archivo M3U, PLS, XSPF, WPL o NSP.',
  },
};
