// Leads to the library's pages that have no chip. It stands beside the chips, or on a phone in the bar below them.
import type { VNode } from 'preact';
import { Button } from '../../components/controls.tsx';
import { linkItem, type MenuItem, openMenu } from '../../components/menu.tsx';
import { browse as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';

const pages = (): MenuItem[] => [
  linkItem({ icon: 'folder', text: words.folders, href: '/folders', worksOffline: true }),
  linkItem({ icon: 'genre', text: common.genresPage, href: '/genres', worksOffline: true }),
  linkItem({ icon: 'clock', text: words.decades, href: '/decades', worksOffline: true }),
  linkItem({ icon: 'pen', text: words.composers, href: '/composers' }),
];

export const BrowseButton = (): VNode => (
  <Button icon="grid" aria-haspopup="menu" onClick={(event) => openMenu(event, words.by, pages())}>
    {words.title}
  </Button>
);
