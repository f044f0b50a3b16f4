// Whether the desktop's app menu has an entry that opens this peer.
import { existsSync } from 'node:fs';
import { dataFolder } from '../options/data-folder.ts';

/** The desktop entry, which only the Debian package installs. */
const ENTRY = '/usr/share/applications/spotify-peer.desktop';

/** The entry runs `spotify-peer open`, which finds only the peer of the default data folder. */
export const isInAppMenu = (data: string, entry = ENTRY): boolean => data === dataFolder({}) && existsSync(entry);
