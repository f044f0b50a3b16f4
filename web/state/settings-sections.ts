// Maps each section of the settings to its page.
import { useEffect } from 'preact/hooks';
import { useLocation } from 'preact-iso';
import { useLinkedId } from '../components/forms/linked-section.ts';

export const SETTINGS_PAGES = { you: '/settings', house: '/house', advanced: '/settings/advanced' } as const;

const HOUSE = new Set(['people', 'add', 'network-speakers', 'music', 'this-computer', 'recovery']);
const RESTORE = new Set(['computers', 'backups']);
const ONCE_IN_RECOVERY = new Set(['damaged', 'copy-only']);
const ADVANCED = new Set(['logins', 'computer', 'folders', 'lookup', 'copies', 'network', ...ONCE_IN_RECOVERY]);

export function sectionAddress(id: string): string {
  // The folder for uploads had a section of its own.
  if (id === 'uploads') return sectionAddress('folders');
  if (RESTORE.has(id)) return `/restore#${id}`;
  return `${SETTINGS_PAGES[ADVANCED.has(id) ? 'advanced' : HOUSE.has(id) ? 'house' : 'you']}#${id}`;
}

/** Sends links from earlier releases, such as /settings#network, to where the section is now. */
export function useMovedSections(): void {
  const { path, route } = useLocation();
  const id = useLinkedId();
  useEffect(() => {
    if (path === '/settings/house') return route(id === '' ? '/house' : `/house#${id}`, true);
    const mayHaveMoved = path === '/settings' ? id !== '' : path === '/recovery' && ONCE_IN_RECOVERY.has(id);
    if ((mayHaveMoved || RESTORE.has(id)) && sectionAddress(id) !== `${path}#${id}`) route(sectionAddress(id), true);
  }, [path, id]);
}
