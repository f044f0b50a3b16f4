import type { Texts } from '../en/types.ts';
import { common } from './common.ts';
import { number, plural } from './intl.ts';

export const copies: Texts['copies'] = {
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
  protection: {
    summary: (safe, songs, playable) =>
      `Canciones protegidas: ${number(safe)} de ${number(songs)}. Disponibles ahora: ${number(playable)}.`,
    offline: (computer, date) => `Se incluye ${computer}, visto por última vez el ${date}.`,
    withoutSpare: (songs) => `Hay ${common.songs(songs)} en más de un ordenador, aún sin copia de reserva.`,
    sameDisk: (songs) => `Hay ${common.songs(songs)} cuya copia podría estar en el mismo disco o servidor.`,
    offer:
      'Para añadir un disco de respaldo, elígelo como ubicación de las copias en Ajustes y activa la copia completa.',
    unplugged: (date) => `El disco de respaldo está desconectado; se vio por última vez el ${date}.`,
    overdue: (date) => `El disco de respaldo no se conecta desde el ${date}, así que ya no cuenta. Conéctalo.`,
    ownDisk: 'Las copias parecen estar en el mismo disco que la música y se perderán si falla. Elige otro disco.',
    onlyThere: (songs) =>
      `El disco desconectado tiene la última copia de ${common.songs(songs)}. Conéctalo antes de cambiar la ubicación.`,
  },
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
  fullCopyDone: 'La copia está completa.',
  offsite: 'Guardar una copia en la otra casa',
  offsiteMore:
    'Normalmente, las copias no salen de cada casa. Para tener una copia de seguridad externa, activa esta opción en el ordenador que deba guardarla.',
  offsiteSwitch: 'Guardar las canciones de la otra casa en este ordenador',
  offsiteLimit: 'Límite de velocidad (Mbit/s)',
  offsiteLimitMore: 'El límite no afecta a la reproducción ni a la música guardada sin conexión.',
  offsiteNoHome: 'No hay ningún ordenador en línea en otra casa.',
  offsiteNeeds: (space) => `Necesita ${space} más.`,
  offsiteNoSongs: 'La otra casa no tiene canciones propias.',
  offsiteDone: (songs) => `La copia de seguridad está completa: ${common.songs(songs)}.`,
  offsiteOffline: 'Esperando a un ordenador sin conexión.',
  offsiteNoSpace: 'No hay espacio para el resto. Sube el límite para copias o elige un disco más grande.',
  offsiteOurs: (copied, songs) =>
    `Canciones de esta casa que también están en un ordenador en línea de otro lugar: ${number(copied)} de ${number(songs)}.`,
  lowerTitle: '¿Usar menos espacio?',
  lowerMore: 'Puede que se borren definitivamente las últimas copias de canciones eliminadas recientemente.',
  lower: 'Continuar',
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
  obstacles: {
    offline: 'Esperando a un ordenador sin conexión',
    'no-space': 'No hay espacio para el resto',
    incomplete: 'El resto no está en tu biblioteca',
  },
  remove: 'Quitar',
};

export const folders: Texts['folders'] = {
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
    plural(count, {
      one: 'No se puede compartir 1 archivo o carpeta',
      other: `No se pueden compartir ${number(count)} archivos o carpetas`,
    }),
  others: (count) => `Y ${number(count)} más. Para verlos todos, ejecuta:`,
  leftOut: (count) => plural(count, { one: '1 carpeta excluida', other: `${number(count)} carpetas excluidas` }),
  newlyLeftOut: (songs) =>
    `Hay carpetas recién excluidas, con ${common.songs(songs)}. Para compartirlas, abre Ajustes en su ordenador.`,
  share: 'Compartir',
  shareTitle: '¿Compartir esta carpeta?',
  shareMore: (folder) => `Todas las personas que usan tu biblioteca podrán reproducir el audio de ${folder}.`,
  add: 'Añadir carpeta',
  rescan: 'Volver a analizar',
  rescanned: 'Carpetas comprobadas',
  unavailable: () => 'No se puede leer esta carpeta. Comprueba que su disco está conectado.',
  remove: 'Quitar',
  removeOne: (folder) => `Quitar ${folder}`,
  removeTitle: '¿Quitar esta carpeta?',
  removeMore: (folder) =>
    `Las canciones que solo estén en ${folder} desaparecerán de la biblioteca para todos. Tus archivos no se eliminarán. Durante un máximo de 30 días, todos podrán ver los títulos en Recuperación y los demás ordenadores conservarán sus copias. Para eliminarlas antes, vacía allí la papelera.`,
};
