// The web app on a private network: accounts, privacy, and the accessibility of every page. Each part also runs on its own.
import './app-parts/pages.ts';
import './app-parts/moving.ts';
import './app-parts/settings.ts';
import './app-parts/settings-pages.ts';
import './app-parts/who-sees-what.ts';
import './app-parts/both-logins.ts';
import './app-parts/privacy.ts';
import './app-parts/renaming.ts';
import './app-parts/inviting.ts';
import './app-parts/former-people.ts';
import './app-parts/closed-computers.ts';
