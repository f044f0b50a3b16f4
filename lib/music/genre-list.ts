// Divides a text that names several genres, in a tag or an edit.

/** "Folk; Blues", "Folk / Soul" and "Folk, World, & Country" are lists; "Drum & Bass" and "Hip-Hop/Rap" are not. */
const BETWEEN_GENRES = /(?:[;|]|,(?: *&| and\b)?|\s\/\s|\\\\)(?![^(]*\))/;

export const genresIn = (list: string): string[] =>
  list
    .split(BETWEEN_GENRES)
    .map((genre) => genre.trim())
    .filter((genre) => genre !== '');
