// Text for the Music folders section of Settings.
import { common } from '../../i18n/common.ts';
import { inLanguage, number } from '../../i18n/language.ts';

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
  add: 'Add folder',
  rescan: 'Rescan',
  rescanned: 'Folders checked for changes',
  unavailable: (reason: string): string => `This folder ${reason}.`,
  remove: 'Remove',
  removeOne: (folder: string): string => `Remove ${folder}`,
  removeTitle: 'Remove this folder?',
  removeMore: (folder: string): string =>
    `Songs that are only in ${folder} will leave the library for everyone. Your files won’t be deleted. For up to 30 days, everyone can still see the titles under Recovery, and other computers keep their copies. To delete those sooner, empty the trash there.`,
  logIn: (computer: string): string =>
    `To choose folders, open spotify-peer from the app menu on ${computer}. If it isn’t listed, run this there and open the link it prints:`,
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
    add: 'Añadir carpeta',
    rescan: 'Volver a analizar',
    rescanned: 'Carpetas comprobadas',
    unavailable: () => 'No se puede leer esta carpeta. Comprueba que su disco está conectado.',
    remove: 'Quitar',
    removeOne: (folder) => `Quitar ${folder}`,
    removeTitle: '¿Quitar esta carpeta?',
    removeMore: (folder) =>
      `Las canciones que solo estén en ${folder} desaparecerán de la biblioteca para todos. Tus archivos no se eliminarán. Durante un máximo de 30 días, todos podrán ver los títulos en Recuperación y los demás ordenadores conservarán sus copias. Para eliminarlas antes, vacía allí la papelera.`,
    logIn: (computer) =>
      `Para elegir carpetas, abre spotify-peer desde el menú de aplicaciones de ${computer}. Si no está, ejecuta allí este comando y abre el enlace que aparece:`,
  } satisfies typeof foldersEn,
});
