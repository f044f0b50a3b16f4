// Texts that several pages use.
import { inLanguage, number } from './language.ts';

const counted =
  (one: string, many: string) =>
  (count: number): string =>
    count === 1 ? `1 ${one}` : `${number(count)} ${many}`;

const en = {
  guest: 'Guest',
  songs: counted('song', 'songs'),
  albums: counted('album', 'albums'),
  computers: counted('computer', 'computers'),
  /** 'on 3 computers' */
  keptOn: (count: number): string => `on ${en.computers(count)}`,
  /** How long some music takes: '44 minutes', '2 hours 9 minutes', '298 days'. */
  length(ms: number): string {
    const minutes = Math.round(ms / 60_000);
    if (minutes < 60) return counted('minute', 'minutes')(Math.max(1, minutes));
    const hours = Math.floor(minutes / 60);
    if (hours >= 48) return counted('day', 'days')(Math.round(hours / 24));
    return minutes % 60 === 0
      ? counted('hour', 'hours')(hours)
      : `${counted('hour', 'hours')(hours)} ${counted('minute', 'minutes')(minutes % 60)}`;
  },
  home: 'Home',
  search: 'Search',
  albumsPage: 'Albums',
  artistsPage: 'Artists',
  songsPage: 'Songs',
  genresPage: 'Genres',
  playlistsPage: 'Playlists',
  likedPage: 'Liked Songs',
  historyPage: 'Listening history',
  housePage: 'Your house',
  settingsPage: 'Settings',
  play: 'Play',
  pause: 'Pause',
  shuffle: 'Shuffle',
  more: 'More options',
  close: 'Close',
  undo: 'Undo',
  love: 'Like',
  loved: 'Liked',
  unknownArtist: 'Unknown artist',
  unknownTitle: 'Untitled',
  tryAgain: 'Try again',
  wentWrong: 'Something went wrong. Try reloading the page.',
  didNotCome: 'Couldn’t load this page',
  nobodyAnswered: 'Can’t reach any of your computers. Check that this device is on your home Wi-Fi.',
};

const es: typeof en = {
  guest: 'Invitado',
  songs: counted('canción', 'canciones'),
  albums: counted('álbum', 'álbumes'),
  computers: counted('ordenador', 'ordenadores'),
  keptOn: (count) => `en ${es.computers(count)}`,
  length(ms) {
    const minutes = Math.round(ms / 60_000);
    if (minutes < 60) return counted('minuto', 'minutos')(Math.max(1, minutes));
    const hours = Math.floor(minutes / 60);
    if (hours >= 48) return counted('día', 'días')(Math.round(hours / 24));
    return minutes % 60 === 0
      ? counted('hora', 'horas')(hours)
      : `${counted('hora', 'horas')(hours)} y ${counted('minuto', 'minutos')(minutes % 60)}`;
  },
  home: 'Inicio',
  search: 'Buscar',
  albumsPage: 'Álbumes',
  artistsPage: 'Artistas',
  songsPage: 'Canciones',
  genresPage: 'Géneros',
  playlistsPage: 'Listas',
  likedPage: 'Canciones que te gustan',
  historyPage: 'Historial',
  housePage: 'Tu casa',
  settingsPage: 'Ajustes',
  play: 'Reproducir',
  pause: 'Pausar',
  shuffle: 'Aleatorio',
  more: 'Más opciones',
  close: 'Cerrar',
  undo: 'Deshacer',
  love: 'Me gusta',
  loved: 'Te gusta',
  unknownArtist: 'Artista desconocido',
  unknownTitle: 'Sin título',
  tryAgain: 'Reintentar',
  wentWrong: 'Algo ha salido mal. Prueba a recargar la página.',
  didNotCome: 'No se ha podido cargar la página',
  nobodyAnswered:
    'No se puede conectar con ningún ordenador. Comprueba que este dispositivo está conectado al wifi de casa.',
};

export const common = inLanguage({ en, es });
