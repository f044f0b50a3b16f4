import type { Texts } from '../en/types.ts';
import { strong } from '../shared/strong.ts';

export const smartRules: Texts['smartRules'] = {
  fields: {
    starred: 'Me gusta',
    albumStarred: 'Álbum que te gusta',
    artistStarred: 'Artista que te gusta',
    heard: 'Última escucha',
    plays: 'Escuchas',
    rating: 'Valoración',
    albumRating: 'Valoración del álbum',
    skips: 'Veces saltada',
    starredAt: 'Fecha del «Me gusta»',
    albumPlays: 'Escuchas del álbum',
    artistPlays: 'Escuchas del artista',
    albumHeard: 'Última escucha del álbum',
    artistHeard: 'Última escucha del artista',
    playlist: 'Lista',
    library: 'Biblioteca',
    title: 'Título',
    artist: 'Artista',
    album: 'Álbum',
    albumArtist: 'Artista del álbum',
    genre: 'Género',
    composer: 'Compositor',
    comment: 'Comentario',
    mood: 'Estado de ánimo',
    grouping: 'Agrupación',
    work: 'Obra',
    releaseType: 'Tipo de lanzamiento',
    isrc: 'ISRC',
    tagPath: 'Ruta según etiquetas',
    bpm: 'BPM',
    explicit: 'Explícita',
    clean: 'Versión editada',
    year: 'Año',
    track: 'Pista',
    disc: 'Disco',
    added: 'Fecha de incorporación',
    changed: 'Fecha de modificación',
    length: 'Duración',
    size: 'Tamaño',
    files: 'Archivos en un mismo ordenador',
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
    heardLongAgo: 'primero las más olvidadas',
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
      case 'albumStarred is':
      case 'artistStarred is': {
        const group = field === 'albumStarred' ? 'álbum' : 'artista';
        return strong(`${no && 'que no son '}de un ${group} que ${who === null ? 'te' : `a ${who} le`} gusta`);
      }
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
      case 'library is':
        return `de la biblioteca ${strong(shown)}`;
      case 'library isNot':
        return `que no están en la biblioteca ${strong(shown)}`;
      case 'explicit is':
        return strong(value === false ? 'que no son explícitas' : 'que son explícitas');
      case 'clean is':
        return strong(value === false ? 'que no son versiones editadas' : 'que son versiones editadas');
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
