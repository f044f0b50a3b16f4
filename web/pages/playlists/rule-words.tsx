// The rules of a smart playlist in plain words: 'Songs that you like and that you have not played for 60 days.'
import type { VNode } from 'preact';
import { inLanguage, language, number } from '../../i18n/language.ts';
import type { Condition, FieldName, Operator, OrderName, Rule, Rules } from './rules.ts';
import { isCondition, jointOf, orderName, rulesIn } from './rules.ts';

/** Person whose stars and plays count; null for the one who reads. */
type Who = string | null;

interface RuleWords {
  readonly fields: Readonly<Record<FieldName, string>>;
  readonly operators: Readonly<Record<Operator, string>>;
  readonly orders: Readonly<Record<OrderName, string>>;
  readonly units: Partial<Record<FieldName, string>>;
  readonly days: string;
  readonly songs: string;
  readonly together: Readonly<Record<'all' | 'any', (list: string) => string>>;
  readonly atMost: (limit: string, order: string) => string;
  /** A clause after 'Songs', for conditions that have better words than 'whose year is 1990'. */
  readonly clause: (condition: Condition, values: readonly string[], who: Who) => string | undefined;
  readonly whose: (field: string, operator: string, value: string) => string;
  readonly and: string;
}

const STRONG = '\u0001';
const strong = (text: string): string => STRONG + text + STRONG;

const en: RuleWords = {
  fields: {
    starred: 'Liked',
    heard: 'Last played',
    plays: 'Play count',
    rating: 'Rating',
    skips: 'Skip count',
    starredAt: 'Date liked',
    albumPlays: 'Album play count',
    artistPlays: 'Artist play count',
    albumHeard: 'Album last played',
    artistHeard: 'Artist last played',
    playlist: 'Playlist',
    title: 'Title',
    artist: 'Artist',
    album: 'Album',
    albumArtist: 'Album artist',
    genre: 'Genre',
    composer: 'Composer',
    year: 'Year',
    track: 'Track',
    disc: 'Disc',
    added: 'Date added',
    changed: 'Date modified',
    length: 'Duration',
    size: 'Size',
    codec: 'Codec',
    fileType: 'File type',
    bitrate: 'Bitrate',
    sampleRate: 'Sample rate',
    bitDepth: 'Bit depth',
    channels: 'Channels',
    trackGain: 'Track gain',
    trackPeak: 'Track peak',
    albumGain: 'Album gain',
    albumPeak: 'Album peak',
    compilation: 'Compilation',
    cover: 'Has cover',
    lyrics: 'Has lyrics',
    sortTitle: 'Sort title',
    sortArtist: 'Sort artist',
    sortAlbum: 'Sort album',
    sortAlbumArtist: 'Sort album artist',
    recordingId: 'Recording ID',
    trackId: 'Track ID',
    releaseId: 'Release ID',
    releaseGroupId: 'Release group ID',
    artistId: 'Artist ID',
    albumArtistId: 'Album artist ID',
  },
  operators: {
    is: 'is',
    isNot: 'is not',
    contains: 'contains',
    notContains: 'does not contain',
    startsWith: 'starts with',
    endsWith: 'ends with',
    moreThan: 'is more than',
    lessThan: 'is less than',
    atLeast: 'is at least',
    atMost: 'is at most',
    between: 'is between',
    inTheLast: 'is in the last',
    notInTheLast: 'is not in the last',
    before: 'is before',
    since: 'is on or after',
    exists: 'is set',
  },
  orders: {
    artist: 'by artist',
    random: 'in random order',
    heardLongAgo: 'least recently played first',
    mostPlayed: 'most played first',
    newest: 'recently added first',
    bestRated: 'highest rated first',
    latestYear: 'newest release first',
    earliestYear: 'oldest release first',
    title: 'by title',
  },
  units: { length: 'seconds', bitrate: 'kbit/s', size: 'bytes' },
  days: 'days',
  songs: 'Songs',
  together: { all: (list) => `both ${list}`, any: (list) => `either ${list}` },
  atMost: (limit, order) => `Up to ${limit}, ${order}.`,
  clause({ field, op, value }, [shown = '', last = ''], who) {
    const [i, have, loves] = who === null ? ['you', 'have', 'like'] : [who, 'has', 'likes'];
    const not = value === false ? 'without' : 'with';
    switch (`${field} ${op}`) {
      case 'starred is':
        return strong(value === true ? `that ${i} ${loves}` : `that ${i} ${who === null ? 'do' : 'does'} not like`);
      case 'heard notInTheLast':
        return `that ${i} ${have} not played for ${strong(`${shown} days`)}`;
      case 'heard inTheLast':
        return `that ${i} played in the last ${strong(`${shown} days`)}`;
      case 'added inTheLast':
        return `added in the last ${strong(`${shown} days`)}`;
      case 'added notInTheLast':
        return `added more than ${strong(`${shown} days`)} ago`;
      case 'plays is':
        return value === 0 ? strong(`that ${i} ${have} never played`) : undefined;
      case 'year between':
        return `from ${strong(`${shown} to ${last}`)}`;
      case 'year is':
        return `from ${strong(shown)}`;
      case 'title contains':
      case 'artist contains':
      case 'album contains':
        return `with ${strong(`“${shown}”`)} in the ${field}`;
      case 'artist is':
        return `by ${strong(shown)}`;
      case 'artist isNot':
        return `not by ${strong(shown)}`;
      case 'album is':
        return `from the album ${strong(shown)}`;
      case 'playlist is':
        return `in the playlist ${strong(shown)}`;
      case 'playlist isNot':
        return `not in the playlist ${strong(shown)}`;
      case 'lyrics is':
        return strong(`${not} lyrics`);
      case 'cover is':
        return strong(`${not} a cover`);
      case 'compilation is':
        return strong(value === false ? 'not on a compilation' : 'on a compilation');
    }
    return undefined;
  },
  whose: (field, operator, value) => `where “${field}” ${operator} ${value}`,
  and: ' and ',
};

const es: RuleWords = {
  fields: {
    starred: 'Me gusta',
    heard: 'Última escucha',
    plays: 'Escuchas',
    rating: 'Valoración',
    skips: 'Veces saltada',
    starredAt: 'Fecha del «Me gusta»',
    albumPlays: 'Escuchas del álbum',
    artistPlays: 'Escuchas del artista',
    albumHeard: 'Última escucha del álbum',
    artistHeard: 'Última escucha del artista',
    playlist: 'Lista',
    title: 'Título',
    artist: 'Artista',
    album: 'Álbum',
    albumArtist: 'Artista del álbum',
    genre: 'Género',
    composer: 'Compositor',
    year: 'Año',
    track: 'Pista',
    disc: 'Disco',
    added: 'Fecha de incorporación',
    changed: 'Fecha de modificación',
    length: 'Duración',
    size: 'Tamaño',
    codec: 'Códec',
    fileType: 'Tipo de archivo',
    bitrate: 'Tasa de bits',
    sampleRate: 'Frecuencia de muestreo',
    bitDepth: 'Profundidad de bits',
    channels: 'Canales',
    trackGain: 'Ganancia de la pista',
    trackPeak: 'Pico de la pista',
    albumGain: 'Ganancia del álbum',
    albumPeak: 'Pico del álbum',
    compilation: 'Recopilatorio',
    cover: 'Tiene portada',
    lyrics: 'Tiene letra',
    sortTitle: 'Título para ordenar',
    sortArtist: 'Artista para ordenar',
    sortAlbum: 'Álbum para ordenar',
    sortAlbumArtist: 'Artista del álbum para ordenar',
    recordingId: 'Id de grabación',
    trackId: 'Id de pista',
    releaseId: 'Id de edición',
    releaseGroupId: 'Id de grupo de ediciones',
    artistId: 'Id de artista',
    albumArtistId: 'Id de artista del álbum',
  },
  operators: {
    is: 'es',
    isNot: 'no es',
    contains: 'contiene',
    notContains: 'no contiene',
    startsWith: 'empieza por',
    endsWith: 'termina en',
    moreThan: 'es más de',
    lessThan: 'es menos de',
    atLeast: 'es como mínimo',
    atMost: 'es como máximo',
    between: 'está entre',
    inTheLast: 'está en los últimos',
    notInTheLast: 'no está en los últimos',
    before: 'es anterior al',
    since: 'es a partir del',
    exists: 'tiene valor',
  },
  orders: {
    artist: 'por artista',
    random: 'en orden aleatorio',
    heardLongAgo: 'primero las que llevan más tiempo sin sonar',
    mostPlayed: 'primero las más escuchadas',
    newest: 'primero las últimas añadidas',
    bestRated: 'primero las mejor valoradas',
    latestYear: 'primero las más recientes',
    earliestYear: 'primero las más antiguas',
    title: 'por título',
  },
  units: { length: 'segundos', bitrate: 'kbit/s', size: 'bytes' },
  days: 'días',
  songs: 'Canciones',
  together: { all: (list) => `a la vez ${list}`, any: (list) => `o bien ${list}` },
  atMost: (limit, order) => `Hasta ${limit}, ${order}.`,
  clause({ field, op, value }, [shown = '', last = ''], who) {
    const no = value === false ? 'no ' : '';
    const without = value === false ? 'sin' : 'con';
    switch (`${field} ${op}`) {
      case 'starred is':
        return strong(who === null ? `que ${no}te gustan` : `que a ${who} ${no}le gustan`);
      case 'heard notInTheLast':
        return `que ${who === null ? 'no escuchas' : `${who} no escucha`} desde hace ${strong(`${shown} días`)}`;
      case 'heard inTheLast':
        return `que ${who === null ? 'has escuchado' : `${who} ha escuchado`} en los últimos ${strong(`${shown} días`)}`;
      case 'added inTheLast':
        return `añadidas en los últimos ${strong(`${shown} días`)}`;
      case 'added notInTheLast':
        return `añadidas hace más de ${strong(`${shown} días`)}`;
      case 'plays is':
        return value === 0 ? strong(`que ${who === null ? 'no has' : `${who} no ha`} escuchado nunca`) : undefined;
      case 'year between':
        return `de ${strong(`${shown} a ${last}`)}`;
      case 'year is':
        return `de ${strong(shown)}`;
      case 'title contains':
        return `con ${strong(`«${shown}»`)} en el título`;
      case 'artist contains':
        return `con ${strong(`«${shown}»`)} en el artista`;
      case 'album contains':
        return `con ${strong(`«${shown}»`)} en el álbum`;
      case 'artist is':
        return `de ${strong(shown)}`;
      case 'artist isNot':
        return `que no son de ${strong(shown)}`;
      case 'album is':
        return `del álbum ${strong(shown)}`;
      case 'playlist is':
        return `de la lista ${strong(shown)}`;
      case 'playlist isNot':
        return `que no están en la lista ${strong(shown)}`;
      case 'lyrics is':
        return strong(`${without} letra`);
      case 'cover is':
        return strong(`${without} portada`);
      case 'compilation is':
        return strong(value === false ? 'que no están en un recopilatorio' : 'de un recopilatorio');
    }
    return undefined;
  },
  whose: (field, operator, value) => `cuyo campo «${field}» ${operator} ${value}`,
  and: ' y ',
};

export const ruleWords = inLanguage({ en, es });

const lists = {
  all: new Intl.ListFormat(language, { type: 'conjunction' }),
  any: new Intl.ListFormat(language, { type: 'disjunction' }),
};

const valuesOf = ({ value, field }: Condition): string[] =>
  [value].flat().map((one) => (typeof one === 'number' && field !== 'year' ? number(one) : String(one)));

function clauseOf(rule: Rule, who: Who): string {
  if (!isCondition(rule)) {
    const inner = rulesIn(rule).map((one) => clauseOf(one, who));
    const joint = jointOf(rule);
    return inner.length === 1 ? (inner[0] as string) : ruleWords.together[joint](lists[joint].format(inner));
  }
  const { fields, operators, units, days } = ruleWords;
  const unit = rule.op === 'inTheLast' || rule.op === 'notInTheLast' ? days : units[rule.field];
  const value = [valuesOf(rule).join(ruleWords.and), unit].filter(Boolean).join(' ');
  const whose = ruleWords.whose(fields[rule.field], operators[rule.op], strong(value));
  return ruleWords.clause(rule, valuesOf(rule), who) ?? whose;
}

const capital = (text: string): string => text.charAt(0).toLocaleUpperCase(language) + text.slice(1);

/** Description of a smart playlist, in a sentence or two. */
export function inWords(rules: Rules, who: Who): VNode {
  const clauses = lists[jointOf(rules)].format(rulesIn(rules).map((rule) => clauseOf(rule, who)));
  const name = orderName(rules.order);
  const order = name === undefined ? '' : ruleWords.orders[name];
  const { limit } = rules;
  const most = limit == null ? undefined : 'songs' in limit ? number(limit.songs) : `${limit.percent} %`;
  const all = order === '' ? '' : `${capital(order)}.`;
  const rest = most === undefined ? all : ruleWords.atMost(most, order).replace(', .', '.');
  const parts = `${ruleWords.songs} ${clauses}. ${rest}`.split(STRONG);
  return <>{parts.map((part, i) => (i % 2 === 1 ? <b key={i}>{part}</b> : part))}</>;
}
