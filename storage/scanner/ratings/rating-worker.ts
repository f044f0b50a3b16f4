// The thread of a RatingReader: replies to each path with that file's rating.
import { parentPort } from 'node:worker_threads';
import { readRating } from './tag-rating.ts';

parentPort?.on('message', async (path: string) => parentPort?.postMessage(await readRating(path)));
