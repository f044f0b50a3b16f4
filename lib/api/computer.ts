// Settings and diagnostics of the computer that serves the API: its music folders, its name and its speaker.
import { LIBRARY_NAME_CHARACTERS_MAX, NAME_CHARACTERS_MAX, QUERY_CHARACTERS_MAX } from '../limits.ts';
import { count, diskPath, id, OkSchema, text } from './fields.ts';
import type { Routes } from './route.ts';
import {
  anyObject,
  array,
  extensible,
  flag,
  type Infer,
  input,
  nullable,
  object,
  oneOf,
  orNull,
  string,
} from './schema.ts';
import { FindingSchema } from './status.ts';

const path = { ...text, description: 'Full path, to be passed back to other routes' };
const label = { ...text, description: 'The path as readable text' };

const CauseSchema = {
  ...extensible(['permission', 'macos-media', 'macos-files', 'disk-error', 'not-responding', 'unavailable']),
  description: 'The kind of reason why a folder cannot be read. Two are privacy settings of macOS.',
};
export type UnreadableCause = Infer<typeof CauseSchema>;

const UnreadableFolderSchema = object({ path, label, reason: text, cause: CauseSchema });
export type UnreadableFolderJson = Infer<typeof UnreadableFolderSchema>;

const FoldersSchema = array(
  object(
    {
      path,
      label,
      problem: { ...nullable(text), description: 'Why the folder cannot be read at the moment; null if it can' },
    },
    {
      isShown: { ...flag, description: 'Whether the house sees the names of the folders and files inside it' },
      libraries: array(object({ path, label, name: text }), { description: 'The folders in it that are libraries' }),
      problemCause: CauseSchema,
      unreadable: array(UnreadableFolderSchema, { description: 'The first few folders inside it that cannot be read' }),
      moreUnreadable: { ...count, description: 'How many more there are. GET /api/files lists them.' },
      leftOut: array(object({ path, label, reason: text }), {
        description: 'Folders inside it that are left out. Adding one shares it.',
      }),
      isInBackup: { ...flag, description: 'Whether it is inside a backup, which is paused while it is shared' },
      ignoreFiles: array(object({ label, songs: count }), {
        description: 'The ignore files in it that withdrew songs at a start in the last 30 days',
      }),
    },
  ),
);
export type FolderJson = Infer<typeof FoldersSchema>[number];

const LostSongsSchema = object(
  { path, label, songs: count },
  { musicFolder: { ...path, description: 'The music folder that they were in, if it is still shared' } },
);
export type LostSongsJson = Infer<typeof LostSongsSchema>;

const PlaceSchema = object({ kind: oneOf(['music', 'downloads', 'home', 'disk']), path, name: text });
export type PlaceJson = Infer<typeof PlaceSchema>;

const ListingSchema = object({
  path,
  label,
  parent: nullable(path),
  folders: array(object({ path, name: text })),
  moreFolders: { ...count, description: 'Folders that were left out because the list is too long' },
  audioFiles: { ...count, description: 'Audio files directly in this folder' },
  containsHome: { ...flag, description: "Whether this is the user's home folder, or a folder above it" },
  places: array(PlaceSchema, { description: 'Shortcuts to common folders and to disks' }),
});
export type ListingJson = Infer<typeof ListingSchema>;

const ProgramSchema = object({
  installed: flag,
  install: { ...nullable(text), description: 'The command that installs it on this system, if one is known' },
  website: text,
});
export type ProgramJson = Infer<typeof ProgramSchema>;

const SoundCardSchema = object({ id: text, name: text });
export type SoundCardJson = Infer<typeof SoundCardSchema>;

const ComputerSchema = object({
  name: text,
  speaker: { ...flag, description: 'Whether other devices can play music on this computer' },
  speakerProblem: { ...nullable(text), description: 'The last error of the speaker since it was turned on' },
  soundCard: { ...nullable(text), description: 'ID of the audio output; null for the default' },
  soundCards: array(SoundCardSchema),
  ffmpeg: ProgramSchema,
  mpv: ProgramSchema,
  inContainer: { ...flag, description: 'Whether it runs in the Docker image, where Docker starts and stops it' },
});
export type ComputerSettingsJson = Infer<typeof ComputerSchema>;

const error = { ...nullable(text), description: 'Error code, such as EPERM; null if it worked' };

const AccessSchema = object({
  sends: array(object({ interface: text, error }), { description: 'One for each local network in use' }),
  folders: array(object({ label: text, error })),
});
export type AccessJson = Infer<typeof AccessSchema>;

const ExchangeSchema = object(
  {
    action: text,
    agoMs: { ...count, description: 'Time since the first call began' },
    calls: { ...count, description: 'Consecutive calls with the same result' },
    tookMs: { ...count, description: 'Duration of the slowest call' },
    outcome: { ...text, description: 'ok, pending, or an error code' },
  },
  {
    protocolError: { ...text, description: 'For example, UPnP error 701' },
    track: { ...text, description: 'A serial number for a URL that this computer sent, or else none or other' },
    formats: array(text),
    state: text,
    seconds: { ...count, description: 'Position in the track, as of the last call' },
    percent: { ...count, description: 'Volume' },
  },
);
export type ExchangeJson = Infer<typeof ExchangeSchema>;

const SpeakerLogSchema = object({
  protocol: oneOf(['upnp', 'cast', 'other']),
  model: nullable(text),
  exchanges: array(ExchangeSchema, { description: 'Oldest first' }),
});
export type SpeakerLogJson = Infer<typeof SpeakerLogSchema>;

export const computerRoutes = {
  'GET /api/folders': {
    summary: "List this computer's music folders",
    audience: 'machine',
    scope: 'none',
    response: FoldersSchema,
  },
  'POST /api/folders/browse': {
    summary: "List the folders inside a folder on this computer, by default the user's Music or home folder",
    audience: 'machine',
    scope: 'none',
    body: input({}, { path: diskPath }),
    response: ListingSchema,
    uncounted: true,
  },
  'POST /api/folders/add': {
    summary: 'Share a music folder until it is removed. The scan continues after the response.',
    audience: 'machine',
    scope: 'none',
    body: input({ path: diskPath }),
    response: FoldersSchema,
  },
  'POST /api/folders/remove': {
    summary: 'Stop sharing a music folder. Its files are not touched.',
    audience: 'machine',
    scope: 'none',
    body: input({ path: diskPath }),
    response: FoldersSchema,
  },
  'POST /api/folders/show': {
    summary: 'Show the house the names of the folders and songs inside a music folder, or hide them again',
    audience: 'machine',
    scope: 'none',
    body: input({ path: diskPath, isShown: flag }),
    response: FoldersSchema,
  },
  'POST /api/folders/library': {
    summary: 'Make a music folder, or a folder inside one, part of the library with this name. Null undoes that.',
    audience: 'machine',
    scope: 'none',
    body: input(
      { path: diskPath, name: orNull(string({ maxLength: 4 * LIBRARY_NAME_CHARACTERS_MAX })) },
      {
        ask: {
          ...flag,
          description: 'Fail with the reason `libraryInUse` rather than end a library that a limit names',
        },
      },
    ),
    response: FoldersSchema,
  },
  'GET /api/folders/lost': {
    summary: 'List the folders whose songs are missing, although nothing shows that they were deleted',
    audience: 'machine',
    scope: 'none',
    response: array(LostSongsSchema),
  },
  'POST /api/folders/trash-lost': {
    summary: "Move a folder's missing songs to the trash. The folder stays shared.",
    audience: 'machine',
    scope: 'none',
    body: input({ path: diskPath }),
    response: object({ songs: count }),
  },
  'POST /api/folders/rescan': {
    summary: 'Check the music folders for changes. The scan continues after the response.',
    audience: 'owner',
    scope: 'none',
    response: OkSchema,
  },
  'GET /api/computer': {
    summary: "Show this computer's name and speaker settings, and whether ffmpeg and mpv are installed",
    audience: 'owner',
    scope: 'none',
    response: ComputerSchema,
  },
  'POST /api/computer': {
    summary: "Change this computer's name or speaker settings",
    audience: 'owner',
    scope: 'none',
    body: input(
      {},
      {
        name: string({ maxLength: 4 * NAME_CHARACTERS_MAX }),
        speaker: flag,
        soundCard: orNull(string({ maxLength: QUERY_CHARACTERS_MAX })),
      },
    ),
    response: ComputerSchema,
  },
  'GET /api/addresses': {
    summary: 'List the addresses at which other devices can open the web app of this computer, the most likely first',
    audience: 'listener',
    scope: 'none',
    response: array(object({ url: text }, { isWindows: flag })),
  },
  'POST /api/diagnostics/access': {
    summary: 'Check whether the system lets spotify-peer send to the local network and read its music folders',
    audience: 'machine',
    scope: 'none',
    response: AccessSchema,
  },
  'POST /api/diagnostics/network': {
    summary: 'Check the network as `doctor` does, which takes a few seconds',
    audience: 'machine',
    scope: 'none',
    response: object({
      findings: array(FindingSchema),
      computers: array(object({ id, name: text, answers: flag })),
      report: { ...anyObject, description: 'What `doctor --report` saves. It has no names, addresses or paths.' },
    }),
  },
  'GET /api/diagnostics/speakers': {
    summary: "List this computer's recent exchanges with network speakers, without names, addresses or songs",
    audience: 'machine',
    scope: 'none',
    response: array(SpeakerLogSchema),
  },
  'POST /api/stop': {
    summary: 'Stop spotify-peer on this computer',
    audience: 'machine',
    scope: 'none',
    response: OkSchema,
  },
} as const satisfies Routes;
