import type { Texts } from '../../en/types.ts';

export const stationProblems: Texts['stationProblems'] = {
  reconnecting: 'La emisora no responde. Reconectando…',
  failed: 'No se ha podido reproducir la emisora. Comprueba su dirección y tu conexión a internet.',
  localAddress:
    'Esta emisora está en tu propia red. Para permitirla, un propietario debe volver a añadir su dirección.',
  format: 'Este dispositivo no admite el formato de la emisora. Prueba con otro.',
  needsFfmpeg: 'Esta emisora necesita ffmpeg. Instálalo en uno de tus ordenadores.',
};
