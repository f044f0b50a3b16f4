import type { Texts } from '../en/types.ts';
import type { Moment } from '../shared/intl.ts';
import { common } from './common.ts';
import { number, plural } from './intl.ts';

const listed = (names: readonly string[]): string => (names.length > 0 ? ` (${names.join(', ')})` : '');
const also = (count: number, state: string): string => (count === 0 ? '' : `, ${number(count)} ${state}`);
const and = (parts: readonly string[]): string => new Intl.ListFormat('es').format(parts);

function withArticle({ text, isTime }: Moment): string {
  if (!isTime) return `el ${text}`;
  return `${text.startsWith('1:') ? 'la' : 'las'} ${text}`;
}

export const jobs: Texts['jobs'] = {
  gateway: ['Acceso web', 'Sirve la aplicación en la dirección común'],
  coordinator: ['Coordinación', 'Asigna las demás funciones'],
  music: ['Copias', 'Mantiene las canciones en varios ordenadores'],
  users: ['Personas', 'Evita que se repitan los nombres'],
  recommendations: ['Mixes', 'Crea los mixes diarios de cada persona'],
};

export const house: Texts['house'] = {
  counting: 'Comprobando tu música…',
  empty: 'Todavía no hay música en tu casa.',
  retiring: (name) => `Retirando ${name}.`,
  notRestored: 'Aún queda algo por restaurar.',
  needsAttention: 'Tu casa requiere atención.',
  allSafe: 'Tu música está a salvo.',
  noneSafe: 'Tu música aún no está a salvo.',
  someSafe: (safe, songs) =>
    `${number(safe)} de ${common.songs(songs)} ${plural(safe, { one: 'está', other: 'están' })} a salvo.`,
  reliesOn: (name, since) => `Esto incluye ${name}, que está sin conexión desde ${withArticle(since)}.`,
  reliesOnApart: (name) => `Esto incluye a ${name}, que por ahora está en otra casa.`,
  trash: 'Papelera',
  leftOut: (songs) => `${common.songs(songs)} que ya no se ${plural(songs, { one: 'comparte', other: 'comparten' })}`,
  uploads: 'Añadir música',
  on: ({ on, off, unreachable }) =>
    off + unreachable === 0
      ? `${common.computers(on)} en línea.`
      : `${number(on)} en línea${also(off, 'sin conexión')}${also(unreachable, plural(unreachable, { one: 'inaccesible', other: 'inaccesibles' }))}.`,
  listen: (people) => plural(people, { one: 'está escuchando', other: 'están escuchando' }),
  more: (count) => `${number(count)} ${plural(count, { one: 'transferencia', other: 'transferencias' })} más`,
  computers: 'Tus ordenadores',
  offSince: (time) => `Sin conexión (${time})`,
  off: 'Sin conexión',
  inPrivateHouse: 'Conectado, en una casa privada',
  inOpenHouse: 'Conectado, en una casa abierta',
  remote: 'En otra ubicación',
  unreachable: 'Inaccesible',
  quiet: 'Inactivo',
  version: (version) => `Versión ${version}`,
  noAnswer: 'No responde',
  leaving: 'Preparando su retirada',
  listens: (people) => `${people} está escuchando`,
  toOne: (name) => `a ${name}`,
  toMany: (count) => `a ${common.computers(count)}`,
  fromOne: (name) => `desde ${name}`,
  copiesFrom: (name) => `copiando desde ${name}`,
  onlyHere: 'solo aquí',
  elsewhereToo: (songs) => `${songs}, con copia en otros ordenadores`,
  keepsMore: (wanted) =>
    `Una canción está a salvo cuando tiene una copia en otro ordenador o en un disco de respaldo. El objetivo es guardar cada una en ${common.computers(wanted)}.`,
  groups: { devices: 'Dispositivos', music: 'Música', backups: 'Respaldos', other: 'Entre bastidores' },
  copies: 'Copias en tus ordenadores',
  work: 'Detalles técnicos',
  workMore: 'Si un ordenador se desconecta, otro asume sus funciones.',
  workHere: 'Cada ubicación tiene sus propias funciones. Estas son las de aquí.',
  whatIf: (name) => `¿Y si ${name} se desconecta?`,
  anotherOne: 'Otro ordenador',
  takesOver: (name, job) => `${name} asume: ${job}.`,
  nobody: (job) => `Ningún otro ordenador puede asumir: ${job}.`,
  nobodyHere: (job) => `Ningún otro ordenador de esta ubicación puede asumir: ${job}.`,
  remoteRoles: 'Su ubicación tiene sus propias funciones. Para ver quién las asumiría, abre esta página allí.',
};

export const attention: Texts['attention'] = {
  title: 'Requiere atención',
  databaseDamaged: (name) => `La base de datos de ${name} está dañada.`,
  databaseDamagedMore: 'Pueden faltar canciones, listas o «Me gusta», y los respaldos diarios están en pausa.',
  recover: 'Recuperar base de datos',
  lost: (name, date) => `${name} ha perdido cambios recientes (detectado el ${date}).`,
  lostMore: 'Su disco podría estar fallando. Revisa tus listas y que lo que hiciste privado hace poco siga siéndolo.',
  vanished: (songs, date) =>
    `El ${date} ${plural(songs, { one: 'desapareció', other: 'desaparecieron' })} ${common.songs(songs)} de tu biblioteca.`,
  vanishedMore: 'Sus archivos se eliminaron o se sacaron de las carpetas de música.',
  notBackedUp: 'No se ha encontrado ningún respaldo; busca en la papelera del sistema.',
  trashAtRisk: (songs) => `Queda poco espacio: la papelera podría perder ${common.songs(songs)} antes de tiempo.`,
  wipedTags: (songs) => `Se han borrado las etiquetas de ${common.songs(songs)}.`,
  openTrash: 'Abrir la papelera',
  copyOnly: (songs) => `No hay un original legible de ${common.songs(songs)}, solo un respaldo.`,
  filesOnRetiring: (songs) =>
    `Cuando el ordenador que se retira ya no esté, no habrá original de ${common.songs(songs)}, solo copias.`,
  leftBehind: (name, songs) => `Puede que solo ${name} tenga ${common.songs(songs)} de una casa anterior.`,
  restoreFiles: 'Restaurar como archivos',
  disk: {
    full: (name) => `El disco de ${name} está lleno, así que no se pueden guardar cambios.`,
    failing: (name) => `${name} no puede escribir en su disco, así que no se pueden guardar cambios.`,
  },
  diskAdvice: {
    full: 'Borra de ese disco los archivos que no necesites. Los cambios volverán a guardarse solos.',
    failing: 'Comprueba que el disco está conectado y no es de solo lectura. Los cambios volverán a guardarse solos.',
  },
  unreadableFolders: (name, count, folders) =>
    `${name} no puede leer ${plural(count, { one: 'una carpeta', other: `${count} carpetas` })} de música${listed(folders)}.`,
  lostSongs: (name, songs) => `${plural(songs, { one: 'Falta', other: 'Faltan' })} ${common.songs(songs)} en ${name}.`,
  lostSongsMore: 'Restaura la música o, si la has eliminado tú, muévela a la papelera.',
  ignoredSongs: (name, songs) =>
    `${name} ha dejado de compartir ${common.songs(songs)} por un archivo de exclusión. Para deshacerlo, edítalo o elimínalo.`,
  ifGone: 'Si la música se ha perdido, restáurala desde sus copias en la página de un ordenador.',
  checkFolders: 'Revisar carpetas',
  damaged: (name) => `${name} tiene archivos de música dañados o ilegibles.`,
  repair: 'Reparar archivos',
  offWithSongs: (name, songs) => `No podrás escuchar ${common.songs(songs)} hasta que enciendas ${name}.`,
  unreachableWithSongs: (name, songs) => `No podrás escuchar ${common.songs(songs)} hasta que ${name} sea accesible.`,
  showSongs: 'Ver canciones',
  loading: 'Cargando…',
  noSongList: 'No se han podido cargar las canciones.',
  more: (songs) => `Y ${number(songs)} más.`,
  copiesDisk: (name) => `El disco con las copias de ${name} está desconectado.`,
  lastSeen: (moment) => `Se vio por última vez ${moment.isTime ? 'a ' : ''}${withArticle(moment)}.`,
  dataFailed: (disk) => `No se han podido guardar las listas ni los «Me gusta» en ${disk}.`,
  dataOutranked: (disk) => `${disk} tiene listas anteriores, que al restaurar se usarían en lugar de las tuyas.`,
  dataNowhere: (disk) => `Tus listas y «Me gusta» no tienen respaldo en ${disk} ni en ningún otro disco.`,
  checkDisk: 'Revisar disco de respaldo',
  shortfall: (songs, space) => `No hay sitio para copiar ${common.songs(songs)}: faltan ${space}.`,
  makeSpace: (name) => `Hacer sitio en ${name}`,
  onlyComputer: (name) => `${name} es tu único ordenador y no tiene disco de respaldo.`,
  sameDisk: (songs) => `Hay ${common.songs(songs)} cuya copia podría estar en el mismo disco que el original.`,
  copiesOff: (songs) => `Hay ${common.songs(songs)} sin copia porque las copias están desactivadas.`,
  turnOnCopies: 'Activar copias',
  copying: (songs) => `Respaldando ${common.songs(songs)} en segundo plano.`,
  noBackup: (songs) => `Hay ${common.songs(songs)} aún sin respaldo.`,
  elsewhere: (name) =>
    `Añade un disco de respaldo o activa «Guardar copias de las canciones de otra ubicación» aquí y en ${name}.`,
  stillOpen: (names) =>
    `Tu casa es privada, pero ${and(names)} ${plural(names.length, { one: 'sigue abierto', other: 'siguen abiertos' })} a cualquiera que esté cerca.`,
  finishPrivate: 'Terminar de hacerla privada',
  notJoined: (names) => `Tu casa privada aún no incluye ${and(names)}.`,
  assumed: (name, lan) => `${name} supone que ${lan} es la red de tu casa. ¿Lo es?`,
  untrusted: (lan) => `Los dispositivos de ${lan} no pueden usar tu biblioteca.`,
  syncFailing: (name, other) => `${name} no consigue sincronizarse con ${other} y sigue intentándolo.`,
  otherVersion: (name) => `${name} usa una versión incompatible de spotify-peer.`,
  outdated: (name) => `${name} usa una versión demasiado antigua para esta casa. Actualiza spotify-peer allí.`,
  update: 'Actualiza spotify-peer en todos tus ordenadores.',
  leaving: (name) => `${name} se está retirando, así que ya no mantiene canciones a salvo.`,
  apart: (name) => `${name} pertenece a otra casa con el mismo nombre.`,
  checkingFiles: (name) =>
    `${name} ha encontrado un archivo dañado y no protege ninguna canción hasta que revise los demás.`,
  keepChecking: (name) => `Deja ${name} encendido y con sus discos conectados hasta que termine la revisión.`,
  notVerifying: (name) => `${name} no comprueba si sus archivos están dañados.`,
  missingLibraries: (names) =>
    `Ningún ordenador tiene ya ${plural(names.length, { one: 'la biblioteca', other: 'las bibliotecas' })} ${and(names)}. Vuelve a elegir ${plural(names.length, { one: 'su carpeta', other: 'sus carpetas' })} en el ordenador que tiene la música.`,
  setLibraries: 'Definir bibliotecas',
  turnOnCheck: 'Activar comprobación mensual',
  openSettings: 'Abrir ajustes',
  howToFix: 'Cómo solucionarlo',
};

export const switchOff: Texts['switchOff'] = {
  yes: (name) => `Puedes apagar ${name}. Todas las canciones seguirán disponibles.`,
  yesBut: (name, speakers) =>
    `Puedes apagar ${name}. Todas las canciones seguirán disponibles, pero no podrás usar ${plural(speakers.length, { one: 'el altavoz', other: 'los altavoces' })} ${and(speakers)}.`,
  keepOn: (name, reasons) => `No apagues ${name}: ${and(reasons)}.`,
  isLast: 'es el único ordenador en línea',
  songs: (songs) => `${plural(songs, { one: 'faltaría', other: 'faltarían' })} ${common.songs(songs)}`,
  alarms: (alarms) => plural(alarms, { one: 'no sonaría 1 alarma', other: `no sonarían ${number(alarms)} alarmas` }),
  interrupts: (people) => `se interrumpiría la música de ${and(people)}`,
  scanning: 'todavía está leyendo sus carpetas de música',
  checking: (name) => `Comprobando ${name}…`,
  songsOnly: (name) =>
    `Sin ${name} no faltaría ninguna canción, pero no se han podido comprobar sus altavoces ni sus alarmas.`,
  unreachable: (name) => `${name} está en línea, pero no se puede comprobar desde aquí.`,
  isOff: (name) => `${name} está sin conexión, y no falta ninguna canción por ello.`,
  isMissed: (name, songs) =>
    `${name} está sin conexión, así que ${plural(songs, { one: 'falta', other: 'faltan' })} ${common.songs(songs)}.`,
  yourSong: 'Tu canción seguirá sonando desde otro ordenador.',
  songOf: (person) => `La canción de ${person} seguirá sonando desde otro ordenador.`,
  browserOn: (person, name) => `Parece que ${person} está escuchando en un navegador del propio ${name}.`,
};

export const demo: Texts['demo'] = {
  title: 'Demostración',
  start: 'Mira qué pasa cuando un ordenador falla en mitad de una canción.',
  play: 'Reproducir una canción',
  comesFrom: (name) => `Tu canción llega desde ${name}. Detenlo sin avisar y sigue escuchando.`,
  waiting: (name) => `Esperando a que las canciones de ${name} tengan copia…`,
  crash: (name) => `Provocar un fallo en ${name}`,
  hasCrashed: (name) => `${name} ha fallado. Mira cómo los demás asumen sus funciones.`,
  restart: (name) => `Reiniciar ${name}`,
  silent: 'no responde',
  electing: 'Eligiendo…',
  assigning: 'Asignando…',
  was: (name) => `antes ${name}`,
};
