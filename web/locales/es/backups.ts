import type { backupTexts as english } from '../en/backups.ts';
import { number } from './intl.ts';

export const backupTexts: typeof english = {
  downloadOwn: 'Descargar tus datos',
  downloadOwnMore:
    'Tus listas, tus me gusta y tu historial, incluidos los privados, en un archivo que puedes restaurar en otra casa. No está cifrado.',
  noOwnData: 'Todavía no hay nada guardado con este nombre, o hay que actualizar este ordenador.',

  whatToRestore: 'Qué restaurar',
  wholeBackup: 'Todo',
  personCounts: ({ likes, plays, alarms }) =>
    `Me gusta: ${number(likes)} · Reproducciones: ${number(plays)} · Alarmas: ${number(alarms)}`,

  dataOnDisk: {
    label: 'Guardar listas, me gusta e historial en este disco',
    question: '¿Guardar también las listas, los me gusta y el historial?',
    unencrypted:
      'Las copias diarias no están cifradas: quien tenga el disco podrá leer los datos de todos, incluidos los privados. No contienen contraseñas y permanecen en el disco si desactivas esta opción.',
    agree: 'Guardar en este disco',
    saved: (date) => `Última copia: ${date}.`,
    failed: (why) => `No se ha podido guardar la copia (${why}).`,
  },
  fromDisk: {
    title: 'Restaurar desde un disco de respaldo',
    choose: 'Elegir disco de respaldo',
    next: 'Continuar',
    notFound: 'No hay copias en esa carpeta. Elige la que contiene «spotify-peer copies».',
    to: 'Carpeta para la música restaurada',
    withData: (names, date) => `La música, y las listas, los me gusta y el historial de ${names} (${date})`,
    onlyMusic: 'Solo la música',
    unreadable: 'Algunas copias de este disco están dañadas o no se pueden leer, por lo que no aparecen.',
    wasPrivate:
      'Esta copia procede de una red privada, así que antes se hará privada la tuya. El disco no contiene contraseñas.',
    password: (name) => `Nueva contraseña de ${name}`,
  },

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

  incompleteStations: (names) =>
    `Tendrás que volver a introducir las direcciones de estas emisoras, porque se omitieron posibles tokens y contraseñas: ${names}.`,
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
