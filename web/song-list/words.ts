// Texts of song lists.
import { inLanguage } from '../i18n/language.ts';

const en = {
  move: (song: string): string => `Move ${song}`,
  moveHow: 'Drag to reorder, or press Alt with ↑ or ↓',
  toTop: 'Move to top',
  withSelected: (songs: string): string => `Actions for ${songs}`,
  clear: 'Clear selection',
  selectedSome: (songs: string): string => `You can select up to ${songs} songs at a time`,
};
export const words = inLanguage({
  en,
  es: {
    move: (song) => `Mover ${song}`,
    moveHow: 'Arrastra para reordenar o pulsa Alt con ↑ o ↓',
    toTop: 'Mover al principio',
    withSelected: (songs) => `Acciones para ${songs}`,
    clear: 'Quitar la selección',
    selectedSome: (songs) => `Puedes seleccionar hasta ${songs} canciones a la vez`,
  } satisfies typeof en,
});
