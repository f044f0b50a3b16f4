import type { Texts } from '../en/types.ts';
import { common } from './common.ts';
import { number, plural } from './intl.ts';

export const welcome: Texts['welcome'] = {
  title: ['Estás en casa.', 'Añade tu música.'],
  titleMany: ['Todo conectado.', 'Ahora añade tu música.'],
  titleReady: ['Estás en casa.', 'Aquí está tu música.'],
  intro: 'Los ordenadores de tu casa se encuentran automáticamente y comparten una sola biblioteca.',
  privateFound: (names) => `Hemos encontrado una casa privada (${names}).`,
  privateMore: 'Si es tuya, únete con el nombre y la contraseña de un propietario.',
  folder: '¿Dónde está tu música?',
  inFiles: 'En mis archivos',
  inApp: 'En Spotify u otra aplicación',
  inAppMore: 'Trae tus listas, favoritos e historial, y obtén una lista de deseos con los álbumes que te faltan.',
  imported: 'Tu importación está guardada. Tu lista de deseos te dice qué música conseguir primero.',
  inBackup: 'En un respaldo',
  folderMore: 'Tus archivos nunca se modifican, y si tienes otros ordenadores, los respaldan.',
  isOpen:
    'Cualquiera en tu wifi puede escuchar y descargar tu música, editar listas, ver lo que escuchas y añadir un ordenador, hasta que [hagas privada tu casa].',
  noSongs: 'Aún no se han encontrado canciones en estas carpetas.',
  name: '¿Cómo te llamas?',
  nameMore: 'Cada persona de la casa tiene sus propios favoritos y listas.',
  hello: (name) => `Hola, ${name}.`,
  listen: 'Empieza a escuchar',
  found: (songs) => `${common.songs(songs)} en tu biblioteca.`,
  play: 'Reproducir mi música',
  done: 'Ir a mi biblioteca',
  addMore: 'Más música:',
  ways: { folder: 'Carpeta', upload: 'Subir', import: 'Importar', restore: 'Restaurar' },
  syncing: (done, total) => `Sincronizando tu biblioteca: ${done} de ${total} cambios.`,
  sample: 'Probar el sonido',
  sampleMore: 'Comprueba que se oye en este dispositivo.',
  house: 'Una casa de noche, con una ventana iluminada por cada ordenador',
};

export const startAtLogin: Texts['startAtLogin'] = {
  label: 'Abrir al iniciar sesión',
  hint: (computer) => `Abre spotify-peer en segundo plano cada vez que inicies sesión en ${computer}.`,
  macPermissions:
    'Después tendrás que dar permiso a «node» en Ajustes del Sistema, en Privacidad y seguridad: Red local, Multimedia y Apple Music, y Archivos y carpetas.',
  moved: 'Node o spotify-peer ha cambiado de ubicación desde que se inició. Reinicia spotify-peer y reinténtalo.',
  otherService: 'Ya hay otro servicio de spotify-peer instalado. Elimínalo primero.',
  refused: 'El sistema ha rechazado el cambio. Comprueba que has iniciado sesión en el propio ordenador y reinténtalo.',
};

export const addDevices: Texts['addDevices'] = {
  title: 'Añadir un móvil o un ordenador',
  phoneMore: 'Conecta el móvil a la misma wifi y escanea este código o abre:',
  phoneVpn: 'Conecta el móvil a la misma VPN y escanea este código o abre:',
  windows:
    'Windows bloquea los móviles si la red es pública. En casa, abre Configuración > Red e Internet > Propiedades ' +
    'en Windows y elige Privada. Además, un administrador debe permitir Node.js en el Firewall de Windows.',
  needsAccount: 'Tu casa es privada, así que primero añádete en la sección Personas.',
  noAddress: (computer) =>
    `Ahora mismo otros dispositivos no pueden acceder a «${computer}». Comprueba que está en la red de casa.`,
  qrCode: 'Código QR con la dirección de tu biblioteca',
  computer: 'Añade otro ordenador',
  computerMore: 'Instala spotify-peer en él e inícialo en la misma red. Se unirá automáticamente.',
  computerPrivate: 'Instala spotify-peer en él e inícialo en la misma red. Te pedirá la contraseña de un propietario.',
};

export const picker: Texts['picker'] = {
  title: (computer) => `Elige una carpeta en «${computer}»`,
  places: { music: 'Música', downloads: 'Descargas', home: 'Carpeta personal' },
  path: 'Ruta de la carpeta',
  go: 'Ir',
  up: 'Subir un nivel',
  folders: 'Carpetas',
  empty: 'Aquí no hay carpetas.',
  more: (count) => `Y ${number(count)} más. Escribe una ruta para abrir una de ellas.`,
  audioFiles: (count) =>
    plural(count, { one: 'Aquí hay 1 archivo de audio.', other: `Aquí hay ${number(count)} archivos de audio.` }),
  included: 'Se incluyen las subcarpetas.',
  add: 'Añadir esta carpeta',
  adding: 'Añadiendo…',
  homeTitle: 'Esto incluye toda tu carpeta personal.',
  homeMore:
    'Cualquiera en tu casa podrá reproducir y copiar todos sus archivos de audio, incluidos los mensajes de voz y las grabaciones privadas.',
  chooseAnother: 'Elegir otra carpeta',
  addAnyway: 'Compartir de todos modos',
  notFound: 'No hay ninguna carpeta en esa ruta.',
  alreadyShared: 'Esta carpeta ya se comparte, porque está dentro de una de tus carpetas de música.',
};
