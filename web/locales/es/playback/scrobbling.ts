import type * as english from '../../en/playback/scrobbling.ts';

export const scrobbling: typeof english.scrobbling = {
  title: 'Registro de escuchas',
  about: 'Envía tus escuchas a ListenBrainz o Last.fm, donde otros las verán. No se envía lo anterior ni lo importado.',
  off: 'Sin conectar',
  connect: 'Conectar',
  again: 'Reconectar',
  disconnect: 'Desconectar',
  disconnectMore: 'Se descartan los envíos pendientes. Si los hace otro ordenador, parará cuando se sincronice.',
  listenbrainz: 'Copia tu token de usuario de listenbrainz.org/settings.',
  lastfm: (computer) =>
    `Obtén una clave en last.fm/api. Si un propietario ya ha conectado Last.fm en ${computer}, puedes dejarlo en blanco.`,
  token: 'Token de usuario',
  apiKey: 'Clave de API',
  apiSecret: 'Secreto compartido',
  url: 'Dirección del servidor (opcional)',
  rejected: 'No se han aceptado estos datos. Revísalos y vuelve a conectar.',
  approve: 'Permite el acceso en Last.fm y vuelve aquí para terminar.',
  openLastfm: 'Abrir Last.fm',
  finish: 'Terminar',
  unapproved: 'Aún no has permitido el acceso.',
  storedOn: (computer) => `Tu token solo se guarda en ${computer}, que envía tus escuchas mientras está encendido.`,
  sends: (computer, host) => `${computer} envía tus escuchas a ${host}.`,
  counts: (sent, waiting, skipped) => `Enviadas: ${sent}. Pendientes: ${waiting}. Omitidas: ${skipped}.`,
  skippedPlays: 'Escuchas que el servicio no aceptó',
  latestSkippedPlays: 'Últimas escuchas que el servicio no aceptó',
  unknownSong: 'Canción desconocida',
  problems: {
    offline: 'Ese ordenador está desconectado. Se pondrá al día cuando vuelva, o puedes reconectar ahora.',
    unreachable: 'El servicio no está disponible. Las escuchas se enviarán cuando vuelva.',
    rateLimit: 'Se ha alcanzado el límite del servicio. El envío continuará más tarde.',
    token: 'El token ya no es válido. Reconecta para enviar las escuchas pendientes.',
    account: 'El token es válido, pero el servicio rechaza tus escuchas. Comprueba que has verificado allí tu correo.',
    unknownSongs: 'Las canciones pendientes no están en la biblioteca o no tienen artista.',
    namesake:
      'Tus datos se han unido con los de otra persona con tu nombre. Reconecta para enviar las nuevas escuchas.',
  },
};
