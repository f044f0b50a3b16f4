// Texts about devices: what they are called, and where the music sounds.
import { inLanguage } from '../i18n/language.ts';

const en = {
  title: 'Connect to a device',
  thisOne: 'This device',
  of: { computer: 'computer', phone: 'phone', tablet: 'tablet', speaker: 'speaker' },
  ofPerson: (person: string, type: string): string => `${person}’s ${type}`,
  on: (device: string): string => `on ${device}`,
  hereAndOn: (device: string): string => `here and on ${device}`,
  other: 'another device',
  andMore: (device: string, others: string): string => `${device} and ${others} more`,
  playsThere: (person: string, song: string): string => `${person}: ${song}`,
  nothing: 'Not playing',
  soundsNow: 'Now playing',
  inStep: (ms: string): string => `In sync (within ${ms} ms)`,
  late: (device: string): string => `Audio delay for ${device}`,
  lateBy: (ms: string): string => `${ms} ms`,
  lateMore: 'Hearing an echo? Bluetooth adds a delay. Adjust the slider until both rooms are in sync.',
  playOn: (device: string): string => `Play on ${device}`,
  addTo: (device: string): string => `Also play on ${device}`,
  takeFrom: (device: string): string => `Stop playing on ${device}`,
  control: 'Control',
  controlIt: (device: string): string => `Control playback on ${device}`,
  volumeOf: (device: string): string => `Volume on ${device}`,
  rename: (device: string): string => `Rename ${device}`,
  name: 'Device name',
  save: 'Save',
  alone:
    'No other devices found. Open the web app on another computer or phone, or turn on “Use as a speaker” in Settings on a computer with speakers.',
  pressPlay: (person: string): string =>
    `${person} wants to play music on this device. Press play once to allow sound in this browser.`,
  taken: (person: string, device: string): string =>
    `${person} is now playing music on ${device}. Your music is paused.`,
};
export const devices = inLanguage({
  en,
  es: {
    title: 'Conectar a un dispositivo',
    thisOne: 'Este dispositivo',
    of: { computer: 'ordenador', phone: 'móvil', tablet: 'tableta', speaker: 'altavoz' },
    ofPerson: (person, type) => `${type} de ${person}`,
    on: (device) => `en ${device}`,
    hereAndOn: (device) => `aquí y en ${device}`,
    other: 'otro dispositivo',
    andMore: (device, others) => `${device} y ${others} más`,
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
    name: 'Nombre del dispositivo',
    save: 'Guardar',
    alone:
      'No se han encontrado más dispositivos. Abre la aplicación web en otro ordenador o móvil, o activa «Usar como altavoz» en los Ajustes de un ordenador con altavoces.',
    pressPlay: (person) =>
      `${person} quiere poner música en este dispositivo. Pulsa reproducir una vez para permitir el sonido en este navegador.`,
    taken: (person, device) => `${person} está poniendo música en ${device}. La tuya está en pausa.`,
  } satisfies typeof en,
});
