import { browse as words } from '../../locales/later-texts.ts';

/** What a page with nothing to show says if its query was narrowed to one library, since another may have the music. */
export const notInLibrary = ({ library }: { readonly library?: number }): { title: string; text: string } | undefined =>
  library === undefined ? undefined : { title: words.notInLibrary, text: words.tryOtherLibrary };
