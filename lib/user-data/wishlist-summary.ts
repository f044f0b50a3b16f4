// The numbers behind the summary of a wishlist, which the web app and the command line both show.

/** The number of albums in `shareWithTopTen`, and in an import's summary. */
export const TOP_ALBUMS = 10;
/** The `unknownAlbumShare` from which another export is worth suggesting. */
export const NOTABLE_SHARE = 0.05;
