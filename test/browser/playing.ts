// The web app as a player. Each part also runs on its own.
import './app-parts/listening.ts';
import './app-parts/what-plays.ts';
import './app-parts/playback.ts';
import './app-parts/quiet.ts';
import './app-parts/next.ts';
import './app-parts/explicit.ts';
import './app-parts/libraries.ts';
import './app-parts/smart-libraries.ts';
import './app-parts/hidden-genres.ts';
import './app-parts/artist-pictures.ts';
