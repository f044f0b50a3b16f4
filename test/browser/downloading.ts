// Downloads in the web app. Each part also runs on its own.
import './app-parts/downloads.ts';
import './app-parts/rebuilt-house.ts';
import './app-parts/limited-downloads.ts';
import './app-parts/offline-pages.ts';
