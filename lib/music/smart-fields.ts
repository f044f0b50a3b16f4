// The fields that smart playlist rules can use. The peer evaluates them, and the web app's editor offers them.

interface FieldsByKind {
  readonly flag:
    | 'starred'
    | 'albumStarred'
    | 'artistStarred'
    | 'compilation'
    | 'cover'
    | 'lyrics'
    | 'explicit'
    | 'clean';
  readonly date: 'heard' | 'starredAt' | 'albumHeard' | 'artistHeard' | 'added' | 'changed';
  readonly number:
    | 'plays'
    | 'rating'
    | 'albumRating'
    | 'skips'
    | 'albumPlays'
    | 'artistPlays'
    | 'year'
    | 'bpm'
    | 'track'
    | 'disc'
    | 'length'
    | 'size'
    | 'files'
    | 'bitrate'
    | 'sampleRate'
    | 'bitDepth'
    | 'channels'
    | 'trackGain'
    | 'trackPeak'
    | 'albumGain'
    | 'albumPeak';
  readonly playlist: 'playlist';
  readonly library: 'library';
  readonly text:
    | 'title'
    | 'artist'
    | 'albumArtist'
    | 'album'
    | 'genre'
    | 'composer'
    | 'comment'
    | 'mood'
    | 'grouping'
    | 'work'
    | 'releaseType'
    | 'isrc'
    | 'tagPath'
    | 'codec'
    | 'fileType'
    | 'sortTitle'
    | 'sortArtist'
    | 'sortAlbum'
    | 'sortAlbumArtist'
    | 'recordingId'
    | 'trackId'
    | 'releaseId'
    | 'releaseGroupId'
    | 'artistId'
    | 'albumArtistId';
}

export type FieldName = FieldsByKind[keyof FieldsByKind];

/** The kind of value that a field holds, which determines its operators. */
export type FieldKind<Name extends FieldName> = {
  [Kind in keyof FieldsByKind]: Name extends FieldsByKind[Kind] ? Kind : never;
}[keyof FieldsByKind];
