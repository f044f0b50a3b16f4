// Pages that stay open while the library changes, in many windows and on phones. Each part also runs on its own.
import './app-parts/log.ts';
import './app-parts/changes.ts';
import './app-parts/phones.ts';
import './app-parts/long-day.ts';
