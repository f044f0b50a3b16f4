// Routes for logging in and out.
import { hostName } from '../../../discovery/instance.ts';
import { isLanName } from '../../../discovery/lan-name.ts';
import type { Output } from '../../../lib/api/request.ts';
import type { LoginJson, sessionRoutes } from '../../../lib/api/session.ts';
import type { Account } from '../../user-data/accounts/account.ts';
import type { Handlers, RouteCall } from '../route.ts';
import { command, privateCommands } from '../../../lib/system/command.ts';
import { PeerError } from '../../../lib/errors.ts';
import { ALLOWED_PHONE, EXPIRED_LINK } from '../../../lib/text/http-address.ts';
import { hostnameOf, isLocalRequest } from '../auth/origins.ts';
import { networkTagsOf } from '../network-tags.ts';
import { otherMachines } from './machines.ts';

const userOf = ({ name, rank }: Account): Pick<Account, 'name' | 'rank'> => ({ name, rank });

/** Gives the browser the cookies of a new login. */
export function startSession(
  { access, persons, request, reply }: Pick<RouteCall<unknown>, 'access' | 'persons' | 'request' | 'reply'>,
  { login, account }: { readonly login: string; readonly account: Account },
): LoginJson {
  reply.header('set-cookie', [persons.cookieOf(login), access.computer.passTo(request, account)]);
  const machine = access.computer.passesTo(request, account);
  const owner = machine || account.rank === 'owner';
  return { open: false, owner, user: userOf(account), pass: login, ...(machine && { machine }) };
}

export async function describeSession({
  core,
  access,
  outsiders,
  request,
}: Pick<RouteCall<unknown>, 'core' | 'access' | 'outsiders' | 'request'>): Promise<Output<'GET /api/session'>> {
  const visitor = await access.visitorOf(request);
  const account = visitor.kind === 'person' ? visitor.account : undefined;
  const machine = await access.managesComputer(request);

  const owner = machine || account?.rank === 'owner';
  const refused = visitor.kind === 'machine' ? undefined : await outsiders.refusalOf(request);
  const session = await core.session().catch(() => undefined); // this route also answers while none can start
  const indexingPercent = refused ? null : (session?.catalog.indexingPercent ?? null);
  const progress = refused ? undefined : session?.joining.progress;
  // Nobody can log in here yet, so even a page without a login has to learn where it can.
  const source = progress && (await otherMachines({ core, request })).find(({ id }) => id === session?.joining.source);

  const user = account ? userOf(account) : null;
  const needsPerson = visitor.kind === 'machine' && (await access.needsPerson(request, 'listener').catch(() => false));
  const closer = refused === 'closed' && core.closer;
  const forms = privateCommands();
  // A proxy can make a stranger look local, so a local visitor only gets a path that leaves out the home folder.
  const forVisitor = isLocalRequest(request) && forms?.full.startsWith('~/') ? forms.full : command();

  return {
    open: core.open,
    owner,
    user,
    ...(forms && { command: machine ? forms.withData : forVisitor }),
    ...(core.isInAppMenu && { appMenu: true }),
    ...(session && !refused && { networkTags: await networkTagsOf(core).catch(() => []) }),
    ...(machine && { machine }),
    ...(refused && { refused }),
    ...(closer && { closed: { computer: core.name, by: closer.name } }),
    ...(needsPerson && { needsPerson }),
    ...(indexingPercent !== null && { indexingPercent }),
    ...(progress && { joining: { ...progress, ...(source && { source: { name: source.name, url: source.url } }) } }),
  };
}

export const sessionHandlers: Handlers<typeof sessionRoutes> = {
  'GET /login': async ({ query, core, access, request, reply }) => {
    access.countChange(request);
    // A cookie for the house's shared name, such as spotify-peer.local, would be sent to whichever computer has that
    // name next. So the browser is redirected to this computer's own name first.
    if (isLanName(hostnameOf(request.host) ?? '') && access.isComputerLink(query.token)) {
      const own = `http://${hostName(core.id)}:${request.socket.localPort}`;
      return reply.redirect(`${own}/login?token=${query.token}`, 303);
    }

    try {
      const { cookies, page } = await access.login(request, query.token);
      return reply.header('set-cookie', cookies).redirect(page, 303);
    } catch (error) {
      // A browser would show the error as raw JSON, so the web app explains it instead.
      if (request.headers.accept?.includes('text/html')) return reply.redirect(`/${EXPIRED_LINK}`, 303);
      throw error;
    }
  },

  'POST /api/login': async (call) =>
    startSession(call, await call.persons.logIn(call.request, call.body.name, call.body.password)),

  'POST /api/logout': async ({ query, access, persons, request, reply }) => {
    reply.header('set-cookie', access.computer.forget());
    if (query.only === 'computer') return { ok: true };

    const visitor = await access.visitorOf(request);
    const login = visitor.kind === 'person' ? visitor.login : undefined;
    reply.header('set-cookie', await persons.logOut(login));
    return { ok: true };
  },

  'POST /api/logout/others': async ({ core, access, request, reply }) => {
    reply.header('set-cookie', await access.computer.endOthers(request));
    // This event makes open pages and streams check their logins.
    reply.raw.once('close', () => core.emit('network'));
    return { ok: true };
  },

  'GET /api/session': async (call) => {
    call.reply.header('set-cookie', await call.access.computer.reconcile(call.request));
    return describeSession(call);
  },

  'POST /api/login-link': async ({ access, request }) => {
    const visitor = await access.visitorOf(request);
    return access.createLoginLink(
      visitor.kind === 'person' ? { login: visitor.login, withComputer: false } : undefined,
    );
  },

  'POST /api/login-link/computer': async ({ core, access, request }) => {
    const visitor = await access.visitorOf(request);
    // Without the account, the link would give more than this browser has: a view of everyone's private data.
    const login = visitor.kind === 'person' ? visitor.login : undefined;
    const link = access.createLoginLink({ login, withComputer: true, page: `/house${ALLOWED_PHONE}` });
    return { ...link, host: hostName(core.id) };
  },

  'POST /api/login-link/own': async ({ query, access, request }) => {
    const visitor = await access.visitorOf(request);
    if (visitor.kind !== 'person')
      throw new PeerError('BAD_USAGE', 'log in with your name and password to get this link');
    return access.createLoginLink({ login: visitor.login, withComputer: false, keepsSession: query.sameBrowser });
  },
};
