import type { Texts } from '../en/types.ts';
import { number } from './intl.ts';

export const frame: Texts['frame'] = {
  skip: 'Saltar al contenido principal',
  newPlaylist: 'Nueva lista',
  noPlaylists: 'Aquí aparecerán tus listas y las compartidas.',
  library: 'Biblioteca',
  pages: 'Navegación principal',
  on: (on, all) => (on === all ? `${number(all)} en línea` : `${number(on)} de ${number(all)} en línea`),
  account: (name) => `${name}: ajustes y más`,
  noPage: 'Página no encontrada',
  noPageMore: 'Puede que el enlace sea incorrecto o que el álbum o la lista ya no exista.',
  toHome: 'Ir a Inicio',
  offline: 'Sin conexión. Puedes escuchar tus descargas.',
  otherLibrary: 'Abrir la biblioteca de este wifi',
  noAnswer: 'No se puede conectar con ningún ordenador.',
  noAnswerMore: 'Comprueba que este dispositivo está conectado al wifi de casa. Reconectando…',
  wishlist: 'Deseos',
  openWishlist: 'Abrir tu lista de deseos',
  keys: {
    title: 'Atajos de teclado',
    play: 'Reproducir o pausar',
    seek: 'Retroceder o avanzar 5 segundos',
    songs: 'Canción anterior o siguiente',
    choose: 'Seleccionar una canción',
    move: 'Mover la canción seleccionada',
    enter: 'Reproducir la canción seleccionada',
    search: 'Buscar',
    love: 'Me gusta',
    next: 'Reproducir a continuación',
    add: 'Añadir a una lista',
    correct: 'Editar información',
    queue: 'Ver la cola',
    nowPlaying: 'Ver Sonando ahora y la letra',
    several: 'Seleccionar varias canciones',
    selectAll: 'Seleccionar todas las canciones de una lista',
    house: 'Ver tu casa',
    undo: 'Deshacer',
    all: 'Ver los atajos de teclado',
  },
  back: 'Volver',
  stations: 'Emisoras',
  filterPlaylists: 'Filtrar listas',
  pinned: 'Fijada',
  indexing: (percent) => `Indexando tu biblioteca (${percent} %).`,
  syncing: 'Sincronizando tu biblioteca.',
  joining: (percent) => `Este ordenador está recibiendo tu biblioteca (${percent} %).`,
  joiningMore: (computer) => `Mientras tanto, puedes escuchar a través de ${computer}.`,
  joiningPaused: 'Enciende otro ordenador para continuar.',
  indexingMore: 'Toda tu música aparecerá cuando termine.',
};

export const expiredLink: Texts['expiredLink'] = {
  title: 'Ese enlace ha caducado o ya se ha usado.',
  allowDevice: 'Autorizar este dispositivo',
};

export const movedBanner: Texts['movedBanner'] = {
  title: 'El ordenador de esta dirección está sin conexión.',
  more: 'Puedes seguir escuchando, pero no podrás recargar la página aquí.',
  move: (name) => `Abrirla en ${name}`,
};

export const profiles: Texts['profiles'] = {
  title: '¿Quién está escuchando?',
  why: 'Guarda tus «Me gusta», tus listas y tu historial con tu nombre.',
  enterName: 'Escribe tu nombre',
  notNow: 'Ahora no',
  switchPerson: 'Cambiar de persona',
  logOut: 'Cerrar sesión',
};
