// Makes Linux's C library return freed memory to the system. It would otherwise keep about a quarter of a large library's
// memory after a start. It only reads its settings from the environment, when a process begins.

export const ALLOCATOR_SETTINGS = { MALLOC_ARENA_MAX: '1', MALLOC_MMAP_THRESHOLD_: '131072' } as const;

/** Marks the second run. A variable couldn't, because the C library removes these if Node has been given capabilities. */
const RESTARTED_AS = 'spotify-peer';

/** As in `--network-key <(pass show house)`, which the shell turns into such a path. */
const DESCRIPTOR_PATH = /\/(dev|proc\/\w+)\/fd\/\d/;

/** The C library's loader, through which an old system can run Node. It then takes Node's place as `execPath`. */
const LOADER_PATH = /\/ld[-.][^/]*\bso(\.\d+)?$/;

type Program = Pick<
  NodeJS.Process,
  'argv' | 'argv0' | 'channel' | 'env' | 'execArgv' | 'execPath' | 'execve' | 'platform'
>;

/** Runs `start` again in this process, with the settings, and then doesn't return. A service has them already. The
 *  arguments haven't been parsed yet, so another command with that word is run again too, which does no harm. */
export function restartWithAllocatorSettings(program: Program = process): void {
  const { argv, argv0, channel, env, execArgv, execPath, platform } = program;
  const hasSettings = argv0 === RESTARTED_AS || env['MALLOC_ARENA_MAX'] !== undefined;
  // Node would close a channel to the parent process, and the other descriptors that it has inherited.
  const needsDescriptor = channel !== undefined || argv.some((argument) => DESCRIPTOR_PATH.test(argument));
  if (platform !== 'linux' || !argv.includes('start') || hasSettings || needsDescriptor) return;
  if (LOADER_PATH.test(execPath)) return;

  try {
    program.execve?.(execPath, [RESTARTED_AS, ...execArgv, ...argv.slice(1)], { ...env, ...ALLOCATOR_SETTINGS });
  } catch {
    // The kernel can't run Node itself if an emulator does. The program works without the settings.
  }
}
