// Text for the Music folders section of Settings.
import { common } from '../../i18n/common.ts';
import { inLanguage, number } from '../../i18n/language.ts';
import { COMMAND } from '../../../lib/command.ts';

const foldersEn = {
  title: 'Music folders',
  more: (name: string): string => `On ${name}, the computer you’re connected to. Your files are never modified.`,
  shared: (songs: number): string => `Sharing ${common.songs(songs)}.`,
  reading: (done: string, total: string): string =>
    `Scanning: ${done} of about ${total} files. You can start listening now.`,
  looking: 'Checking for new files. You can start listening now.',
  progress: 'Scan progress',
  allFine: 'No problems found.',
  listened: (done: string, total: string): string => `Analysed ${done} of ${total} songs for recommendations.`,
  resting: {
    music: 'Paused while music is playing.',
    busy: 'Paused while this computer is busy.',
    battery: 'Paused until this computer is plugged in.',
  },
  problems: (count: number): string =>
    count === 1 ? '1 file or folder can’t be shared' : `${number(count)} files or folders can’t be shared`,
  others: (count: number): string => `And ${number(count)} more. To see them all, run:`,
  add: 'To add a folder, restart spotify-peer and list all your folders:',
  addCommand: `${COMMAND} start ~/Music ~/Downloads`,
};
export const folders = inLanguage({
  en: foldersEn,
  es: {
    title: 'Carpetas de música',
    more: (name) => `En ${name}, el ordenador al que te has conectado. Tus archivos nunca se modifican.`,
    shared: (songs) => `Compartiendo ${common.songs(songs)}.`,
    reading: (done, total) => `Analizando: ${done} de unos ${total} archivos. Ya puedes empezar a escuchar.`,
    looking: 'Buscando archivos nuevos. Ya puedes empezar a escuchar.',
    progress: 'Progreso del análisis',
    allFine: 'No se han encontrado problemas.',
    listened: (done, total) => `Se han analizado ${done} de ${total} canciones para las recomendaciones.`,
    resting: {
      music: 'En pausa mientras suena música.',
      busy: 'En pausa mientras este ordenador está ocupado.',
      battery: 'En pausa hasta que se enchufe este ordenador.',
    },
    problems: (count) =>
      count === 1
        ? 'No se puede compartir 1 archivo o carpeta'
        : `No se pueden compartir ${number(count)} archivos o carpetas`,
    others: (count) => `Y ${number(count)} más. Para verlos todos, ejecuta:`,
    add: 'Para añadir una carpeta, reinicia spotify-peer indicando todas tus carpetas:',
    addCommand: `${COMMAND} start ~/Música ~/Descargas`,
  } satisfies typeof foldersEn,
});
