import type { Texts } from '../en/types.ts';
import { missingList } from '../shared/missing.ts';
import { common } from './common.ts';
import { counted } from './intl.ts';

const list = missingList('es', {
  songs: common.songs,
  playlists: counted({ one: 'lista', other: 'listas' }),
  playlistSongs: counted({ one: 'entrada de lista', other: 'entradas de listas' }),
  likes: counted({ other: 'me gusta' }),
  plays: counted({ one: 'reproducción', other: 'reproducciones' }),
});

export const restore: Texts['restore'] = {
  offer: (disk, missing) => `${disk} contiene ${list(missing)} que no tienes aquí.`,
  title: 'Restaurar',
  fromBackup: 'Restaurar un respaldo',
  dismiss: 'Descartar',
  everything: 'Restaurar todo',
  look: 'Buscar respaldo',
  looking: 'Buscando respaldos…',
  notFound: 'No hay ningún respaldo en esa carpeta. Indica la que contiene «spotify-peer backup».',
  from: (disk) => `Restaurar desde ${disk}`,
  amount: (songs, size) => `${common.songs(songs)} · ${size}`,
  free: (size) => `${size} libres`,
  mayNotFit: 'Puede que la música no quepa. Libera espacio o elige otra carpeta.',
  onlyMissing: 'Solo se añade lo que falta. No se sobrescribe ni se elimina nada.',
  unreadable: 'Algunos respaldos de este disco están dañados o no se pueden leer; pueden faltar cambios recientes.',
  wasPrivate: 'Este respaldo procede de una casa privada, así que antes hay que hacer privada la tuya.',
  goPrivate: 'Hacer privada y restaurar',
  who: '¿Quién eres?',
  ownerMore: 'Serás propietario. Las contraseñas no se pueden restaurar, así que elige una nueva.',
  ownerAgain: 'Esta restauración se interrumpió. Para terminarla, escribe tu contraseña.',
  recoverDatabase: 'Recuperar base de datos',
  recoverMore:
    'spotify-peer se reinicia y conserva todo lo que aún se puede leer. El resto llega de tus otros ordenadores, ' +
    'o del respaldo diario si solo tienes este. Tus archivos de música no cambian.',
  recoverPrivate:
    'Pueden perderse las contraseñas y los cambios recientes de privacidad. La casa sigue siendo privada, ' +
    'y tu sesión sigue abierta aquí.',
  recovered: 'Base de datos recuperada',
  recoveredBackup: 'Se añadió lo que faltaba desde el respaldo diario. Pueden faltar cambios posteriores.',
  recoveredOthers: 'Enciende tus otros ordenadores. Enviarán el resto, incluidas las contraseñas.',
  recoveredOffer: 'Si sigue faltando algo, restaura un respaldo. Pueden volver cosas que eliminaste.',
  damagedKept: 'La base de datos dañada se conserva en:',
  inviteOthers: 'Envía ahora a los demás sus invitaciones para que elijan contraseñas nuevas.',
  send: (name) => `Envía este enlace solo a ${name}. Sirve una sola vez.`,
  finish: 'Terminar la restauración',
  keepBackingUp: (disk) => `Seguir respaldando en ${disk}`,
  keepMore: 'Incluye listas, me gusta e historial, que podrá leer quien tenga el disco.',
  continueAs: (name) => `Continuar como ${name}`,
  someoneElse: 'Otra persona',
  done: 'Listo',
};
