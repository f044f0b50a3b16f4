import type { Texts } from '../en/types.ts';
import { common } from './common.ts';
import { number, plural } from './intl.ts';

const listed = (names: readonly string[]): string => (names.length > 0 ? ` (${names.join(', ')})` : '');
const also = (count: number, state: string): string => (count === 0 ? '' : `, ${number(count)} ${state}`);

export const jobs: Texts['jobs'] = {
  gateway: ['Acceso web', 'Sirve la aplicación en la dirección común'],
  coordinator: ['Coordinación', 'Asigna las demás funciones'],
  music: ['Copias', 'Mantiene las canciones en varios ordenadores'],
  users: ['Cuentas', 'Evita nombres de cuenta repetidos'],
  recommendations: ['Mixes', 'Crea los mixes diarios de cada persona'],
};

export const house: Texts['house'] = {
  on: ({ on, off, unreachable }) =>
    off + unreachable === 0
      ? `${common.computers(on)} en línea.`
      : `${number(on)} en línea${also(off, 'sin conexión')}${also(unreachable, plural(unreachable, { one: 'inaccesible', other: 'inaccesibles' }))}.`,
  invite: 'Invitar a una persona',
  trash: 'Papelera',
  uploads: 'Subidas',
  nothingLost: 'Toda la música disponible.',
  away: (songs) => `${common.songs(songs)} no ${plural(songs, { one: 'disponible', other: 'disponibles' })}.`,
  awayMore: 'Solo están en ordenadores sin conexión. Enciéndelos para volver a escucharlas.',
  awayUnreachable: 'Solo están en ordenadores sin conexión o inaccesibles desde aquí.',
  awayElsewhere: 'Ahora mismo no están en ninguno de tus ordenadores.',
  listen: (people) => plural(people, { one: 'está escuchando', other: 'están escuchando' }),
  explain:
    'Cada ventana es un ordenador y se ilumina cuando alguien está escuchando en él. Las líneas muestran la música que viaja entre ordenadores.',
  aSong: 'Transmitiendo una canción',
  aCopy: 'Copiando una canción',
  more: (count) => `${number(count)} transferencias más`,
  hint: 'Elige una ventana para ver qué pasaría sin ese ordenador. La simulación no apaga nada.',
  rooms: 'Tus ordenadores',
  here: 'Estás aquí',
  offSince: (time) => `Sin conexión (${time})`,
  off: 'Sin conexión',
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
  whatIf: (name) => `¿Y si ${name} se desconecta?`,
  safe: 'No faltaría ninguna canción',
  wait: (songs) =>
    plural(songs, {
      one: '1 canción solo está en este ordenador',
      other: `${common.songs(songs)} solo están en este ordenador`,
    }),
  copying: 'Se están copiando canciones a otros ordenadores.',
  noCopies: 'No se están haciendo copias. Puede que los demás ordenadores estén llenos o sin conexión.',
  isOff: 'Este ordenador está sin conexión',
  isUnreachable: 'Este ordenador está en línea, pero no es accesible desde aquí',
  noneMissing: 'Todas sus canciones siguen disponibles.',
  missingWithout: (songs) => `Sin él, deja de haber acceso a ${songs}.`,
  yourSong: (name) => `Tu canción sigue sonando desde ${name}.`,
  songOf: (person, name) => `La canción de ${person} sigue sonando desde ${name}.`,
  another: 'otro ordenador',
  anotherOne: 'Otro ordenador',
  youSilent: 'Tu música se detiene.',
  silent: (person) => `La música de ${person} se detiene.`,
  takesOver: (name, job) => `${name} asume: ${job}.`,
  nobody: (job) => `Ningún otro ordenador puede asumir: ${job}.`,
  nobodyHere: (job) => `Ningún otro ordenador de esta ubicación puede asumir: ${job}.`,
  remoteRoles: 'Su ubicación tiene sus propias funciones. Para ver quién las asumiría, abre esta página allí.',
  lastOne: 'Es el único ordenador en línea, así que se detendría toda la música.',
  nobodyNotices: 'Nadie lo notaría.',
  showMe: 'Simular',
  wentOff: (name) => `Simulación: ${name} está sin conexión`,
  back: 'Terminar simulación',
  keeps: 'Copias',
  keepsMore: (songs, wanted) =>
    `${songs} en tu biblioteca. El objetivo es guardar cada una en ${common.computers(wanted)}.`,
  unreadableFolders: (computer, count, names) =>
    `${computer} no puede leer ${plural(count, { one: 'una carpeta', other: `${count} carpetas` })} de música${listed(names)}.`,
  damagedFiles: (computer) => `${computer} tiene archivos de música dañados o ilegibles.`,
  uncounted: (songs) =>
    `${common.songs(songs)} no ${plural(songs, { one: 'cuenta', other: 'cuentan' })} en ese ordenador.`,
  counting: 'Contando canciones…',
  work: 'Detalles técnicos',
  workMore: 'Si un ordenador se desconecta, otro asume sus funciones.',
  workHere: 'Cada ubicación tiene sus propias funciones. Estas son las de aquí.',
  apart: (name) => `${name} está en otra red con el mismo nombre`,
};
