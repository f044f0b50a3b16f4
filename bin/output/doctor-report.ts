// Writes the file of `doctor --report`.
import { lstat, writeFile } from 'node:fs/promises';
import { messageOf, PeerError } from '../../lib/errors.ts';
import { reportOf, type ReportSources } from '../../peer/doctor/report.ts';
import { mayWrite } from './file.ts';

/** Chooses the file before the examination, which can take minutes.
 *  @throws PeerError BAD_USAGE, EXISTS */
export async function reportPath(given: string | true): Promise<string> {
  if (given === '') throw new PeerError('BAD_USAGE', 'the file name is empty; check that any variable you used is set');
  const name = `spotify-peer-report-${new Date().toISOString().slice(0, 19).replace(/\D/g, '-')}.json`;
  const path = given === true ? name : given;
  if ((await lstat(path).catch(() => undefined))?.isDirectory() === false)
    throw new PeerError('EXISTS', `${path} already exists; delete it or choose another name`);
  await mayWrite(path, async () => name);
  return path;
}

/** @throws PeerError BAD_FILE */
export async function writeReport(path: string, sources: ReportSources): Promise<void> {
  const text = `${JSON.stringify(await reportOf(sources), null, 2)}\n`;
  await writeFile(path, text, { flag: 'wx' }).catch((cause: unknown) => {
    throw new PeerError('BAD_FILE', `cannot write ${path}: ${messageOf(cause)}`, { cause });
  });
}
