// The tests of the cache, under Windows' file rules.
import '../../fixtures/faults/windows-rules.ts';
import '../../unit/storage/cache/chunk-cache.ts';
import '../../unit/storage/cache/network-cache.ts';
import '../../unit/storage/cache/companion-store.ts';
