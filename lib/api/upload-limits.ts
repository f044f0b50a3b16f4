// Limits of uploads. The web app loads them with the upload client, so they are kept out of lib/limits.ts.

/** Files in one upload, counting those inside ZIPs. This is enough for a large box set. */
export const UPLOAD_FILES_MAX = 2_000;
export const UPLOAD_PATH_CHARACTERS_MAX = 1_024;
/** The largest file that a FAT disk can store. */
export const UPLOAD_FILE_BYTES_MAX = 2 ** 32 - 1;
/** Audio hardly compresses, so a ZIP that expands by more than this factor holds something else. */
export const UPLOAD_ZIP_RATIO_MAX = 20;
export const INBOX_QUOTA_BYTES = 50e9;
/** Unfinished uploads for each inbox. Their file lists are kept in memory. */
export const UPLOADS_OPEN_MAX = 32;
/** An unfinished upload is deleted after this long without new data. */
export const UPLOAD_IDLE_MS = 86_400_000;
/** Finished uploads whose reports are kept. */
export const UPLOADS_KEPT_MAX = 50;
