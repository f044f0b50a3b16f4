// Text for the home page and the login.
import { inLanguage } from '../i18n/language.ts';

const homeEn = {
  stopped: 'Pick up where you left off',
  stoppedElsewhere: (when: string): string => `Last played on another device · ${when}`,
  playsOn: (device: string): string => `Playing on ${device}`,
  playHere: 'Play here',
  playing: 'Now playing',
  goOn: (at: string): string => `Resume from ${at}`,
  fromStart: 'Start over',
  then: 'Next:',
  sounding: 'Playing around the house',
  seeHouse: 'See all',
  listens: (person: string, room: string): string => `${person} on ${room}`,
  playToo: 'Play this song',
  listenAlong: 'Listen along',
  recent: 'Recently played',
  history: 'Show history',
  newAlbums: 'Recently added',
  allNew: 'See all',
  chance: 'Random picks',
  chanceMore: 'Updated daily',
};
export const home = inLanguage({
  en: homeEn,
  es: {
    stopped: 'Continúa donde lo dejaste',
    stoppedElsewhere: (when) => `Última reproducción en otro dispositivo · ${when}`,
    playsOn: (device) => `Sonando en ${device}`,
    playHere: 'Escuchar aquí',
    playing: 'Sonando ahora',
    goOn: (at) => `Reanudar desde ${at}`,
    fromStart: 'Desde el principio',
    then: 'Después:',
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
  } satisfies typeof homeEn,
});

const nameFieldEn = { yourName: 'Your name', newName: 'New name', save: 'Save' };
export const nameField = inLanguage({
  en: nameFieldEn,
  es: { yourName: 'Tu nombre', newName: 'Nombre nuevo', save: 'Guardar' } satisfies typeof nameFieldEn,
});

const loginEn = {
  title: 'Log in',
  who: 'Choose an account',
  you: 'You',
  else: 'Someone else',
  name: 'Name',
  password: 'Password',
  passwordOf: (name: string): string => `Password for ${name}`,
  enter: 'Log in',
  before: 'These accounts have been used on this device. Your password works on every computer in the house.',
  new: 'Your password works on every computer in the house.',
  forgotten: 'Forgot it? An owner can reset it in Settings.',
  noAccount: 'No account yet? Run this command on the computer you’re connected to, and open the link it prints:',
};
export const login = inLanguage({
  en: loginEn,
  es: {
    title: 'Iniciar sesión',
    who: 'Elige una cuenta',
    you: 'Tú',
    else: 'Otra persona',
    name: 'Nombre',
    password: 'Contraseña',
    passwordOf: (name) => `Contraseña de ${name}`,
    enter: 'Iniciar sesión',
    before:
      'Estas cuentas ya se han usado en este dispositivo. Tu contraseña sirve en todos los ordenadores de la casa.',
    new: 'Tu contraseña sirve en todos los ordenadores de la casa.',
    forgotten: '¿La has olvidado? Un propietario puede restablecerla en Ajustes.',
    noAccount:
      '¿Aún no tienes cuenta? Ejecuta este comando en el ordenador al que te has conectado y abre el enlace que aparece:',
  } satisfies typeof loginEn,
});
