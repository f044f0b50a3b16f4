// Recognises the notes that stores and taggers add to the names of songs and albums, in brackets or after a dash.
// The web app uses this too, so its patterns avoid lookbehind, which Safari 16 lacks.

export const NOTE = /[([]([^()[\]]*(?:\([^()]*\)[^()[\]]*)?)[)\]]/g;
export const DASH = / [-–—] /;
export const WITHIN_NOTE = / \/ |; | [-–—] /;

/** A note that names guest artists. "With Me", "With Love" and the like are parts of a title. */
const GUESTS = /^(?:feat|ft|featuring|duet with)\b|^with (?!(?:me|you|u|us|her|him|it|my|your|love|a|an)\b)/i;
const FILM = /^from (?:["“]|.*\b(?:soundtrack|motion picture|film|series)\b)/i;
export const RELEASE_NOTE = /^(?:e\.?p\.?|single|clean|(?:feat|ft|featuring)\b.*)$/i;

/** Tests whether a note has one of the `signs`, and otherwise only years and `fillers`. */
function noteOf(signs: string, fillers: string): (note: string) => boolean {
  const sign = new RegExp(`\\b(?:${signs})\\b`, 'i');
  const word = `(?:${signs}|${fillers}|\\d{1,4}(?:st|nd|rd|th)?)`;
  const others = new RegExp(`\\b${word}\\b|[\\s,.&"”'-]`, 'gi');
  return (note) => sign.test(note) && note.replace(others, '') === '';
}

export const EDITION_SIGNS =
  're-?master(?:ed|izad[oa])?|explicit|bonus|deluxe|(?:album|lp) version|original (?:mix|version)|anniversary edition';
export const FILLERS = 'digital|digitally|version|edition|track|original|album|in|bit';
export const isEdition = noteOf(EDITION_SIGNS, FILLERS);
export const isEdit = noteOf('(?:radio|single|mono|stereo)(?: mix)?|edit|edited|clean', `${EDITION_SIGNS}|${FILLERS}`);
export const isTitleExtra = (note: string): boolean => GUESTS.test(note) || FILM.test(note) || isEdition(note);

const ANY_NOTE = new RegExp(` ?${NOTE.source}|${DASH.source}((?:(?!${DASH.source}| ?[([]).)+)`, 'g');
const REMASTER = '(?:digital(?:ly)? )?re-?master(?:ed|izad[oa])?(?: version| edition)?';
/** Matches a remaster note that a dash divides from its year, in either order. */
const SPLIT_REMASTER = new RegExp(`([-–—] |[([])(?:\\d{4} [-–—] ${REMASTER}|${REMASTER} [-–—] \\d{4})\\b`, 'gi');
/** Guest artists outside brackets. After a number, "ft" means feet. */
const UNBRACKETED_GUESTS = /(?:\s(?:feat\.?|featuring)|(\D)\sft\.?)\s.*?(?= [-–—] | ?[()[\]]|$)/i;

export function withoutNotes(name: string, isExtra: (note: string) => boolean): string {
  const shorten = (whole: string, bracketed: string | undefined, dashed: string, at: number): string => {
    const parts = (bracketed ?? dashed).split(WITHIN_NOTE);
    const kept = parts.filter((part) => !isExtra(part.trim()));
    if (at === 0 || kept.length === parts.length) return whole;
    return kept.length === 0 ? '' : ` (${kept.join(' / ')})`;
  };
  return name.replace(SPLIT_REMASTER, '$1Remaster').replace(ANY_NOTE, shorten);
}

/** A title in its own spelling, without guests and editions. "Live", "Radio Edit" and unknown notes stay. */
export const plainTitle = (title: string): string =>
  withoutNotes(title, isTitleExtra).replace(UNBRACKETED_GUESTS, '$1');

const LIVE_ALBUM =
  /(?:^|[([]|[-:] )live(?:$|[)\]!:]| (?:at|in|from|on|\d+)\b)|\blive (?:at|in)\b| live!?$|\b(?:unplugged|in concert|ao vivo|en vivo)\b/i;

/** Files of a concert often have plain titles, and only the album's name says what they are. */
export const isLiveAlbum = (album: string): boolean => LIVE_ALBUM.test(album);
