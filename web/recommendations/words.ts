// Texts about what to hear next.
import { common } from '../i18n/common.ts';
import { inLanguage, number } from '../i18n/language.ts';

const times = (count: number): string => (count === 1 ? 'once' : count === 2 ? 'twice' : `${number(count)} times`);
const veces = (count: number): string => (count === 1 ? 'una vez' : `${number(count)} veces`);

/** Reason why a song is there: the end of a sentence that the song begins. */
const reasonsEn = {
  start: 'Your starting point',
  added: 'Added by you',
  skipped: 'Skipped, so you’ll hear fewer like it',
  sound: (title: string): string => `Sounds like ${title}`,
  played: (title: string, count: number): string => `Played ${times(count)} alongside ${title}`,
  playlists: (title: string, count: number): string =>
    count === 1 ? `In a playlist with ${title}` : `In ${number(count)} playlists with ${title}`,
  loved: (person: string | null, title: string): string =>
    person === null ? `You like both this and ${title}` : `${person} likes both this and ${title}`,
  artist: (name: string): string => `Also by ${name}`,
  genre: (genre: string, year: number): string => (year > 0 ? `${genre} from ${year}` : genre),
  favourite: (person: string | null): string => (person === null ? 'In your Liked Songs' : `Liked by ${person}`),
  lastHeard: (person: string | null, month: string): string =>
    person === null
      ? `An old favourite, last played in ${month}`
      : `One of ${person}’s favourites, last played in ${month}`,
  both: (person: string): string => `${person} listens to this too`,
  rest: 'From elsewhere in your library',
};
export const reasons = inLanguage({
  en: reasonsEn,
  es: {
    start: 'Tu punto de partida',
    added: 'Añadida por ti',
    skipped: 'La has saltado: sonarán menos como esta',
    sound: (title) => `Se parece a ${title}`,
    played: (title, count) => `Escuchada ${veces(count)} junto a ${title}`,
    playlists: (title, count) =>
      count === 1 ? `En una lista con ${title}` : `En ${number(count)} listas con ${title}`,
    loved: (person, title) => (person === null ? `Te gustan esta y ${title}` : `A ${person} le gustan esta y ${title}`),
    artist: (name) => `También de ${name}`,
    genre: (genre, year) => (year > 0 ? `${genre}, de ${year}` : genre),
    favourite: (person) => (person === null ? 'Te gusta' : `Le gusta a ${person}`),
    lastHeard: (person, month) =>
      person === null
        ? `Una favorita que no escuchas desde ${month}`
        : `Una favorita que ${person} no escucha desde ${month}`,
    both: (person) => `${person} también la escucha`,
    rest: 'Del resto de tu biblioteca',
  } satisfies typeof reasonsEn,
});

const radioEn = {
  radio: 'Radio',
  from: 'Radio based on',
  fromIt: 'Start radio',
  /** Name of a radio, as of a station. */
  radioOf: (name: string): string => `${name} Radio`,
  songs: 'Radio queue',
  keep: 'Save as playlist',
  near: 'Similar',
  far: 'Varied',
  howFar: (name: string): string => `How much to vary from ${name}`,
  moreLike: (title: string): string => `More like ${title}`,
  less: (title: string): string => `Less like ${title}`,
  lessLike: (title: string): string => `You’ll hear fewer songs like ${title}`,
  learns: 'More songs are added as you listen. Skipping a song fine-tunes the radio.',
  plays: 'Press play for an endless mix of similar songs.',
};
export const radio = inLanguage({
  en: radioEn,
  es: {
    radio: 'Radio',
    from: 'Radio basada en',
    fromIt: 'Iniciar radio',
    radioOf: (name) => `Radio de ${name}`,
    songs: 'Cola de la radio',
    keep: 'Guardar como lista',
    near: 'Parecida',
    far: 'Variada',
    howFar: (name) => `Cuánta variedad respecto a ${name}`,
    moreLike: (title) => `Más como ${title}`,
    less: (title) => `Menos como ${title}`,
    lessLike: (title) => `Sonarán menos canciones como ${title}`,
    learns: 'Se añaden canciones a medida que escuchas. Si saltas una, la radio se adapta.',
    plays: 'Pulsa reproducir para escuchar canciones parecidas sin parar.',
  } satisfies typeof radioEn,
});

const mixesEn = {
  made: 'Made for you',
  madeMore: 'Updated every morning',
  madeFor: (name: string | null): string => `Made for ${name ?? 'you'} · Updated daily`,
  names: {
    artist: (name: string): string => `More like ${name}`,
    forgotten: (): string => 'Forgotten favourites',
    together: (name: string): string => `${name} and you`,
    new: (): string => 'New to you',
    genre: (name: string): string => `${name} mix`,
  },
  /** Lines below the names. */
  about: {
    artist: (count: number): string => (count > 0 ? `You played them ${times(count)} this week` : 'From your library'),
    forgotten: 'Songs you haven’t played in a while',
    together: 'Songs you both listen to',
    new: 'Based on what you listen to',
    genre: 'From your whole library',
  },
  keep: 'Save as playlist',
  kept: (name: string): string => `Saved “${name}” to your playlists`,
  basis: 'About this mix',
  from: {
    artist: (name: string, count: number): string =>
      count > 0 ? `You played ${name} ${times(count)} this week.` : `${name} was picked at random.`,
    forgotten: (): string => 'You liked these songs or played them often, but haven’t listened to them for two months.',
    together: (name: string): string => `You and ${name} have both played these songs.`,
    new: (): string => 'You haven’t played these songs yet. They’re similar to the ones you like and play most.',
    genre: (name: string): string => `A new selection of ${name} songs every day.`,
  },
  compared: (songs: number): string =>
    songs > 0
      ? `Recommendations are based on how ${common.songs(songs)} sound and on what people play together.`
      : 'Recommendations are based on song tags and on what people play together.',
  inside: 'No online service is involved.',
  gone: 'This mix has expired',
  goneMore: 'You’ll find today’s mixes on Home.',
};
export const mixes = inLanguage({
  en: mixesEn,
  es: {
    made: 'Hecho para ti',
    madeMore: 'Se actualiza cada mañana',
    madeFor: (name) => `Hecho para ${name ?? 'ti'} · Se actualiza a diario`,
    names: {
      artist: (name) => `Más como ${name}`,
      forgotten: () => 'Favoritas olvidadas',
      together: (name) => `${name} y tú`,
      new: () => 'Nuevo para ti',
      genre: (name) => `Mix de ${name}`,
    },
    about: {
      artist: (count) => (count > 0 ? `Ha sonado ${veces(count)} esta semana` : 'De tu biblioteca'),
      forgotten: 'Hace tiempo que no las escuchas',
      together: 'Canciones que tenéis en común',
      new: 'Según lo que escuchas',
      genre: 'De toda tu biblioteca',
    },
    keep: 'Guardar como lista',
    kept: (name) => `Se ha guardado «${name}» en tus listas`,
    basis: 'Acerca de este mix',
    from: {
      artist: (name, count) =>
        count > 0 ? `Has escuchado a ${name} ${veces(count)} esta semana.` : `Se ha elegido a ${name} al azar.`,
      forgotten: () => 'Estas canciones te gustan o las escuchabas a menudo, pero llevas dos meses sin ponerlas.',
      together: (name) => `${name} y tú habéis escuchado estas canciones.`,
      new: () => 'Aún no has escuchado estas canciones. Se parecen a las que más te gustan y más escuchas.',
      genre: (name) => `Una selección nueva de ${name} cada día.`,
    },
    compared: (songs) =>
      songs > 0
        ? `Las recomendaciones se basan en el sonido de ${common.songs(songs)} y en las que se suelen escuchar juntas.`
        : 'Las recomendaciones se basan en las etiquetas de las canciones y en las que se suelen escuchar juntas.',
    inside: 'No se usa ningún servicio de internet.',
    gone: 'Este mix ha caducado',
    goneMore: 'Encontrarás los mixes de hoy en Inicio.',
  } satisfies typeof mixesEn,
});

const historyEn = {
  title: 'Listening history',
  about: 'Your history is used for mixes, radio and charts. It’s stored on the computers in your house.',
  counts: 'Use my history for recommendations',
  forget: 'Clear listening history',
  forgetMore: (plays: number): string =>
    plays === 1
      ? 'This removes 1 play from your history on all computers.'
      : `This removes ${number(plays)} plays from your history on all computers.`,
  forgotten: 'Listening history cleared',
};
export const history = inLanguage({
  en: historyEn,
  es: {
    title: 'Historial de escucha',
    about: 'Tu historial se usa para los mixes, la radio y lo más escuchado. Se guarda en los ordenadores de tu casa.',
    counts: 'Usar mi historial para las recomendaciones',
    forget: 'Borrar historial de escucha',
    forgetMore: (plays) =>
      plays === 1
        ? 'Se borrará una escucha en todos los ordenadores.'
        : `Se borrarán ${number(plays)} escuchas en todos los ordenadores.`,
    forgotten: 'Historial de escucha borrado',
  } satisfies typeof historyEn,
});

const chartsEn = {
  favourites: 'Most played at home',
  lately: 'Last 30 days',
  all: 'See all',
  time: 'Period',
  months: 'Months',
  years: 'Years',
  sum: (plays: number, length: string): string =>
    plays === 0 ? 'Nothing was played in this period.' : `${common.songs(plays)} played, ${length} in total`,
  times,
};
export const charts = inLanguage({
  en: chartsEn,
  es: {
    favourites: 'Lo más escuchado en casa',
    lately: 'Últimos 30 días',
    all: 'Ver todo',
    time: 'Periodo',
    months: 'Meses',
    years: 'Años',
    sum: (plays, length) =>
      plays === 0 ? 'No se escuchó nada en este periodo.' : `${common.songs(plays)}, ${length} en total`,
    times: veces,
  } satisfies typeof chartsEn,
});

const nearEn = {
  like: 'Songs like',
  likeIt: 'Similar songs',
  likeOf: (title: string): string => `Songs like ${title}`,
  lead: 'Transition to this song',
  none: 'No similar songs found',
  noneMore: 'Songs are matched by their sound, their tags and what people play together.',
  gone: 'Song not found',
  goneMore: 'It may have been removed from your library.',
  artists: (name: string): string => `Artists similar to ${name}`,
};
export const near = inLanguage({
  en: nearEn,
  es: {
    like: 'Canciones parecidas a',
    likeIt: 'Canciones parecidas',
    likeOf: (title) => `Canciones parecidas a ${title}`,
    lead: 'Transición a esta canción',
    none: 'No se han encontrado canciones parecidas',
    noneMore: 'Las canciones se comparan por su sonido, sus etiquetas y las que se suelen escuchar juntas.',
    gone: 'Canción no encontrada',
    goneMore: 'Puede que ya no esté en tu biblioteca.',
    artists: (name) => `Artistas parecidos a ${name}`,
  } satisfies typeof nearEn,
});
