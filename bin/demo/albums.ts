// The demo's music: albums by fictional artists, and the machines that have them.
import type { Mood, Tune } from '../../lib/music/wav.ts';
import { COVERS, type Picture } from './covers.ts';

export const MACHINES = ['kitchen', 'studio', 'attic'] as const;
export type Machine = (typeof MACHINES)[number];

interface DemoAlbum {
  readonly name: string;
  readonly artist: string;
  readonly year: number;
  readonly genre: string;
  /** The machine that has the album. With 'everywhere', its songs are spread over all machines. */
  readonly at: Machine | 'everywhere';
  readonly cover: Picture;
  readonly mood: Mood;
  /** Titles. Songs of a compilation name their artists too. */
  readonly songs: readonly (string | readonly [title: string, artist: string])[];
}

// Each instrument is given by the strengths of its overtones, the fundamental first.
const GUITAR = [1, 0.5, 0.28, 0.14, 0.07];
const PIANO = [1, 0.32, 0.1, 0.04];
const ORGAN = [1, 0.12, 0.3, 0.03, 0.12];
const BELL = [1, 0.1, 0.02];

export const DEMO_ALBUMS: readonly DemoAlbum[] = [
  {
    name: 'Salt Roads',
    artist: 'Marisol Quay',
    year: 2021,
    genre: 'Folk',
    at: 'kitchen',
    cover: COVERS.saltRoads,
    mood: { mode: 'major', tempo: 92, key: 45, overtones: GUITAR, ring: 0.8 },
    songs: [
      'Harbour Office, Closed',
      'What the Map Left Out',
      'Salt Roads',
      'Ferry Without a Timetable',
      'Sal en las botas',
      'Home by the Long Side',
    ],
  },
  {
    name: 'Dial Tone Lullabies',
    artist: 'Vera Okonjo',
    year: 2022,
    genre: 'Soul',
    at: 'kitchen',
    cover: COVERS.dialTone,
    mood: { mode: 'jazz', tempo: 74, key: 43, overtones: PIANO, ring: 1.3 },
    songs: [
      'Please Hold',
      'Moon, Extension 4',
      'Partial Eclipse of the Kitchen',
      'Leave a Message for the Rain',
      'Goodnight, Operator',
    ],
  },
  {
    name: '夜行列車の窓',
    artist: '灯台クラブ',
    year: 2016,
    genre: 'City Pop',
    at: 'studio',
    cover: COVERS.nightTrain,
    mood: { mode: 'jazz', tempo: 112, key: 47, overtones: PIANO, ring: 0.7 },
    songs: ['終電のあと', '窓に雨', '次は海辺です', 'Moon Platform'],
  },
  {
    name: 'Kvällsljus',
    artist: 'Norra Mekaniska',
    year: 2017,
    genre: 'Electronic',
    at: 'studio',
    cover: COVERS.eveningLight,
    mood: { mode: 'minor', tempo: 126, key: 45, overtones: ORGAN, ring: 0.45 },
    songs: ['Månsken', 'Snöplog 3', 'Kvällsljus', 'Sista hissen upp'],
  },
  {
    name: 'Белый шум реки',
    artist: 'Тихий Порт',
    year: 2020,
    genre: 'Ambient',
    at: 'attic',
    cover: COVERS.river,
    mood: { mode: 'minor', tempo: 62, key: 48, overtones: BELL, ring: 1.8 },
    songs: ['Пока горит окно', 'Белый шум реки', 'Последний трамвай', 'Лёд уходит'],
  },
  {
    name: 'قمر على السطح',
    artist: 'مقهى الميناء',
    year: 2014,
    genre: 'Acoustic',
    at: 'attic',
    cover: COVERS.moonOnTheRoof,
    mood: { mode: 'hijaz', tempo: 88, key: 48, overtones: GUITAR, ring: 0.6 },
    songs: ['قمر على السطح', 'شاي قبل الفجر', 'رسالة إلى البحر'],
  },
  {
    name: 'Tangerine Arithmetic',
    artist: 'Posy & the Decimals',
    year: 2020,
    genre: 'Pop',
    at: 'attic',
    cover: COVERS.tangerines,
    mood: { mode: 'major', tempo: 134, key: 50, overtones: PIANO, ring: 0.55 },
    songs: ['Two Plus You', 'Paper Hats', 'Carry the One', 'Remainder', 'Long Division Summer'],
  },
  {
    name: 'Rooms With the Radio On',
    artist: 'Various Artists',
    year: 2024,
    genre: 'Indie',
    at: 'everywhere',
    cover: COVERS.rooms,
    mood: { mode: 'major', tempo: 100, key: 46, overtones: PIANO, ring: 1 },
    songs: [
      ['Rain at Half Past Six', 'The Paper Lanterns'],
      ['Porch Light Theory', 'Hollis Adair'],
      ['Pájaros en el cable', 'Duelo de Grillos'],
      ['창가 자리', '오후세시'],
      ['Say Goodbye to the Dog First', 'Cousin Ray'],
      ['Slack Water', 'Gantry'],
    ],
  },
];

/** Lyrics by title. */
const WORDS: Readonly<Record<string, readonly string[]>> = {
  'Salt Roads': [
    'We left before the harbour light went out',
    'with half a loaf, a map, your brother’s coat',
    'The road was mostly weather, mostly doubt',
    'and salt that dried in letters on the boat',
    'So read me what it says, and read it slow',
    'The long side home is all the home I know',
  ],
  'Please Hold': [
    'Your call is in a queue of quiet things',
    'behind the kettle and the evening rain',
    'Please hold, the night will answer when it rings',
    'Please hold, and I will say your name again',
    'Press one for sleep, press two to hear the sea',
    'Press any star at all to stay with me',
  ],
  終電のあと: [
    '終電のあと 駅は息をつく',
    '時計だけが まだ歩いてる',
    '窓の灯りを ひとつ数えて',
    '君の町まで 歌って帰ろう',
  ],
};

export interface DemoSong extends Tune {
  readonly machine: Machine;
  readonly cover: Picture;
  /** Lines of its lyrics. Most songs have none. */
  readonly words: readonly string[];
}

const songsOf = ({ name, songs, at, artist: albumArtist, year, genre, mood, cover }: DemoAlbum): readonly DemoSong[] =>
  songs.map((song, index) => {
    const [title, artist] = typeof song === 'string' ? [song, albumArtist] : song;
    const tags = { title, artist, album: name, albumArtist, track: index + 1, year, genre };
    const machine = at === 'everywhere' ? (MACHINES[index % MACHINES.length] as Machine) : at;
    const seed = year * 100 + index;
    return { ...tags, machine, cover, words: WORDS[title] ?? [], seed, mood, seconds: 15 + ((seed * 7) % 10) };
  });

export const DEMO_SONGS: readonly DemoSong[] = DEMO_ALBUMS.flatMap(songsOf);
