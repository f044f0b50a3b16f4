// Text about who can reach the network: the banner, the page for refused visitors, and their part of Settings.
import { inLanguage } from '../i18n/language.ts';

const en = {
  away: 'This computer doesn’t trust the local network it’s on.',
  awayMore: 'Your library works here, but other devices on this network can’t use it.',
  ifHome: 'If this is your home, run this on the computer:',
  exposed: 'Your library is open to the internet.',
  exposedMore: (host: string): string => `Anyone who can reach ${host} can listen and edit playlists.`,
  indexing: (percent: number): string => `Indexing your library (${percent}%).`,
  syncing: 'Syncing your library.',
  indexingMore: 'All your music will appear when this has finished.',
  stillOpen: 'Not all of your computers are private yet.',
  stillOpenMore: (names: string): string => `Anyone on your Wi-Fi can still use ${names}.`,
  nearby: (names: string): string => `There’s a private network on ${names}.`,
  nearbyMore: 'If it’s yours, enter its join code to add this computer.',
  settings: 'Network settings',
  unavailable: 'This library isn’t available here',
  untrusted: 'The computer that hosts it doesn’t trust this network. That also happens when you get a new router.',
  internet: 'It can only be used at home. To use it over the internet, its owner needs to make it private:',
  tunnel:
    'It can only be used at home, and you’re connecting over a VPN. To use it from anywhere, its owner needs to make it private:',
  localNetworks: 'Local networks',
  localNetworksMore: 'Your library is only open to devices on networks that you trust.',
  trusted: 'Trusted',
  notTrusted: 'Not trusted',
  trust: 'Trust',
  untrust: 'Stop trusting',
  trustTitle: 'Trust this network?',
  trustMore:
    'Anyone on it will be able to listen, edit playlists and copy your library. Your other computers on it will trust it too. Only do this at home.',
  states: { joined: 'Joined', open: 'Still open to everyone', unseen: 'Offline. It stays open until it joins.' },
  joinEach: 'On each of them, go to Settings, select “Join another network” and enter the join code.',
};

export const access = inLanguage({
  en,
  es: {
    away: 'Este ordenador no confía en la red local en la que está.',
    awayMore: 'Tu biblioteca funciona aquí, pero los demás dispositivos de esta red no pueden usarla.',
    ifHome: 'Si estás en casa, ejecuta esto en el ordenador:',
    exposed: 'Tu biblioteca está abierta a internet.',
    exposedMore: (host) => `Cualquiera que acceda a ${host} puede escuchar y editar listas.`,
    indexing: (percent) => `Indexando tu biblioteca (${percent} %).`,
    syncing: 'Sincronizando tu biblioteca.',
    indexingMore: 'Toda tu música aparecerá cuando termine.',
    stillOpen: 'Aún no son privados todos tus ordenadores.',
    stillOpenMore: (names) => `Cualquiera que se conecte a tu wifi puede seguir usando ${names}.`,
    nearby: (names) => `Hay una red privada en ${names}.`,
    nearbyMore: 'Si es tuya, introduce su código de acceso para añadir este ordenador.',
    settings: 'Ajustes de red',
    unavailable: 'Esta biblioteca no está disponible aquí',
    untrusted: 'El ordenador que la aloja no confía en esta red. También ocurre al cambiar de router.',
    internet: 'Solo se puede usar en casa. Para usarla por internet, su propietario tiene que hacerla privada:',
    tunnel:
      'Solo se puede usar en casa, y te estás conectando por una VPN. Para usarla desde cualquier lugar, su propietario tiene que hacerla privada:',
    localNetworks: 'Redes locales',
    localNetworksMore: 'Tu biblioteca solo está abierta a los dispositivos de las redes en las que confías.',
    trusted: 'De confianza',
    notTrusted: 'No es de confianza',
    trust: 'Confiar',
    untrust: 'Dejar de confiar',
    trustTitle: '¿Confiar en esta red?',
    trustMore:
      'Cualquiera que se conecte a ella podrá escuchar, editar listas y copiar tu biblioteca. Tus otros ordenadores también confiarán en ella. Hazlo solo en casa.',
    states: {
      joined: 'Ya se ha unido',
      open: 'Sigue abierto a cualquiera',
      unseen: 'Sin conexión. Seguirá abierto hasta que se una.',
    },
    joinEach: 'En cada uno, ve a Ajustes, selecciona «Unirse a otra red» e introduce el código de acceso.',
  } satisfies typeof en,
});
