import type { backupTexts as english } from '../en/backups.ts';
import { number } from './intl.ts';

export const backupTexts: typeof english = {
  downloadOwn: 'Descargar tus datos',
  downloadOwnMore:
    'Tus listas, tus me gusta y tu historial, incluidos los privados, en un archivo que puedes restaurar en otra casa. No está cifrado.',
  noOwnData: 'Todavía no hay nada guardado con este nombre, o hay que actualizar este ordenador.',

  whoseTitle: '¿De quién son estos datos?',
  whoseMore: (name) =>
    `Esta copia contiene los datos de ${name}, que podrían mezclarse con los de alguien de aquí que tiene o tuvo el mismo nombre. Escribe ese nombre si es la misma persona o, si no, uno nuevo.`,
  whoseLabel: 'Restaurar en el perfil',
  accountsTitle: '¿Son las mismas personas?',
  accountsMore: (names) =>
    `Estas cuentas recibirán las listas o escuchas privadas de quienes se llaman igual en la copia: ${names}. No se puede deshacer.`,
  samePeople: 'Son las mismas personas',
  restoreAnyway: 'Restaurar los datos privados de todos modos',
  privateAccounts: (names) => `Cuentas que han recibido datos privados por coincidir el nombre: ${names}.`,
  restoredTo: (name, profile) => `Los datos de ${name} están en el perfil ${profile}.`,

  nothingAdded: 'No se ha añadido nada de esa copia.',
  addedOther: (count) => `Nombres, portadas y otros detalles: ${number(count)}`,
  skipped: 'No se ha restaurado:',
  skipReasons: {
    clearedPlays: 'Reproducciones y saltos anteriores al borrado del historial',
    undoneImports: 'Reproducciones de una importación deshecha o sustituida',
    changedSince: 'Valoraciones, marcadores, ediciones y otros detalles que ahora son distintos',
    lessPrivate: 'Ajustes que harían menos privadas una lista o las escuchas',
    playlistFull: 'Canciones que no caben en una lista llena',
    names: 'Nombres que son de otra persona o que chocan con un cambio de nombre',
    unsupported: 'Elementos que necesitan una versión más reciente de spotify-peer en este u otro ordenador',
  },
};
