import type { Texts } from '../en/types.ts';
import { plural } from './intl.ts';

export const access: Texts['access'] = {
  away: (computer) => `${computer} no confía en la red en la que está.`,
  awayMore: 'Tu biblioteca funciona aquí, pero los demás dispositivos de esta red no pueden usarla.',
  isHome: '¿Es esta la red de tu casa?',
  isHomeMore:
    'Hasta que respondas, los demás dispositivos no pueden conectarse. Si dices que sí, cualquiera en esta red podrá escuchar, editar listas y copiar tu biblioteca.',
  atHome: 'Sí, estoy en casa',
  notAtHome: 'No',
  ifHome: 'Si estás en casa, abre spotify-peer en ese ordenador y elige «Confiar».',
  howToClose: 'En casa, abre Casa y elige «Hacer privada».',
  exposed: 'Tu biblioteca está abierta a internet.',
  exposedMore: (host) => `Cualquiera que acceda a ${host} puede escuchar y editar listas.`,
  stillOpen: 'Aún no son privados todos tus ordenadores.',
  locked: (name) => `${name} se ha quedado sin acceso.`,
  whatToDo: 'Ver qué hacer',
  nearby: (names, count) => plural(count, { one: `${names} ahora es privado.`, other: `${names} ahora son privados.` }),
  add: (computer) => `Añadir ${computer}`,
  makePrivate: 'Hacer privada',
  unavailable: 'Esta biblioteca no está disponible aquí',
  untrusted: 'El ordenador que la aloja no confía en esta red. También ocurre al cambiar de router.',
  internet: 'Solo se puede usar en casa. Para usarla por internet, su propietario tiene que hacerla privada.',
  tunnel:
    'Solo se puede usar en casa, y te estás conectando por una VPN. Para usarla desde cualquier lugar, su propietario tiene que hacerla privada.',
  trust: 'Confiar',
};
