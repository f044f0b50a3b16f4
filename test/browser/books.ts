// Books and podcasts in the web app. Each part also runs on its own.
import './app-parts/audiobooks.ts';
import './app-parts/book-chapters.ts';
import './app-parts/book-devices.ts';
import './app-parts/book-pages.ts';
import './app-parts/book-player.ts';
import './app-parts/book-series.ts';
import './app-parts/chapters-and-works.ts';
