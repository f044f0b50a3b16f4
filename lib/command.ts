/**
 * How to run the program, for hints in the web app and in API errors. This form works in a clone and with every kind of
 * installation. The command line knows how it was started, so it uses `program` from bin/program.ts instead.
 */
export const COMMAND = 'npx spotify-peer';
