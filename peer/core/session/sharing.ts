// Opens the exchange of audio, tags and artwork with other computers, in both directions.
import { withAudience } from '../../transport/requests/declared.ts';
import { join } from 'node:path';
import { storeOf } from '../../../lib/crypto/network-key.ts';
import { type FileId, type PayloadId, type PeerId } from '../../../lib/ids.ts';
import { StoredSongs } from '../../../storage/backup-disk/stored-songs.ts';
import { ThumbnailStore } from '../../../storage/cache/thumbnail-store.ts';
import { CompanionFiles } from '../../../storage/files/companion-files.ts';
import { firstToRead } from '../../../storage/files/first-to-read.ts';
import { WithheldSongs } from '../../copies/trash/withheld-songs.ts';
import { Pictures } from '../../library/artwork.ts';
import { PictureDecoder } from '../../library/picture-decoder.ts';
import { Thumbnails } from '../../library/thumbnails.ts';
import { FOUND_COVER_METHOD, type FoundPictures } from '../../lookup/covers/found-pictures.ts';
import { CompanionReader } from '../../sharing/companion-reader.ts';
import { EdgeReader } from '../../sharing/edge-reader.ts';
import { FileReader } from '../../sharing/file-reader.ts';
import { OverdueBeats } from '../../sharing/overdue.ts';
import { PayloadReader } from '../../sharing/payload-reader.ts';
import { COMPANION_METHOD } from '../../sharing/requests.ts';
import { chunkHandlers } from '../../sharing/server.ts';
import { Sources } from '../../sharing/sources.ts';
import { TagReader } from '../../sharing/tag-reader.ts';
import { THUMBNAIL_METHOD } from '../../sharing/thumbnail-request.ts';
import type { ChunkLink } from '../../transport/paths.ts';
import type { Handler } from '../../transport/stream/connection.ts';
import { openFoundCovers } from './found-covers.ts';
import type { LookupParts } from './lookup.ts';
import type { MemberParts } from './members.ts';
import type { SessionContext } from './stores.ts';
import type { Views } from './views.ts';

/** Tags that are read for artwork have a small cache of their own, so that they don't evict those of playing songs. */
const PICTURE_EDGES_BYTES = 1024 * 1024;

export interface Sharing {
  readonly storedSongs: StoredSongs;
  readonly sources: Sources;
  readonly payloads: PayloadReader;
  readonly edges: EdgeReader;
  readonly files: FileReader;
  readonly companions: CompanionReader;
  readonly pictures: Pictures;
  readonly foundPictures: FoundPictures;
  readonly pictureDecoder: PictureDecoder;
  readonly thumbnails: Thumbnails;
  readonly withheld: WithheldSongs;
}

type Context = SessionContext & MemberParts & Views & LookupParts;

export function openSharing(context: Context): Sharing {
  const { self, clock, log, machine, cache, catalog, people, members, shutdown } = context;
  const { stats } = machine;
  const local = new StoredSongs(machine.local);
  const besideOriginals = new CompanionFiles(machine.files);
  const withheld = new WithheldSongs({ ...context, storedSongs: local, besideOriginals });

  const { sources, linkTo } = openSources(context);

  const reportBadData = (facts: {
    readonly peer: PeerId;
    readonly payload?: PayloadId;
    readonly file?: FileId;
  }): void => {
    stats.wrong();
    log('liar', facts);
  };
  const onLiar = (peer: PeerId, file: FileId): void => reportBadData({ peer, file });

  const from = { local, cache: cache.chunks, providers: sources, clock };
  const payloads = new PayloadReader({
    ...from,
    onLiar: (peer, payload) => reportBadData({ peer, payload }),
    onFetched: (urgency) => members.wake(urgency === 'background' ? 'copying' : 'streaming'),
    stats,
  });
  const edges = new EdgeReader({ ...from, onLiar });
  const companions = new CompanionReader({
    files: {
      read: (id, file, outer) =>
        firstToRead([(race) => besideOriginals.read(id, file, race), (race) => local.readSidecar(id, race)], outer),
    },
    store: cache.companions,
    storeFolder: cache.folder,
    providers: sources,
    onLiar,
    onSent: (bytes) => stats.gaveOthers(bytes),
  });

  const tags = new TagReader({ edges: new EdgeReader({ ...from, onLiar, keptBytes: PICTURE_EDGES_BYTES }), payloads });
  const pictures = new Pictures({
    self,
    catalog,
    index: machine.files,
    sources,
    linkTo,
    companions,
    tags,
    chosen: (id) => people.corrections.cover(id),
    found: (id) => foundPictures.read(id),
  });

  const pictureDecoder = new PictureDecoder();
  const store = new ThumbnailStore(join(machine.caches.data, 'thumbnails'));
  shutdown.add(() => Promise.all([pictureDecoder.close(), store.close()]));
  const foundPictures = openFoundCovers(context, pictureDecoder);
  const thumbnails = new Thumbnails({
    network: storeOf(context.network),
    store,
    pictures,
    decoder: pictureDecoder,
    isWithheld: async (id) => (await withheld.hasPicture(id)) && !(await people.corrections.cover(id)),
    onSent: (bytes) => stats.gaveOthers(bytes),
  });

  serveRequests(context, { storedSongs: local, companions, thumbnails, foundPictures, withheld });

  return {
    storedSongs: local,
    sources,
    payloads,
    edges,
    files: new FileReader({ payloads, edges }),
    companions,
    pictures,
    foundPictures,
    pictureDecoder,
    thumbnails,
    withheld,
  };
}

/** Tracks which computers can provide a song, and the links to them. */
function openSources({ self, clock, catalog, members, neighbours, shutdown, trouble }: Context) {
  const beats = new OverdueBeats(clock);
  members.on('beat', (peer, { periodMs }) => beats.heard(peer, periodMs));
  const linkTo = (peer: PeerId): ChunkLink | undefined => {
    const link = neighbours.paths.chunkLink(peer);
    return link && beats.watch(link);
  };

  const sources = new Sources({ self, linkTo, songOf: (id) => catalog.song(id) });
  members.on('links', () => sources.changed());
  const onError = trouble('cannot look up which computers have the song being played');
  shutdown.addFirst(catalog.onChange(() => void sources.refresh().catch(onError)));

  return { sources, linkTo };
}

/** Answers other computers' requests for audio and artwork. */
function serveRequests(
  context: Context,
  {
    storedSongs,
    companions,
    thumbnails,
    foundPictures,
    withheld,
  }: Pick<Sharing, 'storedSongs' | 'companions' | 'thumbnails' | 'foundPictures' | 'withheld'>,
): void {
  const { self, clock, machine, cache, catalog, members, neighbours } = context;
  const { guard, stats, sent } = machine;

  const chunks = chunkHandlers({
    local: storedSongs,
    cache: cache.chunks,
    onListened: (payload) => {
      guard.touch();
      const [audio] = catalog.audiosOf(payload);
      context.awake.served(audio && catalog.current?.song(audio)?.durationMs);
    },
    onSent: (bytes, music) => {
      stats.gaveOthers(bytes);
      if (music) sent.add(bytes, music, clock.now());
      if (music?.isCopy) members.wake('copying');
      // Serving copies doesn't keep this computer awake, unless it is being retired.
      if (music?.isCopy && catalog.leaves(self)) context.awake.served();
    },
  });

  const handlers = new Map<string, Handler>();
  const artwork = [
    [COMPANION_METHOD, companions.handle],
    [THUMBNAIL_METHOD, thumbnails.handle],
    [FOUND_COVER_METHOD, foundPictures.handle],
  ] as const;
  for (const [method, handler] of [...chunks, ...artwork]) {
    handlers.set(method, async (params, asker) => {
      await withheld.check(method, params, asker.peer);
      return { kind: 'bytes', ...(await handler(params, asker)) };
    });
  }
  neighbours.serve(withAudience('connected', handlers));
}
