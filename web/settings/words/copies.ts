// Text for the Storage and copies section of Settings.
import { common } from '../../i18n/common.ts';
import { inLanguage, number } from '../../i18n/language.ts';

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
  protected: (safe: number, songs: number): string =>
    `${number(safe)} of ${common.songs(songs)} protected on at least two online computers.`,
  shortfall: (songs: number, space: string): string =>
    `${common.songs(songs)} can’t be copied: ${space} more space is needed.`,
  priority: 'Liked, listed and played songs are copied first.',
  raiseLimit: (computer: string, limit: string): string =>
    `On ${computer}, raise the limit for copies to ${limit} in Settings.`,
  largerDisk: (computer: string, space: string): string =>
    `On ${computer}, move the copies to a disk with ${space} more free space, and raise the limit in Settings.`,
  restartOlder: (computer: string): string => `Restart spotify-peer on ${computer} with a larger --cache.`,
  limit: 'Limit for copies (GB)',
  save: 'Save',
  fullCopy: 'Keep a full copy of the library on this computer',
  fullCopyMore: (space: string, free: string): string => `Needs another ${space}. The disk has ${free} free.`,
  fullCopyProgress: (here: number, songs: number, space: string): string =>
    `${number(here)} of ${common.songs(songs)} on this computer, with ${space} to go.`,
  fullCopyNoSpace: 'The disk doesn’t have enough free space for the rest.',
  fullCopyDone: 'Every song is on this computer.',
  location: 'Location',
  change: 'Change',
  locationTitle: 'Where to store copies',
  folder: 'Folder',
  folderMore: 'Enter the full path of a folder, for example on an external disk. Leave it empty for the default.',
  move: 'Move copies',
  moving: 'Moving…',
  folderMissing: 'This folder is missing. Connect its disk to use the copies on it.',
  pinned: 'Available offline on this computer',
  pinnedMore: 'To add an album or a playlist, open its menu and choose “Keep on …”.',
  pinLikes: 'Keep my Liked Songs on this computer',
  likesOf: (person: string): string => `${person}’s Liked Songs`,
  downloaded: (done: number, songs: number): string => `${number(done)} of ${common.songs(songs)} downloaded`,
  obstacles: { offline: 'Waiting for an offline computer', 'no-space': 'Not enough space for the rest' },
  remove: 'Remove',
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
    protected: (safe, songs) =>
      `Con copia en al menos dos ordenadores en línea: ${number(safe)} de ${common.songs(songs)}.`,
    shortfall: (songs, space) => `No hay sitio para copiar ${common.songs(songs)}: faltan ${space}.`,
    priority: 'Primero se copian las canciones que gustan, están en listas o se han escuchado.',
    raiseLimit: (computer, limit) => `En ${computer}, sube el límite para copias a ${limit} en Ajustes.`,
    largerDisk: (computer, space) =>
      `En ${computer}, mueve las copias a un disco con ${space} más de espacio libre y sube el límite en Ajustes.`,
    restartOlder: (computer) => `Reinicia spotify-peer en ${computer} con un valor mayor de --cache.`,
    limit: 'Límite para copias (GB)',
    save: 'Guardar',
    fullCopy: 'Guardar una copia completa de la biblioteca en este ordenador',
    fullCopyMore: (space, free) => `Necesita ${space} más. El disco tiene ${free} libres.`,
    fullCopyProgress: (here, songs, space) =>
      `${number(here)} de ${common.songs(songs)} en este ordenador; faltan ${space}.`,
    fullCopyNoSpace: 'El disco no tiene espacio libre suficiente para el resto.',
    fullCopyDone: 'Todas las canciones están en este ordenador.',
    location: 'Ubicación',
    change: 'Cambiar',
    locationTitle: 'Dónde guardar las copias',
    folder: 'Carpeta',
    folderMore:
      'Escribe la ruta completa de una carpeta, por ejemplo en un disco externo. Déjala vacía para usar la predeterminada.',
    move: 'Mover las copias',
    moving: 'Moviendo…',
    folderMissing: 'No se encuentra esta carpeta. Conecta su disco para usar las copias que contiene.',
    pinned: 'Disponible sin conexión en este ordenador',
    pinnedMore: 'Para añadir un álbum o una lista, abre su menú y elige «Guardar en…».',
    pinLikes: 'Guardar las canciones que me gustan en este ordenador',
    likesOf: (person) => `Canciones que le gustan a ${person}`,
    downloaded: (done, songs) => `Descargadas: ${number(done)} de ${common.songs(songs)}`,
    obstacles: { offline: 'Esperando a un ordenador sin conexión', 'no-space': 'No hay espacio para el resto' },
    remove: 'Quitar',
  } satisfies typeof copiesEn,
});
