// Texts of the first page, the login and the house.
import { inLanguage } from '../i18n/language.ts';

const homeEn = {
  stopped: (when: string): string => `You stopped here ${when}`,
  stoppedElsewhere: (when: string): string => `You stopped here ${when}, on another device`,
  playsOn: (device: string): string => `Playing on ${device}`,
  playHere: 'Play here',
  playing: 'You are listening to',
  goOn: (at: string): string => `Go on from ${at}`,
  fromStart: 'From the start',
  then: 'then',
  sounding: 'Sounding now',
  seeHouse: 'See the house',
  listens: (person: string, room: string): string => `${person}, ${room}`,
  playToo: 'Play it too',
  listenAlong: 'Listen along',
  newAlbums: 'New in the house',
  allNew: 'All new albums',
  chance: 'Picked at random',
  chanceMore: 'new every day',
};
export const home = inLanguage({
  en: homeEn,
  es: {
    stopped: (when) => `Te quedaste aquí ${when}`,
    stoppedElsewhere: (when) => `Te quedaste aquí ${when}, en otro dispositivo`,
    playsOn: (device) => `Suena en ${device}`,
    playHere: 'Escuchar aquí',
    playing: 'Estás escuchando',
    goOn: (at) => `Seguir desde ${at}`,
    fromStart: 'Desde el principio',
    then: 'luego',
    sounding: 'Suena ahora',
    seeHouse: 'Ver la casa',
    listens: (person, room) => `${person}, ${room}`,
    playToo: 'Ponerla también',
    listenAlong: 'Escuchar también',
    newAlbums: 'Nuevo en la casa',
    allNew: 'Todos los álbumes nuevos',
    chance: 'Al azar',
    chanceMore: 'cambia cada día',
  } satisfies typeof homeEn,
});

const firstEn = {
  title: ['One light is on.', 'That’s you.'],
  titleMany: ['The lights are on.', 'Now some music.'],
  intro:
    'Show this computer where your music is. Then start spotify-peer on another one: they find each other, and both play everything.',
  name: 'What do they call you?',
  yourName: 'Your name',
  save: 'Save',
  folder: 'Where is your music?',
  folderMore: 'Start spotify-peer with that folder. Files are only read, never changed.',
  second: 'Light a second window',
  secondMore: 'On another computer in this network, run',
  reading: (done: string, total: string): string => `Reading your music: ${done} of about ${total} files.`,
  sample: 'Play a sample',
  sampleMore: 'Made on this computer, so that you can hear that it works.',
  house: 'A dark house with one lit window',
};
export const first = inLanguage({
  en: firstEn,
  es: {
    title: ['Una luz está encendida.', 'Eres tú.'],
    titleMany: ['Las luces están encendidas.', 'Ahora, música.'],
    intro:
      'Enseña a este ordenador dónde está tu música. Después inicia spotify-peer en otro: se encuentran, y los dos lo reproducen todo.',
    name: '¿Cómo te llaman?',
    yourName: 'Tu nombre',
    save: 'Guardar',
    folder: '¿Dónde está tu música?',
    folderMore: 'Inicia spotify-peer con esa carpeta. Los archivos solo se leen, nunca se cambian.',
    second: 'Enciende otra ventana',
    secondMore: 'En otro ordenador de esta red, ejecuta',
    reading: (done, total) => `Leyendo tu música: ${done} de unos ${total} archivos.`,
    sample: 'Escuchar una muestra',
    sampleMore: 'Hecha en este ordenador, para que oigas que funciona.',
    house: 'Una casa a oscuras con una ventana encendida',
  } satisfies typeof firstEn,
});

const loginEn = {
  title: 'Who is at the door?',
  who: 'Who are you?',
  you: 'You',
  else: 'Somebody else',
  name: 'Name',
  password: 'Password',
  passwordOf: (name: string): string => `${name}’s password`,
  enter: 'Come in',
  before: 'These names were here before, on this device. One password opens every computer of the house.',
  new: 'One password opens every computer of the house.',
  forgotten: 'Forgotten? An owner gives you a new one in the settings.',
  noAccount:
    'Without a name and a password, run this on the computer that serves this page, and open the link that it prints:',
};
export const login = inLanguage({
  en: loginEn,
  es: {
    title: '¿Quién está en la puerta?',
    who: '¿Quién eres?',
    you: 'Tú',
    else: 'Otra persona',
    name: 'Nombre',
    password: 'Contraseña',
    passwordOf: (name) => `Contraseña de ${name}`,
    enter: 'Entrar',
    before:
      'Estos nombres ya estuvieron aquí, en este dispositivo. Una contraseña abre todos los ordenadores de la casa.',
    new: 'Una contraseña abre todos los ordenadores de la casa.',
    forgotten: '¿Olvidada? Un propietario te da otra en los ajustes.',
    noAccount:
      'Sin nombre ni contraseña, ejecuta esto en el ordenador que sirve esta página y abre el enlace que muestra:',
  } satisfies typeof loginEn,
});
