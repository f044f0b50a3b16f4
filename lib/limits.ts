// A bound for everything that comes from outside, with its reason. Checked before anything is parsed or allocated.

const KiB = 1024;
const MiB = 1024 * KiB;

// --- datagrams

/** Fits an Ethernet frame with IPv6 and a tunnel's overhead: never fragmented, so one lost fragment loses nothing
 *  more. */
export const DATAGRAM_BYTES_MAX = 1232;
/** Longest question of `doctor`: three fragments, which some firewalls and access points drop. Nothing else is as
 *  long. */
export const PROBE_BYTES_MAX = 4_000;
/** Answers to such questions, of one machine in one second: enough for two examinations at once. */
export const PROBES_PER_SECOND_MAX = 400;
/** Answers among them that go to a whole group. */
export const PROBES_ALOUD_PER_SECOND_MAX = 60;
/** Asked of the kernel: Linux's default of 208 KiB holds 92 datagrams while the event loop is busy, this holds 910. */
export const RECEIVE_BUFFER_BYTES = 1 * MiB;
/** Above this rate new operations are not multicast: receivers lose bursts, and pulling a delta is cheaper. */
export const MULTICAST_PER_SECOND_MAX = 10;
/** Counters remembered per sender against replay; reordering beyond it counts as a replay. */
export const REPLAY_WINDOW = 1024;
/** Senders (bootIds) remembered: four times the largest LAN we model. */
export const SENDERS_MAX = 1024;

/** Unverified senders whose counters are remembered, apart from the verified so that old captures cannot displace
 *  them. */
export const UNVERIFIED_SENDERS_MAX = 256;
/** Boots asked at once for a proof that they live: a network of 200 that all start together. */
export const CHALLENGES_PENDING_MAX = 256;

// --- frames and requests

/** One frame on a stream: a chunk with its header, or 256 operations. */
export const FRAME_BYTES_MAX = 256 * KiB;
/** Consecutive chunks in one reply. A request costs more CPU time than hashing and encrypting a single chunk. */
export const BATCH_CHUNKS_MAX = 8;
/** Requests under way on one connection; 16 chunks pipelined for several songs. */
export const REQUESTS_IN_FLIGHT_MAX = 256;
/** Bytes queued for sending on one connection before its producer has to wait. */
export const SEND_QUEUE_BYTES_MAX = 4 * MiB;
/** Of all peers together, with those that still shake hands. */
export const CONNECTIONS_MAX = 512;
/** TLS and hello of a call that comes in. */
export const HANDSHAKE_TIMEOUT_MS = 5_000;
/** For an answer, or for the next part of one. */
export const REQUEST_TIMEOUT_MS = 10_000;

/** The first frame, before anybody has shown who they are: a name and some numbers. */
export const HELLO_BYTES_MAX = 4 * KiB;
/** Calls from one address that have not finished their handshake; a LAN behind one router shares an address. */
export const HANDSHAKES_PER_HOST_MAX = 32;
/** LANs whose trust is remembered. A household has a handful over the years; the oldest makes room. */
export const LANS_REMEMBERED_MAX = 256;
/** Bytes of one streamed reply on the way to its reader: fills 1 Gbit/s at 8 ms round trip. */
export const STREAM_CREDIT_BYTES = 1 * MiB;
/** Replaces the pace's `keepAliveMs` for a connection that leaves the LAN, where every packet may cost mobile data. */
export const DISTANT_KEEPALIVE_MS = 30_000;

// --- songs

/** The unit that is asked for, verified and cached: 26 ms at 20 Mbit/s. */
export const CHUNK_BYTES = 64 * KiB;
/** Songs that play here, of which the next one is fetched before they end; a player in every room. */
export const PREFETCHES_MAX = 64;
/** Songs of which it is remembered which file was chosen to be read: a day of them on every player of a house, a
 *  megabyte. */
export const CHOSEN_FILES_MAX = 1_024;
/** Replies on their way to the kernel for one computer. As single chunks, they fill 1 Gbit/s for 8 ms. */
export const UPLOADS_AT_ONCE = 16;
/** A payload of 32 GiB has a 16 MiB manifest; longer recordings than 20 hours of DSD are not songs. */
export const MANIFEST_BYTES_MAX = 16 * MiB;
/** Tags with pictures; larger ones are cut from the file's head, and the file is served as one payload. */
export const PREFIX_BYTES_MAX = 64 * MiB;
/** A piece of a manifest or of a file's edge: half a frame, so that chunks of other songs on the connection are not
 *  held up for long. */
export const PIECE_BYTES_MAX = 128 * KiB;
/** Pieces of one edge asked for at once: half a megabyte hides the round trip and still lets a chunk in between. */
export const PIECES_IN_FLIGHT_MAX = 4;
/** Chunks asked for or waiting in memory in front of one reader: 2 MiB, whatever its consumer does. */
export const READ_AHEAD_CHUNKS = 32;
/** Chunks that are read from a disk at once for a fast listener. Two such runs stay within `READ_AHEAD_CHUNKS`. */
export const RUN_CHUNKS_MAX = 8;
/** Chunks that may wait for the cache's disk: 4 MiB. Beyond it a chunk is not cached, because playing must not wait
 *  for a disk. */
export const CACHE_WRITES_MAX = 64;
/** Files kept open for reading and caching: 16 streams with two files each, far below the usual bound of 1,024. */
export const OPEN_FILES_MAX = 64;
/** Manifests kept in memory: two hundred of an hour's recording, or two of the largest. */
export const MANIFESTS_CACHED_BYTES = 2 * MANIFEST_BYTES_MAX;
/** Prefixes and suffixes of files that are read here, kept in memory: a player asks twice, and their holder may
 *  leave before it asks again. Some covers. */
export const EDGES_CACHED_BYTES = 16 * MiB;
/** Hashes of the pieces of edges that are read from disk, of own files and as much of copies: those of 4 GiB of
 *  covers. */
export const EDGE_SUMS_CACHED_BYTES = 1 * MiB;

// --- operations

/** `holding/<song>/<file>` is 73; a play with the longest name of a profile is 247. */
export const KEY_BYTES_MAX = 256;
/** All of one song's tags; longer texts are cut at the scanner. */
export const VALUE_BYTES_MAX = 8 * KiB;
/** Computers that a privacy setting or a mark can name within VALUE_BYTES_MAX. With more, the last write wins. */
export const PRIVACY_WRITERS_MAX = 256;
/** Unreadable folders that a report names. One wrong `chmod` can affect thousands, which `status --files` lists. */
export const UNREADABLE_FOLDERS_SHOWN_MAX = 3;
/** Unreadable folders without known songs that are tried every few seconds. The rest wait their turn, or for a scan. */
export const REFUSED_FOLDERS_CHECKED_MAX = 100;
/** Unreadable folders that a computer names to the others, and the length of each name. Together they fit one value. */
export const UNREADABLE_FOLDERS_MAX = 16;
export const UNREADABLE_FOLDER_CHARACTERS_MAX = 64;
/** Operations of one frame of a delta. */
export const OPERATIONS_PER_FRAME = 256;
/** Epochs of a vector, 16 bytes each, that fit one frame. */
export const EPOCHS_PER_FRAME_MAX = 8_192;
/** Starts of one origin that wrote: a century of 28 a day. */
export const EPOCHS_PER_ORIGIN_MAX = 1_048_576;
/** An encoded vector of EPOCHS_PER_ORIGIN_MAX. */
export const VECTOR_BYTES_MAX = 20 * MiB;
/** Log positions in one part of a delta. A part is sorted in memory, and this many songs take about 5 MB. */
export const PART_POSITIONS_MAX = 16_384;
/** Epochs in one part of a delta. Each costs the sender a search, and the answer must come before the timeout. */
export const PART_EPOCHS_MAX = 1_024;
/** Peers that a network ever knew; a vector hash for each is 48 bytes. */
export const ORIGINS_MAX = 16_384;
/** Networks of one name that a person has united; each was somebody's own first. */
export const NETWORKS_MAX = 64;
/** Operations that wait for one before them; beyond it the beats' heads bring them anyway. */
export const GAP_OPERATIONS_MAX = 4_096;
/** The size of one delta, which is spooled to disk while it arrives: 4 KiB for each of FILES_MAX files. */
export const DELTA_BYTES_MAX = 4_096 * MiB;

// --- coordination

/** A counter of elections that no network ever reaches by counting: one a second for nine million years. */
export const TERM_MAX = 2 ** 48;
/** A term so far above one's own is a fault, and not followed: nobody could claim above those at the end of the
 *  range. A member that means harm still gets there in 65,536 claims. Then elections stop until a machine starts
 *  whose disk knows of no claim. */
export const TERM_LEAP_MAX = 2 ** 32;

// --- services

/** Params of a call or its answer: the ids of HTTP_SONGS_MAX songs are 14 KB, and SERVICE_CALLS_MAX of these fit a
 *  service's heap. */
export const SERVICE_MESSAGE_BYTES_MAX = 64 * KiB;
/** One person's archive of sittings: 4 bytes for each play and 16 for each song, enough for millions of both. */
export const SITTINGS_BYTES_MAX = 32 * 1024 * KiB;
/** Calls under way in one service: a player in every room, twice. */
export const SERVICE_CALLS_MAX = 64;

// --- copies

/** Files whose beginnings and ends one copy has: of a song that everybody tagged otherwise. */
export const COPY_FILES_MAX = 64;
/** Identical files on one computer that count. Each is a line in a song's details. */
export const TIMES_STORED_MAX = 255;
/** Paths that are stored for one file. Real libraries have a file in a few places, on a few computers. */
export const NAMES_PER_FILE_MAX = 256;
/** Linux's limit for a whole path. */
export const STORED_PATH_CHARACTERS_MAX = 4_096;
/** A cue sheet that is stored with its file's name. One for 99 tracks has about 15 KiB. */
export const STORED_SHEET_BYTES_MAX = 64 * KiB;
/** The names in one request, which has to fit into a frame. */
export const NAMES_MESSAGE_BYTES_MAX = 128 * KiB;
/** A label usually has 1 KiB. This allows for several versions of a file with the longest cue sheet. */
export const COPY_LABEL_BYTES_MAX = 32 * MiB;
/** Parsing takes about 100 bytes of memory for each value. A file with the most names has 5,000. */
export const COPY_LABEL_VALUES_MAX = 100_000;
/** Machines for each song; more is a backup of everything on everything. */
export const COPIES_MAX = 8;
/** Songs that one machine is asked to fetch and has not fetched yet: a request of 9 KB, and minutes of work. */
export const COPIES_QUEUED_MAX = 256;
/** Own copies that are to be made whole again; what is left out is found at the next start. */
export const HEALS_QUEUED_MAX = 1_024;
/** Songs placed at once: the call and its answer fit SERVICE_MESSAGE_BYTES_MAX, with the machines. */
export const PLACED_SONGS_MAX = 500;
/** Machines that songs are placed on at once: a large LAN, within the same page. */
export const PLACED_TARGETS_MAX = 256;
/** Songs that one person keeps on one machine. */
export const PINS_MAX = 10_000;
/** Albums and playlists that are pinned on one computer. Each is looked at whenever the library changes. */
export const PINNED_COLLECTIONS_MAX = 1_000;
/** How long deleted songs and playlists can be restored. A month outlasts a holiday. */
export const TRASH_KEPT_MS = 30 * 86_400_000;
/** More songs than this, vanishing unwatched from a share, look like a dead disk in its pool rather than tidying up. */
export const VANISHED_SONGS_MAX = 100;
/** The last copy of a deleted song outranks spare copies for this long, which is enough to notice a mistake. */
export const LAST_COPY_KEPT_MS = 7 * 86_400_000;
/** Reports count a computer or a backup disk for this long after it was last seen, which covers a long holiday. */
export const SEEN_RECENTLY_MS = 30 * 86_400_000;
/** The kinds of music disks that a computer publishes, and the ids of each. Together they fit in one register. */
export const DISK_LAYOUT_MAX = { disks: 4, ids: 48 };
/** Songs that one request can pick from the trash. Without a list, all of them are restored. */
export const RESTORE_SONGS_MAX = 10_000;
/** A backup, packed or unpacked: 100,000 covers of the largest size. Backups are streamed, so this costs no memory. */
export const BACKUP_BYTES_MAX = 65_536 * MiB;
/** A house gains a series of backups with each new database or key, and a restore writes a register for each. */
export const BACKUP_SERIES_MAX = 10_000;
/** A backup that is sent inside a JSON request, which is held in memory. Larger ones are uploaded as files. */
export const BACKUP_INLINE_BYTES_MAX = 64 * MiB;
/** The longest line of a backup is a playlist. This fits 20,000 songs that are known only by tags of full length. */
export const BACKUP_LINE_CHARACTERS_MAX = 40 * MiB;
/** Computers that are apart can each fill a playlist to PLAYLIST_ITEMS_MAX, and it keeps all of their songs. */
export const BACKUP_PLAYLIST_ITEMS_MAX = 80_000;
/** Songs that `safe` lists of one machine; their number is told. */
export const VANISHING_SONGS_MAX = 1_000;
/** Time for another computer to verify one file: 32 GiB at 10 MB/s. A computer that goes offline is noticed sooner. */
export const VERIFY_TIMEOUT_MS = 3_600_000;
/** Songs that one request can pick to verify: as many as a search returns. Without a list, all are verified. */
export const VERIFY_SONGS_MAX = 1_000;
/** Damaged files that are listed. A failing disk may have far more, and their number is reported too. */
export const VERIFY_PROBLEMS_MAX = 1_000;

// --- people's texts

/** Of a peer's name. */
export const NAME_CHARACTERS_MAX = 63;
/** Fits a pre-release such as 10.20.30-beta.10, and a column of `status`. */
export const PROGRAM_VERSION_CHARACTERS_MAX = 20;
/** Fits `spotify-peer-<network>` into one DNS label of 63 bytes. */
export const NETWORK_NAME_CHARACTERS_MAX = 32;
/** Shorter ones are guessed from captured traffic, scrypt or not. */
export const PASSPHRASE_CHARACTERS_MIN = 12;
export const PASSPHRASE_CHARACTERS_MAX = 256;
/** Of a title, an artist and so on. */
export const TAG_CHARACTERS_MAX = 512;
/** Genres, artists or composers of one song. */
export const TAG_VALUES_MAX = 16;
/** Conductors, performers, producers and so on of one song: enough for a big band. */
export const CONTRIBUTORS_MAX = 32;
/** Chapters leave this much of a file's register free for later additions: former ids, pictures, and its deletion. */
export const HOLDING_GROWTH_BYTES = 640;
/** The chapters of one file share a register with its tags. This many fit with a number as their title. */
export const CHAPTERS_MAX = 600;
/** Albums that a file was on before, two for each change where no tag names the album's artist. */
export const FORMER_ALBUMS_MAX = 8;
/** Numbers that are kept of a file's name: enough for a date, a time, a season and an episode. */
export const NAME_NUMBERS_MAX = 12;
/** A search moves this many folders to the front of a scan. An open search gets the next ones when these are read. */
export const REQUESTED_FOLDERS_MAX = 3;
/** A folder with more files is no album, so a search only moves the matching ones, and at most this many. */
export const REQUESTED_FILES_MAX = 100;
/** The folders of earlier searches go back to their usual turn. Typing one name makes about ten searches. */
export const REQUESTED_SEARCHES_MAX = 32;
/** Further searches leave the scan alone, so that they can neither hold it up nor pile up. */
export const SCAN_SEARCHES_AT_ONCE = 16;
/** A command or music app waits this long for a file that it moved forward. Apps give up after ten seconds or more. */
export const SCAN_WAIT_MS = 5_000;
/** Files that went lately. One that comes back under another name is the same to everybody. */
export const LOST_FILES_REMEMBERED_MAX = 1_024;
/** Of a search. */
export const QUERY_CHARACTERS_MAX = 512;
/** Words of a query that are looked at: enough for any title, and the work of a search grows with them. */
export const QUERY_WORDS_MAX = 16;
/** Other spacings of a query that are tried. Each costs a search, and people rarely misplace more than one space. */
export const RESPACINGS_MAX = 4;
/** Titles and names that one search reads to see whether a word is written as two: a few milliseconds of work. */
export const RESPACED_TEXTS_MAX = 20_000;
/** Letters of a word that are looked at; longer words are equal if these are. */
export const WORD_CHARACTERS_MAX = 40;
export const SEARCH_RESULTS_MAX = 10_000;

// --- what people make

/** Of a profile: at most six bytes each in a key, so that `play/<profile>/<song>/<play>` stays within KEY_BYTES_MAX. */
export const PROFILE_CHARACTERS_MAX = 32;
/** Names that one person can take by renaming. Each stays reserved, and is checked whenever the person is shown. */
export const PROFILE_NAMES_MAX = 100;
/** Fingerprints in each list of a person in a backup. A restore stores them, and people rarely have more than three. */
export const PROFILE_FINGERPRINTS_MAX = 32;
export const PLAYLIST_NAME_CHARACTERS_MAX = 128;
/** The longest name of a file or folder that common file systems allow. */
export const FILE_NAME_CHARACTERS_MAX = 255;
/** A library's name has to fit into a phone's menu. */
export const LIBRARY_NAME_CHARACTERS_MAX = 40;
/** The libraries that one person can be limited to. Their names have to fit into one register. */
export const LIMIT_LIBRARIES_MAX = 20;
/** The name of a version, such as "Radio Edit", which becomes part of a title. */
export const VERSION_CHARACTERS_MAX = 60;
/** A few paragraphs. At three bytes each, the characters stay within VALUE_BYTES_MAX. */
export const PLAYLIST_COMMENT_CHARACTERS_MAX = 2_000;
/** Music apps send the comment as a parameter, so it can be as long as any other. */
export const BOOKMARK_COMMENT_CHARACTERS_MAX = QUERY_CHARACTERS_MAX;
/** Places in one request, which are written as one batch: a place and a finish for each part of a very long book. */
export const PLACES_MAX = 4_000;
/** Each is a register on every peer and a line of a table; a month of music without a pause. */
export const PLAYLIST_ITEMS_MAX = 10_000;
/** Rules of a smart playlist: VALUE_BYTES_MAX has room for its name beside them, and for what newer versions add. */
export const SMART_RULES_BYTES_MAX = 6 * KiB;
/** Groups of rules in each other; people write two. */
export const SMART_DEPTH_MAX = 8;
/** Inserting into the same gap again and again adds a character every sixth time; beyond this all items get fresh
 *  positions. */
export const POSITION_CHARACTERS_MAX = 128;
/** Of a cover that people chose. Every machine keeps it for ever; a picture of 1,000 pixels takes some 150 KiB. */
export const CHOSEN_COVER_BYTES_MAX = 512 * KiB;
/** Bytes of the sums that are kept for the next start: 30 for each song that somebody played. Larger sums are
 *  counted anew. */
export const SUMMARY_BYTES_MAX = 64 * MiB;
/** The longest playlist, and as many songs again that people add to it. */
export const QUEUE_SONGS_MAX = 2 * PLAYLIST_ITEMS_MAX;
/** The songs in a session record: the whole queue of a party, or the part of a queue that was stored for releases
 *  before 0.3. It is one register, at 17 bytes a song. */
export const QUEUE_WINDOW_SONGS_MAX = 400;
/** The name and address of what a queue is playing from, and the seeds of a radio. They share one register. */
export const QUEUE_SOURCE_NAME_CHARACTERS_MAX = 200;
export const QUEUE_SOURCE_HREF_CHARACTERS_MAX = 1_000;
export const QUEUE_RADIO_SEEDS_MAX = 60;
/** Songs on each side of an unmeasured one whose gains stand in for its own: enough to even out an odd one. */
export const LEVELLING_NEARBY_SONGS = 5;
/** A night's sleep fits twice. */
export const SLEEP_MINUTES_MAX = 24 * 60;
/** Devices of one queue: a loudspeaker in every room, and a phone for everybody at the party. */
export const QUEUE_DEVICES_MAX = 32;
/** Name of a device, such as "Anna's phone in the kitchen". */
export const DEVICE_NAME_CHARACTERS_MAX = 60;
/** A message about a network speaker, which may quote a song's title and the device's own error. */
export const SPEAKER_PROBLEM_CHARACTERS_MAX = 400;
/** Loudspeakers behind Bluetooth and a television need up to half a second. */
export const SOUND_LATE_MS_MAX = 2_000;

/** Songs of one answer with suggestions: an evening of radio. */
export const SUGGESTIONS_MAX = 100;

// --- imports

/** A Library.xml of 250,000 songs. */
export const IMPORT_FILE_BYTES_MAX = 512 * MiB;
/** Fifty plays a day for fifty years. */
export const IMPORT_PLAYS_MAX = 1_000_000;
/** Different songs in one import. A long streaming history has some 50,000. */
export const IMPORT_SONGS_MAX = 300_000;
export const IMPORT_PLAYLISTS_MAX = 5_000;
/** Files in an unpacked export: one for each playlist, at most. A folder with more was named by mistake. */
export const IMPORT_FOLDER_FILES_MAX = IMPORT_PLAYLISTS_MAX;
/** One line of a records file: a playlist of some 60,000 songs. */
export const IMPORT_RECORD_CHARACTERS_MAX = 16 * MiB;
/** One response of a Subsonic server. A playlist or the starred songs come in one piece, at about 2 KB a song. */
export const IMPORT_SERVER_RESPONSE_BYTES_MAX = 128 * MiB;
/** Values in such a response, which describes a song with about 100. */
export const IMPORT_SERVER_RESPONSE_VALUES_MAX = 8_000_000;
/** A Raspberry Pi can take a minute to list a long playlist. */
export const IMPORT_SERVER_RESPONSE_MS = 120_000;
/** Songs or albums on a Subsonic server. It ends the import from a server whose pages never end. */
export const IMPORT_SERVER_ITEMS_MAX = 2_000_000;
/** Every song on a server has a date added, and those must leave room for the rest within `IMPORT_SONGS_MAX`. */
export const IMPORT_SERVER_DATES_MAX = 200_000;
/** The size of an export's track or playlist, which is held whole. A Spotify playlist of 10,000 songs takes 4 MB. */
export const IMPORT_ITEM_CHARACTERS_MAX = 8 * MiB;
/** Blank space in JSON Lines, beyond as much as the entries before it take. Editors add a few characters to a line. */
export const PARSED_BLANK_CHARACTERS_MAX = MiB;
/** Nested lists and objects in an export or a backup. Exports have some 8 levels, and smart playlists 20. */
export const PARSED_DEPTH_MAX = 64;
/** The length of a single JSON value or table row. The longest is a backup's cover: 700 kB in Base64. */
export const PARSED_VALUE_CHARACTERS_MAX = 1 * MiB;
/** Values in one entry, which take up to 100 MB once parsed. A playlist has about 12 for each song. */
export const PARSED_VALUES_MAX = 1_000_000;
/** Files in a ZIP archive: one for each playlist, or for each month of a history. */
export const IMPORT_ZIP_FILES_MAX = 10_000;
/** A ZIP archive once it is unpacked. IMPORT_PLAYS_MAX plays take about a kilobyte each. */
export const IMPORT_UNPACKED_BYTES_MAX = 1_024 * MiB;
/** Real exports unpack to some 10 to 30 times their size, and ZIP bombs to 1,000 times. */
export const IMPORT_ZIP_RATIO_MAX = 200;

// --- HTTP

/** Songs named by one request: 35 bytes each of HTTP_BODY_BYTES_MAX. */
export const HTTP_SONGS_MAX = 400;
/** Songs that are split off an album. A split can't take several requests, and a podcast may have thousands. */
export const SPLIT_SONGS_MAX = 5_000;
/** Songs of one answer to a search: a few milliseconds to write as JSON, which delay no beat. */
export const HTTP_PAGE_SONGS_MAX = 1_000;
/** Songs, artists or albums in one list of a listening history. One response holds up to three such lists. */
export const HISTORY_ITEMS_MAX = 200;
/** Albums or artists of one answer: some music apps ask for all that there are in one go. */
export const HTTP_PAGE_ALBUMS_MAX = 10_000;
/** The largest body that most requests need is a network's code. */
export const HTTP_BODY_BYTES_MAX = 16 * KiB;
/** A music app sends a whole playlist at once: 45 bytes for each of 20,000 songs. */
export const HTTP_APP_BODY_BYTES_MAX = 1 * MiB;
/** A downloaded file's name without its extension. File systems allow 255 bytes, and a counter may be added. */
export const FILE_STEM_BYTES_MAX = 200;
/** Some music apps send a playlist in the address: 44 bytes for each of PLAYLIST_ITEMS_MAX songs. */
export const HTTP_HEADER_BYTES_MAX = 512 * KiB;
/** Of a picture on its way in: photos of phones have up to 12 MB. */
export const HTTP_PICTURE_BYTES_MAX = 16 * MiB;
/** Players and pages of one household; each open page holds one for its events. */
export const HTTP_CONNECTIONS_MAX = 512;
/** Of those, pages that follow events. */
export const HTTP_EVENT_STREAMS_MAX = 128;
/** Changes that one event lists, 70 bytes each. With more, it tells the page to fetch everything. */
export const HTTP_EVENT_CHANGES_MAX = 100;
/** Events of one page of the log: a few milliseconds to read and to write as JSON. */
export const HTTP_PAGE_EVENTS_MAX = 1_000;
/** Events that one follower of the log may lag behind: the plays of a year that come with a machine, 10 MB. */
export const HTTP_LOG_QUEUE_EVENTS_MAX = 65_536;
/** Bytes that a page may lag behind its events before it is cut off; it reconnects and asks for everything. */
export const HTTP_EVENT_QUEUE_BYTES_MAX = 64 * KiB;
/** Longest side of a small picture: a cover on the whole of a large screen. */
export const HTTP_PICTURE_SIDE_MAX = 4_096;
/** Pixels of a picture that is decoded. A scan of a record sleeve has 50 million, and a tiny file can claim any number. */
export const HTTP_PICTURE_PIXELS_MAX = 8_192 * 8_192;
/** The largest picture file beside music. A lossless scan of a record sleeve fits. */
export const PICTURE_BYTES_MAX = 64 * MiB;
/** Thumbnails are made of pictures with no more pixels than a square of this side: a sleeve at nearly 500 dpi. */
export const PICTURE_SIDE_MAX = 6_000;
/** Remarks, such as refused pictures, that are recorded with one song, so that its record stays small. */
export const FILE_REMARKS_MAX = 4;
/** Memory for decoding an uploaded picture. It fits a typical progressive JPEG of 6,000 pixels square. */
export const PICTURE_DECODING_BYTES_MAX = 120 * MiB;
/** Time to decode one picture. The largest take a few seconds, and ten times as long on a busy core. */
export const PICTURE_DECODING_MS = 60_000;
/** Time for the picture process to read a cover. Other pictures wait meanwhile, so the peer takes over after that. */
export const LOCAL_COVER_READ_MS = 2_000;
/** Whole covers that are being read or shrunk: one is read while the other is decoded. */
export const COVERS_AT_ONCE = 2;
/** The largest thumbnail that is stored, or accepted from another computer. A JPEG of 2,000 pixels fits. */
export const THUMBNAIL_BYTES_MAX = 2 * MiB;
/** Disk space for thumbnails: enough for 4,000 albums, in the sizes of grids and lists. */
export const THUMBNAILS_STORED_BYTES = 256 * MiB;
/** Thumbnails that other computers are asked for at once: at most half a megabyte is ahead of a song's first chunk. */
export const THUMBNAIL_REQUESTS_AT_ONCE = 4;
/** The wait for a thumbnail or its original, once its turn has come. A sleeping disk spins up in that time. */
export const THUMBNAIL_TIMEOUT_MS = 15_000;
/** Disk space for covers that were found online: some 10,000 albums. */
export const FOUND_COVERS_STORED_BYTES = 768 * MiB;
/** A reply from MusicBrainz. The track list of a box of 100 discs takes about 1 MB. */
export const MUSICBRAINZ_BYTES_MAX = 4 * MiB;
/** Former network ids whose app passwords still work. A computer changes id once or twice, and each extra password
 *  makes guessing a little easier. */
export const FORMER_NETWORK_IDS_MAX = 16;
/** Play URLs remembered; the least recently used go first. */
export const PLAY_URLS_MAX = 4_096;
/** Content types in one request for a renderer's song. Software renderers list a few hundred. */
export const RENDERER_CONTENT_TYPES_MAX = 4_096;
/** A speed test's response is held in memory. This is enough to tell whether a connection carries lossless audio. */
export const SPEED_TEST_BYTES_MAX = 512 * 1024;
/** An evening of listening with pauses. */
export const PLAY_URL_LIFE_MS = 12 * 3_600_000;
/** Login links that are still unused. */
export const LOGIN_LINKS_MAX = 64;
/** Long enough to walk to the sofa with a phone. */
export const LOGIN_LINK_LIFE_MS = 15 * 60_000;
/** A browser stays logged in for half a year. */
export const HTTP_SESSION_LIFE_MS = 180 * 86_400_000;
/** A login of a person on a closed network. */
export const LOGIN_LIFE_MS = 90 * 86_400_000;
/** Long enough for someone who only visits at weekends. */
export const INVITATION_LIFE_MS = 7 * 86_400_000;
/** Pending invitations. Anyone can make a computer compare a secret with all of them. */
export const INVITATIONS_MAX = 100;
/** Passwords checked at a time. Each check takes 32 MiB and a thread that files need too. */
export const HTTP_PASSWORD_CHECKS_MAX = 2;
/** Each attempt to add a computer is one guess at an owner's password. Nobody mistypes this often in a minute. */
export const JOIN_ATTEMPTS = { perAddress: 5, total: 20, lifeMs: 60_000 } as const;
/** A wrong password is answered late. With all connections that a machine takes, guessing two words then takes
 *  weeks. No name or address is ever locked out: a phone with an old password would lock out its whole house. */
export const WRONG_PASSWORD_MS = 1_000;
/** Changes (POST) and login links of one address: a burst, and how many a second refill it. `join` derives keys on
 *  purpose slowly. */
export const HTTP_CHANGES_BURST = 60;
export const HTTP_CHANGES_PER_SECOND = 5;
/** Addresses whose rate is remembered. */
export const HTTP_ADDRESSES_MAX = 4_096;
/** Addresses at which one machine serves its page. With IPv6, each interface has a few. They fit a hello. */
export const WEB_HOSTS_MAX = 32;
/** Names under which one computer serves the web app: two from Tailscale, a few advertised ones, and a dozen that
 *  routers may give it. */
export const WEB_NAMES_MAX = 18;
/** The total length of those names. It fits in a hello, and is enough for six of the longest that DNS allows. */
export const WEB_NAMES_CHARACTERS_MAX = 6 * 253;
/** Time for which the page of a machine that has gone may ask the others: somebody listens on all day, and routers
 *  lease an address for about a day before another device can have it. */
export const GONE_PAGE_LIFE_MS = 24 * 3_600_000;
/** Ports that are tried, counting up from a default one. Windows reserves them in blocks of 100, often many in a row. */
export const PORT_SEARCH_COUNT = 10_000;
/** Files that cannot be shared, as listed for a person. */
export const FILE_PROBLEMS_MAX = 10_000;
/** An ignore file is read at every look at its folder. This is room for about two thousand patterns. */
export const IGNORE_FILE_BYTES_MAX = 64 * KiB;
/** Compiling a pattern takes quadratic time. */
export const IGNORE_PATTERN_CHARACTERS_MAX = 1_024;
/** Each run of stars in a pattern multiplies the time that a match can take by the length of the path. */
export const IGNORE_PATTERN_WILDCARDS_MAX = 5;
/** Numbered names tried for an upload's folder while they are left out. A pattern may match every one. */
export const IGNORED_NAMES_TRIED_MAX = 20;
/** Folders listed to find out whether a dot folder holds music. Music turns up within a few, and caches are endless. */
export const DOT_FOLDER_LISTINGS_MAX = 50;
/** Left-out files and folders that are searched for songs that have just gone, besides one for each song. Every
 *  deletion pays for this, and an ignored folder may be endless. */
export const MOVED_ASIDE_PLACES_MAX = 200;

// --- music files (a file is as untrusted as a datagram: anybody can drop one into a folder)

/** Read at once while looking for a file's structure; ID3, STREAMINFO, `moov` and Ogg headers without pictures fit. */
export const SCAN_BLOCK_BYTES = 64 * KiB;
/** Junk tolerated between the tags and the first frame; farther in, a sync word is chance. */
export const FRAME_SEARCH_BYTES = 64 * KiB;
/** Searched from the end of a FLAC file for its last frame: one of 65,535 samples in 8 channels of 24 bits fits. */
export const FLAC_TAIL_BYTES_MAX = 2 * MiB;
/** One read of the tag parser: a picture fits, a size field that lies about 256 MiB does not. */
export const TAG_READ_BYTES_MAX = 32 * MiB;
/** Lyrics beside a file: a song with a time for each word has 50 KB, and a longer text is a book. */
export const LYRICS_BYTES_MAX = 256 * KiB;
/** A cue sheet for a full CD takes about 10 KB, and twice that in UTF-16. */
export const CUE_SHEET_BYTES_MAX = 256 * KiB;
/** The longest line of a cue sheet holds a path or a title. */
export const CUE_LINE_CHARACTERS_MAX = 2_048;
/** A CD holds 99 tracks, and audiobooks have more. Each one is a register, and a file's tracks are written together. */
export const CUE_TRACKS_MAX = 500;
/** All cue sheets in a folder are read before its first song. */
export const CUE_SHEETS_PER_FOLDER_MAX = 2_000;
/** A line with more times than this loses its word timing, which would have to be copied for each of them. */
export const LYRICS_REPEATS_MAX = 32;
/** Lines of looked-up lyrics. A line can have many times, so a small response could otherwise become a huge one. */
export const LOOKUP_LYRICS_LINES_MAX = 1_000;
/** Songs whose lyrics are being looked up. With more, the last would have to wait longer than its caller does. */
export const LOOKUP_LYRICS_SONGS_MAX = 8;
/** Some music apps ask for the lyrics of every song, and must leave room for people. */
export const LOOKUP_LYRICS_APP_SONGS_MAX = 3;
/** A request that waits for lyrics holds one of the few connections that its client also needs for audio. */
export const LOOKUP_LYRICS_WAIT_MS = 10_000;
/** The cache of looked-up lyrics, enough for about 10,000 songs. */
export const LOOKUP_LYRICS_STORED_BYTES = 64 * MiB;
/** Songs whose tags are compared to tell an album's folder from a folder of unrelated songs. */
export const COVER_SAMPLE_FILES = 8;
/** An artist's folder may be this far above a song's, as in "Artist/Live/Album/CD1". */
export const ARTIST_FOLDER_LEVELS_MAX = 3;
/** A smart playlist of Navidrome, which reads no more of one itself. */
export const NSP_BYTES_MAX = 100 * KiB;
/** Nested objects and arrays in such a file. SMART_DEPTH_MAX groups need 19 levels; thousands would overflow the stack. */
export const NSP_DEPTH_MAX = 64;
/** Tags stacked at one end of a file; real files have up to three. */
export const STACKED_TAGS_MAX = 16;
/** Boxes, chunks, metadata blocks or header pages walked to find a payload; fragmented recordings have more, and are
 *  one payload. */
export const CONTAINER_PARTS_MAX = 4_096;
/** A week: what says that it plays longer is damaged. */
export const DURATION_MS_MAX = 7 * 86_400_000;
/** 16 genres of three-byte characters still fit into VALUE_BYTES_MAX beside four full texts. */
export const GENRE_CHARACTERS_MAX = 32;
/** Folders in folders; deeper is a loop that inodes did not show (network and FUSE mounts). */
export const FOLDER_DEPTH_MAX = 32;
/** The paths under which one folder is listed. Links to folders of links multiply them, and each costs registers. */
export const FOLDER_PATHS_MAX = 32;
/** Files of one machine: a delta of DELTA_BYTES_MAX carries them all. */
export const FILES_MAX = 1_000_000;
/** Changed files that the scanner's saved index catches up with one by one, which delays a stop by under a second. */
export const UNSAVED_FILES_MAX = 10_000;
/** A scan worker that reads nothing for so long hangs, in a parser or in a dead disk. */
export const SCAN_STALL_MS = 30_000;
/** Files of a folder whose tags show its code page: more than most albums have. */
export const CODE_PAGE_FILES_MAX = 32;
/** A playlist file that somebody brings: PLAYLIST_ITEMS_MAX songs take 10 MB in XSPF, the wordiest format, and 2 MB
 *  in M3U. */
export const PLAYLIST_FILE_BYTES_MAX = 16 * MiB;
/** Entries in such a file, including radio stations and empty ones, which are skipped but still take time to read. */
export const PLAYLIST_FILE_ENTRIES_MAX = 5 * PLAYLIST_ITEMS_MAX;
/** The computers whose view of a followed file a backup keeps. Few homes have more that see one share. */
export const FOLLOWED_SOURCES_MAX = 16;
/** Path of a song in such a file: Linux opens no longer one, and other systems hardly any. */
export const PATH_CHARACTERS_MAX = 4_096;
/** Folders that the picker shows at once. People pick the folder above their artists; any other can be typed. */
export const BROWSED_FOLDERS_MAX = 2_000;

// --- discovery

/** Linux lets one socket join 20 groups; a machine with more interfaces than this is a container host. */
export const INTERFACES_MAX = 16;
/** A host name as DNS allows it. */
export const HOST_CHARACTERS_MAX = 253;
/** Members in the table; beyond it the one that is gone longest makes room. */
export const MEMBERS_MAX = 1024;
/** Askers who wait here for a member's sign of life: each of 64 peers suspects the same one. */
export const RELAYS_PENDING_MAX = 64;
/** Addresses kept of one peer: a few interfaces, an advertised one, and what it had before. */
export const ADDRESSES_PER_PEER_MAX = 8;
/** Tunnel addresses that a peer announces: WireGuard, Tailscale and a work VPN. They leave room for its LAN
 *  addresses. */
export const TUNNELS_MAX = 3;
/** Peers whose addresses are kept, and handed out at once. */
export const PEERS_REMEMBERED_MAX = 1024;
/** Instances that one browser remembers; it is replaced beyond that, since it forgets none by itself. */
export const INSTANCES_MAX = 1024;
/** Peers of other versions that are spoken of: a household that is being updated. Anybody can make them up. */
export const OTHER_VERSIONS_MAX = 64;
/** Addresses that claim one name of a gateway at a time; an attacker's are as good as anybody's, and the oldest is
 *  forgotten. */
export const LAN_NAME_CLAIMS_MAX = 16;
/** One label of a DNS name. */
export const LABEL_BYTES_MAX = 63;
/** One item of a TXT record has one byte for its length. */
export const TXT_BYTES_MAX = 255;

/**
 * The rate limit of the off-site backup, in bytes per second. The default of 2 Mbit/s leaves most of a slow uplink free
 * and still copies 20 GB a day. Below 0.1 Mbit/s an album takes all day, and no home uplink exceeds 10 Gbit/s.
 */
export const OFFSITE_RATE = { min: 12_500, default: 250_000, max: 1_250_000_000 } as const;

/** Timeout for a command to a network speaker. Some receivers take over 10 s to answer Play. */
export const RENDERER_COMMAND_TIMEOUT_MS = 25_000;

/** Timeout for setting a network speaker's volume. It is shorter, because someone is waiting at the slider. */
export const RENDERER_VOLUME_TIMEOUT_MS = 8_000;

/** The time that a network speaker has to wake up and buffer a song. Jellyfin allows the same. */
export const RENDERER_START_MS_MAX = 30_000;

/** The time that a network speaker may spend taking in a station before it plays. Cast buffers up to 512 kB, which
 *  takes 128 seconds at 32 kbps. */
export const RENDERER_BUFFER_MS_MAX = 150_000;

/** Timeout for any other request to a network speaker, which is how one that has gone is noticed. */
export const RENDERER_TIMEOUT_MS = 3_000;
/** Size of a network speaker's response. This leaves room for the group list of a large Sonos system. */
export const RENDERER_RESPONSE_BYTES_MAX = 256 * 1024;
/** XML elements in such a response. A long service description has about 2,000. */
export const RENDERER_XML_ELEMENTS_MAX = 8_000;
/** Nesting of those elements, which are searched recursively. An embedded device's services are 7 levels deep. */
export const RENDERER_XML_DEPTH_MAX = 32;
/** Network speakers that one computer keeps track of: twice the size of the largest Sonos system. */
export const RENDERERS_MAX = 64;
/** Network speakers at one IP address. A bridge offers one per room, but no single host may fill the list. */
export const RENDERERS_PER_HOST_MAX = 16;
/** Commands remembered for each network speaker, and results of each kind of poll: about an album's worth. */
export const SPEAKER_EXCHANGES_MAX = 60;
/** Wait for a music folder in an access check. A disk may have to spin up, or a person to answer a prompt. */
export const ACCESS_CHECK_MS = 30_000;
/** Announced speakers whose description hasn't been read yet, with one open request each. The oldest is dropped. */
export const RENDERERS_PENDING_MAX = 64;
/** Size of a Cast message, as the protocol defines it. */
export const CAST_FRAME_BYTES_MAX = 64 * 1024;
/** A tag, URL or id in a Cast message. A status repeats the tags of several songs, and must fit into one message. */
export const CAST_TEXT_CHARACTERS_MAX = 512;
/** Apps that a Cast connection remembers having joined. A device runs one or two at a time. */
export const CAST_APPS_MAX = 16;
/** A UPnP device's unique name is "uuid:" and 36 characters, to which some makers add a suffix. */
export const UDN_CHARACTERS_MAX = 128;

/** A player that needs byte ranges waits until a song is transcoded, if the song is no longer than this. */
export const TRANSCODED_WHOLE_MS_MAX = 15 * 60_000;
/** The computer's memory divided by this limits the number of ffmpeg processes. Each needs about 10 MiB besides their
 *  shared code, so together they take about a quarter of the memory. */
export const MEMORY_BYTES_PER_FFMPEG = 40 * 1024 * 1024;
/** Concurrent ffmpeg processes. A household needs fewer, even if every player is prefetching its next song. */
export const FFMPEG_PROCESSES_MAX = 32;
/** A listener is refused after waiting this long for a process, because paused players can keep theirs for hours. */
export const FFMPEG_WAIT_MS_MAX = 15_000;

// --- the internet and its radio stations

/** Signed stream addresses reach about 1,000 characters. */
export const URL_CHARACTERS_MAX = 2_048;

/** The longest wait for a name, a response, a small file or the next bytes of a stream. */
export const INTERNET_TIMEOUT_MS = 10_000;

/** The time to connect to each of a server's addresses. Node's default of 250 ms is too short for another continent. */
export const INTERNET_ATTEMPT_MS = 2_000;

/** Stations pass a listener through up to four load balancers and advertising servers. */
export const INTERNET_REDIRECTS_MAX = 8;

/** The time for one request for lyrics or a cover, including its wait for a turn. The Internet Archive is slow. */
export const LOOKUP_TIMEOUT_MS = 45_000;

/** The requests that may wait for one service. Any more would time out before their turn. */
export const LOOKUP_REQUESTS_MAX = 64;

/** A longer `Retry-After` is probably a mistake, and would stop lookups until every computer had restarted. */
export const LOOKUP_PAUSE_MS_MAX = 24 * 3_600_000;

/** The directory's names are often a slogan as well. */
export const STATION_NAME_CHARACTERS_MAX = 200;

/** Stations are listed on one page, and sent to music apps in one response. */
export const STATIONS_MAX = 1_000;

/** A page of 40 results from the station directory has about 50 kB. */
export const STATION_DIRECTORY_BYTES_MAX = 1024 * 1024;

/** Classical stations name the work, the movement and all performers. */
export const STATION_TITLE_CHARACTERS_MAX = 400;

/** An HLS playlist that can be rewound for six hours has about 500 kB. */
export const STATION_PLAYLIST_BYTES_MAX = 2 * 1024 * 1024;

/** The playlists and mirrors that are tried for one connection. Playlists may name each other. */
export const STATION_ADDRESSES_MAX = 6;

/** Each stream that a computer relays may run an ffmpeg, and each listening device needs one stream. */
export const STATION_STREAMS_MAX = 24;

/** Long enough to restart a router. A speaker that has been silent for longer must not start by itself. */
export const STATION_OUTAGE_MS_MAX = 5 * 60_000;

// --- scrobbling

/** Real tokens have 32 or 36 characters. Compatible servers choose their own. */
export const SCROBBLE_TOKEN_CHARACTERS_MAX = 512;

/** Last.fm repeats the tags of up to 50 songs in a response. */
export const SCROBBLE_RESPONSE_BYTES_MAX = 1_000_000;

/** In one register, which is replicated again with every play that is added. */
export const SCROBBLE_RECEIPTS_MAX = 100;

/** A wrong header, or a token that was rejected by mistake, must not stop scrobbling for good. */
export const SCROBBLE_WAIT_MS_MAX = 86_400_000;

/** Attempts in a row to send a failing play, after the service has accepted another. One error could be chance, and a
 *  skipped play is never resent. */
export const SCROBBLE_ATTEMPTS_MAX = 3;

/** The latest skipped plays, which the settings page fetches every few seconds. */
export const SCROBBLE_LISTED_PLAYS_MAX = 50;

/** A song that is still unknown this long after it was played is unlikely to return. */
export const SCROBBLE_UNKNOWN_SONG_MS_MAX = 2_592_000_000;

// --- alarms

/** For each person. Every computer checks every alarm twice a minute. */
export const ALARMS_MAX = 50;

/** After this long, an alarm would be a surprise, so it is reported as missed instead. */
export const ALARM_LATE_MS_MAX = 5 * 60_000;

/** An alarm's music gets this long to start, which includes waking the speaker. Then the library plays instead. */
export const ALARM_MUSIC_START_MS_MAX = 35_000;

/** A speaker that is still silent after this long is given up, so that the fallback starts within a minute. */
export const ALARM_SPEAKER_START_MS_MAX = 55_000;

/** A longer fade would keep an alarm too quiet to wake anyone on time. */
export const ALARM_FADE_SECONDS_MAX = 600;

/** An alarm in an empty house stops by itself. */
export const ALARM_RING_MS_MAX = 60 * 60_000;

/** A measured gain goes no further, so that a track of room noise isn't raised to the level of music. */
export const MEASURED_GAIN_DB_MAX = 24;
/** The next songs of a queue that are measured while music plays: enough for most albums. */
export const MEASURED_AHEAD_SONGS = 25;
/** Longer songs are only measured when the computer is idle, because they would hold up the rest of a queue. */
export const MEASURED_AHEAD_SONG_MS_MAX = 60 * 60_000;

/** A backup disk's index has about 1 KB for each song. A line is longer only if it holds cue sheets.
 *  Bad sectors and power cuts leave far less junk in a copy than is read before giving up on it. */
export const BACKUP_INDEX_BYTES_MAX = { file: 4e9, line: 2 * 1024 * 1024, junk: 16e6 };

/** The songs that a reference to an album or artist stores. That is every track of most albums, in 256 bytes. */
export const WITNESSES_MAX = 16;
