// Reads the tags of Matroska and WebM files. music-metadata maps only a few of them, and misreads those that ffmpeg
// writes, so they are translated into Vorbis comments, whose names they mostly share.
import type { IFormat, IPicture } from 'music-metadata';
import type { Chapter } from '../../../lib/music/extended-tags.ts';
import type { ByteSource, Range } from '../byte-source.ts';
import { matroskaChapters } from '../chapters/matroska-chapters.ts';
import type { Fields } from '../formats/ebml.ts';
import { ID, readSegment, type Segment, TRACK_TYPE, tracksOf } from '../formats/matroska.ts';

type Comment = readonly [name: string, value: string];
type Names = ReadonlyMap<string, string>;

/** What a tag describes. Tags that name no level are at the album's. */
const LEVEL = { track: 30, album: 50, edition: 60 } as const;

const SONG_NAMES: Names = new Map([
  ['PART_NUMBER', 'TRACKNUMBER'],
  ['TOTAL_PARTS', 'TRACKTOTAL'],
  ['ALBUM_ARTIST', 'ALBUMARTIST'],
  ['DISC', 'DISCNUMBER'],
  ['DATE_RELEASED', 'DATE'],
  ['DATE_RELEASE', 'DATE'],
  ['DATE_RECORDED', 'ORIGINALDATE'],
  ['LEAD_PERFORMER', 'PERFORMER'],
  ['REPLAYGAIN_GAIN', 'REPLAYGAIN_TRACK_GAIN'],
  ['REPLAYGAIN_PEAK', 'REPLAYGAIN_TRACK_PEAK'],
]);
const ALBUM_NAMES: Names = new Map([
  ...SONG_NAMES,
  ['TITLE', 'ALBUM'],
  ['ARTIST', 'ALBUMARTIST'],
  ['PART_NUMBER', 'DISCNUMBER'],
  ['REPLAYGAIN_GAIN', 'REPLAYGAIN_ALBUM_GAIN'],
  ['REPLAYGAIN_PEAK', 'REPLAYGAIN_ALBUM_PEAK'],
]);

function commentsOf(tags: readonly Fields[], names: Names): Comment[] {
  return tags
    .flatMap((tag) => tag.all(ID.simpleTag))
    .flatMap((simple): Comment[] => {
      const written = simple.text(ID.tagName).toUpperCase();
      const name = names.get(written) ?? written;
      const sort = simple.all(ID.simpleTag).find((nested) => nested.text(ID.tagName) === 'SORT_WITH');
      return [
        [name, simple.text(ID.tagString)],
        [`${name}SORT`, sort?.text(ID.tagString) ?? ''],
      ];
    });
}

/** Each name takes its values from the first list that has any. */
function merged(lists: readonly (readonly Comment[])[]): Comment[] {
  return lists.reduce<Comment[]>((all, list) => {
    const taken = new Set(all.map(([name]) => name));
    return [...all, ...list.filter(([name, value]) => value !== '' && !taken.has(name))];
  }, []);
}

const renamed = (comments: readonly Comment[], from: string, to: string): Comment[] =>
  comments.filter(([name]) => name === from).map(([, value]) => [to, value]);

function commentsIn({ metadata }: Segment, track: Fields | undefined): Comment[] {
  const target = (tag: Fields, id: number): number => tag.first(ID.targets).integer(id) ?? 0;
  const tags = metadata
    .all(ID.tags)
    .flatMap((list) => list.all(ID.tag))
    .filter((tag) => target(tag, ID.tagChapterUid) === 0 && target(tag, ID.tagAttachmentUid) === 0);

  const at = (level: number): Fields[] =>
    tags.filter((tag) => (target(tag, ID.targetTypeValue) || LEVEL.album) === level);
  const song = commentsOf(at(LEVEL.track), SONG_NAMES);
  // The RFC has TITLE and ARTIST at both levels. ffmpeg uses only the default level, and means the song.
  const album = commentsOf(at(LEVEL.album), song.length > 0 ? ALBUM_NAMES : SONG_NAMES);
  const stream = commentsOf(
    tags.filter((tag) => target(tag, ID.tagTrackUid) !== 0),
    SONG_NAMES,
  );
  // ffmpeg turns the title of an Ogg file into the track's name. Without an artist, that name is more like "Stereo".
  const trackName = stream.some(([name]) => name === 'ARTIST') ? (track?.text(ID.name) ?? '') : '';

  return merged([
    song,
    album,
    renamed(commentsOf(at(LEVEL.edition), SONG_NAMES), 'TRACKTOTAL', 'DISCTOTAL'),
    [['TITLE', metadata.first(ID.info).text(ID.title) || trackName]],
    renamed(album, 'ALBUMARTIST', 'ARTIST'),
    renamed([...song, ...album], 'ORIGINALDATE', 'DATE'),
  ]);
}

/** The comments as the head of a FLAC file, which is how music-metadata reads them. */
function asFlacHead(comments: readonly Comment[]): Buffer {
  const LAST_COMMENT_BLOCK = 0x84;
  const BLOCK_BYTES_MAX = 0xff_ffff;

  const uint32 = (value: number): Buffer => {
    const bytes = Buffer.alloc(4);
    bytes.writeUInt32LE(value);
    return bytes;
  };

  const entries: Buffer[] = [];
  // The block begins with an empty vendor string and the number of comments.
  let blockBytes = 8;
  for (const [name, value] of comments) {
    const text = Buffer.from(`${name}=${value}`);
    if (blockBytes + 4 + text.byteLength > BLOCK_BYTES_MAX) continue;
    entries.push(Buffer.concat([uint32(text.byteLength), text]));
    blockBytes += 4 + text.byteLength;
  }

  const header = Buffer.from([LAST_COMMENT_BLOCK, 0, 0, 0]);
  header.writeUIntBE(blockBytes, 1, 3);
  return Buffer.concat([Buffer.from('fLaC'), header, uint32(0), uint32(entries.length), ...entries]);
}

/** The RFC calls the front cover `cover.jpg` or `cover.png`; `small_cover` and `cover_land` are variants of it. */
function picturesIn({ metadata }: Segment): IPicture[] {
  return metadata
    .all(ID.attachments)
    .flatMap((list) => list.all(ID.attachedFile))
    .flatMap((file) => {
      const format = file.text(ID.fileMediaType);
      const data = /^image\b/i.test(format) ? file.bytes(ID.fileData) : undefined;
      const isFront = /^(cover|front|folder)\.\w+$/i.test(file.text(ID.fileName));
      const otherType = /^artist\.\w+$/i.test(file.text(ID.fileName)) ? 'Artist/performer' : 'Other';
      return data === undefined ? [] : [{ format, data, type: isFront ? 'Cover (front)' : otherType }];
    });
}

const CODECS: readonly (readonly [RegExp, string])[] = [
  [/^A_MPEG\/L3/, 'mp3'],
  [/^A_MPEG\/L2/, 'mp2'],
  [/^A_WAVPACK/, 'wavpack'],
  [/^A_TTA/, 'tta'],
];

function formatOf(track: Fields): Partial<IFormat> {
  const id = track.text(ID.codecId);
  const audio = track.first(ID.audio);
  const codec = CODECS.find(([pattern]) => pattern.test(id))?.[1] ?? id.replace(/^A_|\/.*/g, '').toLowerCase();
  // ffmpeg gives lossy codecs the bit depth of its decoder's output.
  const bitsPerSample = /^(aac|opus|vorbis|mp[23]|e?ac3)$/.test(codec) ? 0 : (audio.integer(ID.bitDepth) ?? 0);
  return {
    codec,
    sampleRate: Math.round(audio.float(ID.outputSamplingFrequency) ?? audio.float(ID.samplingFrequency) ?? 0),
    numberOfChannels: audio.integer(ID.channels) ?? 1,
    bitsPerSample,
  };
}

export interface MatroskaTags {
  readonly flacHead: Buffer;
  readonly pictures: IPicture[];
  readonly format: Partial<IFormat>;
  readonly chapters: Chapter[];
}

/** @param options.at the offset of the EBML header */
export function matroskaTags(
  source: ByteSource,
  { at, payload }: { readonly at: number; readonly payload: Range },
): MatroskaTags {
  const segment = readSegment(source, { at, clustersEnd: payload.end });
  if (segment === undefined) return { flacHead: asFlacHead([]), pictures: [], format: {}, chapters: [] };
  const [track] = tracksOf(segment, TRACK_TYPE.audio);
  return {
    flacHead: asFlacHead(commentsIn(segment, track)),
    pictures: picturesIn(segment),
    format: track ? formatOf(track) : {},
    chapters: matroskaChapters(segment),
  };
}
