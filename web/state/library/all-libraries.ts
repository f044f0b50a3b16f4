// A search covers all libraries, and so do the genres and decades that it leads to. Their addresses say so.
import { useLocation } from 'preact-iso';
import { chosenLibrary } from '../../api/chosen-library.ts';

const ALL = 'libraries=all';

export const inAllLibraries = (href: string): string =>
  chosenLibrary.value ? `${href}${href.includes('?') ? '&' : '?'}${ALL}` : href;

export const useAllLibraries = (): boolean => useLocation().url.includes(ALL);
