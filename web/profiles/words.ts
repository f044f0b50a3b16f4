// Texts for choosing a profile on an open network.
import { inLanguage } from '../i18n/language.ts';

const en = {
  title: 'Who’s listening?',
  why: 'Keep your likes, playlists and history under your own name.',
  enterName: 'Enter your name',
  notNow: 'Not now',
  settings: 'Settings',
  willMove: 'What you saved as Guest in this browser will move to the name you choose.',
  moved: (name: string): string => `Moved what you saved as Guest to ${name}`,
  partlyMoved: (name: string): string => `Some of what you saved couldn’t be moved to ${name}, and stays with Guest`,
  moveFailed: 'Couldn’t move everything you saved as Guest. Reload the page to try again.',
};

const es: typeof en = {
  title: '¿Quién está escuchando?',
  why: 'Guarda tus «Me gusta», tus listas y tu historial con tu nombre.',
  enterName: 'Escribe tu nombre',
  notNow: 'Ahora no',
  settings: 'Ajustes',
  willMove: 'Lo que guardaste como Invitado en este navegador pasará al nombre que elijas.',
  moved: (name) => `Lo que guardaste como Invitado ha pasado a ${name}`,
  partlyMoved: (name) => `Parte de lo que guardaste no ha podido pasar a ${name} y se queda en Invitado`,
  moveFailed: 'No se ha podido mover todo lo que guardaste como Invitado. Recarga la página para volver a intentarlo.',
};

export const profiles = inLanguage({ en, es });
