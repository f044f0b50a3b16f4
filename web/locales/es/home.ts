import type { Texts } from '../en/types.ts';

export const home: Texts['home'] = {
  stopped: 'Continúa donde lo dejaste',
  stoppedElsewhere: (when) => `Última reproducción en otro dispositivo · ${when}`,
  pausedOn: (devices) => `En pausa en ${devices}`,
  playsOn: (device) => `Sonando en ${device}`,
  playHere: 'Escuchar aquí',
  playing: 'Sonando ahora',
  goOn: (at) => `Reanudar desde ${at}`,
  fromStart: 'Desde el principio',
  then: 'A continuación:',
  afterThat: 'Después:',
  sounding: 'Sonando en casa',
  seeHouse: 'Ver todo',
  listens: (person, room) => `${person} en ${room}`,
  playToo: 'Reproducir esta canción',
  listenAlong: 'Unirme',
  recent: 'Escuchado recientemente',
  history: 'Ver historial',
  newAlbums: 'Añadido recientemente',
  allNew: 'Ver todo',
  chance: 'Selección aleatoria',
  chanceMore: 'Cambia cada día',
  kinds: {
    playlist: 'Lista',
    liked: 'Lista',
    album: 'Álbum',
    artist: 'Artista',
    mix: 'Mix',
    station: 'Emisora',
    folder: 'Carpeta',
  },
};

export const nameField: Texts['nameField'] = { yourName: 'Tu nombre', newName: 'Nombre nuevo', save: 'Guardar' };

export const login: Texts['login'] = {
  title: 'Iniciar sesión',
  who: 'Elige tu nombre',
  you: 'Tú',
  else: 'Otra persona',
  name: 'Nombre',
  password: 'Contraseña',
  passwordOf: (name) => `Contraseña de ${name}`,
  enter: 'Iniciar sesión',
  before:
    'Estas personas ya han iniciado sesión en este dispositivo. Tu contraseña sirve en todos los ordenadores de la casa.',
  new: 'Tu contraseña sirve en todos los ordenadores de la casa.',
  forgotten: '¿La has olvidado? Un propietario puede restablecerla en la página Casa.',
  noAccount: '¿Es tu primera vez? Pide a un propietario que te invite.',
  isYours: '¿Estás configurando spotify-peer?',
  useLink: 'Ejecuta este comando en el ordenador y abre el enlace que aparece:',
  unrestricted:
    'Este dispositivo tiene una sesión sin nombre, así que muestra las listas y la actividad privadas de todos.',
  useAccount: 'Inicia sesión con tu nombre',
};
