import type { Texts } from '../en/types.ts';

export const logins: Texts['logins'] = {
  title: 'Sesiones en este navegador',
  account: 'Cuenta',
  loggedInAs: (name) => `Sesión iniciada como ${name}`,
  loggedOut: 'Sesión no iniciada',
  logIn: 'Iniciar sesión con una cuenta',
  logInMore:
    'Los propietarios conservan la sesión del ordenador en este navegador. Los demás pueden recuperarla abriendo después un nuevo enlace de acceso.',
  computer: (name) => `Sesión del ordenador ${name}`,
  allows:
    'Este navegador puede administrar el ordenador, restaurar archivos y descargar copias de seguridad con los datos de todos.',
  onlyWith: (name) => `Solo funciona mientras ${name} tenga la sesión iniciada.`,
  remove: 'Cerrar la sesión del ordenador',
  needsComputer: (purpose) => `${purpose}, necesitas la sesión del ordenador.`,
  needsOwner: (purpose) => `${purpose}, necesitas una cuenta de propietario o la sesión del ordenador.`,
  askOwner: 'Pide ayuda a un propietario.',
  how: 'Cómo iniciar la sesión del ordenador',
  steps: (computer) =>
    `Abre spotify-peer desde el menú de aplicaciones de ${computer}, o ejecuta allí este comando y abre el enlace que aparece:`,
  to: {
    scrobbling: 'Para configurar el registro de escuchas',
    manage: 'Para administrar los archivos de este ordenador',
    computer: 'Para cambiar el nombre de este ordenador o usarlo como altavoz',
    folders: 'Para añadir o quitar carpetas',
    inbox: 'Para aceptar subidas en este ordenador',
    copies: 'Para cambiar estos ajustes o guardar música en este ordenador',
    moveCopies: 'Para cambiar esta ubicación',
    network: 'Para introducir un código o cambiar la red',
    restore: 'Para restaurar canciones',
    verify: 'Para comprobar o reparar archivos',
    backups: 'Para descargar o restaurar una copia de seguridad con los datos de todos',
    importFolders: 'Para importar listas de las carpetas de música',
  },
};
