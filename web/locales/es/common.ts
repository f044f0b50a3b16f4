import type { Texts } from '../en/types.ts';
import { shortLength } from '../shared/short-length.ts';
import { counted } from './intl.ts';

const minutes = counted({ one: 'minuto', other: 'minutos' });
const hours = counted({ one: 'hora', other: 'horas' });
const days = counted({ one: 'día', other: 'días' });

export const common: Texts['common'] = {
  guest: 'Invitado',
  songs: counted({ one: 'canción', other: 'canciones' }),
  albums: counted({ one: 'álbum', other: 'álbumes' }),
  computers: counted({ one: 'ordenador', other: 'ordenadores' }),
  keptOn: (count) => `en ${common.computers(count)}`,
  length(ms) {
    const allMinutes = Math.round(ms / 60_000);
    if (allMinutes < 60) return minutes(Math.max(1, allMinutes));
    const allHours = Math.floor(allMinutes / 60);
    if (allHours >= 48) return days(Math.round(allHours / 24));
    return allMinutes % 60 === 0 ? hours(allHours) : `${hours(allHours)} y ${minutes(allMinutes % 60)}`;
  },
  timeLeft: (ms) => `${shortLength(ms) === '1 min' ? 'Queda' : 'Quedan'} ${shortLength(ms)}`,
  finished: 'Terminado',
  home: 'Inicio',
  search: 'Buscar',
  searchLibrary: 'Buscar en tu biblioteca',
  albumsPage: 'Álbumes',
  artistsPage: 'Artistas',
  booksPage: 'Libros',
  songsPage: 'Canciones',
  stationsPage: 'Emisoras',
  genresPage: 'Géneros',
  playlistsPage: 'Listas',
  alarmsPage: 'Alarmas',
  downloadsPage: 'Descargas',
  likedPage: 'Canciones que te gustan',
  historyPage: 'Historial',
  housePage: 'Casa',
  settingsPage: 'Ajustes',
  play: 'Reproducir',
  pause: 'Pausar',
  shuffle: 'Aleatorio',
  more: 'Más opciones',
  close: 'Cerrar',
  undo: 'Deshacer',
  love: 'Me gusta',
  loved: 'Te gusta',
  live: 'En directo',
  internetRadio: 'Radio por internet',
  unknownArtist: 'Artista desconocido',
  readBy: 'Narrado por',
  unknownTitle: 'Sin título',
  tryAgain: 'Reintentar',
  wentWrong: 'Algo ha salido mal. Prueba a recargar la página.',
  didNotCome: 'No se ha podido cargar la página',
  needsUpdate: (computer) => `${computer} usa una versión anterior que no puede hacerlo. Actualiza spotify-peer allí.`,
  ownComputerOffline:
    'No se puede conectar con el ordenador de esta dirección. Comprueba que está encendido y que estás en casa.',
  nobodyAnswered:
    'No se puede conectar con ningún ordenador. Comprueba que este dispositivo está conectado al wifi de casa.',
  needsComputer: 'Para esto hace falta uno de tus ordenadores. Conéctate al wifi de casa.',
  noneDownloaded: 'Aquí no hay nada descargado',
  onlyDownloads: 'Sin conexión solo se muestran tus descargas.',
  notOffline: 'No se puede abrir sin conexión',
  downloaded: 'Descargado',
  downloadedWithoutApp: 'Descargado, pero puede que aún no se abra sin conexión',
  notDownloaded: 'Sin descargar',
  notDownloadedMore: 'Sin descargar. Conéctate al wifi de casa para escucharlo.',
  theParty: 'La fiesta',
  advisory: { clean: 'Versión editada', explicit: 'Explícito' },
};
