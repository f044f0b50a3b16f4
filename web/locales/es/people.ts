import type { Texts } from '../en/types.ts';
import { number, plural } from './intl.ts';

export const people: Texts['people'] = {
  title: 'Personas',
  you: 'Perfil',
  youMore: 'Tus listas, tus «Me gusta» y tu historial se guardan con este nombre.',
  nameIs: (name) => `Ahora usas el perfil ${name}`,
  more: 'Cada persona tiene una cuenta, válida en todos los ordenadores de la casa.',
  rename: 'Cambiar nombre',
  renameTitle: (name) => `Cambiar el nombre de ${name}`,
  renameOrNew: (name) => `¿Cambiar el nombre de ${name} o crear un perfil nuevo?`,
  renameMore:
    'Al cambiar el nombre se conservan las listas, los «Me gusta» y el historial. Las apps de música pueden seguir usando el nombre anterior.',
  newName: 'Nombre nuevo',
  newProfile: 'Crear un perfil nuevo',
  renamed: (from, to) => `${from} ahora se llama ${to}`,
  nameLost: (name) => `Otra persona también eligió el nombre ${name}, así que vuelves a tener tu nombre anterior.`,
  thatsYou: '(tú)',
  logOut: 'Cerrar sesión',
  ranks: { owner: 'Propietario', member: 'Miembro', guest: 'Invitado' },
  until: (day) => `hasta el ${day}`,
  wanted: (name) =>
    `También puede iniciar sesión como ${name}. Dos personas eligieron ese nombre mientras los ordenadores no podían comunicarse.`,
  apps: (count) =>
    count === 0 ? 'Sin aplicaciones' : plural(count, { one: '1 aplicación', other: `${number(count)} aplicaciones` }),
  former: (count) => plural(count, { one: '1 perfil sin cuenta', other: `${number(count)} perfiles sin cuenta` }),
  formerMore: 'Sin cuenta no puede iniciar sesión',
  givePassword: 'Crear cuenta',
  password: 'Contraseña',
  add: 'Añadir persona',
  letGuestIn: 'Añadir invitado',
  name: 'Nombre',
  rank: 'Tipo de cuenta',
  days: 'El acceso caduca en',
  forDays: (days) => plural(days, { one: '1 día', other: `${number(days)} días` }),
  always: 'Nunca',
  tell: 'Usa al menos 8 caracteres. Dásela ahora, porque no se podrá volver a consultar.',
  yours: 'Usa al menos 8 caracteres.',
  taken: (name) => `El nombre ${name} ya está en uso. Elige otro.`,
  newPassword: 'Cambiar contraseña',
  newPasswordOf: (name) => `Cambiar la contraseña de ${name}`,
  endsLogins: 'Se cerrará su sesión en todos los dispositivos. Sus contraseñas de aplicación seguirán funcionando.',
  endsYours: 'Se cerrará tu sesión en los demás dispositivos. Tus contraseñas de aplicación seguirán funcionando.',
  changed: (name) => `Se ha cambiado la contraseña de ${name}`,
  added: (name) => `${name} ya puede iniciar sesión`,
  remove: (name) => `Eliminar a ${name}`,
  removeAsk: (name) => `¿Eliminar a ${name}?`,
  removeMore: (name) =>
    `Se cerrará la sesión de ${name} en todas partes y sus contraseñas de aplicación dejarán de funcionar. Sus listas y sus «Me gusta» se conservan, y los recuperará si vuelves a añadir el mismo nombre.`,
  removed: (name) => `Se ha eliminado a ${name}`,
  appPassword: 'Crear contraseña de aplicación',
  first: 'Aún no hay cuentas. Crea una para iniciar sesión desde otros dispositivos.',
  firstTitle: 'Crea tu cuenta',
  firstMore: 'Serás el propietario y podrás añadir a los demás.',
  comeIn: 'Crear cuenta',
  notOwner:
    'Has entrado con el enlace de acceso de este ordenador. Para añadir o eliminar personas, inicia sesión como propietario.',
  may: 'Qué puede hacer cada tipo de cuenta',
  mayOwner: 'también gestiona personas y ordenadores',
  mayMember: 'puede escuchar, marcar y editar',
  mayGuest: 'solo puede escuchar',
};

export const privacy: Texts['privacy'] = {
  privateListening: 'Mantener mi actividad en privado',
  privateListeningMore: 'Oculta a los demás lo que escuchas, te gusta y valoras, y lo excluye de lo más escuchado.',
  needsAccounts: 'Los demás pueden ver lo que escuchas. Para ocultarlo hace falta una red privada con cuentas.',
  stillStored:
    'Los ordenadores de tu casa siguen guardando los datos privados, así que quien gestione uno de ellos puede leerlos.',
  older: (names) =>
    `Cualquiera puede seguir viendo tus listas y tu actividad privadas en ${names}. Actualiza spotify-peer allí para ocultarlas.`,
  stillOpen: (names) =>
    `Cualquiera puede seguir viendo tus listas y tu actividad anteriores en ${names}. Introduce allí el código de acceso para ocultarlas.`,
  reusedName: (name) =>
    `${name} ya tuvo una cuenta. La nueva recibirá sus listas, sus «Me gusta» y su historial, incluido lo privado. Si es otra persona, elige otro nombre.`,
};
