// Maps each section of the settings to its page.
import { useEffect } from 'preact/hooks';
import { useLocation } from 'preact-iso';
import { useLinkedId } from '../components/forms/linked-section.ts';
import { currentAddress } from '../storage/address.ts';

export const THIS_COMPUTER = '/house/this-computer';
/** The address of a computer's settings up to release 0.7. */
export const FORMER_ADVANCED = '/settings/advanced';

const SECTIONS: Readonly<Record<string, readonly string[]>> = {
  '/house': ['people', 'add', 'network-speakers', 'music', 'backup-disks', 'recovery', 'address', 'lookup', 'safety'],
  [THIS_COMPUTER]: ['logins', 'computer', 'folders', 'copies', 'network', 'damaged', 'copy-only'],
  '/restore': ['computers', 'backups'],
};

/** The pages that have lost sections, and the page that each one is now. */
const FORMER_PAGES: Readonly<Record<string, string>> = {
  '/settings': '/settings',
  '/settings/house': '/house',
  [FORMER_ADVANCED]: THIS_COMPUTER,
  [THIS_COMPUTER]: THIS_COMPUTER,
  '/recovery': '/recovery',
};

/** @param otherwise the page for a section that the table doesn't list */
export function sectionAddress(id: string, otherwise = '/settings'): string {
  if (id === '') return otherwise;
  if (id === 'this-computer') return THIS_COMPUTER;
  // The folder for uploads had a section of its own.
  if (id === 'uploads') return sectionAddress('folders');
  const page = Object.keys(SECTIONS).find((path) => SECTIONS[path]?.includes(id));
  return `${page ?? otherwise}#${id}`;
}

/** Sends links from earlier releases, such as /settings#network, to where the section is now. */
export function useMovedSections(): void {
  const { path, route } = useLocation();
  const id = useLinkedId();
  useEffect(() => {
    const page = path === '/house' && id === 'this-computer' ? path : FORMER_PAGES[path];
    if (page === undefined) return;

    const address = sectionAddress(id, page);
    // The query may name the computer that the visitor came from.
    if (address.split('#')[0] !== path)
      route(
        address.replace(/#|$/, (mark) => currentAddress().search + mark),
        true,
      );
  }, [path, id]);
}
