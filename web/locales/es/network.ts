import { command } from '../../../lib/system/command.ts';
import type { Texts } from '../en/types.ts';
import { common } from './common.ts';
import { plural } from './intl.ts';

export const network: Texts['network'] = {
  title: 'Cambiar de casa',
  code: 'Código de acceso',
  codeMore: 'Quien tenga este código tendrá acceso total. Para añadir un ordenador, elige allí «Unirse a otra casa».',
  outside: (computers) =>
    `${plural(computers, { one: 'Tu otro ordenador quedará cerrado hasta que lo añadas con su sesión', other: `Tus otros ${common.computers(computers)} quedarán cerrados hasta que añadas cada uno con su sesión` })}.`,
  openIt: 'Abrir la casa',
  openTitle: '¿Abrir tu casa?',
  openMore:
    'Cualquiera que se conecte a tu wifi podrá escuchar y editar listas sin contraseña. También verá tus importaciones, tu lista de deseos y tus listas y escuchas privadas.',
  openOthers: (computers) =>
    `Tendrás que hacer lo mismo en ${plural(computers, { one: 'tu otro ordenador', other: `tus otros ${common.computers(computers)}` })}.`,
  join: 'Unirse a otra casa',
  joinMore: (computer) => `${computer} saldrá de esta casa y compartirá su música con la nueva.`,
  joinLogin: (computer) => `Si no puedes iniciar sesión allí, ejecuta «${command('login')}» en ${computer}.`,
  joinCode: 'Código de acceso',
  joinIt: 'Unirse',
  badCode: 'El código de acceso no es válido. Cópialo entero, tal como aparece.',
  changing: 'Un momento…',
  nowIn: (computer, name) => `${computer} está ahora en la casa «${name}».`,
  empty: 'No se han encontrado más ordenadores. Comprueba que están en línea y que has escrito bien el código.',
  stayed: 'Tus listas y tus «Me gusta» siguen en la casa anterior.',
  bring: 'Copiarlos a esta casa',
  bringTitle: '¿Copiar las listas y los «Me gusta» a esta casa?',
  bringMore: 'La copia es permanente. La casa anterior también lo conserva todo.',
  bringOpen: 'Esta casa está abierta: cualquiera en tu wifi podrá ver lo que copies, aunque sea privado.',
  unprotected: (names) =>
    `Hasta que esta casa tenga propietario, todos en ella podrán ver las importaciones, las listas de deseos y las listas y escuchas privadas de: ${names.join(', ')}.`,
  bringIt: 'Copiar',
  whose: 'Datos de',
  everyone: 'Todos',
  namesake: (name, newName) =>
    `El nombre ${name} existe en las dos casas. Los datos de la tuya se copiarán aparte como ${newName}.`,
  restoredAs: (name, other, newName) =>
    `${other} recibió un respaldo que puede ser de ${name}. ` +
    `Los datos de ${name} se copiarán aparte como ${newName}.`,
  combined: (name) => `Se combinarán las listas, los «Me gusta» y el historial de ${name}.`,
  samePerson: (name) => `${name} de esta casa es la misma persona`,
  passwordOf: (name) => `Contraseña de ${name} en esta casa`,
  noConsent: 'No se ha copiado nada. Comprueba la contraseña y vuelve a intentarlo.',
  namesUnknown:
    'No se han podido comparar los nombres con los otros ordenadores. Quienes se llamen igual podrían acabar compartiendo sus datos.',
  othersPrivate: (names) =>
    `Estas personas tienen importaciones, una lista de deseos, o listas o escuchas privadas: ${names.join(', ')}. Sus datos privados se quedan en la casa privada a menos que los incluyas.`,
  exposeOthers: 'Mostrar también sus datos privados',
  leftOut: (names) => `Se han quedado en la casa anterior los datos privados de: ${names.join(', ')}.`,
  heldBack: (names) =>
    `Se unieron otros ordenadores mientras la casa estaba abierta, así que no han vuelto las contraseñas anteriores ni los datos privados de: ${names.join(', ')}. Restáuralos solo si todos los ordenadores son de ese hogar.`,
  restorePrivate: 'Restaurar datos privados',
  previous: 'Casa anterior',
  previousMore: (computer) => `${computer} conserva las listas y los «Me gusta» que hubiera en su casa anterior.`,
  brought: 'Se han copiado las listas y los «Me gusta»',
  handingOver: (songs) => `Copiando ${common.songs(songs)} a los ordenadores que se quedan…`,
  back: 'Volver a la casa anterior',
  apart: (name) => `${name} está en otra casa con el mismo nombre. Cada casa tiene sus propias listas.`,
  joinHouseOf: (computer) => `Unirse a la casa de ${computer}`,
};
