// Icons: 24 units wide, one stroke, square ends.

const DRAWINGS = {
  home: '<path d="M4 11 12 4l8 7v9H4zM10 20v-6h4v6"/>',
  search: '<circle cx="10.5" cy="10.5" r="6"/><path d="m15 15 5 5"/>',
  album: '<path d="M4 4h16v16H4z"/><circle cx="12" cy="12" r="4.5"/><path d="M12 12h.01"/>',
  artist: '<path d="M6 20v-9a6 6 0 0 1 12 0v9zM12 20v-5"/>',
  song: '<path d="M9 17V5l10-2v12"/><circle cx="6.5" cy="17" r="2.5"/><circle cx="16.5" cy="15" r="2.5"/>',
  alarm: '<circle cx="12" cy="13" r="7"/><path d="M12 9v4l3 2M3 6l3-3M21 6l-3-3"/>',
  clock: '<circle cx="12" cy="12" r="8"/><path d="M12 7.5V12l3 2"/>',
  genre: '<path d="M4 6h16M4 12h10M4 18h6"/>',
  list: '<path d="M4 6h9M4 11h9M4 16h5M17.5 17V6H21"/><circle cx="15" cy="17" r="2.5"/>',
  filter: '<path d="M4 5h16l-6 7.5V19l-4-2v-4.5z"/>',
  grid: '<path d="M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h6v6h-6z"/>',
  rows: '<path d="M4 5h4v4H4zM4 15h4v4H4zM12 7h8M12 17h8"/>',
  addSongs: '<path d="M18 16V5h3M3 10h8M8 6.5l3.5 3.5L8 13.5"/><circle cx="15" cy="16.5" r="3"/>',
  addToQueue: '<path d="M4 6h16M4 11h16M13 17h7M4 17h5M7 14.5 9.5 17 7 19.5"/>',
  alsoPlay:
    '<path d="M3 5h7.5v14H3zM13.5 5H21v14h-7.5z"/><circle cx="6.75" cy="14" r="1.2"/><circle cx="17.25" cy="14" r="1.2"/>',
  upload: '<path d="M12 16V5M7.5 9 12 4.5 16.5 9M5 20h14"/>',
  file: '<path d="M6 3h8l4 4v14H6zM13.5 3v4.5H18"/>',
  /** The plus sign is reserved for creating something new. */
  plus: '<path d="M12 5v14M5 12h14"/>',
  play: '<path fill="currentColor" d="M7 4.5v15L20 12z"/>',
  pause: '<path fill="currentColor" d="M6 5h4v14H6zM14 5h4v14h-4z"/>',
  next: '<path fill="currentColor" d="M5 5.5v13L15.5 12z"/><path d="M18.5 6v12"/>',
  prev: '<path fill="currentColor" d="M19 5.5v13L8.5 12z"/><path d="M5.5 6v12"/>',
  back15:
    '<path d="M4.2 8A9 9 0 1 1 3 12.5M3.5 3.5v5h5"/><path stroke-width="1.3" d="m8 10.5 1.3-1v6M15.5 9.5h-3v2.7h1.5a1.6 1.6 0 0 1 0 3.3h-1.5"/>',
  forward30:
    '<path d="M19.8 8A9 9 0 1 0 21 12.5M20.5 3.5v5h-5"/><path stroke-width="1.3" d="M7.8 9.5h1.2a1.5 1.5 0 0 1 0 3 1.5 1.5 0 0 1 0 3H7.8M13 11a1.6 1.6 0 0 1 3.2 0v3a1.6 1.6 0 0 1-3.2 0z"/>',
  shuffle: '<path d="M3 7h4l9 10h5M3 17h4l2.5-2.8M13.5 9.8 16 7h5M18.5 4.5 21 7l-2.5 2.5M18.5 14.5 21 17l-2.5 2.5"/>',
  repeat: '<path d="M4 11V7h15M16.5 4.5 19 7l-2.5 2.5M20 13v4H5M7.5 14.5 5 17l2.5 2.5"/>',
  queue: '<path d="M4 6h16M4 11h16M4 16h8"/><path fill="currentColor" d="M16 14v6l5-3z"/>',
  playLast: '<path d="M4 6h16M4 11h16M12 17h8"/><path fill="currentColor" d="M4 15v5l4-2.5z"/>',
  playNext: '<path d="M12 7h8M4 13h16M4 18h16"/><path fill="currentColor" d="M4 4v5l4-2.5z"/>',
  volume: '<path d="M4 9.5v5h3.5L12 18.5v-13L7.5 9.5zM15.5 9a4.5 4.5 0 0 1 0 6M18 6.5a8 8 0 0 1 0 11"/>',
  muted: '<path d="M4 9.5v5h3.5L12 18.5v-13L7.5 9.5zM16 9.5l5 5M21 9.5l-5 5"/>',
  heart:
    '<path d="M12 20 4 12a4.7 4.7 0 0 1 0-6.5 4.7 4.7 0 0 1 6.6 0L12 7l1.4-1.5a4.7 4.7 0 0 1 6.6 0 4.7 4.7 0 0 1 0 6.5z"/>',
  more: '<path d="M5 12h.01M12 12h.01M19 12h.01" stroke-width="2.6"/>',
  words: '<path d="M4 5h16v11h-9l-4 4v-4H4zM8 9h8M8 12h5"/>',
  sleep: '<path d="M19 14.5A8 8 0 1 1 9.5 5a6.5 6.5 0 0 0 9.5 9.5z"/>',
  star: '<path d="m12 3.5 2.6 5.7 6.2.7-4.6 4.2 1.2 6.1-5.4-3.1-5.4 3.1 1.2-6.1-4.6-4.2 6.2-.7z"/>',
  info: '<circle cx="12" cy="12" r="8.5"/><path d="M12 11.5V16M12 8h.01"/>',
  download: '<path d="M12 4v11M7.5 11l4.5 4.5 4.5-4.5M5 20h14"/>',
  door: '<path d="M6 20V4h12v16M3 20h18M14.5 12h.01"/>',
  key: '<circle cx="8" cy="12" r="4"/><path d="M12 12h9v4M17 12v3"/>',
  spark: '<path d="m12 3 2.3 6.7L21 12l-6.7 2.3L12 21l-2.3-6.7L3 12l6.7-2.3z"/>',
  close: '<path d="m6 6 12 12M18 6 6 18"/>',
  check: '<path d="m5 12.5 4.5 4.5L19 7"/>',
  down: '<path d="m6 9 6 6 6-6"/>',
  up: '<path d="m6 15 6-6 6 6"/>',
  back: '<path d="M20 12H5M11 5.5 4.5 12l6.5 6.5"/>',
  settings: '<path d="M4 7h8M18 7h2M4 17h2M12 17h8"/><circle cx="15" cy="7" r="2.5"/><circle cx="9" cy="17" r="2.5"/>',
  equaliser: '<path d="M6 4v16M12 4v16M18 4v16M4 14h4M10 8h4M16 16h4"/>',
  link: '<path d="M9 8H7a4 4 0 0 0 0 8h2M15 8h2a4 4 0 0 1 0 8h-2M8.5 12h7"/>',
  pin: '<path d="M9 4h6v6l3 4H6l3-4zM12 14v6"/>',
  grip: '<path d="M9 6h.01M15 6h.01M9 12h.01M15 12h.01M9 18h.01M15 18h.01" stroke-width="2.2"/>',
  folder: '<path d="M3 6h7l2 2.5h9V19H3z"/>',
  warn: '<path d="M12 4 3 20h18zM12 10v5M12 17.5h.01"/>',
  pen: '<path d="M4 20v-4L16 4l4 4L8 20zM13.5 6.5l4 4"/>',
  undo: '<path d="M5 9h9a5 5 0 0 1 0 10H8M8.5 5.5 5 9l3.5 3.5"/>',
  radio: '<path d="M4 9h16v11H4zM7 9l10-5M14 13h3M14 16h3"/><circle cx="9" cy="14.5" r="2.2"/>',
  copies: '<path d="M4 8h12v12H4zM8 8V4h12v12h-4"/>',
  book: '<path d="M5 4h14v16H5zM9 4v16M12.5 8.5h3"/>',
  computer: '<path d="M4 5h16v11H4zM2 20h20"/>',
  disk: '<path d="M3 13 6 5h12l3 8v6H3zM3 13h18M17 16h.01"/>',
  speaker: '<path d="M6 3h12v18H6zM12 7h.01"/><circle cx="12" cy="14.5" r="3.3"/>',
  networkSpeaker:
    '<path d="M3 4h11v16H3zM8.5 8h.01M17 9.5a4 4 0 0 1 0 5M19.8 7a8 8 0 0 1 0 10"/><circle cx="8.5" cy="14.3" r="2.8"/>',
  phone: '<path d="M7 3h10v18H7zM11 18h2"/>',
  wave: '<path d="M3 12h2M7 8v8M11 4v16M15 7v10M19 10v4M21.5 12h.01"/>',
  less: '<path d="M5 12h14"/>',
} as const;

export type IconName = keyof typeof DRAWINGS;

/** A decorative icon. The control around it has the accessible name. */
export const Icon = ({ name }: { readonly name: IconName }) => (
  // The drawings are constants of this file.
  <svg class="icon" viewBox="0 0 24 24" aria-hidden="true" dangerouslySetInnerHTML={{ __html: DRAWINGS[name] }} />
);
