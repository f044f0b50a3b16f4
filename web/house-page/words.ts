// Texts of the page about the house.
import { common } from '../i18n/common.ts';
import { inLanguage, number } from '../i18n/language.ts';

const rate = (bytesPerSecond: number): string => {
  const [value, unit] = bytesPerSecond < 999_500 ? [bytesPerSecond / 1e3, 'kB/s'] : [bytesPerSecond / 1e6, 'MB/s'];
  return `${number(value < 10 ? Math.round(value * 10) / 10 : Math.round(value))} ${unit}`;
};

const EN = ['None', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven', 'Eight', 'Nine', 'Ten', 'Eleven', 'Twelve'];
const inEnglish = (count: number): string => EN[count] ?? number(count);

const en = {
  rate,
  on: (on: number, off: number): string =>
    off === 0 ? `${inEnglish(on)} on.` : `${inEnglish(on)} on, ${inEnglish(off).toLowerCase()} off.`,
  nothingLost: 'Nothing is lost.',
  away: (songs: number): string => (songs === 1 ? 'One song is away.' : `${common.songs(songs)} are away.`),
  awayMore: 'The computers that have them are off. Switch one on, and they are back.',
  awayElsewhere: 'No computer of this house has them now.',
  listen: (people: number): string => (people === 1 ? 'listens now' : 'listen now'),
  explain: 'Every window is a computer. Where it is yellow, somebody listens. The wires carry the music there.',
  aSong: 'a song being played',
  aCopy: 'a copy being made',
  more: (count: number): string => `${number(count)} more on their way`,
  hint: 'Choose any window to ask about it. “Show me” is a rehearsal: nothing is switched off.',
  rooms: 'Computers of the house',
  here: 'you are here',
  offSince: (time: string): string => `off since ${time}`,
  off: 'off',
  quiet: 'quiet',
  noAnswer: 'does not answer',
  leaving: 'about to go off',
  listens: (people: string): string => `${people} listens`,
  toOne: (name: string): string => `to ${name}`,
  toMany: (count: number): string => `to ${common.computers(count)}`,
  fromOne: (name: string): string => `from ${name}`,
  copiesFrom: (name: string): string => `copies from ${name}`,
  onlyHere: 'only here',
  elsewhereToo: (songs: string): string => `${songs}, all elsewhere too`,
  whatIf: (name: string): string => `If ${name} went off`,
  safe: 'Safe to switch off',
  wait: (songs: number): string =>
    songs === 1 ? 'Wait: one song is only here' : `Wait: ${common.songs(songs)} are only here`,
  copying: 'Copies are being made on other computers.',
  noCopies: 'No other computer has room for them now, or none is on.',
  isOff: 'It is off already',
  noneMissing: 'No song is missing.',
  missingWithout: (songs: string): string => `Missing without it: ${songs}.`,
  yourSong: (name: string): string => `Your song goes on from ${name}.`,
  songOf: (person: string, name: string): string => `${person}’s song goes on from ${name}.`,
  another: 'another computer',
  anotherOne: 'Another computer',
  youSilent: 'Your music stops.',
  silent: (person: string): string => `${person}’s music stops.`,
  takesOver: (name: string, job: string): string => `${name} takes over: ${job}.`,
  nobody: (job: string): string => `Nobody can take over: ${job}.`,
  lastOne: 'It is the only computer that is on: without it there is no music.',
  nobodyNotices: 'Nobody would notice.',
  showMe: 'Show me',
  wentOff: (name: string): string => `${name} is off. This is a rehearsal.`,
  back: 'Switch it on again',
  keeps: 'What the house keeps',
  keepsMore: (songs: string, wanted: number): string =>
    `${songs}. Each should be on ${common.computers(wanted)}, so that any one may go.`,
  counting: 'The songs are being counted.',
  work: 'Who does what',
  workMore: 'Any computer can do any job. If one goes, another takes over.',
  apart: (name: string): string => `${name} is in another network with the same name`,
};

const ES = ['Ninguno', 'Uno', 'Dos', 'Tres', 'Cuatro', 'Cinco', 'Seis', 'Siete', 'Ocho', 'Nueve', 'Diez', 'Once', 'Doce'];
const inSpanish = (count: number): string => ES[count] ?? number(count);

const es: typeof en = {
  rate,
  on: (on, off) =>
    off === 0
      ? `${inSpanish(on)} en marcha.`
      : `${inSpanish(on)} en marcha, ${inSpanish(off).toLowerCase()} ${off === 1 ? 'apagado' : 'apagados'}.`,
  nothingLost: 'No falta nada.',
  away: (songs) => (songs === 1 ? 'Falta una canción.' : `Faltan ${common.songs(songs)}.`),
  awayMore: 'Los ordenadores que las tienen están apagados. Enciende uno y vuelven.',
  awayElsewhere: 'Ningún ordenador de esta casa las tiene ahora.',
  listen: (people) => (people === 1 ? 'escucha ahora' : 'escuchan ahora'),
  explain: 'Cada ventana es un ordenador. Donde está amarilla, alguien escucha. Los cables llevan la música hasta allí.',
  aSong: 'una canción que suena',
  aCopy: 'una copia que se hace',
  more: (count) => `${number(count)} más en camino`,
  hint: 'Elige una ventana para preguntar por ella. «Enséñamelo» es un ensayo: no se apaga nada.',
  rooms: 'Ordenadores de la casa',
  here: 'estás aquí',
  offSince: (time) => `apagado desde las ${time}`,
  off: 'apagado',
  quiet: 'en silencio',
  noAnswer: 'no responde',
  leaving: 'a punto de apagarse',
  listens: (people) => `${people} escucha`,
  toOne: (name) => `a ${name}`,
  toMany: (count) => `a ${common.computers(count)}`,
  fromOne: (name) => `desde ${name}`,
  copiesFrom: (name) => `copias desde ${name}`,
  onlyHere: 'solo aquí',
  elsewhereToo: (songs) => `${songs}, todas también en otro sitio`,
  whatIf: (name) => `Si se apagara ${name}`,
  safe: 'Se puede apagar',
  wait: (songs) => (songs === 1 ? 'Espera: una canción solo está aquí' : `Espera: ${common.songs(songs)} solo están aquí`),
  copying: 'Se están haciendo copias en otros ordenadores.',
  noCopies: 'Ningún otro ordenador tiene sitio ahora, o ninguno está en marcha.',
  isOff: 'Ya está apagado',
  noneMissing: 'No falta ninguna canción.',
  missingWithout: (songs) => `Faltan sin él: ${songs}.`,
  yourSong: (name) => `Tu canción sigue desde ${name}.`,
  songOf: (person, name) => `La canción de ${person} sigue desde ${name}.`,
  another: 'otro ordenador',
  anotherOne: 'Otro ordenador',
  youSilent: 'Tu música se para.',
  silent: (person) => `La música de ${person} se para.`,
  takesOver: (name, job) => `${name} se encarga de: ${job}.`,
  nobody: (job) => `Nadie puede encargarse de: ${job}.`,
  lastOne: 'Es el único ordenador en marcha: sin él no hay música.',
  nobodyNotices: 'Nadie lo notaría.',
  showMe: 'Enséñamelo',
  wentOff: (name) => `${name} está apagado. Es un ensayo.`,
  back: 'Encenderlo otra vez',
  keeps: 'Lo que guarda la casa',
  keepsMore: (songs, wanted) =>
    `${songs}. Cada una debería estar en ${common.computers(wanted)}, para que pueda faltar cualquiera.`,
  counting: 'Se están contando las canciones.',
  work: 'Quién hace qué',
  workMore: 'Cualquier ordenador puede hacer cualquier trabajo. Si uno se va, otro lo sustituye.',
  apart: (name) => `${name} está en otra red con el mismo nombre`,
};

export const words = inLanguage({ en, es });
