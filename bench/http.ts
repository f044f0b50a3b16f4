// Sends the benchmarks' HTTP requests over connections that stay open, as apps and browsers do.
import { Agent, type IncomingMessage, request, type RequestOptions } from 'node:http';
import { codeOf } from '../lib/errors.ts';

const agent = new Agent({ keepAlive: true });

/** A server closes an idle connection, which a busy client may only notice when it sends the next request. The server
 *  hasn't read that request, so it is sent again. A failure on a new connection is a real one. */
export const send = (url: string, options: RequestOptions = {}, body?: string): Promise<IncomingMessage> =>
  new Promise((resolve, reject) => {
    let isAnswered = false;
    const outgoing = request(url, { ...options, agent }, (response) => {
      isAnswered = true;
      resolve(response);
    });
    outgoing.on('error', (error) => {
      const wasClosed = outgoing.reusedSocket && ['ECONNRESET', 'EPIPE'].includes(codeOf(error) ?? '');
      if (wasClosed && !isAnswered) resolve(send(url, options, body));
      else reject(error);
    });
    outgoing.end(body);
  });
