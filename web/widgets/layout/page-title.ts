// Names the page in the browser's tab and history. The name comes from the page's heading, so every page has one.
import { effect, signal } from '@preact/signals';
import { artistOf, titleOf } from '../../components/names.ts';
import { common, player } from '../../locales/texts.ts';
import { current, isPlaying } from '../../state/player/now.ts';
import { currentAddress } from '../../storage/address.ts';

/** The headings of these pages say what is happening, and not where one is. */
const FIXED_NAMES: Readonly<Record<string, string>> = { '/house': common.housePage, '/playing': player.nowPlaying };

const headings = document.getElementsByTagName('h1');

/** Empty while the page is loading. */
function pageName(): string {
  // Home's own heading follows that of the music to continue with.
  const heading = headings[headings.length - 1];
  const text = heading?.querySelector('.waiting') ? '' : heading?.textContent;
  return FIXED_NAMES[currentAddress().pathname] ?? text ?? '';
}

/** The page comes before the playing song, because the browser's history keeps the title after the song has ended. */
export function followPageTitle(): void {
  const page = signal(pageName());
  const observer = new MutationObserver(() => (page.value = pageName()));
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  effect(() => {
    const song = isPlaying.value ? current.value : undefined;
    const rest = song === undefined ? 'spotify-peer' : `${titleOf(song)}, ${artistOf(song)}`;
    document.title = page.value === '' ? rest : `${page.value} · ${rest}`;
  });
}
