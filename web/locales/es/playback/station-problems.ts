import type { Texts } from '../../en/types.ts';

export const stationProblems: Texts['stationProblems'] = {
  reconnecting: 'La emisora no responde. Reconectando…',
  failed: 'No se ha podido reproducir la emisora. Comprueba su dirección y tu conexión a internet.',
  localAddress:
    'Esta emisora está en tu propia red u oculta por un proxy. Para permitirla, un propietario debe volver a añadir su dirección.',
  format: 'Este dispositivo no admite el formato de la emisora. Prueba con otro.',
  unsupported: 'Esta emisión está cifrada o usa un formato no compatible. Busca la emisión en MP3 o AAC de la emisora.',
  needsFfmpeg: 'Esta emisora necesita ffmpeg. Instálalo en uno de tus ordenadores.',
};
