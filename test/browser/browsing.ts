// Song lists, playlists and the listening history in the web app. Each part also runs on its own.
import './app-parts/song-lists.ts';
import './app-parts/long-house.ts';
import './app-parts/liked-and-history.ts';
import './app-parts/recordings.ts';
import './app-parts/playlist-editing.ts';
import './app-parts/playlist-details.ts';
import './app-parts/versions.ts';
import './app-parts/playlist-export.ts';
import './app-parts/touch.ts';
import './app-parts/phone-player.ts';
import './app-parts/computer-filter.ts';
import './app-parts/finding.ts';
import './app-parts/widths.ts';
import './app-parts/keeping-place.ts';
