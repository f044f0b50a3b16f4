// Every control that starts music on a phone, by page. A control that is missing here fails the test.
import { ALBUM, LIKED, PLAYLIST } from './tasks-library.ts';

export type Outcome =
  /** The queue is these songs, in this order or shuffled. */
  | { readonly kind: 'plays' | 'shuffles'; readonly songs: readonly string[] }
  /** These songs follow the current one. */
  | { readonly kind: 'queues'; readonly songs: readonly string[] }
  /** These songs wait for the list that is playing. */
  | { readonly kind: 'extends'; readonly songs: readonly string[] }
  /** The song that the control names plays. */
  | { readonly kind: 'song' }
  /** These songs play in any order, and Shuffle stays as it was. */
  | { readonly kind: 'playsAll'; readonly songs: readonly string[] }
  /** The paused song continues. */
  | { readonly kind: 'resumes' }
  /** The app chooses the songs. Away from home, it takes all downloads. */
  | { readonly kind: 'any' }
  /** A computer chooses the songs. Away from home, the control is hidden. */
  | { readonly kind: 'radio' };

export interface Control {
  /** The selector of the button, or of the button that opens its menu. */
  readonly at: string;
  readonly name: string | RegExp;
  readonly isInMenu?: boolean;
  /** The name of the element to hold, if that menu opens with a long press. */
  readonly held?: string | RegExp;
  /** Whether it is in a part of the page that only a computer can fill. */
  readonly isOnlyAtHome?: boolean;
  readonly outcome: Outcome;
}

const ACTIONS = 'main .actions button';
const PAGE_MENU = 'main .actions [aria-haspopup=menu]';
const RADIO = { kind: 'radio' } as const;
const ANY = { kind: 'any' } as const;

const song = (title?: string, list = ''): Control => ({
  at: `main ${list} .song-play`,
  name: title ? `Play ${title}` : /^Play /,
  outcome: { kind: 'song' },
});

const playAndShuffle = (songs: readonly string[], at = ACTIONS): Control[] => [
  { at, name: 'Play', outcome: { kind: 'plays', songs } },
  { at, name: 'Shuffle', outcome: { kind: 'shuffles', songs } },
];

const menu = (songs: readonly string[], at = PAGE_MENU): Control[] => [
  { at, isInMenu: true, name: 'Play next', outcome: { kind: 'queues', songs } },
  { at, isInMenu: true, name: 'Start radio', outcome: RADIO },
];

const playLast = (songs: readonly string[], at = PAGE_MENU): Control => ({
  at,
  isInMenu: true,
  name: 'Play last',
  outcome: { kind: 'extends', songs },
});

/** The computer chooses a mix's songs, so the test doesn't know them. */
const playMixNext = (at: string): Control => ({
  at,
  isInMenu: true,
  name: 'Play next',
  outcome: { kind: 'queues', songs: [] },
});

const holding = (held: string | RegExp, controls: Control[]): Control[] => controls.map((one) => ({ ...one, held }));
const atHome = (...controls: Control[]): Control[] => controls.map((one) => ({ ...one, isOnlyAtHome: true }));
const download = (path: string): string => `.downloads li:has(a[href^="${path}"]) button`;

/** Play only resumes a list that is already the queue's source, so neighbouring rows use different lists. */
export const CONTROLS: Readonly<Record<string, readonly Control[]>> = {
  '/playlists/:id': [
    ...playAndShuffle(PLAYLIST),
    song('Low Tide'),
    playLast(PLAYLIST),
    ...menu(PLAYLIST),
    ...atHome(song(undefined, '.suggested')),
  ],
  '/albums/:id': [...playAndShuffle(ALBUM), song('Seven Spoons'), playLast(ALBUM), ...menu(ALBUM)],
  '/liked': [...playAndShuffle(LIKED), song('Blue Plates')],
  '/artists/:id': [...playAndShuffle(ALBUM), song('Seven Spoons'), { at: ACTIONS, name: 'Radio', outcome: RADIO }],
  '/genres/:id': [
    { at: ACTIONS, name: 'Play', outcome: { kind: 'playsAll', songs: ALBUM } },
    { at: ACTIONS, name: 'Radio', outcome: RADIO },
  ],
  '/decades/:id': [{ at: ACTIONS, name: 'Play', outcome: ANY }],
  '/songs': [{ at: '.library-bar button', name: 'Shuffle all', outcome: ANY }, song('Driftwood')],
  '/playlists': [
    playLast(PLAYLIST, 'main .playlist-tiles [aria-haspopup=menu]'),
    ...menu(PLAYLIST, 'main .playlist-tiles [aria-haspopup=menu]'),
    ...holding(/^/, menu(PLAYLIST, 'main .playlist-tiles a[href^="/playlists/"]')),
  ],
  '/songs/:id': [
    song('Kettle'),
    ...menu(['Kettle'], 'main .song [aria-haspopup=menu]'),
    song('Kettle'),
    ...holding(/^/, menu(['Kettle'], '.playing-song')),
  ],
  '/albums': [
    { at: '.library-bar button', name: 'Play Albums', outcome: ANY },
    ...holding(/Kitchen Window/, menu(ALBUM, 'main .tile a')),
  ],
  '/downloads': [
    ...playAndShuffle(PLAYLIST, download('/playlists')),
    ...playAndShuffle(ALBUM, download('/albums')),
    ...playAndShuffle(LIKED, download('/liked')),
  ],
  '/search?q=the+paper+lanterns': [
    { at: '.best button', name: 'Play: The Paper Lanterns', outcome: { kind: 'plays', songs: ALBUM } },
    song('Blue Plates'),
  ],
  '/search?q=kitchen': [
    song('Seven Spoons'),
    { at: '.best button', name: 'Play: Kitchen Window', outcome: { kind: 'plays', songs: ALBUM } },
  ],
  '/playing?view=queue': [
    { at: 'main .player-controls button', name: 'Play', outcome: { kind: 'resumes' } },
    { at: 'main .player-controls button', name: 'Shuffle', outcome: { kind: 'shuffles', songs: ALBUM } },
    song('Seven Spoons'),
    ...menu(['Seven Spoons'], '.playing-disc [aria-haspopup=menu]'),
  ],
  '/': [
    { at: '.go-on button', name: /^Resume from/, outcome: { kind: 'resumes' } },
    { at: '.player button', name: 'Play', outcome: { kind: 'resumes' } },
    ...atHome(song('Kettle'), ...holding(/^/, [playMixNext('main a[href^="/mixes/"]')])),
  ],
  '/history': atHome(song('Kettle')),
  '/like/:id': atHome(
    { at: ACTIONS, name: 'Play', outcome: ANY },
    { at: ACTIONS, name: 'Start radio', outcome: RADIO },
    song(),
  ),
  '/history/top': atHome(song('Kettle')),
  '/mixes/:id': atHome(
    { at: ACTIONS, name: 'Play', outcome: ANY },
    { at: ACTIONS, name: 'Shuffle', outcome: ANY },
    { at: ACTIONS, name: 'Start radio', outcome: RADIO },
    song(),
    playLast([]),
    playMixNext(PAGE_MENU),
  ),
  '/charts': atHome(song('Kettle')),
  '/radio/:id': atHome({ at: ACTIONS, name: 'Play', outcome: RADIO }),
};
