import type { Texts } from '../en/types.ts';
import { common } from './common.ts';
import { number } from './intl.ts';

export const backupDisks: Texts['backupDisks'] = {
  title: 'Discos de respaldo',
  about: 'Un disco USB puede guardar un respaldo de todas las canciones de tu casa.',
  addOn: (computer) => `Añadir un disco de respaldo en ${computer}`,
  extrasWithout: (computers) =>
    `Los libretos y otros extras de ${computers.join(', ')} no tienen respaldo. Conecta allí un disco de respaldo con espacio suficiente.`,
  add: 'Añadir disco de respaldo',
  choose: (computer) => `Elige un disco de ${computer}. Los archivos que ya contiene no se modifican.`,
  noDrives: (computer) => `Conecta un disco a ${computer} y aparecerá aquí.`,
  free: (free, total) => `${free} libres de ${total}`,
  hasMusic: 'Tu música está en este disco, así que un respaldo aquí se perdería con ella.',
  inUse: 'Ya es un disco de respaldo',
  path: 'O escribe la ruta de una carpeta',
  withData: 'Incluir listas, me gusta e historial',
  askWithData: '¿Incluir listas, me gusta e historial?',
  keepSaving: (disks) => `¿Seguir guardando listas, me gusta e historial en ${disks.join(', ')}?`,
  yesWithData: 'Sí, incluirlos',
  onlyMusic: 'No, solo la música',
  start: 'Iniciar respaldo',
  taken: 'Este disco tiene un respaldo de otra biblioteca. Puedes restaurarlo o crear un segundo respaldo a su lado.',
  noSuchFolder: 'Esta carpeta no existe. Comprueba la ruta y que su disco esté conectado.',
  create: 'Crear carpeta y empezar',
  restore: 'Restaurar respaldo',
  beside: 'Crear segundo respaldo',
  states: {
    copying: 'Respaldando…',
    complete: 'Al día',
    waiting: 'Esperando canciones',
    full: 'Lleno',
    paused: 'En pausa',
    failing: 'Error al respaldar',
    unrecognised: 'No reconocido',
    unplugged: 'Desconectado',
    overdue: 'Desconectado desde hace más de 30 días',
  },
  computerOffline: (computer) => `${computer} está sin conexión`,
  hasEverySong: 'Tiene todas las canciones',
  music: 'Música:',
  playlists: 'Listas y me gusta:',
  userData: {
    saved: 'Al día',
    pending: 'Los últimos cambios aún no se han guardado',
    failed: 'No se han podido guardar',
    outranked: 'Al restaurar se usarían los anteriores. Consulta la página de su ordenador.',
    unknown: 'Pueden faltar los últimos cambios',
    off: 'No incluidos',
    nowhere: 'Sin respaldo actual en ningún disco ni en otro ordenador',
  },
  savedAt: (time) => `Último respaldo: ${time}`,
  saveNow: 'Guardar ahora',
  include: 'Incluir listas',
  progress: (done, songs) => `${number(done)} de ${common.songs(songs)}`,
  needs: (space) => `Necesita ${space} más`,
  lastComplete: (time) => `Último respaldo completo: ${time}`,
  canUnplug: (computer) => `Puedes desconectarlo de ${computer}.`,
  keepConnected: (computer) => `Mantenlo conectado a ${computer}.`,
  forget: 'Olvidar',
  forgetTitle: (name) => `¿Olvidar ${name}?`,
  forgetMore: 'Dejará de actualizarse y de contar como respaldo. Su música no se eliminará.',
  hasData: (people) =>
    `Quien tenga este disco puede leer las listas, los me gusta y el historial que contiene${people && ` (${people})`}.`,
  mayHaveData:
    'También puede tener listas, me gusta e historial sin cifrar. Para comprobarlo y eliminarlos, conéctalo a un ordenador y olvídalo desde allí.',
  hasOtherData: 'Otro respaldo de este disco tiene listas, me gusta e historial sin cifrar, que no se eliminarán.',
  deleteData: 'Eliminar del disco las listas, los me gusta y el historial',
  neverRestored: 'Esto incluye respaldos que esta casa nunca restauró y que pueden ser la única copia.',
  onlyThere: (songs) => `Tiene la última copia de ${common.songs(songs)}.`,
  full: (name, space) =>
    `El disco de respaldo ${name} está lleno y necesita ${space} más. Libera espacio o añade un disco más grande.`,
  failing: (name) => `No se puede actualizar el disco de respaldo ${name}.`,
  paused: (name) => `El disco de respaldo ${name} está en pausa y no recibe canciones nuevas.`,
  shared: (name) =>
    `El respaldo de ${name} está en pausa porque contiene una carpeta de música. No pone a salvo las canciones de esa carpeta.`,
  unshare: (computers) =>
    `Quita esa carpeta de música en la página de ${computers.join(', ')}. Sus archivos seguirán en el disco. Para conservar sus canciones en tu biblioteca, cópialas antes a otra carpeta de música.`,
  unplugged: (name) => `El disco de respaldo ${name} está desconectado y no recibe canciones nuevas.`,
  overdue: (name) => `Conecta el disco de respaldo ${name}. Lleva tanto tiempo desconectado que ya no cuenta.`,
  whileOffline: (name, computer) =>
    `El disco de respaldo ${name} no recibe canciones nuevas mientras ${computer} esté sin conexión.`,
  offlineTooLong: (name, computer) =>
    `El disco de respaldo ${name} ya no cuenta, porque ${computer} lleva demasiado tiempo sin conexión.`,
  switchOn: (computer) => `Enciende ${computer} o conecta el disco a otro de tus ordenadores.`,
  connect:
    'Conéctalo a cualquiera de tus ordenadores y se pondrá al día. Si se ha perdido, un propietario puede olvidarlo.',
  waiting:
    'Enciende los ordenadores que tienen estas canciones. El respaldo también espera mientras su ordenador reproduce música.',
  unrecognised: (name) =>
    `${name} es un clon de un disco de respaldo o procede de una casa anterior. No se usará hasta que lo añadas.`,
  sameDisk: (name) => `${name} parece estar en el mismo disco que la música y se perderá si este falla.`,
  cannotTell: (name) => `No se sabe si ${name} y la música están en discos distintos, así que aún no cuenta.`,
  separate: 'Son distintos',
  separateTitle: (name) => `¿Es ${name} un disco distinto?`,
  separateMore:
    'Otra carpeta o partición del disco de la música, o un disco del mismo grupo, puede fallar junto con él.',
  held: (name, songs) =>
    `Se ha modificado o eliminado la mayor parte de tu música, así que ${name} aún conserva ${common.songs(songs)}. Si fue a propósito, vacía la papelera.`,
  heldLeftOut: (name, songs) =>
    `${name} aún conserva ${common.songs(songs)} que ya no compartes. Vuelve a añadir la carpeta de música en su ordenador o, si fue a propósito, vacía la papelera.`,
  alsoHeld: (songs) => `También conserva ${common.songs(songs)} que has modificado o eliminado.`,
  emptyMore: 'Las canciones eliminadas también se borrarán definitivamente de tus discos de respaldo.',
  emptyElsewhere:
    'En una casa abierta, los discos de otros ordenadores solo borran las canciones que se eliminaron en este.',
  emptyHeld: 'Las canciones eliminadas se borrarán definitivamente de tus discos de respaldo. No se puede deshacer.',
};
