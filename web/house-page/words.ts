// Texts of the page about the house.
import { common } from '../i18n/common.ts';
import { inLanguage, number } from '../i18n/language.ts';

const listed = (names: readonly string[]): string => (names.length > 0 ? ` (${names.join(', ')})` : '');

const rate = (bytesPerSecond: number): string => {
  const [value, unit] = bytesPerSecond < 999_500 ? [bytesPerSecond / 1e3, 'kB/s'] : [bytesPerSecond / 1e6, 'MB/s'];
  return `${number(value < 10 ? Math.round(value * 10) / 10 : Math.round(value))} ${unit}`;
};

interface Counts {
  readonly on: number;
  readonly off: number;
  readonly unreachable: number;
}

/** ", 2 offline", or nothing for none. */
const also = (count: number, state: string): string => (count === 0 ? '' : `, ${number(count)} ${state}`);

const en = {
  rate,
  on: ({ on, off, unreachable }: Counts): string =>
    off + unreachable === 0
      ? `${common.computers(on)} online.`
      : `${number(on)} online${also(off, 'offline')}${also(unreachable, 'unreachable')}.`,
  nothingLost: 'All songs available.',
  away: (songs: number): string => `${common.songs(songs)} unavailable.`,
  awayMore: 'They’re only on computers that are offline. Turn those on to play them again.',
  awayUnreachable: 'They’re only on computers that are offline or can’t be reached from here.',
  awayElsewhere: 'None of your computers has them at the moment.',
  listen: (people: number): string => (people === 1 ? 'is listening' : 'are listening'),
  explain:
    'Each window is a computer, and it lights up when someone is listening there. The lines show music moving between computers.',
  aSong: 'Streaming a song',
  aCopy: 'Copying a song',
  more: (count: number): string => `${number(count)} more transfers`,
  hint: 'Select a window to see what would happen without that computer. Simulating doesn’t turn anything off.',
  rooms: 'Your computers',
  here: 'You’re here',
  offSince: (time: string): string => `Offline since ${time}`,
  off: 'Offline',
  remote: 'In another location',
  unreachable: 'Unreachable',
  quiet: 'Idle',
  version: (version: string): string => `Version ${version}`,
  noAnswer: 'Not responding',
  leaving: 'Preparing to leave',
  listens: (people: string): string => `${people} is listening`,
  toOne: (name: string): string => `to ${name}`,
  toMany: (count: number): string => `to ${common.computers(count)}`,
  fromOne: (name: string): string => `from ${name}`,
  copiesFrom: (name: string): string => `copying from ${name}`,
  onlyHere: 'only here',
  elsewhereToo: (songs: string): string => `${songs}, all available elsewhere`,
  whatIf: (name: string): string => `What if ${name} goes offline?`,
  safe: 'All songs stay available',
  wait: (songs: number): string =>
    songs === 1 ? '1 song is only on this computer' : `${common.songs(songs)} are only on this computer`,
  copying: 'Songs are being copied to other computers.',
  noCopies: 'No copies are being made. The other computers may be full or offline.',
  isOff: 'This computer is offline',
  isUnreachable: 'This computer is online, but can’t be reached from here',
  noneMissing: 'All of its songs are still available.',
  missingWithout: (songs: string): string => `Unavailable without it: ${songs}.`,
  yourSong: (name: string): string => `Your song keeps playing from ${name}.`,
  songOf: (person: string, name: string): string => `${person}’s song keeps playing from ${name}.`,
  another: 'another computer',
  anotherOne: 'Another computer',
  youSilent: 'Your music stops.',
  silent: (person: string): string => `${person}’s music stops.`,
  takesOver: (name: string, job: string): string => `${name} takes over: ${job}.`,
  nobody: (job: string): string => `No other computer can take over: ${job}.`,
  nobodyHere: (job: string): string => `No other computer in this location can take over: ${job}.`,
  remoteRoles: 'Its location has its own roles. To see who would take them over, open this page there.',
  lastOne: 'This is the only computer online, so all music would stop.',
  nobodyNotices: 'No one would notice.',
  showMe: 'Simulate',
  wentOff: (name: string): string => `Simulation: ${name} is offline`,
  back: 'End simulation',
  keeps: 'Copies',
  keepsMore: (songs: string, wanted: number): string =>
    `${songs} in your library. The goal is to keep each one on ${common.computers(wanted)}.`,
  unreadableFolders: (computer: string, count: number, names: readonly string[]): string =>
    `${computer} can’t read ${count === 1 ? 'a music folder' : `${count} music folders`}${listed(names)}.`,
  damagedFiles: (computer: string): string => `${computer} has damaged music files.`,
  uncounted: (songs: number): string => `${common.songs(songs)} ${songs === 1 ? 'isn’t' : 'aren’t'} counted there.`,
  counting: 'Counting songs…',
  work: 'Roles',
  workMore: 'If a computer goes offline, another one takes over its roles.',
  workHere: 'Each location has its own roles. These are the ones here.',
  apart: (name: string): string => `${name} is on a separate network with the same name`,
};

const es: typeof en = {
  rate,
  on: ({ on, off, unreachable }) =>
    off + unreachable === 0
      ? `${common.computers(on)} en línea.`
      : `${number(on)} en línea${also(off, 'sin conexión')}${also(unreachable, unreachable === 1 ? 'inaccesible' : 'inaccesibles')}.`,
  nothingLost: 'Toda la música disponible.',
  away: (songs) => `${common.songs(songs)} no ${songs === 1 ? 'disponible' : 'disponibles'}.`,
  awayMore: 'Solo están en ordenadores sin conexión. Enciéndelos para volver a escucharlas.',
  awayUnreachable: 'Solo están en ordenadores sin conexión o inaccesibles desde aquí.',
  awayElsewhere: 'Ahora mismo no están en ninguno de tus ordenadores.',
  listen: (people) => (people === 1 ? 'está escuchando' : 'están escuchando'),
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
    songs === 1 ? '1 canción solo está en este ordenador' : `${common.songs(songs)} solo están en este ordenador`,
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
    `${computer} no puede leer ${count === 1 ? 'una carpeta' : `${count} carpetas`} de música${listed(names)}.`,
  damagedFiles: (computer) => `${computer} tiene archivos de música dañados.`,
  uncounted: (songs) => `${common.songs(songs)} no ${songs === 1 ? 'cuenta' : 'cuentan'} en ese ordenador.`,
  counting: 'Contando canciones…',
  work: 'Funciones',
  workMore: 'Si un ordenador se desconecta, otro asume sus funciones.',
  workHere: 'Cada ubicación tiene sus propias funciones. Estas son las de aquí.',
  apart: (name) => `${name} está en otra red con el mismo nombre`,
};

export const words = inLanguage({ en, es });
