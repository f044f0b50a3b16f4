// Actions on the files and folders that playlists follow.
import { appendFileSync, mkdirSync, renameSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { settled } from '../../../fixtures/settled.ts';
import { until } from '../../../lab/until.ts';
import { action } from '../../action.ts';
import { switchOn } from '../../actions/computers.ts';
import { synced } from '../../checks.ts';
import { BreachError } from '../../rules.ts';
import { peopleWho, subject } from '../actors.ts';
import { SONGS, writeShelf } from '../shelf.ts';
import { isKept, itemOf, openPlaylist, playlistsOf } from './own-data.ts';

export const PLAYLIST_FILE_ACTIONS = {
  movePlaylistFile: action({
    // Stories end with it, once their playlists have been through moves, backups and the trash.
    weight: 0,
    choices: (model) =>
      playlistsOf(model, peopleWho(model), isKept).filter((choice) => itemOf(model, choice).fileOn === choice.computer),
    tell: (choice) => `${subject(choice)} moves and renames the file of "${choice.playlist}", then adds a song to it.`,
    async run(world, choice) {
      const { visitor, params, item, isFollowing } = await openPlaylist(world, choice);
      if (!isFollowing) return 'It has been detached.';
      const { music } = world.house.homeOf(choice.computer);
      const { core, features } = world.house.peer(choice.computer);
      const rescan = () => core.folders.rescan().then(() => features.imports.followedFiles.follower.checkNow());
      const read = () => visitor.api('GET /api/playlists/:id', { params });
      const { songs } = await read();
      const moved = join(music, 'Lists', `Old ${choice.playlist}.m3u`);
      await rescan();
      mkdirSync(dirname(moved), { recursive: true });
      renameSync(join(music, `${choice.playlist}.m3u`), moved);
      item.fileOn = undefined;
      await rescan();
      appendFileSync(moved, `${SONGS[1]}.wav\n`);
      await rescan();
      await until('the playlist follows its moved file', read, (now) => now.songs === songs + 1 && !now.fileProblem);
      return undefined;
    },
  }),

  forgetPlaylistComputer: action({
    weight: 0,
    choices: (model) =>
      playlistsOf(model, peopleWho(model), isKept).flatMap((choice) =>
        model
          .onlineOthersOf(choice.computer)
          .flatMap(({ name }) => (name === itemOf(model, choice).fileOn ? { ...choice, reader: name } : [])),
      ),
    tell: ({ computer, reader, playlist }) =>
      `${computer} is told to forget ${reader}, which has the file of "${playlist}". Then ${reader} returns.`,
    async run(world, choice) {
      const { house, model } = world;
      const { visitor, params, isFollowing } = await openPlaylist(world, choice);
      if (!isFollowing) return 'It has been detached.';
      const read = () => visitor.api('GET /api/playlists/:id', { params });
      const { songs } = await read();
      const peer = house.idOf(choice.reader);
      await house.stop(choice.reader);
      model.computer(choice.reader).state = 'off';
      await house.client(choice.computer).api('POST /api/forget', { body: { peer } });
      const orphaned = await read();
      if (orphaned.isFollowing || orphaned.songs !== songs)
        throw new BreachError({ rule: 'loss', text: `"${choice.playlist}" is no ordinary playlist with its songs.` });
      await switchOn(world, choice.reader);
      await synced(world);
      await until('the playlist follows its file again', read, (now) => now.isFollowing === true);
      return undefined;
    },
  }),

  followFolder: action({
    weight: 0,
    choices: (model) => playlistsOf(model, peopleWho(model), isKept),
    tell: (choice) => `${subject(choice)} lets "${choice.playlist}" follow a folder, renames that and adds a song.`,
    async run(world, choice) {
      const { visitor, params, item, isFollowing } = await openPlaylist(world, choice);
      if (isFollowing) return 'It follows a file.';
      const peer = world.house.peer(choice.computer);
      const rescan = () => peer.core.folders.rescan().then(() => settled(peer));
      const read = () => visitor.api('GET /api/playlists/:id', { params });
      const { name, owner, items } = await read();
      if (name !== choice.playlist || items.length !== 1) return 'It has been edited.';
      const path = join(world.house.homeOf(choice.computer).music, name);
      // A folder only takes over a playlist that has its songs, and an imported playlist can have any song.
      const title = items[0]?.song?.title as string;
      writeShelf(path, [title]);
      await rescan();
      const body = { profile: owner, path, follow: true };
      await world.house.client(choice.computer).api('POST /api/folders/playlist', { body });
      item.isEdited = true;
      await rescan();
      renameSync(path, `${path} mix`);
      writeShelf(`${path} mix`, SONGS.filter((other) => other !== title).slice(0, 1));
      await rescan();
      await until('the playlist follows its renamed folder', read, ({ songs }) => songs === 2);
      return undefined;
    },
  }),
};
