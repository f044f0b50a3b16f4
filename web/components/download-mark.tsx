// Shows which songs and pages are downloaded, and which can't be played while no computer is in reach.
import type { VNode } from 'preact';
import type { SongJson } from '../../lib/api/songs.ts';
import { isConnected } from '../api/connection.ts';
import { canOpenOffline, downloaded, downloadStateOf, isStored } from '../api/offline.ts';
import { common } from '../locales/texts.ts';
import './download-mark.css';
import { Icon } from './icon.tsx';

export const isSongOutOfReach = ({ id }: SongJson): boolean => !isConnected.value && !isStored(id);

export const isPageOutOfReach = (href: string): boolean => !isConnected.value && downloadStateOf(href) === undefined;

/** The class of a link to an album, an artist or a playlist. */
export const dimmedClass = (href: string): string => (isPageOutOfReach(href) ? 'not-downloaded' : '');

/** The text for a finished download. It carries a warning until the app can open offline too. */
export const downloadedLabel = (): string => (canOpenOffline.value ? common.downloaded : common.downloadedWithoutApp);

const Mark = (): VNode => (
  <span class="download-mark" role="img" aria-label={downloadedLabel()} title={downloadedLabel()}>
    <Icon name={canOpenOffline.value ? 'download' : 'warn'} />
  </span>
);

/** Songs that are only stored for the queue get no mark, because they are stored only temporarily. */
export const SongMark = ({ song }: { readonly song: SongJson }): VNode | null =>
  downloaded.value.songs.has(song.id) ? <Mark /> : null;

export const PageMark = ({ href }: { readonly href: string }): VNode | null =>
  downloadStateOf(href) === 'downloaded' ? <Mark /> : null;
