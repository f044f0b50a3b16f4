import type { SpeakerProblemCode } from '../../../../lib/api/playback.ts';
import { entryFor } from '../../../../lib/api/later-values.ts';
import type { Texts } from '../../en/types.ts';

const PROBLEMS: Readonly<Record<SpeakerProblemCode, string>> = {
  notResponding: 'El altavoz no responde. Comprueba que está encendido y conectado.',
  invalidResponse: 'El altavoz ha enviado una respuesta no válida. Prueba a reiniciarlo.',
  forbidden: 'El altavoz no permite el control remoto. Actívalo en sus ajustes de red.',
  sonosUpnpOff: 'El altavoz no permite el control remoto. Activa UPnP en la app de Sonos, en Privacidad y seguridad.',
  refused: 'El altavoz ha rechazado una orden. Inténtalo de nuevo o reinícialo.',
  busy: 'El altavoz está ocupado o tiene los controles bloqueados. Inténtalo de nuevo.',
  launchFailed: 'El altavoz no ha podido iniciar su reproductor. Comprueba que tiene acceso a internet.',
  taken: 'Otra aplicación está usando este altavoz.',
  offline: 'El altavoz no está en la red. Comprueba que está encendido.',
  hidden: 'Este altavoz está oculto.',
  notRequested: 'No ha llegado la petición del altavoz. Comprueba que está activo y puede acceder a tus ordenadores.',
  format: 'El altavoz no admite el formato de una canción.',
  needsFfmpeg: 'Hay que convertir una canción. Instala ffmpeg en el ordenador que controla el altavoz.',
  songUnavailable: 'Una canción no está disponible ahora.',
  stationFailed: 'No se ha podido conectar con la emisora.',
  noOutput: 'No hay salida de audio. Conecta una, o elige otra en los ajustes de ese ordenador.',
  songFailed: 'El altavoz no ha podido reproducir una canción.',
};

export const devicePicker: Texts['devicePicker'] = {
  selected: 'Seleccionado',
  playsThere: (person, song) => `${person}: ${song}`,
  nothing: 'Sin reproducción',
  soundsNow: 'Sonando ahora',
  inStep: (ms) => `Sincronizado (desfase de ${ms} ms)`,
  late: (device) => `Retardo de audio de ${device}`,
  lateBy: (ms) => `${ms} ms`,
  lateMore: '¿Oyes eco? El Bluetooth añade retardo. Mueve el control hasta que las dos habitaciones suenen a la vez.',
  playOn: (device) => `Reproducir en ${device}`,
  addTo: (device) => `Reproducir también en ${device}`,
  takeFrom: (device) => `Dejar de reproducir en ${device}`,
  control: 'Controlar',
  controlIt: (device) => `Controlar la reproducción en ${device}`,
  volumeOf: (device) => `Volumen de ${device}`,
  rename: (device) => `Cambiar el nombre de ${device}`,
  renameOrHide: (device) => `Cambiar el nombre u ocultar ${device}`,
  hide: 'Ocultar este altavoz',
  isHidden: (device) => `Se ha ocultado ${device}. Puedes volver a mostrarlo en Casa > Altavoces.`,
  noSync: 'Los altavoces UPnP, DLNA y Google Cast no pueden sonar sincronizados con otras habitaciones.',
  networkSpeakers: 'Altavoces',
  networkSpeakersMore:
    'Los amplificadores, televisores y altavoces compatibles con UPnP, DLNA o Google Cast aparecen automáticamente en la lista de dispositivos. Estos ajustes se aplican a todos.',
  discovery: 'Buscar altavoces',
  hiddenSpeakers: 'Altavoces ocultos',
  unhide: 'Mostrar',
  unhideIt: (device) => `Mostrar ${device}`,
  name: 'Nombre del dispositivo',
  save: 'Guardar',
  alone:
    'No se han encontrado más dispositivos. Abre la aplicación web en otro ordenador o móvil, o activa «Usar como altavoz» en Ajustes > Avanzado.',
  problem: (english, code) => (code && entryFor(PROBLEMS, code)) ?? `Hay un problema con este altavoz: ${english}`,
};
