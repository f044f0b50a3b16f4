import { command } from '../../../lib/command.ts';
import type { Texts } from '../en/types.ts';
import { common } from './common.ts';
import { plural } from './intl.ts';

export const network: Texts['network'] = {
  title: 'Unirse y mudarse',
  open: 'Tu red está abierta. Cualquiera que se conecte a tu wifi puede escuchar y editar listas.',
  closed: 'Tu red es privada. Las personas necesitan una cuenta, y los ordenadores nuevos, el código de acceso.',
  code: 'Código de acceso',
  codeMore:
    'Quien tenga este código tendrá acceso total. En el ordenador nuevo, introdúcelo en «Unirse a otra red» o ejecuta:',
  joinCommand: () => `${command()} network join CÓDIGO`,
  close: 'Hacer privada',
  closeTitle: '¿Hacer privada tu red?',
  closeMore: 'Para escuchar hará falta una cuenta, y los ordenadores necesitarán el código de acceso.',
  outside: (computers) =>
    `${plural(computers, { one: 'Tu otro ordenador seguirá abierto', other: `Tus otros ${common.computers(computers)} seguirán abiertos` })} a cualquiera hasta que introduzcas allí el código.`,
  passphrase: 'Frase de acceso personalizada (opcional)',
  passphraseMore: 'Usa al menos 12 caracteres o deja el campo vacío para obtener un código aleatorio.',
  openIt: 'Abrir la red',
  openTitle: '¿Abrir tu red?',
  openMore:
    'Cualquiera que se conecte a tu wifi podrá escuchar y editar listas sin contraseña. También verá tus listas y tus escuchas privadas.',
  openOthers: (computers) =>
    `Tendrás que hacer lo mismo en ${plural(computers, { one: 'tu otro ordenador', other: `tus otros ${common.computers(computers)}` })}.`,
  join: 'Unirse a otra red',
  joinMore: 'Este ordenador saldrá de su red actual y compartirá su música con la nueva.',
  joinLogin: () => `Si no tienes cuenta allí, ejecuta «${command()} login» en este ordenador para volver a entrar.`,
  joinCode: 'Código o frase de acceso',
  joinIt: 'Unirse',
  badCode: 'El código de acceso no es válido. Cópialo entero o escribe la frase de acceso exacta.',
  changing: 'Cambiando de red…',
  nowIn: (name) => `Este ordenador está ahora en la red «${name}».`,
  empty: 'No se han encontrado más ordenadores. Comprueba que están en línea y que has escrito bien el código.',
  stayed: 'Tus listas y tus «Me gusta» siguen en la red anterior.',
  bring: 'Copiarlos a esta red',
  bringTitle: '¿Copiar las listas y los «Me gusta» a esta red?',
  bringMore: 'La copia es permanente. La red anterior también lo conserva todo.',
  bringOpen: 'Esta red está abierta: cualquiera en tu wifi podrá ver lo que copies, aunque sea privado.',
  unprotected: (names) =>
    `Hasta que esta red tenga cuentas, todos en ella podrán ver las listas y escuchas privadas de: ${names.join(', ')}.`,
  bringIt: 'Copiar',
  whose: 'Datos de',
  everyone: 'Todos',
  namesake: (name, newName) =>
    `El nombre ${name} existe en las dos redes. El perfil de la tuya se copiará aparte como ${newName}.`,
  combined: (name) => `Se combinarán las listas, los «Me gusta» y el historial de ${name}.`,
  samePerson: (name) => `${name} de esta red es la misma persona`,
  passwordOf: (name) => `Contraseña de ${name} en esta red`,
  noConsent: 'No se ha copiado nada. Comprueba la contraseña y vuelve a intentarlo.',
  namesUnknown:
    'No se han podido comparar los nombres con los otros ordenadores. Quienes se llamen igual podrían acabar compartiendo perfil.',
  othersPrivate: (names) =>
    `Estas personas tienen listas o escuchas privadas: ${names.join(', ')}. Sus datos privados se quedan en la red privada a menos que los incluyas.`,
  exposeOthers: 'Mostrar también sus datos privados',
  leftOut: (names) => `Se han quedado en la red anterior los datos privados de: ${names.join(', ')}.`,
  heldBack: (names) =>
    `Se unieron otros ordenadores mientras la red estaba abierta, así que no han vuelto las cuentas anteriores ni los datos privados de: ${names.join(', ')}. Restáuralos solo si todos los ordenadores son de ese hogar.`,
  restorePrivate: 'Restaurar datos privados',
  previous: 'Red anterior',
  previousMore: 'Este ordenador conserva las listas y los «Me gusta» que hubiera en su red anterior.',
  uniteMore: 'Todos los ordenadores lo compartirán todo. No se puede deshacer.',
  sharedNames: (names) =>
    `Estos nombres existen en las dos redes: ${names.join(', ')}. Quienes se llamen igual compartirán listas, «Me gusta» e historial.`,
  brought: 'Se han copiado las listas y los «Me gusta»',
  handingOver: (songs) => `Copiando ${common.songs(songs)} a los ordenadores que se quedan…`,
  back: 'Volver a la red anterior',
  apart: (name) => `${name} está en otra red con el mismo nombre. Cada red tiene sus propias listas.`,
  unite: 'Fusionar las redes',
  united: 'Redes fusionadas',
};
