import type { Texts } from '../en/types.ts';

export const logins: Texts['logins'] = {
  title: (computer) => `La sesión de ${computer}`,
  needed: (computer) =>
    `La necesitas para recuperar canciones y para cambiar las carpetas de música, las copias y otros ajustes de ${computer}.`,
  neededByOwner: (computer) =>
    `La necesitas para elegir carpetas en ${computer}, reparar archivos y usar copias de seguridad.`,
  askOwner: 'Un propietario puede ayudarte.',
  steps: (computer) => `Ejecuta esto en ${computer} y abre el enlace de acceso que aparece:`,
  stepsWithMenu: (computer) =>
    `Abre spotify-peer desde el menú de aplicaciones de ${computer}, o ejecuta allí esto y abre el enlace de acceso que aparece:`,
  allows: (computer) =>
    `Este dispositivo la tiene, así que puede administrar ${computer} y exportar los datos de todos.`,
  onlyWith: (name) => `Solo funciona mientras ${name} tenga la sesión iniciada.`,
  remove: 'Quitar de este dispositivo',
  logIn: 'Iniciar sesión con tu nombre',
  logInMore:
    'Solo los propietarios conservan la sesión del ordenador en este dispositivo. Los demás necesitarán un nuevo enlace de acceso.',
  changeOn: (computer) => `Cambiar en ${computer}`,
};
