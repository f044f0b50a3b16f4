import type * as english from '../en/downloads.ts';
import { number } from './intl.ts';

export const downloads: typeof english.downloads = {
  download: 'Descargar en este dispositivo',
  progress: (done, total) => `${number(done)} de ${number(total)} descargadas`,
  partly: (percent) => `${percent} descargado`,
  failed: (count) => `No disponibles ahora: ${number(count)}`,
  gone: 'Ya no está en tu biblioteca. Esta descarga no se actualiza y, si la eliminas, no podrás recuperarla.',
  goneFolder: 'Carpeta descargada',
  heardOffline: (title, time) => `Sin conexión, escuchaste ${title} hasta ${time}.`,
  continueThere: 'Continuar desde ahí',
  keepPlace: 'Descartar',
  filter: 'Filtrar descargas',
  retry: 'Reintentar',
  remove: (name) => `Eliminar la descarga de ${name}`,
  removeTitle: (name) => `¿Eliminar la descarga de ${name}?`,
  removeMore: 'No tienes conexión, así que no podrás repetir la descarga hasta que vuelvas a casa.',
  removeAction: 'Eliminar',
  removed: 'Descarga eliminada',
  clearAhead: 'Borrar la cola guardada',
  used: (size) => `${size} en este dispositivo, incluidas las canciones guardadas para la cola`,
  checking: 'Comprobando las descargas… No funcionan si tu navegador bloquea el almacenamiento.',
  full: 'Este dispositivo no puede guardar más música. Libera espacio, elimina una descarga o elige una calidad menor.',
  broken: 'No se ha podido guardar una descarga en este dispositivo. Cierra esta página y vuelve a abrirla.',
  appNotStored:
    'Puede que la aplicación aún no se abra sin conexión. Enciende el ordenador de esta dirección y deja esta página abierta en casa. Si está encendido y este mensaje no desaparece, recarga la página.',
  none: 'Todavía no hay descargas',
  noneMore: 'Descarga un álbum, una lista o tus canciones favoritas para escucharlos fuera de casa.',
  rebuilt: '¿Es esta tu casa, restaurada desde un respaldo?',
  rebuiltMore: 'Este dispositivo conserva tus descargas o cambios sin enviar de una casa anterior en esta dirección.',
  takeOver: 'Sí, usarlos aquí',
  otherHouse: 'No',
  quality: 'Calidad de las nuevas descargas',
  caveat: (host) =>
    `Deja la aplicación abierta mientras descarga. Fuera de casa, abre ${host}. Los navegadores pueden borrar las descargas, así que compruébalas antes de un viaje.`,
};
