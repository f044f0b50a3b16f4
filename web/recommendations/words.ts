// Texts about what to hear next.
import { common } from '../i18n/common.ts';
import { inLanguage, number } from '../i18n/language.ts';

const times = (count: number): string => (count === 1 ? 'once' : count === 2 ? 'twice' : `${number(count)} times`);
const veces = (count: number): string => (count === 1 ? 'una vez' : `${number(count)} veces`);

/** Reason why a song is there: the end of a sentence that the song begins. */
const reasonsEn = {
  start: 'you began with it',
  added: 'you put it here',
  skipped: 'you skipped it: less of this kind',
  sound: (title: string): string => `sounds like ${title}`,
  played: (title: string, count: number): string => `played ${times(count)} with ${title}`,
  playlists: (title: string, count: number): string =>
    count === 1 ? `in a playlist with ${title}` : `in ${number(count)} playlists with ${title}`,
  loved: (person: string | null, title: string): string =>
    person === null ? `you love it, and ${title} too` : `${person} loves it, and ${title} too`,
  artist: (name: string): string => `also by ${name}`,
  genre: (genre: string, year: number): string => (year > 0 ? `${genre} from ${year}` : genre),
  favourite: (person: string | null): string => (person === null ? 'you love it' : `${person} loves it`),
  lastHeard: (person: string | null, month: string): string =>
    person === null ? `you liked it, last heard in ${month}` : `${person} liked it, last heard in ${month}`,
  both: (person: string): string => `${person} plays it too`,
  rest: 'nothing closer is left here',
};
export const reasons = inLanguage({
  en: reasonsEn,
  es: {
    start: 'empezaste con ella',
    added: 'la pusiste tú',
    skipped: 'la saltaste: menos de este tipo',
    sound: (title) => `suena como ${title}`,
    played: (title, count) => `sonó ${veces(count)} con ${title}`,
    playlists: (title, count) =>
      count === 1 ? `en una lista con ${title}` : `en ${number(count)} listas con ${title}`,
    loved: (person, title) =>
      person === null ? `te encanta, y ${title} también` : `a ${person} le encanta, y ${title} también`,
    artist: (name) => `también de ${name}`,
    genre: (genre, year) => (year > 0 ? `${genre}, de ${year}` : genre),
    favourite: (person) => (person === null ? 'te encanta' : `a ${person} le encanta`),
    lastHeard: (person, month) =>
      person === null ? `te gustaba; no la oyes desde ${month}` : `le gustaba a ${person}; no la oye desde ${month}`,
    both: (person) => `${person} también la escucha`,
    rest: 'aquí no queda nada más parecido',
  } satisfies typeof reasonsEn,
});

const radioEn = {
  radio: 'Radio',
  from: 'Radio from',
  fromIt: 'Radio from it',
  /** Name of a radio, as of a station. */
  radioOf: (name: string): string => `Radio ${name}`,
  songs: 'Songs of this radio',
  keep: 'Keep as a playlist',
  near: 'close to it',
  far: 'far away',
  howFar: (name: string): string => `How far from ${name}`,
  moreLike: (title: string): string => `More like ${title}`,
  less: (title: string): string => `Less like ${title}`,
  lessLike: (title: string): string => `Less like ${title}. Other songs come next.`,
  learns: 'The next ones are chosen when you get there. Skip, and it learns.',
  plays: 'Press play, and it goes on from there for as long as you like.',
};
export const radio = inLanguage({
  en: radioEn,
  es: {
    radio: 'Radio',
    from: 'Radio desde',
    fromIt: 'Empezar una radio',
    radioOf: (name) => `Radio ${name}`,
    songs: 'Canciones de esta radio',
    keep: 'Guardar como lista',
    near: 'cerca',
    far: 'lejos',
    howFar: (name) => `A qué distancia de ${name}`,
    moreLike: (title) => `Más como ${title}`,
    less: (title) => `Menos como ${title}`,
    lessLike: (title) => `Menos como ${title}. Siguen otras canciones.`,
    learns: 'Las siguientes se eligen cuando llegas. Salta una y la radio aprende.',
    plays: 'Pulsa reproducir y seguirá desde ahí todo lo que quieras.',
  } satisfies typeof radioEn,
});

const mixesEn = {
  made: 'Made for you',
  madeMore: 'new every morning, worked out in this house',
  madeFor: (name: string | null): string => `Made for ${name ?? 'you'} this morning. Tomorrow it is another one.`,
  names: {
    artist: (name: string): string => `More like ${name}`,
    forgotten: (): string => 'Not heard for long',
    together: (name: string): string => `${name} and you`,
    new: (): string => 'New to you',
    genre: (name: string): string => `Some ${name}`,
  },
  /** Lines below the names. */
  about: {
    artist: (count: number): string => (count > 0 ? `You played them ${times(count)} this week` : 'Drawn by lot'),
    forgotten: 'You liked these, then forgot them',
    together: 'What you both play',
    new: 'Close to what you play',
    genre: 'From the whole house',
  },
  keep: 'Keep it',
  kept: (name: string): string => `“${name}” is one of your playlists now.`,
  basis: 'What this was made from',
  from: {
    artist: (name: string, count: number): string =>
      count > 0 ? `You played ${name} ${times(count)} this week.` : `${name} was drawn by lot.`,
    forgotten: (): string => 'You love these songs or played them often, and have not heard them for two months.',
    together: (name: string): string => `${name} and you both played these songs.`,
    new: (): string => 'You never played these songs. They are close to what you love and play most.',
    genre: (name: string): string => `These are songs of the genre ${name}, mixed anew each day.`,
  },
  compared: (songs: number): string =>
    songs > 0
      ? `This house compared how ${common.songs(songs)} sound, and what is played together here.`
      : 'This house compared the tags of its songs, and what is played together here.',
  inside: 'Nothing was asked outside.',
  gone: 'This mix was for one day',
  goneMore: 'There are new ones on the first page.',
};
export const mixes = inLanguage({
  en: mixesEn,
  es: {
    made: 'Hecho para ti',
    madeMore: 'nuevo cada mañana, calculado en esta casa',
    madeFor: (name) => `Hecho para ${name ?? 'ti'} esta mañana. Mañana habrá otro.`,
    names: {
      artist: (name) => `Más como ${name}`,
      forgotten: () => 'Hace tiempo que no suena',
      together: (name) => `${name} y tú`,
      new: () => 'Nuevo para ti',
      genre: (name) => `Algo de ${name}`,
    },
    about: {
      artist: (count) => (count > 0 ? `Sonó ${veces(count)} esta semana` : 'Elegido al azar'),
      forgotten: 'Te gustaban y las olvidaste',
      together: 'Lo que escucháis los dos',
      new: 'Cerca de lo que escuchas',
      genre: 'De toda la casa',
    },
    keep: 'Guardarlo',
    kept: (name) => `«${name}» es ahora una de tus listas.`,
    basis: 'De qué está hecho',
    from: {
      artist: (name, count) =>
        count > 0 ? `Escuchaste a ${name} ${veces(count)} esta semana.` : `${name} salió al azar.`,
      forgotten: () => 'Estas canciones te encantan o sonaron mucho, y hace dos meses que no las oyes.',
      together: (name) => `${name} y tú habéis escuchado estas canciones.`,
      new: () => 'Nunca has escuchado estas canciones. Se parecen a lo que más te gusta y escuchas.',
      genre: (name) => `Son canciones del género ${name}, mezcladas de nuevo cada día.`,
    },
    compared: (songs) =>
      songs > 0
        ? `Esta casa comparó cómo suenan ${common.songs(songs)} y qué se escucha aquí junto.`
        : 'Esta casa comparó las etiquetas de sus canciones y qué se escucha aquí junto.',
    inside: 'No se preguntó nada fuera.',
    gone: 'Esta mezcla era para un día',
    goneMore: 'Hay otras nuevas en la primera página.',
  } satisfies typeof mixesEn,
});

const historyEn = {
  title: 'What you hear',
  about: 'Mixes, radio and charts of the house learn from it. It stays in this house.',
  counts: 'What I hear may count',
  forget: 'Forget what I heard',
  forgetMore: (plays: number): string =>
    plays === 1 ? 'One play will be gone, on all computers.' : `${number(plays)} plays will be gone, on all computers.`,
  forgotten: 'The house has forgotten what you heard.',
};
export const history = inLanguage({
  en: historyEn,
  es: {
    title: 'Lo que escuchas',
    about: 'Las mezclas, la radio y los más escuchados de la casa aprenden de ello. No sale de esta casa.',
    counts: 'Lo que escucho puede contar',
    forget: 'Olvidar lo que escuché',
    forgetMore: (plays) =>
      plays === 1
        ? 'Se borrará una escucha en todos los ordenadores.'
        : `Se borrarán ${number(plays)} escuchas en todos los ordenadores.`,
    forgotten: 'La casa ha olvidado lo que escuchaste.',
  } satisfies typeof historyEn,
});

const chartsEn = {
  favourites: 'The house’s favourites',
  lately: 'most played in the last 30 days',
  all: 'All months and years',
  time: 'Time',
  months: 'Months',
  years: 'Years',
  sum: (plays: number, length: string): string =>
    plays === 0 ? 'Nobody played a song then.' : `${common.songs(plays)} were played, that is ${length} of music.`,
  times,
};
export const charts = inLanguage({
  en: chartsEn,
  es: {
    favourites: 'Lo preferido de la casa',
    lately: 'lo más escuchado en los últimos 30 días',
    all: 'Todos los meses y años',
    time: 'Periodo',
    months: 'Meses',
    years: 'Años',
    sum: (plays, length) =>
      plays === 0 ? 'Nadie escuchó una canción entonces.' : `Sonaron ${common.songs(plays)}: ${length} de música.`,
    times: veces,
  } satisfies typeof chartsEn,
});

const nearEn = {
  like: 'Songs like',
  likeIt: 'Songs like this',
  likeOf: (title: string): string => `Songs like ${title}`,
  lead: 'Lead there from what plays',
  none: 'Nothing here is close to it',
  noneMore: 'The house finds songs by how they sound, their tags, and what is played together.',
  gone: 'This song is not here',
  goneMore: 'No computer of the house has it any more.',
  artists: (name: string): string => `Close to ${name}, in this house`,
};
export const near = inLanguage({
  en: nearEn,
  es: {
    like: 'Canciones como',
    likeIt: 'Canciones como esta',
    likeOf: (title) => `Canciones como ${title}`,
    lead: 'Llegar desde lo que suena',
    none: 'Aquí no hay nada parecido',
    noneMore: 'La casa busca por cómo suenan las canciones, sus etiquetas y lo que se escucha junto.',
    gone: 'Esta canción no está aquí',
    goneMore: 'Ningún ordenador de la casa la tiene ya.',
    artists: (name) => `Cerca de ${name}, en esta casa`,
  } satisfies typeof nearEn,
});
