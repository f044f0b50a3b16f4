// Text for checking and repairing files.
import type { RepairFailure } from '../../lib/api/recovery.ts';
import { inLanguage, number } from '../i18n/language.ts';

const files = (count: number): string => (count === 1 ? '1 file' : `${number(count)} files`);
const archivos = (count: number): string => (count === 1 ? '1 archivo' : `${number(count)} archivos`);

const en = {
  title: 'Damaged files',
  notChecked: (computer: string): string => `The files on ${computer} haven’t had a full check yet.`,
  checked: (computer: string, date: string): string => `The files on ${computer} were last checked on ${date}.`,
  damaged: (count: number): string => `${files(count)} ${count === 1 ? 'is' : 'are'} damaged:`,
  more: (count: number): string => `And ${number(count)} more.`,
  deliberate: 'If you changed the audio on purpose, as with mp3gain, keep your changes with:',
  check: 'Check now',
  running: 'Checking files',
  progress: (done: number, total: number): string => `Checked ${number(done)} of ${files(total)}`,
  cancel: 'Cancel',
  repair: 'Repair',
  repairTitle: (count: number): string => `Repair ${files(count)}?`,
  repairMore: 'Each file is replaced with a good copy. The damaged one stays beside it, with the ending “.damaged”.',
  intact: (count: number): string => `No damage was found in ${files(count)}.`,
  repaired: (count: number): string => `Repaired ${files(count)}.`,
  replaced: (count: number): string => `Damaged copies downloaded again: ${number(count)}.`,
  unreadable: (count: number): string => `Couldn’t read ${files(count)}.`,
  cancelled: 'The check was cancelled.',
  failed: (why: string): string => `The check stopped: ${why}.`,
  damagedCopy: 'The copy is damaged. It will be replaced when a computer that has the song is online.',
  failures: {
    'no-copy': 'No good copy was found. Replace the file from a backup.',
    offline: 'The good copy is on an offline computer. Turn it on, then try again.',
    'disk-full': 'The music disk is full.',
    unwritable: 'Can’t write to the music folder.',
  } satisfies Record<RepairFailure, string>,
};

const es: typeof en = {
  title: 'Archivos dañados',
  notChecked: (computer) => `Todavía no se han comprobado todos los archivos de ${computer}.`,
  checked: (computer, date) => `Los archivos de ${computer} se comprobaron por última vez el ${date}.`,
  damaged: (count) => `Hay ${archivos(count)} ${count === 1 ? 'dañado' : 'dañados'}:`,
  more: (count) => `Y ${number(count)} más.`,
  deliberate: 'Si cambiaste el audio a propósito, por ejemplo con mp3gain, conserva los cambios con:',
  check: 'Comprobar ahora',
  running: 'Comprobando archivos',
  progress: (done, total) => `Comprobados: ${number(done)} de ${archivos(total)}`,
  cancel: 'Cancelar',
  repair: 'Reparar',
  repairTitle: (count) => `¿Reparar ${archivos(count)}?`,
  repairMore:
    'Cada archivo se sustituye por una copia correcta. El dañado se conserva al lado, terminado en «.damaged».',
  intact: (count) => `No se han encontrado daños en ${archivos(count)}.`,
  repaired: (count) => `Archivos reparados: ${number(count)}.`,
  replaced: (count) => `Copias dañadas descargadas de nuevo: ${number(count)}.`,
  unreadable: (count) => `Archivos que no se han podido leer: ${number(count)}.`,
  cancelled: 'Se ha cancelado la comprobación.',
  failed: (why) => `La comprobación se ha detenido (${why}).`,
  damagedCopy: 'La copia está dañada. Se sustituirá cuando haya en línea un ordenador con la canción.',
  failures: {
    'no-copy': 'No se ha encontrado ninguna copia correcta. Recupera el archivo de una copia de seguridad.',
    offline: 'La copia correcta está en un ordenador sin conexión. Enciéndelo y vuelve a intentarlo.',
    'disk-full': 'El disco de música está lleno.',
    unwritable: 'No se puede escribir en la carpeta de música.',
  },
};

export const words = inLanguage({ en, es });
