// Text for the Storage and copies section of Settings.
import { common } from '../../i18n/common.ts';
import { inLanguage } from '../../i18n/language.ts';

const copiesEn = {
  title: 'Storage and copies',
  more: 'This computer keeps copies of songs from your other computers, so you can play them when those are offline.',
  used: (used: string, all: string): string => `${used} of ${all} used.`,
  whenFull: 'When space runs out, songs with the most copies are removed first.',
  space: 'Space used for copies',
  wanted: 'Keep each song on',
  wantedIs: (computers: number): string => `The goal is to keep each song ${common.keptOn(computers)}.`,
  single: '1 computer (no copies)',
  done: 'No copies are waiting to be made.',
  toDo: (songs: number): string => `${common.songs(songs)} still to copy. Copying runs in the background.`,
  tooFew: (computers: number): string =>
    `Only ${common.computers(computers)} ${computers === 1 ? 'is' : 'are'} online. Start spotify-peer on another one to keep more copies.`,
  missing: (songs: number): string => `${common.songs(songs)} unavailable: no online computer has a copy.`,
};
export const copies = inLanguage({
  en: copiesEn,
  es: {
    title: 'Almacenamiento y copias',
    more: 'Este ordenador guarda copias de las canciones de los demás para que puedas escucharlas cuando estén sin conexión.',
    used: (used, all) => `${used} de ${all} en uso.`,
    whenFull: 'Cuando se agota el espacio, se eliminan primero las canciones con más copias.',
    space: 'Espacio usado por las copias',
    wanted: 'Guardar cada canción en',
    wantedIs: (computers) => `El objetivo es guardar cada canción ${common.keptOn(computers)}.`,
    single: '1 ordenador (sin copias)',
    done: 'No hay copias pendientes.',
    toDo: (songs) => `Pendiente de copiar: ${common.songs(songs)}. Las copias se hacen en segundo plano.`,
    tooFew: (computers) =>
      `Solo hay ${common.computers(computers)} en línea. Inicia spotify-peer en otro para guardar más copias.`,
    missing: (songs) => `Sin acceso a ${common.songs(songs)}: ningún ordenador en línea tiene una copia.`,
  } satisfies typeof copiesEn,
});
