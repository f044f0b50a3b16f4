// Text for the welcome page, the folder picker and adding devices.
import { common } from '../i18n/common.ts';
import { inLanguage, number } from '../i18n/language.ts';

const welcomeEn = {
  title: ['Welcome home.', 'Let’s add your music.'],
  titleMany: ['You’re connected.', 'Now add your music.'],
  titleReady: ['Welcome home.', 'Your music is here.'],
  intro: 'The computers in your home find each other automatically and share one library.',
  privateFound: (names: string): string => `We found a private network (${names}).`,
  privateMore: 'If it’s yours, enter its join code. An owner can find it in Settings, under Network.',
  enterCode: 'Enter join code',
  folder: 'Where is your music?',
  folderMore: 'Your files are never modified, and your other computers keep spare copies.',
  isOpen: 'Anyone on your Wi-Fi can listen until you make your network private in Settings.',
  noSongs: 'No songs have been found in these folders yet.',
  name: 'What’s your name?',
  nameMore: 'Everyone in the house gets their own likes and playlists.',
  hello: (name: string): string => `Hello, ${name}.`,
  listen: 'Start listening',
  found: (songs: number): string => `${common.songs(songs)} in your library.`,
  play: 'Play my music',
  done: 'Go to my library',
  syncing: (done: string, total: string): string => `Syncing your library: ${done} of ${total} changes.`,
  sample: 'Play test sound',
  sampleMore: 'Check that you can hear audio on this device.',
  house: 'A house at night, with a lit window for each computer',
};
export const welcome = inLanguage({
  en: welcomeEn,
  es: {
    title: ['Estás en casa.', 'Añade tu música.'],
    titleMany: ['Todo conectado.', 'Ahora añade tu música.'],
    titleReady: ['Estás en casa.', 'Aquí está tu música.'],
    intro: 'Los ordenadores de tu casa se encuentran automáticamente y comparten una sola biblioteca.',
    privateFound: (names) => `Hemos encontrado una red privada (${names}).`,
    privateMore: 'Si es tuya, introduce su código de acceso. Un propietario puede verlo en Ajustes, en la sección Red.',
    enterCode: 'Introducir código',
    folder: '¿Dónde está tu música?',
    folderMore: 'Tus archivos nunca se modifican, y tus otros ordenadores guardan copias.',
    isOpen: 'Cualquiera en tu wifi puede escuchar hasta que hagas privada tu red en Ajustes.',
    noSongs: 'Aún no se han encontrado canciones en estas carpetas.',
    name: '¿Cómo te llamas?',
    nameMore: 'Cada persona de la casa tiene sus propios favoritos y listas.',
    hello: (name) => `Hola, ${name}.`,
    listen: 'Empieza a escuchar',
    found: (songs) => `${common.songs(songs)} en tu biblioteca.`,
    play: 'Reproducir mi música',
    done: 'Ir a mi biblioteca',
    syncing: (done, total) => `Sincronizando tu biblioteca: ${done} de ${total} cambios.`,
    sample: 'Probar el sonido',
    sampleMore: 'Comprueba que se oye en este dispositivo.',
    house: 'Una casa de noche, con una ventana iluminada por cada ordenador',
  } satisfies typeof welcomeEn,
});

const devicesEn = {
  title: 'Add a phone or computer',
  phone: 'Add your phone',
  phoneMore: 'Connect it to the same Wi-Fi, then scan this code or open:',
  phoneVpn: 'Connect it to the same VPN, then scan this code or open:',
  orName:
    'Most phones can also use the address below. It’s the one to bookmark, because it works whichever computer is on:',
  needsAccount: 'Your network is private, so first create an account to log in with, under People in Settings.',
  noAddress: 'Other devices can’t reach this computer at the moment. Check that it’s connected to your home network.',
  qrCode: 'QR code with the address of your library',
  computer: 'Add another computer',
  computerMore: 'Install spotify-peer on it and start it on the same network. It joins by itself.',
  computerPrivate: 'Install spotify-peer on it and start it on the same network. It will ask for the join code.',
};
export const devices = inLanguage({
  en: devicesEn,
  es: {
    title: 'Añadir un móvil o un ordenador',
    phone: 'Añade tu móvil',
    phoneMore: 'Conéctalo a la misma wifi y escanea este código o abre:',
    phoneVpn: 'Conéctalo a la misma VPN y escanea este código o abre:',
    orName:
      'La mayoría de los móviles también admiten la siguiente dirección. Guárdala en favoritos, porque funciona con cualquier ordenador encendido:',
    needsAccount: 'Tu red es privada, así que primero crea una cuenta en Ajustes, en la sección Personas.',
    noAddress:
      'Ahora mismo otros dispositivos no pueden acceder a este ordenador. Comprueba que está en la red de casa.',
    qrCode: 'Código QR con la dirección de tu biblioteca',
    computer: 'Añade otro ordenador',
    computerMore: 'Instala spotify-peer en él e inícialo en la misma red. Se unirá automáticamente.',
    computerPrivate: 'Instala spotify-peer en él e inícialo en la misma red. Te pedirá el código de acceso.',
  } satisfies typeof devicesEn,
});

const pickerEn = {
  title: (computer: string): string => `Choose a folder on ${computer}`,
  places: { music: 'Music', downloads: 'Downloads', home: 'Home folder' },
  path: 'Folder path',
  go: 'Go',
  up: 'Up one level',
  folders: 'Folders',
  empty: 'No folders in here.',
  more: (count: number): string => `And ${number(count)} more. Type a path to open one of them.`,
  audioFiles: (count: number): string => (count === 1 ? '1 audio file here.' : `${number(count)} audio files here.`),
  included: 'Folders inside it are included.',
  add: 'Add this folder',
  adding: 'Adding…',
  homeTitle: 'This includes your whole home folder.',
  homeMore:
    'Everyone on your network will be able to play and copy every audio file in it, including voice messages and private recordings.',
  chooseAnother: 'Choose another folder',
  addAnyway: 'Share it anyway',
  notFound: 'There’s no folder at that path.',
  alreadyShared: 'This folder is already shared, because it’s inside one of your music folders.',
};
export const picker = inLanguage({
  en: pickerEn,
  es: {
    title: (computer) => `Elige una carpeta en «${computer}»`,
    places: { music: 'Música', downloads: 'Descargas', home: 'Carpeta personal' },
    path: 'Ruta de la carpeta',
    go: 'Ir',
    up: 'Subir un nivel',
    folders: 'Carpetas',
    empty: 'Aquí no hay carpetas.',
    more: (count) => `Y ${number(count)} más. Escribe una ruta para abrir una de ellas.`,
    audioFiles: (count) =>
      count === 1 ? 'Aquí hay 1 archivo de audio.' : `Aquí hay ${number(count)} archivos de audio.`,
    included: 'Se incluyen las subcarpetas.',
    add: 'Añadir esta carpeta',
    adding: 'Añadiendo…',
    homeTitle: 'Esto incluye toda tu carpeta personal.',
    homeMore:
      'Cualquiera en tu red podrá reproducir y copiar todos sus archivos de audio, incluidos los mensajes de voz y las grabaciones privadas.',
    chooseAnother: 'Elegir otra carpeta',
    addAnyway: 'Compartir de todos modos',
    notFound: 'No hay ninguna carpeta en esa ruta.',
    alreadyShared: 'Esta carpeta ya se comparte, porque está dentro de una de tus carpetas de música.',
  } satisfies typeof pickerEn,
});
