// Why an audio file can't be shared, and what to do about it. Each message continues a sentence that begins with the
// file's name.
import { PeerError } from '../../../lib/errors.ts';

export const PROTECTED = 'is copy-protected (DRM); replace it with a DRM-free copy to share it';

export const truncated = (): PeerError =>
  new PeerError('BAD_FILE', 'is truncated (part of it is missing); copy or download it again');

export const damaged = (detail: string): PeerError =>
  new PeerError('BAD_FILE', `is damaged (${detail}); copy or download it again`);

export const video = (): PeerError =>
  new PeerError('NOT_AUDIO', 'is a video; extract its audio track to a separate file to share it');
