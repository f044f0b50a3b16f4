// Tells whose a playlist is, and whether the listener may edit it.
import type { PlaylistJson } from '../../../lib/api/playlists.ts';
import { profile } from '../../api/session.ts';

export const canEdit = ({ editable }: PlaylistJson): boolean => editable === true;

/** Rules or a file choose the songs of some playlists, whose other details can still be edited. */
export const canEditSongs = (playlist: PlaylistJson): boolean =>
  canEdit(playlist) && playlist.rules === undefined && !playlist.isFollowing;

/** People who own or changed a playlist, its owner first. */
export const peopleOf = ({ owner, editors = [] }: PlaylistJson): readonly string[] => [...new Set([owner, ...editors])];

/** Whether only this person made a playlist. */
export const isOwn = (playlist: PlaylistJson): boolean => peopleOf(playlist).every((name) => name === profile.value);
