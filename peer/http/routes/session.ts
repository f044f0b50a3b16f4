// Routes for logging in and out.
import type { sessionRoutes } from '../../../lib/api/session.ts';
import type { Account } from '../../user-data/accounts/account.ts';
import type { Handlers } from '../route.ts';
import { command, DEFAULT_COMMAND } from '../../../lib/command.ts';
import { PeerError } from '../../../lib/errors.ts';
import { EXPIRED_LINK } from '../../../lib/http-address.ts';

const userOf = ({ name, rank }: Account): Pick<Account, 'name' | 'rank'> => ({ name, rank });

export const sessionHandlers: Handlers<typeof sessionRoutes> = {
  'GET /login': ({ query, access, request, reply }) => {
    access.countChange(request);
    try {
      return reply.header('set-cookie', access.login(query.token)).redirect('/', 303);
    } catch (error) {
      // A browser would show the error as raw JSON, so the web app explains it instead.
      if (request.headers.accept?.includes('text/html')) return reply.redirect(`/${EXPIRED_LINK}`, 303);
      throw error;
    }
  },

  'POST /api/login': async ({ body, access, persons, request, reply }) => {
    const { login, account } = await persons.logIn(request, body.name, body.password);
    reply.header('set-cookie', [persons.cookieOf(login), access.forget()]);
    return { open: false, owner: account.rank === 'owner', user: userOf(account), pass: login };
  },

  'POST /api/logout': async ({ access, persons, request, reply }) => {
    const visitor = await access.visitorOf(request);
    const login = visitor.kind === 'person' ? visitor.login : undefined;
    reply.header('set-cookie', [await persons.logOut(login), access.forget()]);
    return { ok: true };
  },

  'GET /api/session': async ({ core, access, outsiders, request }) => {
    const visitor = await access.visitorOf(request);
    const account = visitor.kind === 'person' ? visitor.account : undefined;
    const owner = visitor.kind === 'machine' || account?.rank === 'owner';
    const refused = visitor.kind === 'machine' ? undefined : await outsiders.refusalOf(request);
    const session = await core.session().catch(() => undefined); // this route also answers while none can start
    const indexingPercent = refused ? null : (session?.catalog.indexingPercent ?? null);
    const user = account ? userOf(account) : null;
    return {
      open: core.open,
      owner,
      user,
      ...(command() !== DEFAULT_COMMAND && { command: command() }),
      ...(access.isMachine(request) && { machine: true }),
      ...(refused && { refused }),
      ...(indexingPercent !== null && { indexingPercent }),
    };
  },

  'POST /api/login-link': async ({ access, request }) => {
    const visitor = await access.visitorOf(request);
    return access.createLoginLink(visitor.kind === 'person' ? visitor.login : undefined);
  },

  'POST /api/login-link/own': async ({ access, request }) => {
    const visitor = await access.visitorOf(request);
    if (visitor.kind !== 'person') throw new PeerError('BAD_USAGE', 'only a person with an account can use this link');
    return access.createLoginLink(visitor.login);
  },
};
