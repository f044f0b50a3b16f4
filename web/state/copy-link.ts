// Copies the link to a page of the app.
import { copyText } from '../components/clipboard.ts';
import type { MenuItem } from '../components/menu.tsx';
import { showToast } from '../components/toast.tsx';
import { songMenu as words } from '../locales/texts.ts';
import { originForLinks } from './app-login.ts';

export const copyLink = (url: string): void => showToast(copyText(url) ? words.linkCopied : words.linkNotCopied(url));

export const copyLinkItem = (path: string): MenuItem => ({
  icon: 'link',
  text: words.copyLink,
  worksOffline: true,
  act: () => copyLink(originForLinks() + path),
});
