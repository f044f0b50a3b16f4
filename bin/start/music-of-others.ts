// The line that `start` prints on a computer without music: how many songs the others have, or that there are none.
import { setTimeout as sleep } from 'node:timers/promises';
import type { StatusJson } from '../../lib/api/status.ts';
import type { Core } from '../../peer/core/core.ts';
import { plural } from '../output/text.ts';

export interface MusicOfOthersOptions {
  readonly folders: readonly string[];
  readonly tell: (text: string) => void;
}

/** The wait before the songs are counted again, because another computer may have just started its scan. */
const COUNTING_MS = 1_000;

/** Calls `tell` with the line once, when the other computers' songs have synced or none are expected. */
export function musicOfOthers(peer: Pick<Core, 'status' | 'onEvent'>, { folders, tell }: MusicOfOthersOptions): void {
  let isCounting = false;
  const text = async (): Promise<string | undefined> =>
    musicOfOthersText(await peer.status({ copies: false }), folders);
  const look = async (): Promise<void> => {
    const first = await text();
    if (first === undefined || isCounting) return;
    isCounting = true;
    stop();
    await sleep(COUNTING_MS, undefined, { ref: false });
    tell((await text()) ?? first);
  };
  // Asking for the status fails while the peer is stopping.
  const stop = peer.onEvent(() => void look().catch(() => undefined));
  void look().catch(() => undefined);
}

/** @returns undefined while songs of other computers may still arrive */
export function musicOfOthersText(
  { catalog, replication, sample }: Pick<StatusJson, 'catalog' | 'replication' | 'sample'>,
  folders: readonly string[],
): string | undefined {
  const empty = folders.length > 0 ? 'no songs in these folders yet' : 'no songs on this computer yet';
  const { unreadableFolders } = catalog;
  const none = unreadableFolders
    ? `${plural(unreadableFolders, 'folder')} can't be read, and no songs were found`
    : empty;
  if (replication.transfer) return undefined;
  if (catalog.songs > 0)
    return replication.behind > 0
      ? undefined
      : `${none}; ${plural(catalog.songs, 'song')} available from other computers`;
  // The peer offers its sample song once it has stopped expecting songs from other computers.
  return sample === null ? undefined : `${none}; you can play a sample song in the web app`;
}
