// Looking after a computer without a terminal: the first run, importing and recovery. Each part also runs on its own.
import './app-parts/first-run.ts';
import './app-parts/first-start.ts';
import './app-parts/left-out-folders.ts';
import './app-parts/unreadable-folders.ts';
import './app-parts/importing.ts';
import './app-parts/wishlist.ts';
import './app-parts/personal-backups.ts';
import './app-parts/recovery.ts';
import './app-parts/empty-trash.ts';
import './app-parts/put-back.ts';
import './app-parts/delete-file.ts';
import './app-parts/backup-disk.ts';
import './app-parts/other-files.ts';
import './app-parts/allow-phone.ts';
import './app-parts/setup-advice.ts';
import './app-parts/replacement.ts';
