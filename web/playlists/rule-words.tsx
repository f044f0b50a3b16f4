// The rules of a smart playlist in plain words: 'Songs that I love, and that I have not heard for 60 days.'
import type { VNode } from 'preact';
import { inLanguage, language, number } from '../i18n/language.ts';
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
    starred: 'Loved', heard: 'Last heard', plays: 'Plays', rating: 'Rating', skips: 'Skips', starredAt: 'Loved on',
    albumPlays: 'Plays of the album', artistPlays: 'Plays of the artist', albumHeard: 'Album last heard',
    artistHeard: 'Artist last heard', playlist: 'Playlist', title: 'Title', artist: 'Artist', album: 'Album',
    albumArtist: 'Artist of the album', genre: 'Genre', composer: 'Composer', year: 'Year', track: 'Track',
    disc: 'Disc', added: 'Added', changed: 'File changed', length: 'Length', size: 'Size', codec: 'Codec',
    fileType: 'File type', bitrate: 'Bitrate', sampleRate: 'Sample rate', bitDepth: 'Bit depth', channels: 'Channels',
    trackGain: 'Gain', trackPeak: 'Peak', albumGain: 'Gain of the album', albumPeak: 'Peak of the album',
    compilation: 'On a compilation', cover: 'Has a cover', lyrics: 'Has words', sortTitle: 'Title for sorting',
    sortArtist: 'Artist for sorting', sortAlbum: 'Album for sorting', sortAlbumArtist: 'Album artist for sorting',
    recordingId: 'Recording id', trackId: 'Track id', releaseId: 'Release id', releaseGroupId: 'Release group id',
    artistId: 'Artist id', albumArtistId: 'Album artist id',
  },
  operators: {
    is: 'is', isNot: 'is not', contains: 'has in it', notContains: 'has not in it', startsWith: 'begins with',
    endsWith: 'ends with', moreThan: 'more than', lessThan: 'less than', atLeast: 'at least', atMost: 'at most',
    between: 'between', inTheLast: 'in the last', notInTheLast: 'not in the last', before: 'before', since: 'since',
    exists: 'is known',
  },
  orders: {
    artist: 'by artist', random: 'by chance', heardLongAgo: 'heard longest ago first', mostPlayed: 'most played first',
    newest: 'newest first', bestRated: 'best rated first', latestYear: 'latest year first',
    earliestYear: 'earliest year first', title: 'by title',
  },
  units: { length: 'seconds', bitrate: 'kbit/s', size: 'bytes' },
  days: 'days',
  songs: 'Songs',
  together: { all: (list) => `both ${list}`, any: (list) => `either ${list}` },
  atMost: (limit, order) => `At most ${limit}, ${order}.`,
  clause({ field, op, value }, [shown = '', last = ''], who) {
    const [i, have, loves] = who === null ? ['I', 'have', 'love'] : [who, 'has', 'loves'];
    const not = value === false ? 'without' : 'with';
    switch (`${field} ${op}`) {
      case 'starred is':
        return strong(value === true ? `that ${i} ${loves}` : `that ${i} ${who === null ? 'do' : 'does'} not love`);
      case 'heard notInTheLast':
        return `that ${i} ${have} not heard for ${strong(`${shown} days`)}`;
      case 'heard inTheLast':
        return `that ${i} heard in the last ${strong(`${shown} days`)}`;
      case 'added inTheLast':
        return `that came in the last ${strong(`${shown} days`)}`;
      case 'added notInTheLast':
        return `that came more than ${strong(`${shown} days`)} ago`;
      case 'plays is':
        return value === 0 ? strong(`that ${i} never played`) : undefined;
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
        return strong(`${not} words`);
      case 'cover is':
        return strong(`${not} a cover`);
      case 'compilation is':
        return strong(value === false ? 'not on a compilation' : 'on a compilation');
    }
    return undefined;
  },
  whose: (field, operator, value) => `whose ${field} ${operator} ${value}`,
  and: ' and ',
};

const es: RuleWords = {
  fields: {
    starred: 'Me encanta', heard: 'Oída', plays: 'Veces oída', rating: 'Nota', skips: 'Veces saltada',
    starredAt: 'Me encanta desde', albumPlays: 'Veces oído el álbum', artistPlays: 'Veces oído el artista',
    albumHeard: 'Álbum oído', artistHeard: 'Artista oído', playlist: 'Lista', title: 'Título', artist: 'Artista',
    album: 'Álbum', albumArtist: 'Artista del álbum', genre: 'Género', composer: 'Compositor', year: 'Año',
    track: 'Pista', disc: 'Disco', added: 'Añadida', changed: 'Archivo cambiado', length: 'Duración',
    size: 'Tamaño', codec: 'Códec', fileType: 'Tipo de archivo', bitrate: 'Tasa de bits',
    sampleRate: 'Frecuencia de muestreo', bitDepth: 'Profundidad de bits', channels: 'Canales',
    trackGain: 'Ganancia', trackPeak: 'Pico', albumGain: 'Ganancia del álbum', albumPeak: 'Pico del álbum',
    compilation: 'En un recopilatorio', cover: 'Tiene portada', lyrics: 'Tiene letra',
    sortTitle: 'Título para ordenar', sortArtist: 'Artista para ordenar', sortAlbum: 'Álbum para ordenar',
    sortAlbumArtist: 'Artista del álbum para ordenar', recordingId: 'Id de grabación', trackId: 'Id de pista',
    releaseId: 'Id de edición', releaseGroupId: 'Id de grupo de ediciones', artistId: 'Id de artista',
    albumArtistId: 'Id de artista del álbum',
  },
  operators: {
    is: 'es', isNot: 'no es', contains: 'contiene', notContains: 'no contiene', startsWith: 'empieza por',
    endsWith: 'acaba en', moreThan: 'más de', lessThan: 'menos de', atLeast: 'al menos', atMost: 'como mucho',
    between: 'entre', inTheLast: 'en los últimos', notInTheLast: 'no en los últimos', before: 'antes del',
    since: 'desde el', exists: 'se conoce',
  },
  orders: {
    artist: 'por artista', random: 'al azar', heardLongAgo: 'primero las que hace más que no suenan',
    mostPlayed: 'primero las más oídas', newest: 'primero las más nuevas', bestRated: 'primero las de mejor nota',
    latestYear: 'primero las más recientes', earliestYear: 'primero las más antiguas', title: 'por título',
  },
  units: { length: 'segundos', bitrate: 'kbit/s', size: 'bytes' },
  days: 'días',
  songs: 'Canciones',
  together: { all: (list) => `a la vez ${list}`, any: (list) => `o bien ${list}` },
  atMost: (limit, order) => `Como mucho ${limit}, ${order}.`,
  clause({ field, op, value }, [shown = '', last = ''], who) {
    const no = value === false ? 'no ' : '';
    const without = value === false ? 'sin' : 'con';
    switch (`${field} ${op}`) {
      case 'starred is':
        return strong(who === null ? `que ${no}me encantan` : `que a ${who} ${no}le encantan`);
      case 'heard notInTheLast':
        return `que ${who === null ? 'no oigo' : `${who} no oye`} desde hace ${strong(`${shown} días`)}`;
      case 'heard inTheLast':
        return `que ${who === null ? 'oí' : `${who} oyó`} en los últimos ${strong(`${shown} días`)}`;
      case 'added inTheLast':
        return `que llegaron en los últimos ${strong(`${shown} días`)}`;
      case 'added notInTheLast':
        return `que llegaron hace más de ${strong(`${shown} días`)}`;
      case 'plays is':
        return value === 0 ? strong(`que ${who === null ? 'no he' : `${who} no ha`} oído nunca`) : undefined;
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
  whose: (field, operator, value) => `cuyo dato «${field}» ${operator} ${value}`,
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
  const whose = ruleWords.whose(fields[rule.field].toLowerCase(), operators[rule.op], strong(value));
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
