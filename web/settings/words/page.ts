// Text for the Settings page as a whole.
import { inLanguage } from '../../i18n/language.ts';

const pageEn = {
  onThisPage: 'On this page',
  cancel: 'Cancel',
  copyText: (what: string): string => `Copy: ${what}`,
  copied: 'Copied',
  notCopied: 'Couldn’t copy. Select the text and copy it manually.',
  look: 'Appearance',
  lookMore: 'Theme',
  device: 'System',
  day: 'Light',
  night: 'Dark',
  language: 'Language',
  languageMore: 'Applies to this browser. Changing it reloads the page.',
  automatic: 'Automatic',
  keys: 'Keyboard shortcuts',
  keysMore: 'Press ? on any page to see them.',
  showKeys: 'Show shortcuts',
  never: 'Hidden songs',
  playAgain: 'Unhide',
  manage: 'Manage this computer',
  manageMore:
    'To change its folders, name, speaker, copies or network, open spotify-peer from that computer’s app menu. If it isn’t listed, run this there and open the link it prints:',
};
export const page = inLanguage({
  en: pageEn,
  es: {
    onThisPage: 'En esta página',
    cancel: 'Cancelar',
    copyText: (what) => `Copiar: ${what}`,
    copied: 'Copiado',
    notCopied: 'No se ha podido copiar. Selecciona el texto y cópialo manualmente.',
    look: 'Apariencia',
    lookMore: 'Tema',
    device: 'Sistema',
    day: 'Claro',
    night: 'Oscuro',
    language: 'Idioma',
    languageMore: 'Se aplica a este navegador. Al cambiarlo se recarga la página.',
    automatic: 'Automático',
    keys: 'Atajos de teclado',
    keysMore: 'Pulsa ? en cualquier página para verlos.',
    showKeys: 'Ver atajos',
    never: 'Canciones ocultas',
    playAgain: 'Dejar de ocultar',
    manage: 'Administrar este ordenador',
    manageMore:
      'Para cambiar sus carpetas, nombre, altavoz, copias o red, abre spotify-peer desde el menú de aplicaciones de ese ordenador. Si no está, ejecuta allí este comando y abre el enlace que aparece:',
  } satisfies typeof pageEn,
});
