import type { UnreadableCause } from '../../../lib/api/computer.ts';
import { entryFor, type Known } from '../../../lib/api/later-values.ts';
import type { Texts } from '../en/types.ts';
import { common } from './common.ts';
import { number, plural } from './intl.ts';

export const copies: Texts['copies'] = {
  title: 'Copias y disco de respaldo',
  used: (used, all) => `${used} de ${all} en uso.`,
  space: 'Espacio usado por las copias',
  wanted: 'Guardar cada canción en',
  changeWanted: 'Elegir cuántos ordenadores guardan cada canción',
  single: '1 ordenador (sin copias)',
  toDo: (songs) => `Pendiente de copiar: ${common.songs(songs)}.`,
  protection: {
    summary: (safe, songs, playable) =>
      `Canciones a salvo: ${number(safe)} de ${number(songs)}. Disponibles ahora: ${number(playable)}.`,
    withoutSpare: (songs) => `Hay ${common.songs(songs)} en más de un ordenador, pero solo como archivos originales.`,
    sameDisk: (songs) => `Hay ${common.songs(songs)} cuya copia podría estar en el mismo disco o servidor.`,
  },
  shortfall: (songs, space) => `No hay sitio para copiar ${common.songs(songs)}: faltan ${space}.`,
  priority: 'Primero se copian las canciones que gustan, están en listas o se han escuchado.',
  raiseLimit: (computer, limit) => `En ${computer}, sube el límite para copias a ${limit}.`,
  largerDisk: (computer, space) =>
    `En ${computer}, mueve las copias a un disco con ${space} más de espacio libre y sube el límite.`,
  restartOlder: (computer) => `Reinicia spotify-peer en ${computer} con un valor mayor de --cache.`,
  limit: 'Límite para copias (GB)',
  save: 'Guardar',
  fullCopy: 'Guardar una copia de cada canción',
  fullCopyMore: (space, free) => `Necesita ${space} más. El disco tiene ${free} libres.`,
  fullCopyProgress: (here, songs, space) => `Copiado: ${number(here)} de ${common.songs(songs)}; faltan ${space}.`,
  fullCopyNoSpace: 'El disco no tiene espacio libre suficiente para el resto.',
  fullCopyDone: 'Se han copiado todas las canciones.',
  offsiteSwitch: 'Guardar copias de las canciones de otra ubicación',
  offsiteLimit: 'Límite de velocidad (Mbit/s)',
  offsiteNoHome: 'No hay ningún ordenador en línea en otra ubicación.',
  offsiteNeeds: (space) => `Necesita ${space} más.`,
  offsiteNoSongs: 'La otra ubicación no tiene canciones propias.',
  offsiteDone: (songs) => `Todo copiado: ${common.songs(songs)}.`,
  offsiteOffline: 'Esperando a un ordenador sin conexión.',
  offsiteNoSpace: 'No hay espacio para el resto. Sube el límite para copias o elige un disco más grande.',
  offsiteOurs: (copied, songs) =>
    `Canciones de aquí con una copia en línea en otra ubicación: ${number(copied)} de ${number(songs)}.`,
  lowerTitle: '¿Usar menos espacio?',
  lowerMore: 'Puede que se borren definitivamente las últimas copias de canciones de la papelera.',
  lower: 'Continuar',
  location: 'Carpeta para copias',
  disk: 'Disco de respaldo',
  updateDisks: 'Mantener al día los discos de respaldo',
  locationTitle: 'Dónde guardar las copias',
  folder: 'Carpeta',
  folderMore:
    'Escribe la ruta completa de una carpeta, por ejemplo en un disco externo. Déjala vacía para usar la predeterminada.',
  move: 'Mover las copias',
  moving: 'Moviendo…',
  folderMissing: 'No se encuentra esta carpeta. Conecta su disco para usar las copias que contiene.',
  pinnedMore: (computer) => `También puedes guardar álbumes y listas en ${computer}.`,
  findToPin: 'Buscar un álbum o una lista',
  pin: 'Guardar copia',
  pinLikes: 'Guardar una copia de las canciones que me gustan',
  likesOf: (person) => `Canciones que le gustan a ${person}`,
  downloaded: (done, songs) => `Copiadas: ${number(done)} de ${common.songs(songs)}`,
  obstacles: {
    offline: 'Esperando a un ordenador sin conexión',
    'no-space': 'No hay espacio para el resto',
    incomplete: 'El resto no está en tu biblioteca',
  },
  remove: 'Quitar',
  on: (computer) => `Copias en ${computer}`,
};

const ALLOW_ON_MAC = '. Da permiso a node, o a la app que lo inicia, en Ajustes del Sistema > Privacidad y seguridad';
const CAUSES: Record<Known<UnreadableCause>, string> = {
  permission: ' (permiso denegado)',
  'macos-media': `${ALLOW_ON_MAC} > Multimedia y Apple Music`,
  'macos-files': `${ALLOW_ON_MAC} > Archivos y carpetas, Multimedia y Apple Music o Acceso total al disco`,
  'disk-error': ' (error del disco)',
  'not-responding': '. Su disco o servidor no responde',
  unavailable: '. Comprueba que su disco está conectado',
};

export const folders: Texts['folders'] = {
  notBackedUp: (files, computer) =>
    `Hay ${number(files)} ${files === 1 ? 'archivo' : 'archivos'} más sin respaldo en las carpetas de música de ${computer}`,
  title: 'Carpetas de música',
  shared: (computer, songs) => `${computer} comparte ${common.songs(songs)}.`,
  reading: (done, total) => `Analizando: ${done} de unos ${total} archivos. Ya puedes empezar a escuchar.`,
  looking: 'Buscando archivos nuevos. Ya puedes empezar a escuchar.',
  timeLeft: (time) => `Tiempo restante: ${time} aprox.`,
  progress: 'Progreso del análisis',
  listened: (done, total) => `Se han analizado ${done} de ${total} canciones para las recomendaciones.`,
  unmeasured: (count) => `Falta medir el volumen de ${count}.`,
  resting: {
    music: () => 'En pausa mientras suena música.',
    busy: (computer) => `En pausa mientras ${computer} está ocupado.`,
    battery: (computer) => `En pausa hasta que se enchufe ${computer}.`,
    scan: () => 'Esperando a que termine la búsqueda de música.',
    ffmpeg: () => 'Esperando a un ordenador con ffmpeg.',
    others: () => 'Esperando a otro ordenador o a un disco.',
  },
  problems: (count) =>
    plural(count, {
      one: 'No se puede compartir 1 archivo o carpeta',
      other: `No se pueden compartir ${number(count)} archivos o carpetas`,
    }),
  others: (count) => `Y ${number(count)} más. Para verlos todos, ejecuta:`,
  leftOut: (count) => plural(count, { one: '1 carpeta excluida', other: `${number(count)} carpetas excluidas` }),
  newlyLeftOut: (songs) =>
    `Has dejado de compartir ${common.songs(songs)}. No se ha eliminado ningún archivo. Para deshacerlo, revisa tus [carpetas de música].`,
  lost: (songs) => `${plural(songs, { one: 'Falta', other: 'Faltan' })} ${common.songs(songs)}`,
  lostMore: 'Las canciones que faltan siguen en tu biblioteca, y sus copias se conservan.',
  restoreLost: 'Restaurar',
  trashLost: 'Mover a la papelera',
  trashLostTitle: '¿Mover a la papelera las canciones que faltan?',
  trashLostMore: (folder) =>
    `Las canciones que faltan en ${folder} saldrán de tu biblioteca. Sus copias se eliminarán a los 30 días.`,
  share: 'Compartir',
  shareTitle: '¿Compartir esta carpeta?',
  shareMore: (folder) => `Todas las personas que usan tu biblioteca podrán reproducir el audio de ${folder}.`,
  add: 'Añadir carpeta',
  rescan: 'Volver a analizar',
  rescanned: 'Carpetas comprobadas',
  unavailable: (_reason, cause = 'unavailable') => `No se puede leer esta carpeta${entryFor(CAUSES, cause) ?? ''}.`,
  unreadable: (count, computer) =>
    `${computer} no puede leer ${plural(count, { one: '1 carpeta', other: `${number(count)} carpetas` })}.`,
  remove: 'Quitar',
  removeOne: (folder) => `Quitar ${folder}`,
  removeTitle: '¿Quitar esta carpeta?',
  removeMore: (folder) =>
    `Las canciones que solo estén en ${folder} desaparecerán de la biblioteca para todos, salvo que falten sus archivos. Tus archivos no se eliminarán. Durante un máximo de 30 días, todos podrán ver los títulos en la papelera y los demás ordenadores conservarán sus copias. Para eliminarlas antes, vacía la papelera.`,
  inBackup: 'Está dentro de un respaldo, que no se actualiza mientras compartas esta carpeta',
  removeUploads: 'Las subidas van a esta carpeta, así que este ordenador dejará de aceptarlas.',
  removeInBackup: (folder) =>
    `Las canciones que solo estén en ${folder} desaparecerán de la biblioteca para todos. Seguirán en el respaldo, desde el que puedes restaurarlas.`,
  show: 'Mostrar nombres de carpetas y archivos',
  showMore: 'Todos podrán explorarla. Sin etiquetas, la ruta siempre da títulos y series.',
  libraries: 'Bibliotecas',
  librariesMore: 'Separa una carpeta, como Niños o Navidad, del resto de tu música.',
  makeLibrary: 'Crear una biblioteca',
  chooseFolder: 'Elegir esta carpeta',
  libraryName: 'Nombre de la biblioteca',
  libraryNameMore: 'Todos en tu casa verán este nombre. Las carpetas con el mismo nombre forman una sola biblioteca.',
  saveLibrary: 'Guardar',
  undoLibrary: 'Deshacer biblioteca',
  endLibrary: '¿Deshacer esta biblioteca?',
  forUploads: 'Carpeta de música para subidas',
};
