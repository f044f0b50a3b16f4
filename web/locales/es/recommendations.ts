import type { Texts } from '../en/types.ts';
import { common } from './common.ts';
import { number, plural } from './intl.ts';

const times = (count: number): string => plural(count, { one: 'una vez', other: `${number(count)} veces` });

export const reasons: Texts['reasons'] = {
  start: 'Tu punto de partida',
  added: 'Añadida por ti',
  skipped: 'La has saltado: sonarán menos como esta',
  sound: (title) => `Se parece a ${title}`,
  played: (title, count) => `Escuchada ${times(count)} junto a ${title}`,
  playlists: (title, count) =>
    plural(count, { one: `En una lista con ${title}`, other: `En ${number(count)} listas con ${title}` }),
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
};

export const radio: Texts['radio'] = {
  radio: 'Radio',
  from: 'Radio basada en',
  fromIt: 'Iniciar radio',
  radioOf: (name) => `Radio de ${name}`,
  songs: 'Cola de la radio',
  keep: 'Guardar como lista',
  near: 'Parecida',
  far: 'Variada',
  howFar: (name) => `Cuánta variedad respecto a ${name}`,
  less: (title) => `Menos como ${title}`,
  lessLike: (title) => `Sonarán menos canciones como ${title}`,
  learns: 'Se añaden canciones a medida que escuchas. Si saltas una, la radio se adapta.',
  plays: 'Pulsa reproducir para escuchar canciones parecidas sin parar.',
};

export const mixes: Texts['mixes'] = {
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
    artist: (count) => (count > 0 ? `Ha sonado ${times(count)} esta semana` : 'De tu biblioteca'),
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
      count > 0 ? `Has escuchado a ${name} ${times(count)} esta semana.` : `Se ha elegido a ${name} al azar.`,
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
};

export const charts: Texts['charts'] = {
  favourites: 'Lo más escuchado en casa',
  lately: 'Últimos 30 días',
  all: 'Ver todo',
  time: 'Periodo',
  months: 'Meses',
  years: 'Años',
  sum: (plays, length) =>
    plays === 0 ? 'No se escuchó nada en este periodo.' : `${common.songs(plays)}, ${length} en total`,
  times,
};
