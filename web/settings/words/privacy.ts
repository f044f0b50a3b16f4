// Text for private playlists and private listening.
import { inLanguage } from '../../i18n/language.ts';

const privacyEn = {
  privateListening: 'Keep my listening private',
  privateListeningMore: 'Hides what you play, like and rate from other people, and leaves it out of the charts.',
  needsAccounts: 'Others here can see what you play. Private listening requires a private network with accounts.',
  stillStored: 'The computers in your house still store private data, so anyone who manages one of them can read it.',
  older: (names: string): string =>
    `Everyone can still see your private playlists and listening on ${names}. Update spotify-peer there to hide them.`,
  stillOpen: (names: string): string =>
    `Everyone can still see your earlier playlists and listening on ${names}. Enter the join code there to hide them.`,
  reusedName: (name: string): string =>
    `${name} had an account before. The new account gets their playlists, likes and listening history, including private ones. For a different person, choose another name.`,
};
export const privacy = inLanguage({
  en: privacyEn,
  es: {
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
  } satisfies typeof privacyEn,
});
