import type { Texts } from '../en/types.ts';
import { common } from './common.ts';
import { networkTrouble } from './diagnostics.ts';
import { number, plural } from './intl.ts';

const CAUSES: Readonly<Record<string, string>> = {
  ...networkTrouble.causes,
  'no-network': 'No está conectado a ninguna red con IPv4.',
  'untrusted-lan': 'No reconoce esta red como la de tu casa.',
  'nobody-answers': 'No responde ningún otro ordenador.',
  unreachable: 'No puede conectar con uno de tus ordenadores.',
};

export const thisComputer: Texts['thisComputer'] = {
  title: 'Este ordenador',
  online: 'En línea',
  settingsThere: 'Sus carpetas de música, copias y demás ajustes se abren en su propia dirección.',
  openSettings: (name) => `Abrir los ajustes de ${name}`,
  backTo: (name) => `Volver a ${name}`,
  openThere: (name) => `Abre la aplicación en el propio ${name} y elige su ventana en Casa.`,
  unknown: 'No se ha encontrado el ordenador',
  unknownMore: 'Puede que se haya olvidado o que haya cambiado de casa.',
  stop: 'Detener',
  stopTitle: (name) => `¿Detener spotify-peer en ${name}?`,
  stopped: (name) => `Has detenido spotify-peer en ${name}`,
  startAgain: 'Para volver a iniciarlo, ejecuta esto allí:',
  stopMore: 'Su aplicación web, su altavoz y las canciones que solo él tiene no funcionarán hasta que lo inicies allí.',

  checkNetwork: 'Comprobar red',
  checking: 'Comprobando…',
  noFindings: 'No se han encontrado problemas de red.',
  cause: (id, english) => CAUSES[id] ?? english,
  normalAlone: 'Es normal si solo tienes un ordenador.',
  responds: (name) => `${name} responde.`,
  silent: (name) => `${name} no responde.`,
  saveReport: 'Guardar informe',

  retire: 'Retirar',
  retireMore: 'Tus otros ordenadores copiarán y verificarán sus canciones. Déjalos todos encendidos. No se borra nada.',
  cancelRetiring: (name) => `Conservar ${name}`,
  notYet: (name) => `No borres ${name} todavía.`,
  nobodyOnline: 'Enciende un ordenador que vaya a quedarse.',
  folderMissing: (name) => `Vuelve a conectar o quita la carpeta de música que falta en ${name}.`,
  copying: (songs) => `Falta copiar ${common.songs(songs)}.`,
  backedUp: (songs) => `Conserva el disco de respaldo: tiene ${common.songs(songs)} aún sin traspasar.`,
  verifying: (songs) => `Falta verificar ${common.songs(songs)}.`,
  damagedThere: (songs) => `Repara ${common.songs(songs)} en tus otros ordenadores.`,
  syncing: 'Aún está buscando música o sincronizando.',
  stuck: 'No avanza. Comprueba que los otros ordenadores tienen espacio para copias y no están reproduciendo música.',
  unverified: 'No se pudo verificar todo. Actualiza tus otros ordenadores y mira si tienen archivos solo en la nube.',
  diskMissing: 'Conecta el disco que guarda sus copias.',
  inTrash: (songs) =>
    `Tiene la última copia de ${common.songs(songs)} de la papelera. Restaura lo que quieras y vacía la papelera.`,
  leftBehind: (songs) => `Guarda ${common.songs(songs)} de una casa anterior con «Restaurar como archivos», más abajo.`,
  safeToErase: (name) =>
    `Sus canciones están verificadas en tus otros ordenadores. Guarda sus demás archivos y podrás borrar ${name}.`,
  onlyOnDisk: (songs, name) =>
    `Solo un disco de respaldo tiene ${common.songs(songs)}, porque a tus otros ordenadores les falta espacio. Déjalo conectado. Guarda los demás archivos de ${name} y podrás borrarlo.`,
  chooseSuccessor: (name) => `Quien use ${name} puede restablecer contraseñas. ¿Qué ordenador lo sustituye?`,

  forget: (name) => `Olvidar ${name}`,
  forgetMore: 'Si no va a volver, quítalo de tu casa.',
  former: 'Ordenadores anteriores',
  nothingLost: 'Ninguna canción saldrá de tu biblioteca.',
  notCounted: (name) =>
    `${name} no responde, así que no se cuenta la música añadida desde su última conexión. Revísalo antes de borrarlo.`,
  alarmsOff: (alarms) =>
    plural(alarms, {
      one: 'Una alarma usa su altavoz y se desactivará.',
      other: `${number(alarms)} alarmas usan su altavoz y se desactivarán.`,
    }),
  copiesStay: 'Las canciones con copia se quedan, y al restaurarlas vuelven a ser archivos.',
  restoreFirst: 'Restaurar antes',
  resetsLost: (name) => `Solo ${name} puede restablecer algunas contraseñas. Entra como propietario para sustituirlo.`,
  localNetworks: 'Redes locales',
  localNetworksMore: 'Tu biblioteca solo está abierta a los dispositivos de las redes en las que confías.',
  trusted: 'De confianza',
  notTrusted: 'No es de confianza',
  untrust: 'Dejar de confiar',
  trustTitle: '¿Confiar en esta red?',
  trustMore:
    'Cualquiera que se conecte a ella podrá escuchar, editar listas y copiar tu biblioteca. Tus otros ordenadores también confiarán en ella. Hazlo solo en casa.',
};
