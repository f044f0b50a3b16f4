import type { Texts } from '../en/types.ts';
import { common } from './common.ts';
import { number } from './intl.ts';

export const frame: Texts['frame'] = {
  skip: 'Saltar al contenido principal',
  newPlaylist: 'Nueva lista',
  noPlaylists: 'Aquí aparecerán tus listas y las compartidas.',
  library: 'Biblioteca',
  pages: 'Navegación principal',
  house: 'Casa',
  on: (on, all) => (on === all ? `${number(all)} en línea` : `${number(on)} de ${number(all)} en línea`),
  account: (name) => `${name}: ajustes y más`,
  noPage: 'Página no encontrada',
  noPageMore: 'Puede que el enlace sea incorrecto o que el álbum o la lista ya no exista.',
  toHome: 'Ir a Inicio',
  offline: 'Sin conexión. Puedes escuchar tus descargas.',
  outOfReach: 'sin conexión',
  otherLibrary: 'Abrir la biblioteca de este wifi',
  noAnswer: 'No se puede conectar con ningún ordenador.',
  noAnswerMore: 'Comprueba que este dispositivo está conectado al wifi de casa. Reconectando…',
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
  filterPlaylists: 'Filtrar listas',
  pinned: 'Fijada',
};

export const expiredLink: Texts['expiredLink'] = {
  title: 'Ese enlace ha caducado o ya se ha usado.',
  more: 'Para obtener otro, ejecuta esto en el ordenador:',
};

export const movedBanner: Texts['movedBanner'] = {
  title: 'El ordenador de esta dirección está sin conexión.',
  more: 'Puedes seguir escuchando, pero no podrás recargar la página aquí.',
  move: (name) => `Abrirla en ${name}`,
};

export const storageBanner: Texts['storageBanner'] = {
  deleted: (songs, when) => `El ${when} desaparecieron ${common.songs(songs)} de tu biblioteca.`,
  deletedMore: 'Sus archivos se eliminaron o se sacaron de las carpetas de música.',
  noCopies: 'No se han encontrado copias; busca en la papelera del sistema.',
  copyOnly: (songs) => `No hay original legible de ${common.songs(songs)}, solo copias.`,
  damaged: (computer) => `Hay archivos de música dañados en ${computer}.`,
  wipedTags: (songs) => `Se han borrado las etiquetas de ${common.songs(songs)}.`,
  review: 'Revisar y restaurar',
  dismiss: 'Descartar',
  full: (computer) => `El disco de ${computer} está lleno.`,
  failing: (computer) => `${computer} no puede escribir en su disco.`,
  diskMore: 'La música sigue sonando, pero no se guardarán cambios hasta que se solucione.',
};

export const access: Texts['access'] = {
  away: 'Este ordenador no confía en la red local en la que está.',
  awayMore: 'Tu biblioteca funciona aquí, pero los demás dispositivos de esta red no pueden usarla.',
  ifHome: 'Si estás en casa, ejecuta esto en el ordenador:',
  exposed: 'Tu biblioteca está abierta a internet.',
  exposedMore: (host) => `Cualquiera que acceda a ${host} puede escuchar y editar listas.`,
  indexing: (percent) => `Indexando tu biblioteca (${percent} %).`,
  syncing: 'Sincronizando tu biblioteca.',
  indexingMore: 'Toda tu música aparecerá cuando termine.',
  stillOpen: 'Aún no son privados todos tus ordenadores.',
  stillOpenMore: (names) => `Cualquiera que se conecte a tu wifi puede seguir usando ${names}.`,
  nearby: (names) => `Hay una red privada en ${names}.`,
  nearbyMore: 'Si es tuya, introduce su código de acceso para añadir este ordenador.',
  settings: 'Ajustes de red',
  unavailable: 'Esta biblioteca no está disponible aquí',
  untrusted: 'El ordenador que la aloja no confía en esta red. También ocurre al cambiar de router.',
  internet: 'Solo se puede usar en casa. Para usarla por internet, su propietario tiene que hacerla privada:',
  tunnel:
    'Solo se puede usar en casa, y te estás conectando por una VPN. Para usarla desde cualquier lugar, su propietario tiene que hacerla privada:',
  localNetworks: 'Redes locales',
  localNetworksMore: 'Tu biblioteca solo está abierta a los dispositivos de las redes en las que confías.',
  trusted: 'De confianza',
  notTrusted: 'No es de confianza',
  trust: 'Confiar',
  untrust: 'Dejar de confiar',
  trustTitle: '¿Confiar en esta red?',
  trustMore:
    'Cualquiera que se conecte a ella podrá escuchar, editar listas y copiar tu biblioteca. Tus otros ordenadores también confiarán en ella. Hazlo solo en casa.',
  states: {
    joined: 'Ya se ha unido',
    open: 'Sigue abierto a cualquiera',
    unseen: 'Sin conexión. Seguirá abierto hasta que se una.',
  },
  joinEach: 'En cada uno, ve a Ajustes, selecciona «Unirse a otra red» e introduce el código de acceso.',
};

export const profiles: Texts['profiles'] = {
  title: '¿Quién está escuchando?',
  why: 'Guarda tus «Me gusta», tus listas y tu historial con tu nombre.',
  enterName: 'Escribe tu nombre',
  notNow: 'Ahora no',
  switchPerson: 'Cambiar de persona',
  logOut: 'Cerrar sesión',
  willMove: 'Lo que guardaste como Invitado en este dispositivo pasará al nombre que elijas.',
  moved: (name) => `Lo que guardaste como Invitado ha pasado a ${name}`,
  partlyMoved: (name) => `Parte de lo que guardaste no ha podido pasar a ${name} y se queda en Invitado`,
  moveFailed: 'No se ha podido mover todo lo que guardaste como Invitado. Recarga la página para volver a intentarlo.',
};
