import type { Texts } from '../en/types.ts';
import { number, plural } from './intl.ts';

export const invitations: Texts['invitations'] = {
  invite: 'Invitar a una persona',
  create: 'Crear invitación',
  hasData: (name) =>
    `Quien abra esta invitación recibirá las listas, los «Me gusta» y el historial de ${name}, incluido lo privado. Si es otra persona, elige otro nombre.`,
  samePerson: (name) => `${name} ya estuvo en esta casa. ¿Es la misma persona?`,
  yesSame: 'Sí, devolverle sus listas, «Me gusta» e historial, incluido lo privado',
  notSame: 'No, elegir otro nombre',
  rank: 'Invitar como',
  may: {
    guest: 'Solo puede escuchar, en su propio dispositivo.',
    member: 'Puede escuchar, dar «Me gusta», editar listas y usar los altavoces.',
    owner: 'También puede gestionar personas y ordenadores.',
  },
  days: 'El acceso caduca en',
  forDays: (days) => plural(days, { one: '1 día', other: `${number(days)} días` }),
  always: 'Nunca',
  titleFor: (name) => `Invitación para ${name}`,
  send: (name, day) =>
    `Pide a ${name} que escanee este código o envíale el enlace. Sirve una sola vez, hasta el ${day}, y no se volverá a mostrar.`,
  qrCode: 'Código QR de la invitación',
  link: 'Enlace',
  copy: 'Copiar enlace',
  otherLink: 'Un enlace para cuando ese ordenador esté apagado',
  unreachable: (computer) => `Los demás dispositivos no llegan a ${computer}, así que este enlace solo se abre allí.`,
  pending: (day) => `La invitación caduca el ${day}`,
  usedTwice:
    'Sin acceso porque su invitación se usó dos veces. Sus datos se conservan, pero otra persona puede haberlos visto o cambiado. Crea otra invitación para que vuelva a entrar.',
  revoke: 'Revocar invitación',
  revoked: (name) => `Se ha revocado la invitación de ${name}`,
  welcome: (name) => `Hola, ${name}`,
  invitedBy: (owner, name) =>
    `${owner} te ha invitado a escuchar su música. Elige una contraseña para iniciar sesión como ${name} en cualquier dispositivo.`,
  replacesLogin: (name) =>
    `${name} tiene la sesión iniciada en este dispositivo. Si aceptas, se sustituirá esa sesión.`,
  accept: 'Aceptar invitación',
  invalid: 'No se puede abrir esta invitación',
  invalidMore: 'Esta invitación ya se ha usado, ha caducado o se ha revocado. Pide otra a un propietario.',
  openApp: 'Abrir spotify-peer',
};

export const goPrivate: Texts['goPrivate'] = {
  makePrivate: 'Hacer privada',
  wantPrivate: '¿Quieres hacerla privada?',
  title: 'Haz privada tu casa',
  about: 'Solo podrán escuchar las personas que invites. Tú serás el propietario, así que elige tu contraseña.',
  keepName: (name) => `Mantén el nombre ${name} para conservar tus listas y tus «Me gusta». Podrás cambiarlo después.`,
  otherData: (name) => `Recibirás las listas, los «Me gusta» y el historial de ${name}.`,
  hasOwner: 'Tu casa ya fue privada y sus personas han vuelto. Escribe el nombre y la contraseña que tenías entonces.',
  noOwner: 'Tu casa aún no tiene propietario, así que no se puede invitar a nadie.',
  resume: 'Convertirme en propietario',
  closeOthers:
    'Cerrar también estos ordenadores a navegadores y apps de música. Necesitarás la sesión de cada uno para añadirlo.',
  offline: 'Está desconectado, así que seguirá abierto hasta que se una.',
  closedTitle: 'Esta casa ahora es privada',
  closed: (computer, by) => `${by} ha hecho privada la casa, así que ${computer} está cerrado.`,
  closedMore: 'Los demás navegadores y las apps de música no pueden usarlo hasta que se una.',
  listenThere: (by) => `Para escuchar, inicia sesión en ${by}.`,
  wayBack: (computer) =>
    `Para añadir ${computer} a la casa privada, o para dejarlo abierto, ejecuta esto en él y abre el enlace que muestra:`,
  orAppMenu: 'También puedes abrir spotify-peer desde su menú de aplicaciones.',
  stayOpen: 'Dejar abierto',
  lastTitle: 'Tus ordenadores',
  youAreOwner: (name) => `Has iniciado sesión como ${name}.`,
  allPrivate: 'Tu casa ya es privada.',
  states: {
    joined: () => 'Ya se ha unido.',
    open: (name) => `Sigue abierto a cualquiera. Abre spotify-peer en él y selecciona «Añadir ${name}».`,
    closed: (name) => `Cerrado hasta que se una. Abre spotify-peer en él y selecciona «Añadir ${name}».`,
    reopened: () =>
      'Vuelve a estar abierto a cualquiera. Para deshacerlo, abre sus ajustes y selecciona «Volver a la casa anterior».',
    unseen: (name) =>
      `No se encuentra ahora, y puede estar abierto a cualquiera. Enciéndelo, abre spotify-peer en él y selecciona «Añadir ${name}».`,
  },
  fallback: 'Si un ordenador no ofrece esa opción:',
  done: 'Hecho',
  addTitle: (computer) => `Añadir ${computer} a tu casa privada`,
  addAbout: (computer) =>
    `${computer} compartirá su música con esa casa. Tus listas y tus «Me gusta» también se copiarán.`,
  computer: 'Ordenador privado',
  ownerName: 'Nombre del propietario',
  useCode: 'Usar un código de acceso',
  notOwner: 'Ese ordenador no es de tu casa, o ese nombre y esa contraseña no son de un propietario.',
  tooManyAttempts: 'Demasiados intentos. Espera un minuto o usa un código de acceso.',
  notFound:
    'No se encuentra ese ordenador en una red de confianza. Comprueba que está encendido o usa un código de acceso.',
  needsCode:
    'Ese ordenador no ha podido comprobar tu contraseña. Puede que haya que actualizarlo o que debas volver a iniciar sesión en él. Usa un código de acceso.',
  added: (computer) => `${computer} se ha unido a tu casa privada`,
  addedSyncing: (computer) => `${computer} aún se está sincronizando. Podrás iniciar sesión cuando termine.`,
};
