// The library and the navigation of the web app. Each part also runs on its own.
import './app-parts/book-or-music.ts';
import './app-parts/edit-info.ts';
import './app-parts/library-pages.ts';
import './app-parts/your-library.ts';
import './app-parts/own-playlists.ts';
import './app-parts/shortcuts.ts';
import './app-parts/navigation.ts';
import './app-parts/playable.ts';
import './app-parts/stations-page.ts';
import './app-parts/scrobbling.ts';
import './app-parts/offline-edits.ts';
import './app-parts/lookup.ts';
