// The playlists and rating tags in this computer's music folders.
import type { FormatRecord } from './records.ts';

export async function* folderRecords(): AsyncGenerator<FormatRecord> {}
