// Text for the Network section of Settings.
import { common } from '../../i18n/common.ts';
import { inLanguage, number } from '../../i18n/language.ts';
import { command } from '../../../lib/command.ts';

const networkEn = {
  title: 'Network',
  open: 'Your network is open. Anyone on your Wi-Fi can listen and edit playlists.',
  closed: 'Your network is private. People need an account, and new computers need the join code.',
  code: 'Join code',
  codeMore:
    'Anyone with this code has full access. On the new computer, enter it under “Join another network”, or run:',
  joinCommand: (): string => `${command()} network join CODE`,
  close: 'Make private',
  closeTitle: 'Make your network private?',
  closeMore: 'People will need an account to listen, and computers will need the join code.',
  outside: (computers: number): string =>
    `${computers === 1 ? 'Your other computer stays' : `Your ${number(computers)} other computers stay`} open to everyone until you enter the code there.`,
  passphrase: 'Custom passphrase (optional)',
  passphraseMore: 'Use at least 12 characters, or leave it empty to get a random code.',
  openIt: 'Make open',
  openTitle: 'Make your network open?',
  openMore:
    'Anyone on your Wi-Fi will be able to listen and edit playlists without a password. Private playlists and private listening will be visible to them.',
  openOthers: (computers: number): string =>
    `You’ll need to do the same on ${computers === 1 ? 'your other computer' : `your ${number(computers)} other computers`}.`,
  join: 'Join another network',
  joinMore: 'This computer will leave its current network and share its music with the new one.',
  joinLogin: (): string =>
    `If you don’t have an account there, run “${command()} login” on this computer to log back in.`,
  joinCode: 'Join code or passphrase',
  joinIt: 'Join',
  badCode: 'That join code isn’t valid. Copy the whole code, or enter the passphrase exactly.',
  changing: 'Switching networks…',
  nowIn: (name: string): string => `This computer is now on the network “${name}”.`,
  empty: 'No other computers were found. Check that they’re online and that you entered the code correctly.',
  stayed: 'Your playlists and likes are still on the previous network.',
  bring: 'Copy them to this network',
  brought: 'Playlists and likes copied',
  handingOver: (songs: number): string => `Copying ${common.songs(songs)} to the computers that stay…`,
  back: 'Return to previous network',
  apart: (name: string): string =>
    `${name} is on a separate network with the same name. Each network has its own playlists.`,
  unite: 'Merge networks',
  united: 'Networks merged',
};
export const network = inLanguage({
  en: networkEn,
  es: {
    title: 'Red',
    open: 'Tu red está abierta. Cualquiera que se conecte a tu wifi puede escuchar y editar listas.',
    closed: 'Tu red es privada. Las personas necesitan una cuenta, y los ordenadores nuevos, el código de acceso.',
    code: 'Código de acceso',
    codeMore:
      'Quien tenga este código tendrá acceso total. En el ordenador nuevo, introdúcelo en «Unirse a otra red» o ejecuta:',
    joinCommand: () => `${command()} network join CÓDIGO`,
    close: 'Hacer privada',
    closeTitle: '¿Hacer privada tu red?',
    closeMore: 'Para escuchar hará falta una cuenta, y los ordenadores necesitarán el código de acceso.',
    outside: (computers) =>
      `${computers === 1 ? 'Tu otro ordenador seguirá abierto' : `Tus otros ${common.computers(computers)} seguirán abiertos`} a cualquiera hasta que introduzcas allí el código.`,
    passphrase: 'Frase de acceso personalizada (opcional)',
    passphraseMore: 'Usa al menos 12 caracteres o deja el campo vacío para obtener un código aleatorio.',
    openIt: 'Abrir la red',
    openTitle: '¿Abrir tu red?',
    openMore:
      'Cualquiera que se conecte a tu wifi podrá escuchar y editar listas sin contraseña. También verá las listas y las escuchas privadas.',
    openOthers: (computers) =>
      `Tendrás que hacer lo mismo en ${computers === 1 ? 'tu otro ordenador' : `tus otros ${common.computers(computers)}`}.`,
    join: 'Unirse a otra red',
    joinMore: 'Este ordenador saldrá de su red actual y compartirá su música con la nueva.',
    joinLogin: () => `Si no tienes cuenta allí, ejecuta «${command()} login» en este ordenador para volver a entrar.`,
    joinCode: 'Código o frase de acceso',
    joinIt: 'Unirse',
    badCode: 'El código de acceso no es válido. Cópialo entero o escribe la frase de acceso exacta.',
    changing: 'Cambiando de red…',
    nowIn: (name) => `Este ordenador está ahora en la red «${name}».`,
    empty: 'No se han encontrado más ordenadores. Comprueba que están en línea y que has escrito bien el código.',
    stayed: 'Tus listas y tus «Me gusta» siguen en la red anterior.',
    bring: 'Copiarlos a esta red',
    brought: 'Se han copiado las listas y los «Me gusta»',
    handingOver: (songs) => `Copiando ${common.songs(songs)} a los ordenadores que se quedan…`,
    back: 'Volver a la red anterior',
    apart: (name) => `${name} está en otra red con el mismo nombre. Cada red tiene sus propias listas.`,
    unite: 'Fusionar las redes',
    united: 'Redes fusionadas',
  } satisfies typeof networkEn,
});
